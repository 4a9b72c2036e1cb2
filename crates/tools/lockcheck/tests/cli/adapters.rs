//! アダプターの書き誤りは、ロックの不具合と取り違えず、対処を 1 文で知らせる。
//! 風変わりでも正しいアダプターは合格にし、ロックの不具合は成績表で不合格にする。

use anyhow::Result;

use super::run::{Place, each};
use super::stand_ins::{cast, server};

/// サーバーなしで、故障のない筋書きだけを動かす引数。
const BASIC: &str = "run --server none --scenario basic";

#[test]
fn a_command_that_cannot_run_is_named() -> Result<()> {
    // (引数, メッセージに含まれるはずの言葉)
    let commands = [
        ("run --server none -- no-such-adapter", "「no-such-adapter」を起動できない"),
        ("run --server none -- ./lockcheck.sh", "実行権限"),
        ("wrap --server none -- no-such-command", "no-such-command を起動できない"),
        ("wrap --server none -- /bin/sh -c nope", "nope"),
        ("run --start nope -- true", "nope"),
    ];
    each(&commands, |place, (arguments, words)| place.run(arguments)?.says(2, words))
}

#[test]
fn a_mistaken_adapter_gets_a_remedy() -> Result<()> {
    // (アダプターのスクリプト, メッセージに含まれるはずの言葉)。どれも終了コード 2 で終わる。
    let mistakes = [
        // 起動と出力の誤り。
        ("exit", "ready を書く前に終了した"),
        ("echo ImportError: redis >&2; echo '  at main' >&2; exit 1", "「ImportError: redis」"),
        (r"printf '\377\033[2J'; exit", r"\u{1b}[2J"),
        ("exec cat /dev/zero", "出力が多すぎる"),
        ("ready; exec cat /dev/zero >&2", "出力が多すぎる"),
        (r#"ready; while :; do echo '{"ev":"lost"}'; done"#, "lost はロックを失うたびに 1 回だけ"),
        // 宣言の誤り。
        (r#"echo '{"ev":"ready","v":2,"kind":"lease"}'; cat"#, "v は 1"),
        (r#"serve ',"ttl_ms":"2s"'"#, "ミリ秒で書き"),
        (r#"serve ',"lateMs":5'"#, "backoff_ms、library から選ぶ"),
        (r#"serve ',"can":["wiat"]'"#, "can は wait、renew"),
        (r#"serve ',"can":["write"]'"#, "read と write は組で書く"),
        // 応答の誤り。
        ("acquire() { reply true; }; serve", "r は yes、no、unknown のどれか"),
        (r#"acquire() { echo '{"r":"yes"}'; }; serve"#, "id は受け取った整数"),
        (r#"acquire() { reply yes ',"token":"ab"'; }; serve"#, "token は 10 進数"),
        ("acquire() { id=99; reply yes; }; serve", "id 99 に当たるリクエストがない"),
        ("acquire() { reply yes; reply yes; }; serve", "に当たるリクエストがない"),
        ("acquire() { reply no; }; serve", "誰も持っていないロックの取得が no になる"),
        (r#"acquire() { reply unknown ',"msg":"refused"'; }; serve"#, "「refused」"),
        (
            "test $LOCK_CLIENT = B && acquire() { reply unknown; }; serve",
            "例外は捕まえて no を返す",
        ),
        // 宣言したのに、実装していない操作。
        ("check() { reply unknown; }; serve ',\"can\":[\"check\"]'", "can の check を"),
        ("serve ',\"can\":[\"wait\"],\"ttl_ms\":60000'", "can の wait を"),
        ("acquire() { reply yes; }; serve ',\"can\":[\"lost\"]'", "can の lost を"),
        ("serve ',\"can\":[\"reenter\"]'", "can の reenter を"),
        ("cancel() { :; }; serve ',\"can\":[\"cancel\"]'", "can の cancel を"),
        ("perform() { reply yes; }; serve ',\"can\":[\"read\",\"write\"]'", "can の write を"),
        (
            "refuse() { sleep 0.3; reply no; }; serve ',\"can\":[\"wait\",\"threads\"]'",
            "can の threads を",
        ),
        // エラーが続く間に、A のリースが失効する。成功するのは、A の 1 回目と B の 3 回目である。
        // 何回目の取得かは、`tally` にたまった x の数で分かる。
        (
            "acquire() { \
                 tally=x$tally; \
                 case $LOCK_CLIENT$tally in \
                     Ax|Bxxx) reply yes;; \
                     *) reply unknown;; \
                 esac; \
             }; \
             serve",
            "例外は捕まえて no を返す",
        ),
    ];
    each(&mistakes, |place, (script, words)| {
        place.shell(&format!("{BASIC} --ttl 2000"), script)?.says(2, words)
    })
}

#[test]
fn a_silent_adapter_is_given_up() -> Result<()> {
    // (足すオプション, アダプターのスクリプト, メッセージに含まれるはずの言葉)
    let silences = [
        ("--patience 1", "exec sleep 600", "1 秒たっても ready を書かない"),
        ("", "ready; exec sleep 600 <&- >&-", "取得に応答しない"),
        ("", "ready; kill -s STOP $$", "取得に応答しない"),
        ("", "test $LOCK_CLIENT = B && acquire() { :; }; serve", "使用中のロックを待ち続ける"),
    ];
    each(&silences, |place, (option, script, words)| {
        place.shell(&format!("{BASIC} --ttl 300 {option}"), script)?.says(2, words)
    })
}

#[test]
fn a_client_out_of_reach_of_the_faults_is_refused() -> Result<()> {
    let place = Place::new()?;
    // サーバーがあるのに、ファイルをロックにして、何も通信しない。
    place
        .shell(&format!("run --start {}", server("{dir}")?), "serve")?
        .says(2, "プロキシを通っていない")?;

    // 別のプロセスグループで動くので、SIGSTOP が届かない。
    let script = format!("SCRIPT='. ./lockcheck.sh; serve' {}", cast("fugitive")?);
    place.shell(&format!("{BASIC} --ttl 10000"), &script)?.says(2, "同じプロセスグループ")
}

#[test]
fn a_case_that_does_not_exist_is_an_error() -> Result<()> {
    Place::new()?.shell("run --server none --scenario hold/paws", "serve")?.says(2, "という場合")
}

#[test]
fn an_odd_but_right_adapter_passes() -> Result<()> {
    let scripts = [
        // 延長を切れ目なく送ることになるリースでも、ほかの操作の番が来る。
        "ready() { \
             echo '{\"ev\":\"ready\",\"v\":1,\"kind\":\"lease\",\
                    \"can\":[\"renew\"],\"early_ms\":500}'; \
         }; \
         renew() { test $held && reply yes || reply no; }; \
         serve",
        // 割り込みを試したクライアントが次の持ち主になっても、実行は終わる。
        // この取得は 0.3 秒おきに 4 回まで試すので、その間にロックが空けば成功する。
        "acquire() { \
             for _ in 1 2 3 4; do \
                 if true 2>/dev/null >$lock; then \
                     held=1; \
                     reply yes; \
                     return; \
                 fi; \
                 sleep 0.3; \
             done; \
             reply no; \
         }; \
         serve",
        // 応答の間のログは、読み飛ばす。
        // 応答に似た JSON、空行、途切れた JSON のあとに、本物の応答を CRLF で書く。
        "reply() { \
             echo '{\"id\":1,\"msg\":\"a\"}'; \
             echo '{\"ev\":\"up\",\"r\":\"east\"}'; \
             echo '[\"r\"]'; \
             echo; \
             echo '{\"id\":'; \
             printf '{\"id\":%s,\"r\":\"%s\"}\\r\\n' $id $1; \
         }; \
         serve",
        // vfork した子が止まると、その親は、止まったと知らされることがない。
        // シェル自身がその親になり、応答はバックグラウンドの `serve` に任せる。
        // バックグラウンドでは標準入力が /dev/null になるので、3 番に複製して渡す。
        "echo 'int vfork(void), pause(void); \
               int main(void) { if (!vfork()) for (;;) pause(); }' | \
             cc -x c -o spawner$$ -; \
         exec 3<&0; \
         serve <&3 & \
         exec ./spawner$$",
    ];
    each(&scripts, |place, script| place.shell(&format!("{BASIC} --ttl 500"), script)?.exits(0))
}

#[test]
fn an_adapter_that_exits_or_grants_everything_fails_the_card() -> Result<()> {
    // (アダプターのスクリプト, 成績表に含まれるはずの言葉)
    let failures = [
        ("acquire() { reply yes; }; serve", "持ち主が 2 人(basic)"),
        ("release() { test $held || exit; held=; rm $lock; reply yes; }; serve", "異常終了(basic)"),
    ];
    each(&failures, |place, (script, words)| place.shell(BASIC, script)?.shows(1, words))
}
