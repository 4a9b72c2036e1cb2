//! 演習ごとの検査。名前は `<章>_<名前>` で、`-` は `_` にする。tests/parts.rs が生成する。

#[cfg(feature = "conditional-write")]
#[path = "../conditional-write/version/check.rs"]
pub mod conditional_write_version;
#[cfg(feature = "conditional-write")]
#[path = "../conditional-write/warehouses/check.rs"]
pub mod conditional_write_warehouses;
#[cfg(feature = "servers")]
#[path = "../labs/redlock/check.rs"]
pub mod labs_redlock;
#[cfg(feature = "servers")]
#[path = "../labs/worker/check.rs"]
pub mod labs_worker;
#[cfg(feature = "servers")]
#[path = "../recipes/acquire/check.rs"]
pub mod recipes_acquire;
#[cfg(feature = "servers")]
#[path = "../recipes/inbox/check.rs"]
pub mod recipes_inbox;
#[cfg(feature = "workshop")]
#[path = "../workshop/job-worker/check.rs"]
pub mod workshop_job_worker;
#[cfg(feature = "workshop")]
#[path = "../workshop/lock/check.rs"]
pub mod workshop_lock;
