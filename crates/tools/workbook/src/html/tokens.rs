//! HTML を、タグと文字の並びにする。
//!
//! html5ever の字句解析器は、受け手の型ごとにコンパイルされ、そのコードは大きい。
//! 受け手はここの 1 つだけにして、使う側には並びを渡す。

use std::cell::RefCell;

use html5ever::tendril::StrTendril;
use html5ever::tokenizer::states::RawKind;
use html5ever::tokenizer::{
    BufferQueue, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};

/// `html` の字句と、その行の番号。
pub(crate) fn tokenize(html: &str) -> Vec<(Token, u64)> {
    let queue = BufferQueue::default();
    queue.push_back(StrTendril::from(html));
    let tokenizer = Tokenizer::new(Sink::default(), TokenizerOpts::default());
    // 途中で止まるのは、受け手がスクリプトの実行を求めたときだけである。
    let _ = tokenizer.feed(&queue);
    tokenizer.end();
    tokenizer.sink.tokens.into_inner()
}

#[derive(Default)]
struct Sink {
    tokens: RefCell<Vec<(Token, u64)>>,
}

impl TokenSink for Sink {
    type Handle = ();

    fn process_token(&self, token: Token, line: u64) -> TokenSinkResult<()> {
        let next = raw_kind(&token).map_or(TokenSinkResult::Continue, TokenSinkResult::RawData);
        self.tokens.borrow_mut().push((token, line));
        next
    }
}

/// `token` が、中の `<` をタグとして読まない要素の始まりなら、その中身の読み方。
fn raw_kind(token: &Token) -> Option<RawKind> {
    let Token::TagToken(tag) = token else { return None };
    match (tag.kind, &*tag.name) {
        (TagKind::StartTag, "script") => Some(RawKind::ScriptData),
        (TagKind::StartTag, "style") => Some(RawKind::Rawtext),
        _ => None,
    }
}
