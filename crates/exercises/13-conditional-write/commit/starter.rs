//! 演習: コミットの成否が分からないとき、消してよいファイルを見分ける
//!
//! 夜間バッチは、1 日の売上を集計したファイルをストレージに置いてから、マニフェストに載せる。
//! 朝の集計は、マニフェストに載ったファイルだけを読む。
//! 2 台のサーバーが同じ日を集計し、別々のファイルを置くこともある。
//!
//! `publish` は、置いてあるファイル `file` をマニフェストに載せ、結果を返す。
//!
//! - 1 つの日に載せるファイルは 1 つだけで、どのサーバーのものでもよい。
//! - 自分のファイルが載ったら `Outcome::Published` を返す。
//!   呼ばれた時点ですでに載っていることもある。
//! - その日に別のファイルが載っていたら、自分のファイルを消して `Outcome::Superseded` を返す。
//! - マニフェストに載ったファイルは、決して消さない。
//! - 競合やタイムアウトが何回続いても、どちらかに決まるまでリトライする。
//! - `id` と `day` は、`u64` のどの値にもなる。
//!
//! ```text
//! struct File { id: u64, day: u64 }                  // day は、どの日の集計か
//! struct Manifest { version: u64, files: Vec<File> }
//! store.load()                -> Result<Manifest, TooManyCalls>  // マニフェストを読む
//! // version のままなら載せ、バージョンを進める
//! store.commit(version, file) -> Result<Reply, TooManyCalls>
//! // ファイルを消す。マニフェストは変わらない
//! store.delete(id)            -> Result<(), TooManyCalls>
//! Reply::Committed  // 載せた
//! Reply::Changed    // バージョンが違うので、何も変えなかった
//! Reply::Unknown    // 応答がない。もう載ったか、これから載るか、載らないかは分からない
//! ```

use exercises::Verdict;
use exercises::checks::conditional_write_commit::*;

fn publish(file: File, store: &mut Store) -> Result<Outcome, TooManyCalls> {
    loop {
        let version = store.load()?.version;
        match store.commit(version, file)? {
            Reply::Committed => return Ok(Outcome::Published),
            Reply::Changed => {
                // 別のサーバーに先を越されたので、このファイルはもう要らない。
                store.delete(file.id)?;
                return Ok(Outcome::Superseded);
            }
            Reply::Unknown => {} // もう一度試す。
        }
    }
}

pub fn main() -> Verdict {
    check(publish)
}
