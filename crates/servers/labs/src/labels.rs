//! 図の言葉を、製品の上で起きたことに合わせる。
//! [`history`] の図は製品を知らないので、どの記録にも同じ言葉を使う。
//! 図の手は元の出来事を持たないので、`history` がつけた言葉で種類を見分ける。

use chart::{Bar, Step, Timeline, Verdict};

use crate::lab::{Lab, Lock, Product, Scenario};

/// `lab` の図 `timeline` の印、矢印、文を本文と同じ言葉にし、帯を製品の動きに合わせる。
pub(crate) fn reword(lab: &Lab, timeline: &mut Timeline) {
    let mut has_expired = false;
    for step in &mut timeline.steps {
        // `reword_step` は「失効」も言い換えるので、その前に見る。
        has_expired |= step.action == "失効";
        reword_step(lab, step, has_expired);
        for arrow in &mut step.arrows {
            // コミット前の書き込みは、受理されても、ほかの接続から見える在庫を変えない。
            arrow.label = arrow.label.replace("コミット 前", "未反映");
            // 「切断」は、サーバーが接続を切った手の印に使う。そのあとの書き込みはエラーになる。
            arrow.label = arrow.label.replace("切断", "エラー");
        }
        // 中抜きの帯は失効を表す。ノードがキーを失っても、持ち主の期限は残っている。
        if matches!(lab.scenario, Scenario::Failover | Scenario::Restart) {
            for state in step.changes.values_mut() {
                if state.bar.is_some() {
                    state.bar = Some(Bar::Solid);
                }
            }
        }
    }
}

/// 1 手の名前と印を言い換え、製品に固有の出来事なら、文と印の位置も合わせる。
/// `has_expired` は、この手までにロックが失効したかである。
fn reword_step(lab: &Lab, step: &mut Step, has_expired: bool) {
    let is_consul = lab.product() == Product::Consul;
    let is_redlock = matches!(lab.lock, Lock::Redlock | Lock::RedlockFsync);
    let has_votes = step.arrows.iter().any(|arrow| arrow.verdict == Verdict::Yes);
    // 左辺は、`history` が手につけた言葉である。
    let label = match step.action.as_str() {
        // etcd の失効はログを通るので、どのノードでも同時に起きる。
        "失効 待ち" if lab.lock == Lock::EtcdCluster => {
            mark_every_node(step);
            "失効"
        }
        "失効 待ち" => "キー 失効",
        "失効" if matches!(lab.product(), Product::Postgresql | Product::Mysql) => {
            "サーバーが A のロックの接続を切り、ロックが空いた。".clone_into(&mut step.words);
            "切断"
        }
        "失効" if is_consul && lab.scenario == Scenario::PauseAndReap => {
            "A のセッションが失効し、キーが削除された。".clone_into(&mut step.words);
            "失効 削除"
        }
        // Consul は、失効のあとも、lock-delay が過ぎるまで拒否する。
        "取得 拒否" if is_consul && has_expired => {
            step.words.push_str("ロックは空いているが、lock-delay が過ぎていない。");
            "まだ 拒否"
        }
        // Redlock は、一部のノードが受理しても、過半数に届かなければ失敗する。
        "取得 拒否" if is_redlock && has_votes => {
            step.words.push_str("過半数に届かないので、書いたキーをすぐに解放した。");
            "失敗 解放"
        }
        "保持" => "まだ 空かない",
        "削除" => "親を 削除",
        _ => return,
    };
    label.clone_into(&mut step.action);
    for mark in &mut step.marks {
        label.clone_into(&mut mark.label);
    }
}

/// 印を、この手で様子の変わったすべてのノードに置き直す。ラベルは、呼ぶ側がつける。
fn mark_every_node(step: &mut Step) {
    // ノードのレーンの名前は、N1、N2 のように N で始まる。
    let nodes = step.changes.keys().filter(|lane| lane.starts_with('N'));
    let nodes: Vec<String> = nodes.cloned().collect();
    step.marks.clear();
    for node in &nodes {
        step.mark(node, "");
    }
}
