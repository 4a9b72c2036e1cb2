//! 実物の記録が、いまのコードのものかを、サーバーなしで確かめる。
//!
//! 記録の隣の `名前.sources` に、記録を取ったときのコードのチェックサムを並べる。
//! シェルからも書けるように、形は `cksum` の出力と同じで、パスはリポジトリのルートから書く。
//! ファイルを足すには、`0 0 パス` の行を足して、記録を取り直す。

use std::fs;
use std::path::Path;

use crate::{PinError, is_updating};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
/// `cksum` の CRC の生成多項式。
const POLYNOMIAL: u32 = 0x04C1_1DB7;

/// `list` に並ぶコードが、記録を取ったときのままかを確かめる。`renewal` は、記録を取り直すコマンドである。
///
/// # Errors
/// 変わったファイルがあるとき、読めないとき。
pub fn check_sources(list: &str, renewal: &str) -> Result<(), PinError> {
    for line in read(list)?.lines() {
        if checksum_line(line)? != line {
            return Err(PinError::Source { path: path_in(line).into(), renewal: renewal.into() });
        }
    }
    Ok(())
}

/// `INSTA_UPDATE=always` のときは、`list` をいまのコードに合わせる。記録を取り終えたテストだけが呼ぶ。
///
/// # Errors
/// 読み書きできないとき。
pub fn renew_sources(list: &str) -> Result<(), PinError> {
    if !is_updating() {
        return Ok(());
    }
    let mut renewed = String::new();
    for line in read(list)?.lines() {
        renewed += &(checksum_line(line)? + "\n");
    }
    fs::write(Path::new(ROOT).join(list), renewed).map_err(|error| PinError::Io(list.into(), error))
}

/// `line` の指すファイルについて、いま `cksum` が出す行。
fn checksum_line(line: &str) -> Result<String, PinError> {
    let path = path_in(line);
    let text = read(path)?;
    // 中身に続けて、長さを下位のバイトから、残りが 0 になるまで入れる。
    let length = (0..usize::BITS).step_by(8).map(|shift| text.len() >> shift);
    let length = length.take_while(|rest| *rest > 0).map(|rest| rest as u8);
    let mut crc = 0;
    for byte in text.bytes().chain(length) {
        crc ^= u32::from(byte) << 24;
        for _ in 0..8 {
            crc = if crc >> 31 == 1 { (crc << 1) ^ POLYNOMIAL } else { crc << 1 };
        }
    }
    Ok(format!("{} {} {path}", !crc, text.len()))
}

fn path_in(line: &str) -> &str {
    line.splitn(3, ' ').last().unwrap_or(line)
}

/// Windows の Git は、改行を CRLF にして取り出すことがあるので、LF に戻す。
fn read(path: &str) -> Result<String, PinError> {
    let text = fs::read_to_string(Path::new(ROOT).join(path));
    Ok(text.map_err(|error| PinError::Io(path.into(), error))?.replace('\r', ""))
}
