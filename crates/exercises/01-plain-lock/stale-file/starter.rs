//! 演習: 残されたロックファイルを調べる
//!
//! 起動スクリプトは、ロックファイルを見つけると、それを作ったプロセスの生死を調べる。
//! もういなければ `Gone`、生きていれば `Alive`、どちらとも分からなければ `Unknown` を返す。
//! いまのコードはプロセス ID しか見ていないので、下の 2 つの関数の答えを直す。
//!
//! `owner` はファイルの中身である。ファイルを作ってから中身を書くので、まだ空のこともある。
//!
//! - `owner.host`: ホスト名。調べられるのは、スクリプトと同じサーバーのプロセスだけである。
//! - `owner.boot`: ブート ID。サーバーが起動するたびに変わり、ほかのサーバーの値とも重ならない。
//! - `owner.pid`: プロセス ID。終了したプロセスの ID は再利用される。
//! - `owner.started`: プロセスの開始時刻。サーバーの起動から数える。
//!
//! `machine` は、スクリプトが動いているサーバーである。
//!
//! - `machine.host`、`machine.boot`: ホスト名と、いまのブート ID。
//! - `machine.is_running(pid)`: その ID のプロセスが動いているか。
//! - `machine.start_time(pid)`: そのプロセスの開始時刻。動いていなければ 0。

use exercises::Verdict;
use exercises::checks::plain_lock_stale_file::*;

/// ファイルに中身があるときの答え。
fn examine(owner: Owner, machine: &Machine) -> Finding {
    // 条件は、この `if` と同じ形で足せる。`==`、`!=`、`&&`(かつ)、`||`(または)が使える。
    if machine.is_running(owner.pid) {
        return Alive;
    }
    return Gone;
}

fn find_out(file: Option<Owner>, machine: &Machine) -> Finding {
    match file {
        Some(owner) => examine(owner, machine),
        // ファイルが空のときの答え。
        None => Gone,
    }
}

pub fn main() -> Verdict {
    check(find_out)
}
