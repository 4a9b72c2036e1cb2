//! 演習ごとの答えとテスト。tests/parts.rs が生成する。

#[cfg(feature = "conditional-write")]
#[path = "../../conditional-write/version"]
pub mod conditional_write_version {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("conditional-write/version");
}

#[cfg(feature = "conditional-write")]
#[path = "../../conditional-write/warehouses"]
pub mod conditional_write_warehouses {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("conditional-write/warehouses");
}

#[cfg(feature = "servers")]
#[path = "../../labs/redlock"]
pub mod labs_redlock {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("labs/redlock");
}

#[cfg(feature = "servers")]
#[path = "../../labs/worker"]
pub mod labs_worker {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("labs/worker");
}

#[cfg(feature = "servers")]
#[path = "../../recipes/acquire"]
pub mod recipes_acquire {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("recipes/acquire");
}

#[cfg(feature = "servers")]
#[path = "../../recipes/inbox"]
pub mod recipes_inbox {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("recipes/inbox");
}

#[cfg(feature = "workshop")]
#[path = "../../workshop/job-worker"]
pub mod workshop_job_worker {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("workshop/job-worker");
}

#[cfg(feature = "workshop")]
#[path = "../../workshop/lock"]
pub mod workshop_lock {
    mod right;
    mod solution;
    mod starter;
    mod wrong;
    crate::gate::tests!("workshop/lock");
}
