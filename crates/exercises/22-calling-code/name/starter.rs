//! 演習: 同じ対象には同じ名前を、違う対象には違う名前をつける
//!
//! `lock_name` は、ジョブが取得するロックの名前を返す。
//!
//! - `environment`、`tenant`、`name` の 3 つがどれも同じジョブには、同じ名前を返す。
//! - どれかが違えば、違う名前を返す。大文字と小文字は区別する。名前の長さに上限はない。
//! - この 3 つには、区切りに使いたくなる記号も含めて、どんな文字も入りうる。空のこともある。
//! - `host` と `directory` は、ジョブを実行するサーバーのものである。
//!
//! ```text
//! struct Job {
//!     environment: String, tenant: String, name: String, host: String, directory: String
//! }
//! ```

use exercises::Verdict;
use exercises::checks::calling_code_name::*;

fn lock_name(job: &Job) -> String {
    format!("{}/{}", job.directory, job.name)
}

pub fn main() -> Verdict {
    check(lock_name)
}
