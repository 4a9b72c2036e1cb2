//! 行ロックとバージョンのカラムのレシピ(`book/recipes.md`)。

use anyhow::Result;
use recipes::record::Outcome;

use super::client::{Client, Values, exactly};
use super::connection::Failure;
use super::faults::{Fault, Order, RACES, Recipe, Server, Who, common_faults};

const ROW_LOCK: &str = include_str!("../../../sql/row_lock/take.sql");
const VERSION: &str = include_str!("../../../sql/version/take.sql");
const ADD_COLUMN: &str = include_str!("../../../sql/version/add_column.sql");

const RECORD: &str = "INSERT INTO inbox (id) VALUES (:order);";
const COMPARISON: &str = " AND version = :version";

/// A と B の実行するファイル。最後の 2 つの文で、在庫を読んで書く。
struct Take([String; 2]);

impl Recipe for Take {
    fn process(&self, who: Who, client: &mut Client, order: Order) -> Result<(), Failure> {
        let file = &self.0[who as usize];
        let (before, last_two) = file.split_at(file.find("SELECT stock").unwrap_or_default());
        let [read, write] = exactly(last_two)?;
        let result = client.transaction(|tx| {
            tx.execute_file(&before.replace(":order", &format!("'{}'", order.id)))?;
            let row = tx.execute(&read, &[("item", &order.item)])?;
            let (stock, version) = (row.number(0)? - order.count, row.number(1).unwrap_or(0));
            if stock < 0 {
                return Ok(());
            }
            let values: &Values =
                &[("item", &order.item), ("stock", &stock), ("version", &version)];
            match tx.execute(&write, values)?.affected {
                0 if write.contains(COMPARISON) => Err(Failure::Conflict),
                _ => Ok(()),
            }
        });
        result.or_else(|it| if matches!(it, Failure::Duplicate) { Ok(()) } else { Err(it) })
    }

    fn harm(&self, _: &[Order], excess: i64) -> Option<&'static str> {
        (excess != 0).then_some(if excess > 0 {
            "更新が消える"
        } else {
            "在庫を 2 回引く"
        })
    }
}

fn both(file: &str) -> impl Fn() -> Take {
    || Take([file.to_owned(), file.to_owned()])
}

/// 旧コードが A の場合と B の場合の両方で、同時に動かす。
fn side_by_side(server: &mut Server, row: &str, old: &str, new: &str) -> Result<Outcome> {
    let pairs = [[old, new], [new, old]].map(|pair| move || Take(pair.map(str::to_owned)));
    server.judge(row, &RACES, &pairs)
}

pub fn row_lock(server: &mut Server) -> Result<Vec<Outcome>> {
    let faults = common_faults();
    let unlocked = ROW_LOCK.replace(" FOR UPDATE", "");
    let lock_another = "SELECT count(*) FROM items; SELECT id FROM items WHERE id = 2 FOR UPDATE;";
    let another = unlocked.replace(RECORD, &format!("{RECORD}{lock_another}"));
    server.create("")?;
    Ok(vec![
        server.prove(&[&faults[..], &[Fault::Stop]].concat(), both(ROW_LOCK))?,
        server.judge("FOR UPDATE なし", &faults, &[both(&unlocked)])?,
        server.judge("別の行をロック", &faults, &[both(&another)])?,
        server.judge("注文の記録なし", &faults, &[both(&ROW_LOCK.replace(RECORD, ""))])?,
        side_by_side(server, "旧コードと混在", &unlocked, ROW_LOCK)?,
    ])
}

pub fn version(server: &mut Server) -> Result<Vec<Outcome>> {
    let faults = common_faults();
    server.create(ADD_COLUMN)?;
    Ok(vec![
        server.prove(&faults, both(VERSION))?,
        server.judge("比較なし", &faults, &[both(&VERSION.replace(COMPARISON, ""))])?,
        server.judge("注文の記録なし", &faults, &[both(&VERSION.replace(RECORD, ""))])?,
    ])
}

/// 行ロックで守っていたコードを、段階を追ってバージョンの比較に入れ替える。
pub fn version_rollout(server: &mut Server) -> Result<Vec<Outcome>> {
    let compares = VERSION.replace("id = :item;", "id = :item FOR UPDATE;");
    let advances = compares.replace(COMPARISON, "");
    server.create(ADD_COLUMN)?;
    Ok(vec![
        side_by_side(server, "旧コードと段階 2", ROW_LOCK, &advances)?,
        side_by_side(server, "段階 2 と段階 3", &advances, &compares)?,
        side_by_side(server, "段階 3 と段階 4", &compares, VERSION)?,
        side_by_side(server, "旧コードと段階 4", ROW_LOCK, VERSION)?,
    ])
}
