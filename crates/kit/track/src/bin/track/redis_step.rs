//! ステップ 10 の判定。応答の中身を確かめてから、`lockcheck` にかける。

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use track::process::Backend;
use track::process::redis::Redis;
use track::terminal::ProgressLine;
use track::{Ms, Name, Reply, Request, Token};

use crate::project::Project;

/// 混んだマシンでも、確かめている間には切れないリース期間。時間の経過は、キーの TTL を縮めて作る。
const TTL: Ms = 600_000;
/// TTL を比べるときに見込む、時計の誤差。
const MARGIN: Ms = 100;
/// スクリプトが、いまのリースを置くキー。
const LOCK_KEY: &str = "{stock}:lock";
/// スクリプトが、トークンを数えるキー。
const COUNTER_KEY: &str = "{stock}:tokens";
/// 不合格があったときの、`lockcheck` の終了コード。
/// 実行できないときや判定できないときは、別の値になる。
const FAILED: i32 = 1;

const FALSE: &str = "\nないキーを読むと、nil でなく false が返る。";
const NIL: &str =
    "\nnil の値を使っている。ACQUIRE の token と、合わなかった match の結果も nil である。";
const STRINGS: &str =
    "\nARGV と GET の値は文字列である。数として比べるなら、両辺を tonumber でそろえる。";
/// よくある書き損じへの Redis のメッセージの一部と、直し方。最初に合うものを使う。
const REMEDIES: [(&str, &str); 10] = [
    ("boolean", FALSE),
    (
        "must be strings or integers",
        "\nredis.call には、文字列と数しか渡せない。ないキーを読んだ値は false で、ACQUIRE の token は nil である。",
    ),
    ("attempt to call", "\n関数の名前のつづりを確かめる。"),
    ("nil", NIL),
    ("attempt to compare", STRINGS),
    ("compiling", "\n条件は if … then … elseif … then … end、等しくないは ~= と書く。"),
    ("global", "\n変数は、使うブロックかその外側で local をつけて宣言する。つづりも確かめる。"),
    ("readonly table", "\n変数は、local をつけて宣言する。"),
    ("arithmetic", "\n文字列は、+ でなく .. でつなぐ。"),
    ("syntax error", "\n引数は redis.call('SET', lock, 値, 'PX', ttl) のように、1 語ずつ渡す。"),
];

/// エラーは、仕様とどう違うかを述べる文である。
type Check<T = ()> = Result<T, String>;

/// `script` を `lockcheck` にかける。
pub(crate) fn run_lockcheck(project: &Project, script: &Path) -> Check<String> {
    let _notice = ProgressLine::new("lockcheck で、故障を起こしている。20 秒ほどかかる。");
    // `lockcheck` には、このコマンド自身をアダプターとして渡す。
    let mut lockcheck = Command::new("lockcheck");
    lockcheck.args(["run", "--server", "redis", "--", &project.track, "adapter"]).arg(script);
    let output =
        lockcheck.output().map_err(|error| format!("lockcheck を起動できない({error})。"))?;
    let printed = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
    match output.status.code() {
        Some(0) => Ok("応答とキーの TTL、lockcheck の起こす故障を試した。".to_owned()),
        Some(FAILED) => Err(first_violation(&printed)),
        _ => Err(format!("{printed}\nlockcheck が、合否を決められなかった。上の出力を確かめる。")),
    }
}

/// `lockcheck` の出力 `printed` のうち、最初の違反の履歴と、起きたことを述べる 1 行。
/// そのあとの注記と成績表は、履歴を画面から押し出してしまう。
fn first_violation(printed: &str) -> String {
    let mut shown = String::new();
    for line in printed.lines().skip_while(|it| !it.starts_with('✗')) {
        shown += &format!("{line}\n");
        // 履歴の行は、時刻の欄の分だけ、字下げが深い。
        if line.strip_prefix("  ").is_some_and(|it| it.starts_with(char::is_alphabetic)) {
            break;
        }
    }
    shown
}

