//! このプロセスの停止を測り、`measured/` の記録と同じ形の CSV を標準出力に書く。
//! 引数は、測る秒数である。

use std::io::{self, Write as _};
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};

/// これより短い遅れは書かない。リースの長さには効かず、ファイルを大きくするだけだからである。
const FLOOR: Duration = Duration::from_millis(2);

fn main() -> ExitCode {
    let Some(seconds) = std::env::args().nth(1).and_then(|it| it.parse().ok()) else {
        eprintln!("測る秒数を渡す。例: cargo run -p lease-length -- 60");
        return ExitCode::FAILURE;
    };
    if let Err(error) = measure(Duration::from_secs(seconds)) {
        eprintln!("記録を書けない: {error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn measure(limit: Duration) -> io::Result<()> {
    let mut out = io::stdout();
    let start = Instant::now();
    let mut woke = Duration::ZERO;
    writeln!(out, "at_ms,pause_ms")?;
    while woke < limit {
        // ANCHOR: nap
        let nap = Duration::from_millis(10);
        let due = woke + nap; // 起きる予定の時刻
        thread::sleep(nap);
        woke = start.elapsed(); // 実際に起きた時刻
        let pause = woke.saturating_sub(due);
        // ANCHOR_END: nap
        if pause >= FLOOR {
            writeln!(out, "{},{}", due.as_millis(), pause.as_millis())?;
        }
    }
    // 長さ 0 の行で、どこまで測ったかを残す。
    writeln!(out, "{},0", woke.as_millis())
}
