//! この章の図と表。誤りごとに、誤ったコードと正しいコードの記録を並べる。

use chart::{Impact, Timeline};
use golden::Provenance::Recording;
use golden::{Chapter, ChapterError, RunCell, RunTable, TimelineSource};

use crate::narrate;
use crate::record::Operation;

/// 記録のファイルの名前と中身。
type Program = (&'static str, &'static str);

const SPRING: Program = ("spring", include_str!("../recorded/spring.json"));
const GO: Program = ("go", include_str!("../recorded/go.json"));

/// プログラム、実行の名前の前半、表の行の見出し。
type Mistake = (Program, &'static str, &'static str);

const MISTAKES: [Mistake; 8] = [
    (SPRING, "commit", "コミットの前に解放する"),
    (SPRING, "read", "取得の前に読む"),
    (SPRING, "ttl", "待ち時間を TTL に渡す"),
    (GO, "cancel", "キャンセルで解放が抜ける"),
    (GO, "error", "エラーを使用中とみなす"),
    (GO, "name", "名前が同じでない"),
    (GO, "pool", "接続が同じでない"),
    (SPRING, "order", "逆の順序で取得する"),
];

/// 実行の名前の後半と、表の列の見出し。
type Side = (&'static str, &'static str);

const SIDES: [Side; 2] = [("wrong", "誤ったコード"), ("right", "正しいコード")];

/// この章の図と表。図の名前は `spring__commit_wrong` の形になる。
#[must_use]
pub fn chapter() -> Chapter {
    let mut chapter = Chapter { name: "calling-code", ..Chapter::default() };
    for mistake in MISTAKES {
        let ((file, _), run, _) = mistake;
        for side in SIDES {
            let (suffix, _) = side;
            let name = format!("{file}__{run}_{suffix}");
            let make = move || timeline(mistake, side);
            chapter.timelines.push(TimelineSource::new(&name, Recording, make));
        }
    }
    chapter.with_run_table("mistakes", Recording, mistakes)
}

fn timeline(mistake: Mistake, (suffix, column): Side) -> Result<Timeline, ChapterError> {
    let ((_, json), run, title) = mistake;
    let all: Vec<Operation> = golden::read("crates/chapters/calling-code/recorded", json)?;
    let run = format!("{run}_{suffix}");
    let title = format!("{title}({column})");
    narrate::timeline(&title, &all, &run).ok_or(ChapterError::NotFound(run))
}

fn mistakes() -> Result<RunTable, ChapterError> {
    let mut rows = Vec::new();
    for mistake in MISTAKES {
        let (_, _, heading) = mistake;
        let mut row = vec![RunCell::text(heading)];
        for side in SIDES {
            let run = timeline(mistake, side)?;
            let is_harmful = run.impact() == Some(Impact::Harm);
            let words = run.outcome.clone();
            row.push(RunCell::run(is_harmful, &words, run));
        }
        rows.push(row);
    }
    Ok(RunTable { header: ["誤り", SIDES[0].1, SIDES[1].1].map(str::to_owned).into(), rows })
}