/// `lockcheck` には見えない、応答の中身とキーの TTL を確かめる。
pub(crate) fn check_replies(script: &Path) -> Check {
    let redis = &Redis::launch(script, TTL)?;
    // ワーカーが `io.unique` で作る形の名前にする。`-` は、Lua のパターンでは特別な文字である。
    let a = Name::new("A-1");
    let b = Name::new("B-2");

    // 空いているロックは取得できる。まだトークンを渡していないので、0 より大きければよい。
    let first = acquire(redis, a, 0)?;

    // A が持っている間は、延長と解放は名前とトークンが合うときだけ通り、誰も取得できない。
    // リース期間の半分がたったことにする。誰かが TTL を戻せば、それと分かる。
    redis.command(&format!("PEXPIRE {LOCK_KEY} {}", TTL / 2));
    expect_refusal(redis, b, first, &format!("持ち主は {a} である"))?;
    // `first` は読者のスクリプトが返した値なので、最大値でもあふれないようにする。
    expect_refusal(redis, a, first.wrapping_add(1), "トークンが違う")?;
    expect_busy(redis, b, a, first)?;
    // 持ち主の A でも、重ねて取得はできない。
    expect_busy(redis, a, a, first)?;

    // 持ち主は、延長も解放もできる。
    let granted = Reply::Granted { token: first, left: TTL };
    expect(redis, Request::Renew { name: a, token: first }, granted, "持ち主の延長である")?;
    expect(redis, Request::Release { name: a, token: first }, Reply::Ok, "持ち主の解放である")?;

    // 失効したリースは延長も解放もできず、次の取得のトークンは、もっと大きい。
    let second = acquire(redis, b, first)?;
    // B のリースが、失効したことにする。
    redis.command(&format!("PEXPIRE {LOCK_KEY} 0"));
    expect_refusal(redis, b, second, "リースは失効している")?;
    check_lookalikes(redis, second)?;

    // 同じ状態から違うトークンが出るなら、Redis の中の記録でなく、時計から作っている。
    redis.command("FLUSHALL");
    let again = acquire(redis, a, 0)?;
    if again != first {
        let sentence = format!(
            "空の Redis への「ACQUIRE {a}」で、トークンが {first} のときと {again} のときがある。\
            時計は戻ることがあるので、カウンターだけから作る。"
        );
        return Err(sentence);
    }
    Ok(())
}

/// 名前とトークンを、一部でなく全体で照合しているかを確かめる。
/// ロックは空いていて、最後に渡したトークンは `before` である。
fn check_lookalikes(redis: &Redis, before: Token) -> Check {
    // トークンが 2 桁になるまで、取得し直す。トークンは毎回増えるので、10 回までに終わる。
    let name = Name::new("A-12");
    let mut token = acquire(redis, name, before)?;
    while token < 10 {
        expect(redis, Request::Release { name, token }, Reply::Ok, "持ち主の解放である")?;
        token = acquire(redis, name, token)?;
    }

    let reason = format!("いまのリースは {name} のトークン {token} である");
    // トークンが 10 なら、1、0、100 になる。
    for lookalike in [token / 10, token % 10, token.wrapping_mul(10)] {
        expect_refusal(redis, name, lookalike, &reason)?;
    }
    for lookalike in ["A-1", "12", "A-123"] {
        expect_refusal(redis, Name::new(lookalike), token, &reason)?;
    }
    Ok(())
}

/// 空いているロックを取得して、`before` より大きいはずのトークンを返す。
/// 最初の取得では、`before` に 0 を渡す。
fn acquire(redis: &Redis, name: Name, before: Token) -> Check<Token> {
    let request = Request::Acquire { name };
    let reply = ask(redis, request)?;
    match reply.parse() {
        Ok(Reply::Granted { token, left: TTL }) if token > before => Ok(token),
        _ => Err(format!(
            "「{request}」に「{reply}」を返したが、ロックは空いているので、\
             {before} より大きいトークンで「GRANTED トークン {TTL}」を返すはずである。"
        )),
    }
}

/// `holder` が `token` で持っているロックを、`name` は取得できないことを確かめる。
/// リースの残りは、`TTL` の半分に縮めてあるものとする。
fn expect_busy(redis: &Redis, name: Name, holder: Name, token: Token) -> Check {
    let request = Request::Acquire { name };
    let reply = ask(redis, request)?;
    // 応答のあとで測るので、応答の残りがこれより短いことはない。
    // キーか TTL がなければ、下限は設けない。
    let least = time_left(redis, LOCK_KEY).unwrap_or(0);

    // 応答は、持ち主とトークンが合い、残りが実際の TTL と矛盾しなければ正しい。
    let busy = format!("BUSY {holder} {token} ");
    let reported = reply.strip_prefix(&busy).and_then(|it| it.parse().ok());
    if reported.is_some_and(|left| (least..=TTL / 2).contains(&left)) {
        return Ok(());
    }
    Err(format!(
        "「{request}」に「{reply}」を返したが、{holder} のリースはあと {least} ミリ秒なので、\
         「{busy}{least}」を返すはずである。"
    ))
}

