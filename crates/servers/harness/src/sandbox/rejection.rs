//! 書き込みのリクエストを、サーバーがエラーを返すリクエストに置き換える。
//!
//! 応答を偽造しないので、トランザクションの状態も、パイプラインの応答の順も、
//! 本物のエラーと同じになる。

/// PostgreSQL の Flush のメッセージ。
const FLUSH: &[u8] = b"H\0\0\0\x04";
/// MySQL の、文を実行するコマンドの番号。
const COM_QUERY: u8 = 3;

/// サーバーに返させるエラー。
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rejection {
    /// やり直せば通るエラー。Redis の OOM、PostgreSQL の 40001、MySQL の 1205
    Transient,
    /// メモリ不足。Redis の OOM、PostgreSQL の 53200、MySQL の 1041
    OutOfMemory,
    /// レプリカに降格したサーバーのエラー。Redis の READONLY、PostgreSQL の 25006、MySQL の 1290
    ReadOnly,
    /// 書く権限がない。Redis の NOPERM、PostgreSQL の 42501、MySQL の 1142
    NoPrivilege,
}

impl Rejection {
    /// `request` が Redis、PostgreSQL、MySQL への書き込みなら、代わりに送るリクエスト。
    pub(super) fn substitute(self, request: &[u8]) -> Option<Vec<u8>> {
        let text = String::from_utf8_lossy(request).to_uppercase();
        let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let is_sql_write = has(&["INSERT ", "UPDATE ", "DELETE "]);
        // Redis のコマンド名は、改行で区切られて届く。`EXPIRE` は、`PEXPIRE` などにも合う。
        let is_redis_write = has(&["\nSET\r", "\nSETNX", "\nDEL", "EXPIRE", "\nEVAL"]);
        match request {
            // MySQL のパケットは、3 バイトの長さ、通し番号 0、コマンドの順に始まる。
            // 長さの 1 バイト目はほかの製品の印と同じにもなるので、先に調べる。
            [_, _, _, 0, COM_QUERY, body @ ..] if is_sql_write => Some(self.mysql(body)),
            // 応答を 1 つしか返せないので、複数のコマンドと、Flush で途中の応答を待つものは除く。
            // `*` は Redis のコマンドの、`Q` と `P` は PostgreSQL の Query と Parse の先頭である。
            [b'*', ..] if is_redis_write && !has(&["\r\n*"]) => Some(self.redis()),
            [b'Q' | b'P', ..] if is_sql_write && !request.ends_with(FLUSH) => Some(self.postgres()),
            _ => None,
        }
    }

    /// エラーを返すだけのスクリプトを実行する、インラインのコマンド。
    fn redis(self) -> Vec<u8> {
        let error = match self {
            Rejection::Transient | Rejection::OutOfMemory => {
                "OOM command not allowed when used memory > maxmemory"
            }
            Rejection::ReadOnly => "READONLY You can't write against a read only replica.",
            Rejection::NoPrivilege => "NOPERM this user has no permissions to run this command",
        };
        format!("EVAL \"return {{err=[[{error}]]}}\" 0\r\n").into()
    }

    /// 例外を起こすだけの文を送る、Query のメッセージ。
    fn postgres(self) -> Vec<u8> {
        let query = match self {
            Rejection::Transient => "DO $$BEGIN RAISE serialization_failure; END$$\0",
            Rejection::ReadOnly => "DO $$BEGIN RAISE read_only_sql_transaction; END$$\0",
            Rejection::OutOfMemory => "DO $$BEGIN RAISE out_of_memory; END$$\0",
            Rejection::NoPrivilege => "DO $$BEGIN RAISE insufficient_privilege; END$$\0",
        };
        // 長さには、それ自身の 4 バイトを含める。文は短いので、上位の 3 バイトは 0 である。
        [b"Q\0\0\0", &[query.len() as u8 + 4][..], query.as_bytes()].concat()
    }

    /// `SIGNAL` 文でエラーを起こすパケット。`body` は、元のパケットのコマンドより後ろである。
    ///
    /// デッドロック(1213)にはしない。
    /// 本物はトランザクションを巻き戻すが、`SIGNAL` は文を失敗させるだけだからである。
    fn mysql(self, body: &[u8]) -> Vec<u8> {
        let error = match self {
            Rejection::Transient => "1205, MESSAGE_TEXT = 'Lock wait timeout exceeded'",
            Rejection::ReadOnly => "1290, MESSAGE_TEXT = 'The server is running with --read-only'",
            Rejection::OutOfMemory => "1041, MESSAGE_TEXT = 'Out of memory'",
            Rejection::NoPrivilege => "1142, MESSAGE_TEXT = 'Command denied to user'",
        };
        // クエリの属性を使う接続では、文の前に、属性の数(0)と組の数(1)が要る。
        let attributes = if body.starts_with(b"\0\x01") { "\0\x01" } else { "" };
        let query = format!("{attributes}SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = {error}");
        // ヘッダーは、コマンドの 1 バイトを含む長さ(3 バイト)と、通し番号 0 である。
        [&[query.len() as u8 + 1, 0, 0, 0, COM_QUERY], query.as_bytes()].concat()
    }
}
