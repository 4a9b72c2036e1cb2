//! ロックを呼び出す側の記憶。アプリケーションと同じく、受け取った応答だけから次の操作を決める。

use report_card::protocol::{Answer, Op, Reply};

/// 1 つのクライアントの、呼び出す側が覚えていること。
#[derive(Default)]
pub(crate) struct Caller {
    /// 解放を送っていない取得の数
    pub grants: usize,
    /// 最後の取得のあとで、失ったと知らされたか
    pub is_told: bool,
    /// 読んで、まだ書いていない値
    pub read: Option<i64>,
    /// 最後の取得のあとで、書き込みを送ったか
    pub has_written: bool,
    /// 最後に受け取った応答
    pub reply: Option<Reply>,
    /// 持ち続けるなら、次に延長を送る時刻
    pub renews_at: Option<u64>,
}

impl Caller {
    /// `op` を送った。解放も書き込みも、結果によらず、やり直さない。
    pub(crate) fn sent(&mut self, op: Op) {
        if op == Op::Release {
            self.grants = self.grants.saturating_sub(1);
        }
        if let Op::Write { .. } = op {
            self.read = None;
            self.has_written = true;
        }
    }

    /// `op` の応答を受け取った。
    pub(crate) fn received(&mut self, op: Op, reply: &Reply) {
        match (op, reply.r) {
            // 知りたいのは、キャンセルされた取得のほうの結果である。
            (Op::Cancel { .. }, _) => return,
            (Op::Acquire { .. }, Answer::Yes) => {
                // 再入なら、延長の予定は引き継ぐ。
                let renews_at = if self.grants > 0 { self.renews_at } else { None };
                *self = Caller { grants: self.grants + 1, renews_at, ..Caller::default() };
            }
            (Op::Renew, Answer::No) => {
                self.is_told = true;
                self.renews_at = None;
            }
            (Op::Read, Answer::Yes) => self.read = Some(reply.value.unwrap_or(0)),
            _ => {}
        }
        self.reply = Some(reply.clone());
    }
}