/// `name` と `token` では、延長も解放もできないことを確かめる。
fn expect_refusal(redis: &Redis, name: Name, token: Token, reason: &str) -> Check {
    expect(redis, Request::Renew { name, token }, Reply::Refused, reason)?;
    expect(redis, Request::Release { name, token }, Reply::Refused, reason)
}

/// `reason` なので、`request` への応答は `right` でなければならない。
fn expect(redis: &Redis, request: Request, right: Reply, reason: &str) -> Check {
    let reply = ask(redis, request)?;
    if reply.parse() == Ok(right) {
        return Ok(());
    }
    // 数と文字列を比べうるのは、片方を数に変えるスクリプトだけである。
    let converts = fs::read_to_string(&redis.script).is_ok_and(|it| it.contains("tonumber"));
    let cause = if reply == "REFUSED" && converts { STRINGS } else { "" };
    Err(format!(
        "「{request}」に「{reply}」を返したが、{reason}から、「{right}」を返すはずである。{cause}"
    ))
}

/// ロックのキーの TTL が、`sent` よりあとのどこかで `right` だったことを確かめる。
fn expect_ttl(redis: &Redis, right: Ms, sent: Instant) -> Check {
    let is_close = |left: Ms| {
        u128::from(left.abs_diff(right).saturating_sub(MARGIN)) <= sent.elapsed().as_millis()
    };
    let found = match time_left(redis, LOCK_KEY) {
        Some(left) if is_close(left) => return Ok(()),
        Some(left) if left > 100 * right => {
            format!("TTL は {left} ミリ秒である。EX と EXPIRE は秒なので、PX と PEXPIRE を使う")
        }
        Some(left) => format!("TTL は {left} ミリ秒である"),
        None if redis.command(&format!("EXISTS {LOCK_KEY}")) == ":0" => "キーがない".to_owned(),
        None => "TTL がない。PX のない SET は、TTL を消す".to_owned(),
    };
    Err(format!("ロックのキーの TTL が {right} ミリ秒になっていない。\n実際には、{found}。"))
}

/// スクリプトの応答。どのリクエストのあとでも、2 つのキーの TTL を確かめる。
fn ask(redis: &Redis, request: Request) -> Check<String> {
    let sent = Instant::now();
    let before = time_left(redis, LOCK_KEY);
    let reply = redis.ask(request)?;
    // Redis のプロトコル(RESP)では、エラーは `-` で始まる。
    if let Some(message) = reply.strip_prefix('-') {
        return Err(format!("「{request}」で、{}", lua_error(message)));
    }
    if let Some(left) = time_left(redis, COUNTER_KEY) {
        return Err(format!(
            "「{request}」のあと、カウンターのキーに TTL がある({left} ミリ秒)。\
             失効するとトークンが戻ってしまう。"
        ));
    }
    // 貸したならリース期間に戻り、拒否したなら前のままである。
    let right = match (reply.parse(), before) {
        // 使用中のロックを貸したのなら、誤りは TTL でなく応答で、呼んだ側がそう述べる。
        (Ok(Reply::Granted { .. }), Some(_)) if matches!(request, Request::Acquire { .. }) => {
            return Ok(reply);
        }
        (Ok(Reply::Granted { .. }), _) => TTL,
        (Ok(Reply::Busy { .. } | Reply::Refused), Some(before)) => before,
        _ => return Ok(reply),
    };
    expect_ttl(redis, right, sent)
        .map_err(|flaw| format!("「{request}」に「{reply}」を返したのに、{flaw}"))?;
    Ok(reply)
}

/// Redis の返したエラー `message` を、スクリプトの行と、よくある原因とともに述べる。
fn lua_error(message: &str) -> String {
    let remedy = REMEDIES.iter().find(|(symptom, _)| message.contains(symptom));
    let cause = remedy.map_or("", |(_, remedy)| remedy);
    format!("Redis がエラーを返した: {}{cause}", message.replace("user_script", Backend::LUA))
}

/// `key` が失効するまでの時間。キーか TTL がなければ、Redis は負の数を返すので `None` になる。
fn time_left(redis: &Redis, key: &str) -> Option<Ms> {
    // RESP では、整数は `:` で始まる。
    redis.command(&format!("PTTL {key}")).strip_prefix(':')?.parse().ok()
}
