//! 別の書き方の正解。

use exercises_heavy::checks::recipes_inbox::{Order, check};
use postgres::error::SqlState;
use postgres::{Client, Error};

use crate::Right;

const TAKE: &str = "UPDATE stock SET amount = amount - $1";
const INSERT: &str = "INSERT INTO inbox VALUES ($1)";

pub fn answers() -> Vec<Right> {
    vec![
        Right { about: "1 つの文にまとめる。", checked: check(in_one_statement) },
        Right {
            about: "先に引き、重複のエラーでロールバックする。", checked: check(rolls_back)
        },
        Right {
            about: "有無を調べ、競合に負けたら再配信に任せる。",
            checked: check(fails_and_returns),
        },
    ]
}

fn in_one_statement(db: &mut Client, order: &Order) -> Result<(), Error> {
    let sql = "WITH new AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1)
               UPDATE stock SET amount = amount - $2 FROM new";
    db.execute(sql, &[&order.id, &order.quantity]).map(drop)
}

fn rolls_back(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    tx.execute(TAKE, &[&order.quantity])?;
    match tx.execute(INSERT, &[&order.id]) {
        Err(error) if error.code() == Some(&SqlState::UNIQUE_VIOLATION) => tx.rollback(),
        inserted => inserted.and_then(|_| tx.commit()),
    }
}

fn fails_and_returns(db: &mut Client, order: &Order) -> Result<(), Error> {
    let mut tx = db.transaction()?;
    if tx.query_opt("SELECT FROM inbox WHERE order_id = $1", &[&order.id])?.is_none() {
        tx.execute(TAKE, &[&order.quantity])?;
        tx.execute(INSERT, &[&order.id])?;
    }
    tx.commit()
}
