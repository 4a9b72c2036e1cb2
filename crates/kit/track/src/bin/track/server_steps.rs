//! ステップ 10 と 11。本物のサーバーで動かす Lua か SQL だけを判定し、読者のプログラムは使わない。

use std::path::{Path, PathBuf};

use track::folders::{Book, command_in};
use track::judge::{STEPS, sql};
use track::process::{Backend, find_command};
use track::terminal::ProgressLine;

use crate::cache::{self, CacheKey};
use crate::project::{Project, Result, UNCHANGED};
use crate::redis_step;

/// `--debug` なら、最適化を待たず、本のためにビルドしたクレートも使える。
const INSTALL: &str = "cargo install --path crates/servers/lockcheck --locked --debug";

/// 合格なら試したことを述べる文で、不合格ならその報告である。
pub(crate) type Judged = Result<String, String>;

/// 本物のサーバー `backend` で動かすファイル。
pub(crate) fn file(project: &Project, backend: Backend) -> PathBuf {
    let name = if backend == Backend::Redis { Backend::LUA } else { Backend::SQL };
    Path::new(&project.sources.directory).join(name)
}

/// ステップ `number` を判定し、通れば控える。
pub(crate) fn judge(project: &Project, number: usize) -> Result<Judged> {
    STEPS[number - 1].backend.require()?;
    let before = cache_key(project, number)?;
    let judged =
        if before.has_passed(number) { Ok(UNCHANGED.to_owned()) } else { check(project, number)? };
    // 判定の途中で保存されたら、通ったのがどちらの中身なのかが分からない。
    if judged.is_ok() && cache_key(project, number)? == before {
        before.pass(number)?;
        cache::complete(&number.to_string())?;
    }
    Ok(judged)
}

fn check(project: &Project, number: usize) -> Result<Judged> {
    let script = file(project, STEPS[number - 1].backend);
    if !is_on_redis(number) {
        let _notice =
            ProgressLine::new("PostgreSQL を起動して、SQL を判定している。10 秒ほどかかる。");
        return Ok(sql::check(&script));
    }
    if let Err(report) = redis_step::check_replies(&script) {
        return Ok(Err(report));
    }
    // lockcheck のビルドは長いので、それなしで分かる誤りがなくなってから求める。
    find_command("lockcheck").ok_or_else(ask_for_lockcheck)?;
    Ok(redis_step::run_lockcheck(project, &script))
}

fn ask_for_lockcheck() -> String {
    let way = match Book::find() {
        Ok(book) => format!("次のコマンドで入る。\n  ({})", command_in(&book.folder, INSTALL)),
        Err(_) => format!("本のフォルダーで、次のコマンドを実行する。\n  {INSTALL}"),
    };
    format!(
        "応答とキーの TTL は、仕様に合っている。残りの判定には lockcheck が要る。\n\
         {way}\n1 分ほどで終わるので、cargo judge 10 をやり直す。"
    )
}

/// いまのファイルで、ステップ `number` に通っているか。
pub(crate) fn is_verified(project: &Project, number: usize) -> Result<bool> {
    Ok(cache_key(project, number)?.has_passed(number))
}

fn cache_key(project: &Project, number: usize) -> Result<CacheKey> {
    let mut files = vec![file(project, STEPS[number - 1].backend)];
    // lockcheck も、判定の一部である。
    if is_on_redis(number) {
        files.extend(find_command("lockcheck"));
    }
    Ok(CacheKey::of(files)?)
}

fn is_on_redis(number: usize) -> bool {
    STEPS[number - 1].backend == Backend::Redis
}
