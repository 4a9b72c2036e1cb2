// リクエストと応答の型と、判定との通信。このファイルは、書き換えなくてよい。
//
// 時刻と時間の単位は、ミリ秒である。まだ使わない数には、0 を入れる。
/* eslint-disable */

import { readFileSync } from "node:fs";
import { type AddressInfo, type Socket, createServer } from "node:net";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";

/** まだ誰も書いていないストアの在庫。 */
export const INITIAL_STOCK = 100;

/** サーバーへのリクエスト。初めの 3 つはロックサーバーが、残りはストアが受ける。 */
export type Request =
  // ロックを取得する
  | { kind: "ACQUIRE"; name: string }
  // リースを延長する
  | { kind: "RENEW"; name: string; token: number }
  // ロックを解放する
  | { kind: "RELEASE"; name: string; token: number }
  // 在庫を読む
  | { kind: "READ" }
  // 在庫を書く
  | { kind: "WRITE"; token: number; value: number }
  // トークンを登録して、在庫を読む
  | { kind: "REGISTER"; token: number }
  // 注文がまだ反映されていなければ、在庫を書く
  | { kind: "APPLY"; token: number; value: number; order: number };

/** サーバーの応答。 */
export type Reply =
  // 取得か延長に成功した。リースは、あと left ミリ秒続く
  | { kind: "GRANTED"; token: number; left: number }
  // holder が使用中である
  | { kind: "BUSY"; holder: string; token: number; left: number }
  // 解放したか、書いた
  | { kind: "OK" }
  // 持ち主でないなどの理由で、何もしなかった
  | { kind: "REFUSED" }
  // 読んだ在庫
  | { kind: "VALUE"; value: number }
  // トークンが max より古いので、何もしなかった
  | { kind: "STALE"; max: number }
  // このサーバーには処理できないリクエストである
  | { kind: "ERROR" };

/** ワーカーが処理する注文。 */
export type Order = {
  /** 1 以上で、同じ注文がもう一度届いたときも変わらない */
  id: number;
  /** 在庫から引いて、出荷する個数 */
  quantity: number;
  /** 検品する箱の数 */
  boxes: number;
  /** 1 箱の検品にかかる時間。ワーカーの時計で測っても、これを超えない */
  inspection: number;
};

/** ワーカーにできることのすべて。 */
export type Io = {
  /**
   * リクエストを送り、応答を待つ。null はタイムアウトで、サーバーが実行したかどうかは分からない。
   */
  ask(request: Request): Promise<Reply | null>;
  /** 1 箱を検品する。検品機は 1 台しかないので、ロックを持っている間に使う。 */
  inspect(): Promise<unknown>;
  /**
   * 倉庫に出荷を依頼する。false はタイムアウトで、出荷されたかどうかは分からない。
   * key を添えると、倉庫は同じキーの 2 回目からの依頼を無視する。
   */
  ship(quantity: number, key?: number): Promise<boolean>;
  /** 少なくとも duration ミリ秒待つ。 */
  sleep(duration: number): Promise<unknown>;
  /** このワーカーの単調時計。戻ることはないが、0 の時点はプロセスごとに違う。 */
  now(): Promise<number>;
  /** A から A-7 のような名前を作る。呼ぶたびに、どのプロセスのものとも違う名前になる。 */
  unique(name: string): Promise<string>;
};

/** サーバーが再起動をまたいで残す、追記だけの記録。1 件は、丸ごと残るか、丸ごと消える。 */
export type Disk = {
  /** これまでに残っている記録。古い順に並ぶ。 */
  records(): number[][];
  /** 追記する。OS のキャッシュに入るだけなので、sync の前に電源が落ちると消えうる。 */
  append(record: number[]): void;
  /** 追記した記録がディスクに届くまで待つ(fsync)。await は要らない。 */
  sync(): void;
};

/** 起動したサーバー。now は、起動してからのミリ秒である。 */
type Handler = (now: number, request: Request) => Reply;

/** 2 つのサーバーとワーカーを起動する関数の組。 */
type Program = {
  lock(ttl: number, disk: Disk): Handler;
  store(disk: Disk): Handler;
  run(io: Io, name: string, order: Order): Promise<void>;
};

