//! プロキシを通ったバイト列を、プロトコルを知らないまま見分ける。

use harness::sandbox::Heard;

/// リクエストの種類を見分けるのに使う、先頭の長さ(バイト)。
const SIGNATURE: usize = 40;
/// 履歴に引く長さの上限(文字)。
const LONGEST: usize = 56;

/// いちばん多く届いたノードへのリクエスト。初めの `skipped` 個は除く。
pub fn busiest(heard: &[Heard], skipped: usize) -> Vec<Heard> {
    let to_same_node = |first: &Heard| {
        heard.iter().filter(|it| it.node == first.node).skip(skipped).cloned().collect()
    };
    heard.iter().map(to_same_node).max_by_key(Vec::len).unwrap_or_default()
}

/// `index` 番目(0 から数える)と同じ種類のリクエストが、その前にもあるか。
pub fn is_repeated(heard: &[Heard], index: usize) -> bool {
    let kind = |at: usize| heard[at].bytes.iter().take(SIGNATURE);
    (0..index).any(|it| kind(it).eq(kind(index)))
}

/// リクエストの、読める部分。RESP の長さの印は除き、ロックの名前は縮める。
pub fn readable(bytes: &[u8], name: &str) -> String {
    let text = String::from_utf8_lossy(bytes).replace(name, "<name>");
    let is_noise = |word: &str| {
        let is_length = word.strip_prefix(['*', '$']).is_some_and(|it| it.parse::<u32>().is_ok());
        // `*` で始まるリクエストだけを、RESP とみなす。
        word.is_empty() || (is_length && bytes.starts_with(b"*"))
    };
    let words = text.split(|it: char| !it.is_ascii_graphic()).filter(|it| !is_noise(it));
    let mut text = words.collect::<Vec<_>>().join(" ");
    // ASCII しか残っていないので、どこで切っても文字の境目になる。
    if text.len() > LONGEST {
        text.replace_range(LONGEST.., "...");
    }
    if text.is_empty() { format!("{} バイト", bytes.len()) } else { text }
}
