//! 不合格の実行から、読者に示す行を探す。合否は、ここでは決めない。

pub(super) mod blame;
pub(super) mod origin;
pub(super) mod stall;