/** 行の初めの語(kind)と、そのあとに順に並ぶフィールド。 */
const FIELDS: Record<string, string[]> = {
  ACQUIRE: ["name"],
  RENEW: ["name", "token"],
  RELEASE: ["name", "token"],
  READ: [],
  WRITE: ["token", "value"],
  REGISTER: ["token"],
  APPLY: ["token", "value", "order"],
  GRANTED: ["token", "left"],
  BUSY: ["holder", "token", "left"],
  OK: [],
  REFUSED: [],
  VALUE: ["value"],
  STALE: ["max"],
  ERROR: [],
};

/** 判定が、不合格の実行を繰り返しているか。そのときだけ、ソースの場所を知らせる。 */
const IS_TRACING = "MY_LOCK_TRACE" in process.env;

/** error のスタックにある、読者のファイルと行。内側の呼び出しから並ぶ。 */
function placesOf(error: any): string[] {
  const urls: string[] = String(error?.stack).match(/file:\S+?\.ts:\d+/g) ?? [];
  const places = urls.map((url) => relative(".", fileURLToPath(url)));
  return places.filter((place) => !/\b(track|main)\.ts/.test(place));
}

/** place の行のコード。 */
function codeAt(place: string) {
  const [file, line] = place.split(":");
  return readFileSync(file, "utf8").split("\n")[Number(line) - 1];
}

/** 場所(at)か、直前の場所の書き損じ(slip)を、判定に知らせる。 */
function tell(kind: "at" | "slip", text?: string) {
  if (IS_TRACING && text) console.error(`\x1e${kind} ${text}`);
}

/** どの種類にもないフィールドを読まれたら、その場所を知らせるようにした object。 */
function watched<T extends object>(name: string, object: T): T {
  if (!IS_TRACING) return object;
  return new Proxy(object, {
    get(target: any, field: any) {
      // ほかの種類のフィールドは分割代入が、ソースに書いてないものは await やロガーが読む。
      const isKnown = field in target || Object.values(FIELDS).flat().includes(field);
      const [place] = isKnown ? [] : placesOf(new Error());
      if (
        place &&
        new RegExp(`\\w\\.${String(field)}\\b`).test(codeAt(place)) &&
        field !== "then"
      ) {
        tell("at", place);
        tell(
          "slip",
          `${name} に ${field} はない。あるのは ${Object.keys(target).join("、")} である。`,
        );
      }
      return target[field];
    },
  });
}

/** 行の語を、リクエストか応答にする。届く行は判定が作ったものなので、形は確かめない。 */
function parse([kind, ...words]: string[]): any {
  if (kind === "TIMEOUT") return null;
  const message: any = { kind };
  FIELDS[kind].forEach((field, i) => {
    const isText = field === "name" || field === "holder";
    message[field] = isText ? words[i] : Number(words[i]);
  });
  return watched(kind, message);
}

/** リクエストか応答を、改行のない 1 行にする。 */
function encode(message: any): string {
  const fields = FIELDS[message?.kind];
  // Node.js は型を検査しない。型に合わない値は、判定が読者に見せられるように、そのまま書く。
  if (!fields) return inspect(message).replaceAll("\n", "");
  return fields.reduce((line, field) => `${line} ${message[field]}`, message.kind);
}

/** records の続きに追記する Disk を作る。判定に伝える操作は、unsent に足していく。 */
function createDisk(records: number[][], unsent: string[]): Disk {
  return {
    records: () => records.map((record) => [...record]),
    append(record) {
      records.push([...record]);
      unsent.push(`APPEND ${record.map(String).join(" ")}\n`);
    },
    sync() {
      unsent.push("SYNC\n");
    },
  };
}

const WHERE_TO_LOOK = "try の中の return、forEach、Promise.all も、終わるのを待たずに先へ進む。";
const ONE_AT_A_TIME =
  "io の操作は、await で 1 つずつ終える。延長も、別のタスクにせず、同じ流れの中で行う。";

/** ワーカーと接続の間で、操作とその答えを 1 つずつ受け渡す。 */
class Mailbox {
  /** ワーカーが答えを待っている操作 */
  waiting?: { line: string; places: string[]; resolve(answer: unknown): void };
  /** ワーカーの最初の例外。undefined も投げられるので、オブジェクトに包む */
  failure?: { error: unknown };
  /** 操作を待っている nextCall を起こす */
  wake = () => {};

