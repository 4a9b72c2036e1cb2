//! 条件つきの書き込みは、どこまでトークンの代わりになるか。
//! 実物の SQLite で、起きることごとに条件を替えて動かす。

mod stock;

use anyhow::Result;
use pinning::{Figure, Judged, Provenance, RunCell, RunTable, pin_figure};
use rusqlite::named_params;

use crate::stock::{Guard, Stock, Writer};

const A: Writer = Writer { name: "A", token: 1, count: 3 };
const B: Writer = Writer { name: "B", token: 2, count: 5 };
/// 1 人の持ち主が、同じトークンで並行して動かす処理。
const FIRST: Writer = Writer { name: "処理 1", ..A };
const SECOND: Writer = Writer { name: "処理 2", token: 1, ..B };
/// ロックを取らない書き手。トークンの 0 は、持っていないことを表す。
const ADMIN: Writer = Writer { name: "管理画面", token: 0, ..B };

/// 表の行になる、起きること。
struct Hazard {
    name: &'static str,
    /// 図にレーンを持つクライアント
    writers: [Writer; 2],
    steps: fn(&mut Stock) -> Result<()>,
}

const REREADING_ZOMBIE: Hazard = Hazard {
    // 表のほかに単独の図にもするので、定数に分けておく。
    name: "ゾンビが再開後に読んで書く",
    writers: [A, B],
    steps: rereading_zombie,
};
const HAZARDS: [Hazard; 5] = [
    Hazard { name: "ゾンビが古い値から書く", writers: [A, B], steps: stale_zombie },
    REREADING_ZOMBIE,
    Hazard {
        name: "同じトークンで並行して書く",
        writers: [FIRST, SECOND], // 持ち主は 1 人で、処理ごとにレーンを分ける
        steps: one_token,
    },
    Hazard { name: "応答が失われ、やり直す", writers: [A, B], steps: lost_reply },
    Hazard { name: "条件のない書き込みが混ざる", writers: [A, ADMIN], steps: bypass },
];

/// A が読んでから止まり、B が書いたあとで、古い値から計算した在庫を書く。
fn stale_zombie(stock: &mut Stock) -> Result<()> {
    stock.acquire(A, None)?;
    let seen = stock.read(A)?;
    stock.pause(A)?;
    stock.acquire(B, Some(A))?;
    stock.take(B)?;
    stock.resume(A);
    stock.write(A, seen)?;
    Ok(())
}

/// B が読んでから書くまでの間に、再開した A が読んで書く。B は、拒否されたらやり直す。
fn rereading_zombie(stock: &mut Stock) -> Result<()> {
    stock.acquire(A, None)?;
    stock.pause(A)?;
    stock.acquire(B, Some(A))?;
    let seen = stock.read(B)?;
    stock.resume(A);
    stock.take(A)?;
    if !stock.write(B, seen)? {
        stock.take(B)?;
    }
    Ok(())
}

/// 同じトークンの 2 つの処理が、同じ値を読んで書く。あとの処理は、拒否されたらやり直す。
fn one_token(stock: &mut Stock) -> Result<()> {
    let first = stock.read(FIRST)?;
    let second = stock.read(SECOND)?;
    stock.write(FIRST, first)?;
    if !stock.write(SECOND, second)? {
        stock.take(SECOND)?;
    }
    Ok(())
}

/// 書き込みは成功したが応答が失われ、A が同じ注文をもう一度引く。
fn lost_reply(stock: &mut Stock) -> Result<()> {
    stock.acquire(A, None)?;
    stock.take(A)?;
    stock.fail(A, "応答の消失", "成功の応答が A に届かず、A は初めからやり直す。")?;
    stock.take(A)?;
    Ok(())
}

/// A が読んでから書くまでの間に、管理画面が条件をつけずに引く。A は、拒否されたらやり直す。
fn bypass(stock: &mut Stock) -> Result<()> {
    stock.acquire(A, None)?;
    let seen = stock.read(A)?;
    stock.bypass(ADMIN)?;
    if !stock.write(A, seen)? {
        stock.take(A)?;
    }
    Ok(())
}

/// 条件 `guard` のもとで手順を実行し、起きた害の言葉と、図を返す。
fn play(hazard: &Hazard, guard: Guard) -> Result<(Option<&'static str>, Judged)> {
    let mut stock =
        Stock::new(&format!("{}({})", hazard.name, guard.name()), guard, hazard.writers)?;
    (hazard.steps)(&mut stock)?;
    stock.finish()
}

#[test]
fn a_version_lets_a_zombie_beat_the_holder() -> Result<()> {
    let (_, run) = play(&REREADING_ZOMBIE, Guard::Version)?;
    pin_figure!(Figure::timeline("zombie", Provenance::Recording, run.timeline));
    Ok(())
}

#[test]
fn versions_and_tokens_stop_different_accidents() -> Result<()> {
    let guards = [Guard::Version, Guard::Token, Guard::Both];
    let mut rows = Vec::new();
    for hazard in &HAZARDS {
        let mut row = vec![RunCell::text(hazard.name)];
        for guard in guards {
            let (harm, run) = play(hazard, guard)?;
            row.push(run.cell(harm.unwrap_or("防ぐ")));
        }
        rows.push(row);
    }
    let mut header = vec!["起きること".to_owned()];
    header.extend(guards.map(|it| it.name().to_owned()));
    pin_figure!(Figure::run_table("reach", Provenance::Recording, RunTable { header, rows }));
    Ok(())
}

#[test]
fn subtracting_inside_the_statement_needs_no_read_and_is_seen_by_versions() -> Result<()> {
    let db = stock::open()?;
    let subtract = include_str!("../../../../book/files/conditional-write/subtract.sql");
    // 100 個から 3 個と 5 個を引くと、残りは 92 個である。93 個は引けない。
    for (count, rows, right) in [(3, 1, 97), (5, 1, 92), (93, 0, 92), (92, 1, 0)] {
        let changed = db.execute(subtract, named_params! { ":id": 1, ":count": count })?;
        let left: i64 = db.query_row("SELECT stock FROM items", [], |row| row.get(0))?;
        assert_eq!(left, right, "{count} 個の注文で、{right} になるはずの在庫が {left} になった");
        assert_eq!(changed, rows, "{count} 個の注文で、更新した行の数が違う");
    }
    // 引くたびにバージョンも進むので、初めのバージョンを条件にした書き込みは通らない。
    let stale = named_params! { ":id": 1, ":stock": 95, ":version": 1 };
    let changed =
        db.execute(include_str!("../../../../book/files/conditional-write/version.sql"), stale)?;
    assert_eq!(changed, 0, "引く前に読んだ人の書き込みが通り、0 の在庫が 95 に戻った");
    Ok(())
}
