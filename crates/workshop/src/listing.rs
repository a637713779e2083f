//! The code as coloured lines.

use own::tokens::{Token, tokens};

/// A line, as pieces with their classes.
pub type Line = Vec<(&'static str, String)>;

const KEYWORDS: &str =
    "break const continue else for function if in let new of return this throw while";
const VALUES: &str = "true false null undefined Infinity";

/// The lines of a text.
pub(crate) fn listing(code: &str) -> Vec<Line> {
    let (mut lines, mut line) = (Vec::new(), Line::new());
    for (token, piece) in tokens(code) {
        let is_of = |words: &str| words.split(' ').any(|word| word == piece);
        let class = match token {
            Token::Word if is_of(KEYWORDS) => "is-keyword",
            Token::Word if is_of(VALUES) => "is-value",
            Token::Value => "is-value",
            Token::Comment => "is-comment",
            Token::Word | Token::Space | Token::Sign => "",
        };
        for (place, part) in piece.split('\n').enumerate() {
            if 0 < place {
                lines.push(core::mem::take(&mut line));
            }
            match line.last_mut() {
                Some((last, text)) if *last == class => text.push_str(part),
                _ => line.push((class, part.to_owned())),
            }
        }
    }
    lines.push(line);
    lines
}
