/// 最悪の場合を考え、ノードの多いゾーンから順に、過半数を失うまで故障させる。
fn tolerated(zones: &[usize]) -> usize {
    let nodes: usize = zones.iter().sum();
    let mut alive = nodes;
    let mut failures = 0;
    for size in zones {
        alive -= size;
        if alive <= nodes / 2 {
            break;
        }
        failures += 1;
    }
    failures
}
