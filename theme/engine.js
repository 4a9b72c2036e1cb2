/* プレイグラウンドの Rust(crates/tools/playground の answer)を、WebAssembly で呼ぶ。読み込むのは、初めて使うときである。
   engine.ask はその場で答え、engine.search は Worker で探索する。どちらも、答えられなければ、読者に見せる文の Error で失敗する。 */
"use strict";
{
  /* file:// では fetch を使えないので、スクリプトとして読む。名前は mdBook が埋める。 */
  const SOURCE = new URL('{{ resource "theme/engine-wasm.js" }}', document.currentScript.src);
  /* WebAssembly のメモリは縮まない。これより増えた Worker は、終わらせてメモリを返す。 */
  const MEMORY = 16 << 20;
  const UNSUPPORTED = "このブラウザでは WebAssembly を使えないので、ここでは動かせない。";
  const UNLOADED = "プレイグラウンドを読み込めなかった。接続を確かめて、もう一度試す。";
  const TRAPPED = "計算が途中で止まった。もう一度試すか、最初からやり直す。";

  /* Worker でも動かすので、外の名前を使わない。 */
  function call({ exports }, request) {
    const bytes = (length) => {
      const start = exports.buffer(length);
      return new Uint8Array(exports.memory.buffer, start, length);
    };
    const asked = new TextEncoder().encode(request);
    bytes(asked.length).set(asked);
    return new TextDecoder().decode(bytes(exports.answer()));
  }

  function read(text) {
    const answer = JSON.parse(text);
    if (answer.error) throw new Error(answer.error);
    return answer;
  }

  async function download() {
    const script = Object.assign(document.createElement("script"), { src: SOURCE });
    await new Promise((onload, onerror) =>
      document.head.append(Object.assign(script, { onload, onerror })),
    ).finally(() => script.remove());
    const text = atob(window.engineWasm);
    delete window.engineWasm;
    const packed = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
    const bytes = await new Response(
      new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip")),
    ).arrayBuffer();
    return { bytes, module: await WebAssembly.compile(bytes) };
  }

  let loading;
  const load = () =>
    (loading ??= download().catch(() => {
      loading = undefined;
      throw new Error(window.WebAssembly && window.DecompressionStream ? UNLOADED : UNSUPPORTED);
    }));

  let instance;
  async function ask(request) {
    const { module } = await load();
    let text;
    try {
      text = call(await (instance ??= WebAssembly.instantiate(module)), request);
    } catch {
      /* 途中で止まったインスタンスのメモリは、当てにできない。 */
      instance = undefined;
      throw new Error(TRAPPED);
    }
    return read(text);
  }

  /* file:// のページは、Worker をファイルからは作れない。 */
  const WORKER = `let instance;
    onmessage = ({ data: { bytes, request } }) => {
      instance ??= new WebAssembly.Instance(new WebAssembly.Module(bytes));
      postMessage({ text: (${call})(instance, request), memory: instance.exports.memory.buffer.byteLength });
    };`;
  let address;
  let worker;
  /* 答えを待っている探索を、取り消す関数。 */
  let cancel;
  const dismiss = () => {
    worker?.terminate();
    worker = undefined;
  };

  const search = (request) =>
    new Promise((resolve, reject) => {
      cancel?.();
      const fail = (error) => {
        if (cancel !== mine) return;
        cancel = undefined;
        dismiss();
        reject(error);
      };
      const mine = (cancel = () =>
        fail(new DOMException("次の探索を始めたので、取り消した。", "AbortError")));
      const trapped = (event) => {
        event.preventDefault?.();
        fail(new Error(TRAPPED));
      };
      load()
        .then(({ bytes }) => {
          if (cancel !== mine) return;
          const message = worker ? { request } : { bytes, request };
          worker ??= new Worker(
            (address ??= URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" }))),
          );
          worker.onerror = trapped;
          worker.onmessage = ({ data }) => {
            if (cancel !== mine) return;
            cancel = undefined;
            if (data.memory > MEMORY) dismiss();
            resolve(data.text);
          };
          worker.postMessage(message);
        }, fail)
        .catch(trapped);
    }).then(read);

  window.engine = { ask, search };
}
