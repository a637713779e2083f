//! The tokens of JavaScript, as far as finding statements and module syntax needs them.

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token {
    /// A name or a keyword.
    Word,
    /// A number, a string or a regular expression.
    Value,
    /// A comment.
    Comment,
    /// One character of white space.
    Space,
    /// One other character.
    Punctuation,
}

/// The tokens of a text. Joined, they are the text.
pub fn tokens(mut text: &str) -> impl Iterator<Item = (Token, &str)> {
    // A slash after an operand divides; elsewhere it begins a regular expression.
    let mut follows_operand = false;
    std::iter::from_fn(move || {
        let (token, end) = first_token(text, follows_operand)?;
        let (piece, rest) = text.split_at(end.unwrap_or(text.len()));
        text = rest;
        follows_operand = match token {
            Token::Space | Token::Comment => follows_operand,
            Token::Word | Token::Value => !["return", "typeof", "case"].contains(&piece),
            Token::Punctuation => ")]}+-".contains(piece),
        };
        Some((token, piece))
    })
}

/// The kind of the first token of a text, and its length unless it runs to the end. None for an empty text.
fn first_token(text: &str, follows_operand: bool) -> Option<(Token, Option<usize>)> {
    let first = text.chars().next()?;
    let is_letter =
        |character: char| character.is_alphanumeric() || character == '_' || character == '$';

    Some(match first {
        '/' if text.starts_with("//") => (Token::Comment, text.find('\n')),
        '/' if text.starts_with("/*") => (Token::Comment, text[2..].find("*/").map(|at| at + 4)),
        '/' if !follows_operand && end_of_pattern(text).is_some() => {
            (Token::Value, end_of_pattern(text))
        }
        '"' | '\'' | '`' => (Token::Value, end_of_string(text, &[first])),
        '“' | '”' => (Token::Value, end_of_string(text, &['“', '”', '"'])),
        '‘' | '’' => (Token::Value, end_of_string(text, &['‘', '’', '\''])),
        '0'..='9' => (Token::Value, text.find(|character| !is_letter(character))),
        _ if is_letter(first) => (Token::Word, text.find(|character| !is_letter(character))),
        _ if first.is_whitespace() => (Token::Space, Some(first.len_utf8())),
        _ => (Token::Punctuation, Some(first.len_utf8())),
    })
}

/// The length of the string at the start of a text. It ends at one of these quotes, or else with its line.
fn end_of_string(text: &str, quotes: &[char]) -> Option<usize> {
    let is_template = quotes == ['`'];
    // The open braces of a template's `${…}`, in which a backtick belongs to another template.
    let mut depth = 0;
    let mut previous = ' ';

    for (at, character) in text.char_indices().skip(1) {
        // An escaped character has no meaning here.
        if previous == '\\' {
            previous = ' ';
            continue;
        }

        match character {
            '{' if is_template && (previous == '$' || depth > 0) => depth += 1,
            '}' if depth > 0 => depth -= 1,
            _ => {}
        }
        let is_closed = depth == 0 && quotes.contains(&character);
        if is_closed || (character == '\n' && !is_template) {
            return Some(at + character.len_utf8());
        }
        previous = character;
    }
    None
}

/// The length of the regular expression at the start of a text; none if its line does not close it.
fn end_of_pattern(text: &str) -> Option<usize> {
    let mut is_in_class = false;
    let mut characters = text.lines().next()?.char_indices().skip(1);
    while let Some((at, character)) = characters.next() {
        match character {
            '\\' => _ = characters.next(),
            '[' => is_in_class = true,
            ']' => is_in_class = false,
            '/' if !is_in_class => return Some(at + 1),
            _ => {}
        }
    }
    None
}