  /** ワーカーの側から、操作 line を送って答えを待つ。 */
  call(line: string) {
    if (this.waiting) {
      // Promise を return する行は、呼んだ側に await を任せている。
      const unawaited = this.waiting.places.find((it) => !/await|return|=>/.test(codeAt(it)));
      tell("at", unawaited ?? "不明");
      tell("slip", unawaited ? "この呼び出しを待たずに、先へ進んでいる。" : WHERE_TO_LOOK);
      this.fail(`${this.waiting.line} の答えを待つ間に、${line} を呼んだ。${ONE_AT_A_TIME}`);
      // タイマーの中で例外を投げると、プロセスごと終わる。答えないことで、このワーカーだけを止める。
      return new Promise<any>(() => {});
    }
    const places = IS_TRACING ? placesOf(new Error()) : [];
    tell("at", places[0]);
    // Promise に渡した関数はその場で動くので、wake より先に waiting が入る。
    const answer = new Promise<any>((resolve) => (this.waiting = { line, places, resolve }));
    this.wake();
    return answer;
  }

  /** ワーカーの失敗を、nextCall に伝える。 */
  fail(error: unknown) {
    this.failure ??= { error };
    this.wake();
  }

  /** 接続の側から、次の操作を待つ。ワーカーが失敗していたら、その例外を投げる。 */
  async nextCall() {
    if (!this.waiting && !this.failure) {
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
    // マイクロタスクから登録した nextTick は、残りのマイクロタスクがすべて終わってから動く。
    // await を書き忘れたワーカーは、その間に次の操作を呼ぶので、call が見つける。
    await new Promise((resolve) => process.nextTick(resolve));
    if (this.failure) throw this.failure.error;
    return this.waiting!.line;
  }

  /** nextCall が返した操作に答えて、ワーカーを再開させる。 */
  answer(reply: Reply | null) {
    const { resolve } = this.waiting!;
    this.waiting = undefined;
    resolve(reply);
  }
}

/** 操作を mailbox に送る Io を作る。時刻と乱数も、在庫と同じ VALUE の形で届く。 */
function createIo(mailbox: Mailbox): Io {
  return {
    ask: (request) => mailbox.call(encode(request)),
    inspect: () => mailbox.call("INSPECT"),
    ship(quantity, key) {
      // key がなければ、末尾に残る空白を除く。
      const line = `SHIP ${quantity} ${key ?? ""}`.trim();
      // 答えは、タイムアウトのときだけ null になる。
      return mailbox.call(line).then((reply) => reply !== null);
    },
    sleep: (duration) => mailbox.call(`SLEEP ${duration}`),
    now: () => mailbox.call("NOW").then(({ value }) => value),
    // 数をつけても名前の長さの上限に収まるように、元の名前は 3 文字までにする。
    unique: (name) => mailbox.call("RANDOM").then(({ value }) => `${name.slice(0, 3)}-${value}`),
  };
}

/** 判定との 1 本の接続。その上で、サーバーかワーカーを 1 つずつ動かす。 */
class Connection {
  socket: Socket;
  /** 届いていて、まだ読んでいない行 */
  lines: string[] = [];
  /** 最後の改行よりあとに届いた、行の途中 */
  partial = "";
  /** まだ送っていない行 */
  output = "";
  /** 行を待っている next を起こす */
  wake = () => {};

  constructor(socket: Socket) {
    this.socket = socket;
    socket.setEncoding("utf8");
    // 通信のエラーでは、この接続だけを捨てる。リスナーがないと、プロセスが終わってしまう。
    socket.on("error", () => socket.destroy());
    socket.on("data", (chunk) => this.receive(String(chunk)));
  }

  /** 届いた chunk を行に分けて、待っている next を起こす。 */
  receive(chunk: string) {
    const lines = (this.partial + chunk).split("\n");
    this.partial = lines.pop()!;
    this.lines.push(...lines);
    this.wake();
  }

