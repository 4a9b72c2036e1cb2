//! 在庫の行。大小のない乱数で、どこまで守れるかを比べる。出典: antirez 2016。

use model_types::Client;

/// A と B が引く乱数。筋書きを繰り返せるように、引いた結果を決めておく。
pub(crate) const RANDOMS: [u64; 2] = [83, 27];

/// 行が、ゾンビの書き込みを見分けるために比べるもの。
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// 何も比べない
    Unguarded,
    /// 読むときに登録した乱数が、残っているかを比べる
    Random,
    /// 取得の順に増えるトークンを比べる。Redlock は発行しないが、比較のために用意する
    Token,
}

/// 在庫の数と、それを書いたクライアント。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Stock {
    pub(crate) amount: u64,
    pub(crate) by: Option<Client>,
}

impl Stock {
    /// 誰も書いていない、初めの在庫。
    pub(crate) const FIRST: Stock = Stock { amount: 100, by: None };

    /// 2 人とも出荷したあとの、正しい在庫の数。
    pub(crate) fn last_amount() -> u64 {
        Stock::FIRST.shipped(Client::A).shipped(Client::B).amount
    }

    /// `client` が出荷したあとの在庫。A は 3 個、B は 5 個を出荷する。
    pub(crate) fn shipped(self, client: Client) -> Stock {
        Stock { amount: self.amount - [3, 5][client as usize], by: Some(client) }
    }
}

/// 在庫と、書き手を見分けるための値。
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Row {
    pub(crate) stock: Stock,
    /// 最後に登録された乱数かトークン。まだなければ 0
    pub(crate) mark: u64,
}

impl Row {
    /// 読むのと同時に `mark` を登録する。拒否するのは、登録済みのものより古いトークンだけである。
    pub(crate) fn read(&mut self, guard: Guard, mark: u64) -> Option<Stock> {
        match guard {
            Guard::Unguarded => {}
            Guard::Token if mark < self.mark => return None,
            Guard::Random | Guard::Token => self.mark = mark,
        }
        Some(self.stock)
    }

    /// 登録した `mark` が残っていれば書き、受理したかを返す。`Unguarded` では必ず書く。
    pub(crate) fn write(&mut self, guard: Guard, mark: u64, stock: Stock) -> bool {
        if guard != Guard::Unguarded && mark != self.mark {
            return false;
        }
        self.stock = stock;
        true
    }
}
