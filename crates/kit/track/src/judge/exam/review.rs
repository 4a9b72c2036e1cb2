//! 修了課題 1。読者が 1 行に 1 手ずつ書いた筋書きを、実行する。

use crate::engine::{Action, Client, Line, Properties, Property, Script, Setup, Subject};
use crate::judge::verdict::Verdict;

/// `text` の手を順に実行し、残りは故障なしで最後まで進める。
///
/// # Errors
///
/// 実行できない行がある。エラーは、そこまでの時系列と、わけを述べる文である。
pub fn play(subject: &dyn Subject, text: &str) -> Result<Verdict, String> {
    let title = "在庫は 100 個、リース期間は 10 秒である。検品は 2 秒、タイムアウトは 3 秒かかる。";
    let mut script = Script::new(subject, Setup::STORY.ttl);
    for line in Line::all(text) {
        if let Err(reason) = play_line(&mut script, line) {
            let so_far = script.trace(title).transcript(None);
            return Err(format!("{so_far}\n{}", line.blame(&reason)));
        }
    }
    script.finish();
    let properties = Properties::of(&[Property::Books, Property::Progress]);
    Ok(Verdict::of_harm(script.trace(title), properties))
}

fn play_line(script: &mut Script, line: Line) -> Result<(), String> {
    match line.action()? {
        Action::Restart(..) | Action::Redeliver(..) | Action::Order(Client::Twin, _) => {
            Err("この課題では使えない手である。書ける手は、ファイルの先頭にある。".into())
        }
        action => script.play(action).map_err(|reason| reason.to_string()),
    }
}