  /** 次の行の語。KILL なら null を返し、接続が切れたら戻らない。 */
  async next() {
    while (this.lines.length === 0) {
      // 続けて届いた行への応答は、まとめて 1 回で書く。
      if (this.output) this.socket.write(this.output);
      this.output = "";
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
    const line = this.lines.shift()!;
    return line === "KILL" ? null : line.trimEnd().split(" ");
  }

  /** 起動と KILL を繰り返す。読者のコードの例外は、表示して接続を閉じる。 */
  async converse(program: Program) {
    try {
      while (true) await this.start(program);
    } catch (error) {
      const places = placesOf(error);
      console.error([String(error), ...places].join("\n  "));
      tell("at", places[0]);
      this.socket.end(this.output);
    }
  }

  /** ディスクの記録と役割を受け取り、その役割を KILL が届くまで動かす。 */
  async start(program: Program) {
    const records: number[][] = [];
    let words = await this.next();
    while (words?.[0] === "RECORD") {
      records.push(words.slice(1).map(Number));
      words = await this.next();
    }
    // 役割が届く前に KILL されたら、何も起動しない。
    if (words) await this.runRole(program, words, records);
  }

  /**
   * 役割の行に従って、サーバーかワーカーを動かす。行は、次のどれかである。
   *
   * - LOCK リース期間
   * - STORE
   * - WORKER 名前 注文のID 個数 箱の数 検品の時間
   */
  runRole(program: Program, [role, ...args]: string[], records: number[][]) {
    if (role === "WORKER") {
      const [name, ...numbers] = args;
      const [id, quantity, boxes, inspection] = numbers.map(Number);
      const order = watched("order", { id, quantity, boxes, inspection });
      // 読者の run が async でなくても、結果と例外が Promise になるように包む。
      return this.work(async (io) => program.run(io, name, order));
    }

    // ディスクを持つのは、サーバーだけである。
    const unsent: string[] = [];
    const disk = createDisk(records, unsent);
    if (role === "LOCK") {
      const ttl = Number(args[0]);
      return this.serve(program.lock(ttl, disk), unsent);
    }
    // 残る役割は、STORE である。
    return this.serve(program.store(disk), unsent);
  }

  /** リクエストに答え続ける。ディスクの操作 unsent は、次の応答の前にまとめて伝える。 */
  async serve(handle: Handler, unsent: string[]) {
    // 最初の OK は、起動できたという知らせである。
    let reply = "OK";
    while (true) {
      this.output += `${unsent.join("")}${reply}\n`;
      // Disk が同じ配列に足していくので、作り直さずに空にする。
      unsent.length = 0;
      const words = await this.next();
      if (!words) return;
      // 届く行は、「AT 時刻 リクエスト」の形である。
      const [, now, ...request] = words;
      reply = encode(handle(Number(now), parse(request)));
    }
  }

  /** ワーカーの操作を判定に取り次ぐ。KILL のあとは答えないので、await したまま捨てられる。 */
  async work(run: (io: Io) => Promise<void>) {
    const mailbox = new Mailbox();
    // ワーカーは、下のループと交互に進む。終わったことも、DONE という操作として取り次ぐ。
    run(createIo(mailbox))
      .then(() => mailbox.call("DONE"))
      .catch((error) => mailbox.fail(error));

    while (true) {
      const line = await mailbox.nextCall();
      this.output += `${line}\n`;
      const words = await this.next();
      if (!words) return;
      mailbox.answer(parse(words));
    }
  }
}

/** 判定からの接続を待ち、接続ごとに program のサーバーかワーカーを動かす。 */
export function main(program: Program) {
  const command = process.argv.slice(2).join(" ");
  // check は、読者のファイルを読み込めることだけを確かめる。
  // すぐに終えると、ファイルを開きかけのロガーが例外を投げる。
  if (command === "check") return void setTimeout(process.exit, 1000).unref();
  if (command !== "host") {
    console.error("このプログラムは、cargo judge などのコマンドから動かす(README.md)。");
    process.exit(1);
  }
  // 標準出力はアドレスを伝えるのに使うので、ほかの表示は標準エラー出力に回す。
  const announce = process.stdout.write.bind(process.stdout);
  process.stdout.write = process.stderr.write.bind(process.stderr);
  // この出力は判定と共有している。ノンブロッキングのままだと、ログであふれたときに判定が書けない。
  (process.stderr as any)._handle?.setBlocking?.(true);
  // await のない関数の例外で、ほかの接続まで止めない。
  process.on("unhandledRejection", (error) => console.error(error));
  const server = createServer({ noDelay: true }, (socket) => {
    new Connection(socket).converse(program);
  });
  // 空いているポートで待ち受け、そのアドレスを判定に伝える。
  server.listen(0, "127.0.0.1", () => {
    announce(`127.0.0.1:${(server.address() as AddressInfo).port}\n`);
  });
}
