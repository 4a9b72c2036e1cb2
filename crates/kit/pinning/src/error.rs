//! 図や表を作るときのエラー。

/// 章の中身を作れなかった理由。
#[derive(Debug, thiserror::Error)]
pub enum ChapterError {
    /// モデルが選べない手がある
    #[error(transparent)]
    NotEnabled(#[from] model_check::NotEnabled),
    /// 探索できない
    #[error(transparent)]
    Search(#[from] crate::SearchError),
    /// 探したものが見つからない
    #[error("{0}が見つからない。調べる範囲か、対象のモデルを見直す。")]
    NotFound(String),
    /// 固定した記録を読めない
    #[error("{path} を読み戻せない。{remedy}")]
    Record {
        /// 記録の場所
        path: &'static str,
        /// 直し方
        remedy: &'static str,
    },
}
