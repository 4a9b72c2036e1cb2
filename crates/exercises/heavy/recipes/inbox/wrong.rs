//! よくある誤答。

use exercises_heavy::checks::recipes_inbox::{Order, check};
use postgres::{Client, Error};

use crate::Mistake;

const TAKE: &str = "UPDATE stock SET amount = amount - $1";
const INSERT: &str = "INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING";

const DOUBLE: &str =
    "同じ注文を 2 回引いている。キューが再配信するたびに、記録上の在庫が実際より少なくなる。";
const LOST: &str = "確認応答を返した注文が、在庫から引かれていない。その注文は二度と届かず、ない在庫を売ってしまう。";
const ENDLESS: &str =
    "故障も競合もないのに、エラーを返している。確認応答が送られず、同じ注文がいつまでも届く。";

pub fn mistakes() -> Vec<Mistake> {
    let one = |about, checked, told| Mistake { about, checked, told, timelines: 1 };
    vec![
        one("トランザクションで囲むだけにする。", check(only_wraps), DOUBLE),
        one("挿入と更新を、別々にコミットする。", check(commits_apart), LOST),
        one("読んだ数から計算して書き戻す。", check(writes_back), LOST),
        one("重複のエラーを、そのまま返す。", check(returns_the_violation), ENDLESS),
        one(
            "どのエラーも重複とみなす。",
            check(|db, it| returns_the_violation(db, it).or(Ok(()))),
            LOST,
        ),
    ]
}

fn only_wraps(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    if tx.query_opt("SELECT FROM inbox WHERE order_id = $1", &[&order.id])?.is_none() {
        tx.execute(TAKE, &[&order.quantity])?;
        tx.execute(INSERT, &[&order.id])?;
    }
    tx.commit()
}

fn commits_apart(db: &mut Client, order: &Order) -> Result<(), Error> {
    if db.execute(INSERT, &[&order.id])? == 1 {
        db.execute(TAKE, &[&order.quantity])?;
    }
    Ok(())
}

fn writes_back(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    if tx.execute(INSERT, &[&order.id])? == 1 {
        let amount: i64 = tx.query_one("SELECT amount FROM stock", &[])?.get(0);
        tx.execute("UPDATE stock SET amount = $1", &[&(amount - order.quantity)])?;
    }
    tx.commit()
}

fn returns_the_violation(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    tx.execute("INSERT INTO inbox VALUES ($1)", &[&order.id])?;
    tx.execute(TAKE, &[&order.quantity])?;
    tx.commit()
}
