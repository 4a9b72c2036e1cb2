//! プロキシを通ったバイト列を見分け、読める形にする。

use harness::sandbox::Heard;

/// リクエストの種類を見分けるのに使う、先頭の長さ(バイト)。
const SIGNATURE: usize = 40;
/// 故障の行に引く長さの上限(文字)。
const LONGEST: usize = 56;
/// 証拠のリクエストの行に残す、先頭と末尾の長さ(文字)。引数は、スクリプトや SQL のあとに並ぶ。
const HEAD: usize = 90;
const TAIL: usize = 50;

/// いちばん多く届いたノードへのリクエスト。初めの `skipped` 個は除く。
pub(crate) fn busiest(heard: &[Heard], skipped: usize) -> Vec<Heard> {
    let to_same_node = |first: &Heard| {
        heard.iter().filter(|it| it.node == first.node).skip(skipped).cloned().collect()
    };
    heard.iter().map(to_same_node).max_by_key(Vec::len).unwrap_or_default()
}

/// `index` 番目(0 から数える)と同じ種類のリクエストが、その前にもあるか。
pub(crate) fn is_repeated(heard: &[Heard], index: usize) -> bool {
    let kind = |at: usize| heard[at].bytes.iter().take(SIGNATURE);
    (0..index).any(|it| kind(it).eq(kind(index)))
}

/// 故障の行に引く、リクエストの先頭。
pub(crate) fn label(bytes: &[u8], name: &str) -> String {
    let mut text = words(bytes, name).join(" ");
    // ASCII しか残っていないので、どこで切っても文字の境目になる。
    if text.len() > LONGEST {
        text.replace_range(LONGEST.., "...");
    }
    if text.is_empty() { format!("{} バイト", bytes.len()) } else { text }
}

/// 証拠として示す、リクエストの 1 行。単語と呼べるものがなければ `None`。
pub(crate) fn line(bytes: &[u8], name: &str) -> Option<String> {
    let mut text = words(bytes, name).join(" ");
    if text.len() > HEAD + TAIL {
        text.replace_range(HEAD..text.len() - TAIL, " ... ");
    }
    text.as_bytes().windows(3).any(|it| it.iter().all(u8::is_ascii_alphabetic)).then_some(text)
}

/// リクエストの、読める語。長さの印とパスワードは除き、ロックの名前と乱数は縮める。
fn words(bytes: &[u8], name: &str) -> Vec<String> {
    // `*` で始まるリクエストだけを、RESP とみなす。
    let is_resp = bytes.starts_with(b"*");
    let readable = if is_resp { Some(redis_arguments(bytes)) } else { postgres_statements(bytes) };
    let text = String::from_utf8_lossy(readable.as_deref().unwrap_or(bytes));
    let text = text.replace(name, "<name>");
    if is_http2(bytes) {
        return keys(&text);
    }
    let mut words = Vec::new();
    for word in text.split(|it: char| !it.is_ascii_graphic()) {
        let is_length = word.strip_prefix(['*', '$']).is_some_and(|it| it.parse::<u32>().is_ok());
        if word.is_empty() || (is_resp && is_length) {
            continue;
        }
        words.push(shortened(word));
        if word.eq_ignore_ascii_case("AUTH") {
            break;
        }
    }
    words
}

/// `bytes` が、HTTP/2 の接続の冒頭か、フレームの列か。
fn is_http2(mut bytes: &[u8]) -> bool {
    if bytes.starts_with(b"PRI * HTTP/2.0") {
        return true;
    }
    // フレームは 9 バイトのヘッダーで始まり、その初めの 3 バイトが中身の長さである。
    while let Some(&[a, b, c]) = bytes.first_chunk() {
        let length = u32::from_be_bytes([0, a, b, c]) as usize;
        let Some(rest) = bytes.get(9 + length..) else { return false };
        bytes = rest;
    }
    bytes.is_empty()
}

/// HTTP/2 のリクエストに現れるキー。ヘッダーは圧縮されているので、ほかに読める語はない。
fn keys(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    for rest in text.split("<name>").skip(1) {
        let mut parts = rest.split(|it: char| !it.is_ascii_alphanumeric() && it != '/');
        let key = format!("<name>{}", parts.next().unwrap_or_default());
        if !words.contains(&key) {
            words.push(key);
        }
    }
    words
}

/// RESP の行を、空白で区切って並べたもの。
fn redis_arguments(mut bytes: &[u8]) -> Vec<u8> {
    let mut arguments = Vec::new();
    while let Some(end) = bytes.windows(2).position(|it| it == b"\r\n") {
        arguments.push(redis_argument(&bytes[..end]));
        bytes = &bytes[end + 2..];
    }
    arguments.push(redis_argument(bytes));
    arguments.join(" ").into_bytes()
}

/// Redis の 1 つの引数。長いスクリプトは一部を引いても読めないので長さに、バイナリは 16 進数にする。
fn redis_argument(argument: &[u8]) -> String {
    match (argument.len(), str::from_utf8(argument)) {
        (length @ 200.., _) => format!("<{length} bytes>"),
        (_, Ok(text)) => text.to_owned(),
        (_, Err(_)) => argument.iter().map(|it| format!("{it:02x}")).collect::<Vec<_>>().concat(),
    }
}

