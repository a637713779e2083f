//! The tokens of JavaScript, as far as colours and the beginnings of statements need them.

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token {
    /// A name or a keyword.
    Word,
    /// A number or a string.
    Value,
    /// A comment.
    Comment,
    /// One character of white space.
    Space,
    /// One other character.
    Sign,
}

/// The tokens of a text. Joined, they are the text.
pub fn tokens(mut text: &str) -> impl Iterator<Item = (Token, &str)> {
    std::iter::from_fn(move || {
        let first = text.chars().next()?;
        let is_letter = |sign: char| sign.is_alphanumeric() || sign == '_' || sign == '$';
        let (token, end) = match first {
            '/' if text.starts_with("//") => (Token::Comment, text.find('\n')),
            '/' if text.starts_with("/*") => {
                (Token::Comment, text[2..].find("*/").map(|at| at + 4))
            }
            '"' | '\'' | '`' => (Token::Value, end_of_string(text, first)),
            '0'..='9' => (Token::Value, text.find(|sign| !is_letter(sign))),
            _ if is_letter(first) => (Token::Word, text.find(|sign| !is_letter(sign))),
            _ if first.is_whitespace() => (Token::Space, Some(first.len_utf8())),
            _ => (Token::Sign, Some(first.len_utf8())),
        };
        let (piece, rest) = text.split_at(end.unwrap_or(text.len()));
        text = rest;
        Some((token, piece))
    })
}

fn end_of_string(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = true;
    let end = text.find(|sign| {
        let ends = !is_escaped && (sign == quote || sign == '\n' && quote != '`');
        is_escaped = !is_escaped && sign == '\\';
        ends
    });
    end.map(|at| at + 1)
}
