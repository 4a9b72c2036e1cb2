//! OS のエラーの直し方。Cargo やコンパイラの出力にも現れるので、型ではなく文で見分ける。

/// OS の文の一部を小文字にしたものと、そのどれかがあれば述べる文。
const REMEDIES: [(&[&str], &str); 2] = [
    (
        &["no space left on device", "quota exceeded"],
        "ディスクに空きがない。空きを作ってから、やり直す。",
    ),
    (
        &["permission denied", "read-only file system", "not a directory"],
        "読み書きできないファイルがある。場所と権限を確かめる。",
    ),
];

/// `message` に OS のエラーがあれば、その直し方。
pub fn remedy(message: &str) -> Option<&'static str> {
    let message = message.to_lowercase();
    let found = REMEDIES.iter().find(|(signs, _)| signs.iter().any(|it| message.contains(it)));
    found.map(|(_, sentence)| *sentence)
}

/// `message` に OS のエラーがあれば、直し方を最後の行に足す。
pub fn with_remedy(message: &str) -> String {
    match remedy(message) {
        Some(sentence) => format!("{}\n{sentence}", message.trim_end()),
        None => message.to_owned(),
    }
}
