//! ロックの名前が、守る対象と 1 対 1 になることを確かめる。

use std::collections::HashMap;

use crate::Verdict;
use crate::judge::{Case, sequences, tuples};

/// ロックを取得しようとするジョブ。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// 本番かステージングか
    pub environment: String,
    /// 顧客が決めた名前
    pub tenant: String,
    /// ジョブの名前
    pub name: String,
    /// 実行するサーバー
    pub host: String,
    /// デプロイ先
    pub directory: String,
}

const SPLIT: &str =
    "同じジョブの名前がサーバーによって変わるので、2 台とも取得に成功し、同時に実行する。";
const SHARED: &str = "別のジョブが同じ名前になるので、片方の実行中は、もう片方がスキップされる。";

/// 答えを確かめる。
pub fn check(lock_name: fn(&Job) -> String) -> Verdict {
    let name_of = |case: &mut Case, job: &Job| {
        case.note(format!("{job:?}"));
        case.ask(|| lock_name(job))
    };
    // ロックの名前ごとの、それを返したジョブ。
    let mut seen = HashMap::new();
    for [environment, tenant, name] in targets() {
        let job = Job { environment, tenant, name, host: "web1".into(), directory: "v1".into() };
        let mut case = Case::default();
        let given = name_of(&mut case, &job)?;
        let earlier = seen.insert(given.clone(), job.clone());
        // `targets` には同じ組が何度も現れるので、ジョブが違うときだけ衝突とする。
        if let Some(other) = earlier
            && other != job
        {
            // 衝突した相手も、不合格の文に載せる。
            name_of(&mut case, &other)?;
            return case.fail(SHARED);
        }

        // サーバーとデプロイ先が変わっても、名前は変わってはならない。
        let moved = Job { host: "web2".into(), directory: "v2".into(), ..job };
        if name_of(&mut case, &moved)? != given {
            return case.fail(SPLIT);
        }
    }
    Ok(())
}

/// 環境、テナント、ジョブの組。ふつうのものが先に来る。
fn targets() -> Vec<[String; 3]> {
    let mut all = Vec::new();
    // 大文字、末尾の空白、長い名前も、別のテナントとして試す。
    let long = "a".repeat(300);
    for tenant in ["acme", "zeta", "Acme", "acme ", &long] {
        for (environment, name) in [("prod", "batch"), ("stg", "batch"), ("prod", "report")] {
            all.push([environment, tenant, name].map(str::to_owned));
        }
    }
    // 答えの選びそうな区切りと、そのエスケープを、境目の両側に置く。
    for mark in (0..128_u8).filter(|it| !it.is_ascii_alphanumeric()) {
        let plain = char::from(mark).to_string();
        let mut texts: Vec<String> =
            sequences(&[plain.as_str(), "\\"], 2).iter().map(|it| it.concat()).collect();
        texts.push(format!("%{mark:02X}"));
        for [left, right] in tuples(&texts.iter().collect::<Vec<_>>()) {
            all.push(["prod".into(), left.clone(), right.clone()]);
            all.push([left.clone(), right.clone(), "batch".into()]);
        }
    }
    all
}
