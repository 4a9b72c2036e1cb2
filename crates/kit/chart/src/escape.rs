//! 端末や SVG を乱さない文字。

/// エラーメッセージに引くときの、文字の数の上限。
const QUOTED: usize = 60;

/// 端末や SVG を乱すか。
///
/// 制御文字のほかに、行と並びの向きを変える文字、目に見えない文字、XML に書けない文字も乱す。
/// 絵文字をつなぐ U+200D と、字の形を選ぶ文字は、乱さない。
pub(crate) fn disturbs(character: char) -> bool {
    let is_unseen = matches!(
        character,
        '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200c}'
            | '\u{200e}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{2800}'
            | '\u{3164}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}'
            | '\u{fffe}'..='\u{ffff}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}'
    );
    character.is_control() || is_unseen
}

/// 人の書いた文字を、エラーメッセージに引ける形にする。
/// 乱す文字は `\u{1b}` のように書き、長ければ途中で切る。
#[must_use]
pub fn escape_for_display(text: &str) -> String {
    let mut quoted = String::new();
    for (index, character) in text.chars().enumerate() {
        if index == QUOTED {
            quoted.push('…');
            break;
        }
        if disturbs(character) {
            quoted.extend(character.escape_unicode());
        } else {
            quoted.push(character);
        }
    }
    quoted
}
