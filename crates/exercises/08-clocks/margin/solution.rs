const MILLION: i64 = 1_000_000;

/// ロックサービスの速い時計が数え終わるまでに、自分の遅い時計が進む分だけを数える。
fn usable(length: i64, ppm: i64) -> i64 {
    // ロックサービスが値の変わる寸前に時計を読むと、最初の 1 ミリ秒は一瞬で終わる。
    return (length - 1) * (MILLION - ppm) / (MILLION + ppm);
}