/// 乱数やハッシュ値らしい語を、見分けのつく長さに縮める。
fn shortened(word: &str) -> String {
    let is_opaque = word.bytes().all(|it| it.is_ascii_alphanumeric() || b"-:+/=".contains(&it));
    if word.len() < 20 || !is_opaque || !word.bytes().any(|it| it.is_ascii_digit()) {
        return word.to_owned();
    }
    format!("{}..{}", &word[..4], &word[word.len() - 4..])
}

/// `bytes` が PostgreSQL のメッセージの列なら、文と引数を運ぶもの(Query、Parse、Bind)の中身。
fn postgres_statements(mut bytes: &[u8]) -> Option<Vec<u8>> {
    let mut statements = Vec::new();
    while let Some((kind, rest)) = bytes.split_first() {
        // 長さには、それ自身の 4 バイトが含まれる。
        let length = u32::from_be_bytes(*rest.first_chunk()?) as usize;
        let body = rest.get(4..length)?;
        match kind {
            b'Q' => statements.extend(body),
            // 文の名前と SQL のあとには、引数の型の番号が続く。
            b'P' => statements.extend(body.split_inclusive(|it| *it == 0).take(2).flatten()),
            b'B' => statements.extend(bound(body)?.into_bytes()),
            _ => {}
        }
        bytes = &rest[length..];
    }
    Some(statements)
}

/// Bind の中身のうち、文の名前と引数。
fn bound(body: &[u8]) -> Option<String> {
    let mut parts = body.splitn(3, |it| *it == 0).skip(1);
    let mut text = String::from_utf8_lossy(parts.next()?).into_owned();
    let mut rest = parts.next()?;
    let format_count = u16::from_be_bytes(take(&mut rest)?);
    rest = rest.get(2 * usize::from(format_count)..)?;
    for _ in 0..u16::from_be_bytes(take(&mut rest)?) {
        // 負の長さは NULL を表す。
        let Ok(length) = usize::try_from(i32::from_be_bytes(take(&mut rest)?)) else {
            text += " NULL";
            continue;
        };
        text += &format!(" {}", parameter(rest.split_off(..length)?));
    }
    Some(text + " ")
}

fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    bytes.split_off(..N)?.try_into().ok()
}

/// Bind の 1 つの引数。Bind は型を運ばないので、文字として読めなければ、長さから整数とみなす。
fn parameter(value: &[u8]) -> String {
    if let Some(text) = str::from_utf8(value).ok().filter(|it| !it.contains(char::is_control)) {
        return text.to_owned();
    }
    match *value {
        [a, b] => i16::from_be_bytes([a, b]).to_string(),
        [a, b, c, d] => i32::from_be_bytes([a, b, c, d]).to_string(),
        [a, b, c, d, e, f, g, h] => i64::from_be_bytes([a, b, c, d, e, f, g, h]).to_string(),
        _ => format!("<{} bytes>", value.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::line;

    #[test]
    fn a_request_is_shown_without_framing_or_passwords() {
        for (request, shown) in [
            (
                "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$20\r\n0123456789abcdef0123\r\n",
                Some("SET <name> 0123..0123"),
            ),
            (
                "*4\r\n$5\r\nHELLO\r\n$1\r\n3\r\n$4\r\nauth\r\n$6\r\nsecret\r\n",
                Some("HELLO 3 auth"),
            ),
            ("Q\0\0\0\x0bCOMMIT\0S\0\0\0\x04", Some("COMMIT")),
            ("\0\0\x02\x01\x04\0\0\0\x01eq\0\0\x07\0\x01\0\0\0\x012key/1(", Some("<name>/1")),
            ("p\0\0\0\x0bsecret\0", None),
        ] {
            assert_eq!(line(request.as_bytes(), "key").as_deref(), shown);
        }
    }

    #[test]
    fn a_binary_argument_of_redis_is_shown_in_hex() {
        let text = line(b"*2\r\n$3\r\nGET\r\n$3\r\n\xff\n2\r\n", "key");
        assert_eq!(text.as_deref(), Some("GET ff0a32"));
    }

    #[test]
    fn binary_parameters_of_postgres_are_shown_as_numbers() {
        let message = |kind: &[u8], body: &[u8]| {
            [kind, &(body.len() as u32 + 4).to_be_bytes(), body].concat()
        };
        let parse = message(b"P", b"\0SELECT f($1)\0\0\x01\0\0\x04\x5a");
        for (value, shown) in [
            (&42_i16.to_be_bytes()[..], "42"),
            (&(-70_000_i32).to_be_bytes(), "-70000"),
            (&3_000_000_000_i64.to_be_bytes(), "3000000000"),
            (b"jobs", "jobs"),
            (&[0; 40], "<40 bytes>"),
        ] {
            let length = (value.len() as u32).to_be_bytes();
            // 引数は、NULL と `value` の 2 つである。
            let head = b"\0\0\0\x01\0\x01\0\x02\xff\xff\xff\xff";
            let bind = message(b"B", &[&head[..], &length, value, b"\0\0"].concat());
            let text = line(&[&parse[..], &bind].concat(), "key");
            assert_eq!(text, Some(format!("SELECT f($1) NULL {shown}")));
        }
    }
}
