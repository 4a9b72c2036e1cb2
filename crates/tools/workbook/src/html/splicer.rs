//! 原稿のところどころを、前から順に置き換える。

use std::ops::Range;

/// 置き換えている途中の文字列。
///
/// 位置は元の文字列で数えるので、パーサーが返した範囲を、前の置き換えでずれるのを気にせずに使える。
pub(crate) struct Splicer<'a> {
    source: &'a str,
    /// `source` のうち、`out` に反映し終えた長さ
    done: usize,
    out: String,
}

impl<'a> Splicer<'a> {
    pub(crate) fn new(source: &'a str) -> Splicer<'a> {
        Splicer { source, done: 0, out: String::new() }
    }

    /// `range` を `text` に置き換える。`range` は、前に置き換えた範囲より後ろになければならない。
    pub(crate) fn replace(&mut self, range: Range<usize>, text: &str) {
        self.out += &self.source[self.done..range.start];
        self.out += text;
        self.done = range.end;
    }

    /// 残りをつないで、置き換え終えた文字列を返す。
    pub(crate) fn finish(self) -> String {
        self.out + &self.source[self.done..]
    }
}
