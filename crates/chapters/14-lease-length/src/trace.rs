//! 停止の記録と、その再生。

/// ミリ秒。
pub type Millis = u64;

/// 1 分。
pub const MINUTE: Millis = 60_000;

/// 停止の記録。
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    /// 停止の始まりと終わり。起きた順に並び、重ならない
    pauses: Vec<(Millis, Millis)>,
    /// 測った長さ。最後の行の終わりの時刻である
    duration: Millis,
}

/// 記録を読めない行。1 から数える。
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0} 行目を読めない。前の停止よりあとの「始まり,長さ」を、ミリ秒の整数で書く。")]
pub struct TraceError(pub usize);

impl Trace {
    /// ヘッダーが 1 行ある CSV を読む。長さ 0 の行は、そこまで測ったことを表す。
    ///
    /// # Errors
    /// 数が 2 つでない行か、前の行の終わりより前に始まる行があるとき。
    pub fn parse(text: &str) -> Result<Trace, TraceError> {
        let mut trace = Trace { pauses: Vec::new(), duration: 0 };
        for (line, row) in (1..).zip(text.lines()).skip(1) {
            let (start, end) = span(row).ok_or(TraceError(line))?;
            if start < trace.duration {
                return Err(TraceError(line));
            }
            if start < end {
                trace.pauses.push((start, end));
            }
            trace.duration = end;
        }
        Ok(trace)
    }

    /// 測った長さ。
    #[must_use]
    pub fn duration(&self) -> Millis {
        self.duration
    }

    /// 短い順に並べたとき、`percent` % の位置に来る停止の長さ。
    /// 100 なら最長で、停止がなければ 0 である。
    #[must_use]
    pub fn percentile(&self, percent: usize) -> Millis {
        let mut lengths: Vec<Millis> = self.pauses.iter().map(|(start, end)| end - start).collect();
        lengths.sort_unstable();
        // 最近順位法で求める。`rank` は 1 から数えた順位である。
        let rank = lengths.len().saturating_mul(percent).div_ceil(100);
        // 順位が個数を超えたら最長を、順位が 0 なら 0 を返す。
        lengths.into_iter().take(rank).next_back().unwrap_or(0)
    }

    /// 前の延長の `interval` 後に次を送る持ち主の、実際の間隔。止まっていれば、再開してから送る。
    #[must_use]
    pub fn gaps(&self, interval: Millis) -> Vec<Millis> {
        // 間隔が 0 だと、時刻が進まない。
        let interval = interval.max(1);
        let mut ahead = self.pauses.iter().peekable();
        let next = |sent: &Millis| {
            let mut due = sent.checked_add(interval).filter(|due| *due <= self.duration)?;
            // 予定の時刻までに始まった停止を読み進める。
            // 予定が停止の途中なら、その終わりまで遅らせる。
            while let Some((_, end)) = ahead.next_if(|(start, _)| *start <= due) {
                due = due.max(*end);
            }
            Some(due)
        };
        // 延長がいちばん多いのは、一度も止まらなかった場合である。先頭の 0 は、取得の時刻である。
        let most = (self.duration / interval) as usize;
        let sends: Vec<Millis> = std::iter::successors(Some(0), next).take(most + 1).collect();
        sends.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }

    /// 長さ `length` のリースを `interval` ごとに延長したときの、誤失効の回数。
    /// 失効したら、すぐに取得し直すものとする。
    #[must_use]
    pub fn false_expiries(&self, length: Millis, interval: Millis) -> usize {
        self.gaps(interval).into_iter().filter(|gap| *gap >= length).count()
    }
}

/// 「始まり,長さ」の行の、始まりと終わり。形が違うか、終わりが桁あふれするなら `None`。
fn span(row: &str) -> Option<(Millis, Millis)> {
    let (start, length) = row.split_once(',')?;
    let start: Millis = start.parse().ok()?;
    Some((start, start.checked_add(length.parse().ok()?)?))
}
