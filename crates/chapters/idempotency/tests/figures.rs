//! 章の図と表を、スナップショットに固定する。本は、このスナップショットからビルドする。

#[test]
fn every_figure_and_table_is_pinned() -> anyhow::Result<()> {
    golden::assert_pinned!(idempotency::chapter());
    Ok(idempotency::chapter().show("once")?)
}

/// 表のセルからしか開けない図は、セルの結果と比べる。
#[test]
fn harm_is_marked_where_work_is_done_again() -> anyhow::Result<()> {
    // 図ごとの、害の印がつく手の番号。
    Ok(idempotency::chapter().assert_harm_is_marked(|name, _| match name {
        "redone" => Some(vec![9, 10]),
        "answer_last" => Some(vec![4, 5]),
        "again" => Some(vec![5]),
        "once" | "mended" | "boxes" | "overlap" => Some(Vec::new()),
        _ => None,
    })?)
}
