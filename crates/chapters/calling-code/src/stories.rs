//! この章の図と表。誤りごとに、誤ったコードと正しいコードの記録を並べる。

use chart::{Impact, Timeline};
use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, RunCell, RunTable, TimelineSource};

use crate::narrate;
use crate::record::Operation;

/// `programs/` のプログラムを動かした記録。
struct Program {
    name: &'static str,
    json: &'static str,
}

const SPRING: Program = Program { name: "spring", json: include_str!("../recorded/spring.json") };
const GO: Program = Program { name: "go", json: include_str!("../recorded/go.json") };

/// 表の行になる誤り。
struct Mistake {
    program: Program,
    /// 記録にある実行の名前の前半
    prefix: &'static str,
    heading: &'static str,
}

/// 表の行の順に並べた誤り。
const MISTAKES: [Mistake; 8] = [
    Mistake { program: SPRING, prefix: "commit", heading: "コミットの前に解放する" },
    Mistake { program: SPRING, prefix: "read", heading: "取得の前に読む" },
    Mistake { program: SPRING, prefix: "ttl", heading: "待ち時間を TTL に渡す" },
    Mistake { program: GO, prefix: "cancel", heading: "キャンセルで解放が抜ける" },
    Mistake { program: GO, prefix: "error", heading: "エラーを使用中とみなす" },
    Mistake { program: GO, prefix: "name", heading: "名前が同じでない" },
    Mistake { program: GO, prefix: "pool", heading: "接続が同じでない" },
    Mistake { program: SPRING, prefix: "order", heading: "逆の順序で取得する" },
];

/// 表の列になる、誤ったコードか正しいコード。
struct Side {
    /// 記録にある実行の名前の後半
    suffix: &'static str,
    heading: &'static str,
}

const WRONG: Side = Side { suffix: "wrong", heading: "誤ったコード" };
const RIGHT: Side = Side { suffix: "right", heading: "正しいコード" };

/// この章の図と表。図の名前は `spring__commit_wrong` の形になる。
#[must_use]
pub fn chapter() -> Chapter {
    let mut chapter = Chapter { name: "calling-code", ..Chapter::default() };
    for mistake in &MISTAKES {
        for side in &[WRONG, RIGHT] {
            let name = format!("{}__{}_{}", mistake.program.name, mistake.prefix, side.suffix);
            let make = move || draw(mistake, side);
            chapter.timelines.push(TimelineSource::new(&name, Recording, make));
        }
    }
    chapter.with_run_table("mistakes", Recording, mistakes)
}

/// 表の 1 つのセルに当たる実行を、記録から探して図にする。
fn draw(mistake: &Mistake, side: &Side) -> Result<Timeline, ChapterError> {
    let operations: Vec<Operation> =
        golden::read("crates/chapters/calling-code/recorded", mistake.program.json)?;
    let run_name = format!("{}_{}", mistake.prefix, side.suffix);
    let title = format!("{}({})", mistake.heading, side.heading);
    narrate::timeline(&title, &operations, &run_name).ok_or(ChapterError::NotFound(run_name))
}

/// 誤りごとの、誤ったコードと正しいコードの結末。
fn mistakes() -> Result<RunTable, ChapterError> {
    let mut rows = Vec::new();
    for mistake in &MISTAKES {
        let mut row = vec![RunCell::text(mistake.heading)];
        for side in &[WRONG, RIGHT] {
            let timeline = draw(mistake, side)?;
            let is_harmful = timeline.impact() == Some(Impact::Harm);
            let outcome = timeline.outcome.clone();
            row.push(RunCell::run(is_harmful, &outcome, timeline));
        }
        rows.push(row);
    }
    let header = ["誤り", WRONG.heading, RIGHT.heading].map(str::to_owned).into();
    Ok(RunTable { header, rows })
}
