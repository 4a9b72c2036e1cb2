//! コマンドの最後に示す、次にすること。読者がもう通ったものへは案内しない。

use track::judge::{LAST_PROGRAM_STEP, STEPS};

use crate::cache::{self, FINISH, FINISH_ON_POSTGRES};

/// ステップ `number` の次にすることを述べる文。もう通ったものは飛ばす。
pub(crate) fn after_step(number: usize) -> String {
    let last = if number <= LAST_PROGRAM_STEP { LAST_PROGRAM_STEP } else { STEPS.len() };
    if let Some(next) = (number + 1..=last).find(|it| !cache::has_passed(&it.to_string())) {
        return format!("次は、第 {} 章のステップ {next} である。", STEPS[next - 1].chapter);
    }
    let sentence = match number {
        ..=LAST_PROGRAM_STEP if cache::has_passed(FINISH) => return after_finish(),
        ..=LAST_PROGRAM_STEP => "対策はそろった。次は第 10 章で、cargo finish に進む。",
        _ if !cache::has_passed(FINISH_ON_POSTGRES) => "仕上げは、cargo finish --postgres である。",
        _ if !cache::has_passed("10") => "残るは、第 11 章のステップ 10(cargo judge 10)である。",
        _ => {
            "これで全 11 ステップが終わった。おめでとう。\n\
             設計を考えるなら第 III 部へ、本番の方式を選ぶなら第 IV 部へ進む。"
        }
    };
    sentence.to_owned()
}

/// ステップ `number` の事故が ✗ で終わったときに、それが予定どおりかと、次にすることを述べる文。
/// `has_aborted` は、事故の害でなく、プログラムが動かなかったことを表す。
pub(crate) fn after_accident(number: usize, has_aborted: bool) -> String {
    let mending = if STEPS[number - 1].mends_accident { number } else { number + 1 };
    if cache::has_passed(&mending.to_string()) {
        return format!("前は直っていた事故である。cargo judge {mending} で原因を調べる。");
    }
    let needed = (mending - 1).min(LAST_PROGRAM_STEP);
    if cache::furthest() < needed {
        return format!("事故を見るには、先に cargo judge でステップ {needed} までを通す。");
    }
    if has_aborted {
        return format!("事故の前に、プログラムが止まった。cargo judge {number} で原因を調べる。");
    }
    let chapter = STEPS[mending - 1].chapter;
    format!("いまは ✗ で予定どおりである。第 {chapter} 章のステップ {mending} を通すと直る。")
}

/// まだ通っていない最初の修了課題の番号。
pub(crate) fn pending_exam() -> Option<&'static str> {
    ["1", "2", "3"].into_iter().find(|number| !cache::has_passed(&format!("exam{number}")))
}

/// `cargo finish` や修了課題の次にすることを述べる文。
pub(crate) fn after_finish() -> String {
    if cache::has_passed("10") || cache::has_passed("11") {
        return after_step(10);
    }
    let step = format!("第 {} 章のステップ 10", STEPS[LAST_PROGRAM_STEP].chapter);
    match pending_exam() {
        Some(number) => format!("次は、修了課題 {number}(cargo exam {number})か、{step} である。"),
        None => format!("修了課題はすべて済んだ。次は、{step} である。"),
    }
}
