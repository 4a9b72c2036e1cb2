//! `exercise` の書き方。

use clap::{Args, Subcommand};

/// `cargo run -- exercise` のあとに書くもの。
#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct Exercise {
    /// 判定する演習(例: 4-1、fencing、lease/predict)。省けば一覧を見せる
    #[arg(value_name = "名前")]
    pub name: Option<String>,
    /// 保存するたびに判定する
    #[arg(long)]
    pub watch: bool,
    /// 答えを動かす時間の上限(省けば 10 秒)
    #[arg(
        long,
        value_name = "秒",
        default_value_t = 10,
        hide_default_value = true,
        value_parser = clap::value_parser!(u64).range(1..)
    )]
    pub limit: u64,
    /// 一覧と判定のほかにすること
    #[command(subcommand)]
    pub action: Option<Action>,
}

/// 一覧と判定のほかにすること。
#[derive(Debug, Subcommand)]
pub(crate) enum Action {
    /// ヒントを見せる
    Hint {
        /// 演習の名前。省けば、いま解いている演習
        #[arg(value_name = "名前")]
        name: Option<String>,
        /// 2 つ目のヒントも見せる
        #[arg(long)]
        more: bool,
    },
    /// 解答を見せる
    Solution {
        /// 演習の名前。省けば、いま解いている演習
        #[arg(value_name = "名前")]
        name: Option<String>,
    },
    /// 今の答えをバックアップして、問題に戻す
    Reset {
        /// 演習の名前。省けば、いま解いている演習
        #[arg(value_name = "名前")]
        name: Option<String>,
    },
}
