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
    Sign,
}

/// The tokens of a text. Joined, they are the text.
pub fn tokens(mut text: &str) -> impl Iterator<Item = (Token, &str)> {
    // A slash after an operand divides; elsewhere it begins a regular expression.
    let mut follows_operand = false;
    std::iter::from_fn(move || {
        let first = text.chars().next()?;
        let is_letter =
            |character: char| character.is_alphanumeric() || character == '_' || character == '$';

        let (token, end) = match first {
            '/' if text.starts_with("//") => (Token::Comment, text.find('\n')),
            '/' if text.starts_with("/*") => {
                (Token::Comment, text[2..].find("*/").map(|at| at + 4))
            }
            '/' if !follows_operand && end_of_pattern(text).is_some() => {
                (Token::Value, end_of_pattern(text))
            }
            '"' | '\'' | '`' => (Token::Value, end_of_string(text, &[first])),
            '“' | '”' => (Token::Value, end_of_string(text, &['“', '”', '"'])),
            '‘' | '’' => (Token::Value, end_of_string(text, &['‘', '’', '\''])),
            '0'..='9' => (Token::Value, text.find(|character| !is_letter(character))),
            _ if is_letter(first) => (Token::Word, text.find(|character| !is_letter(character))),
            _ if first.is_whitespace() => (Token::Space, Some(first.len_utf8())),
            _ => (Token::Sign, Some(first.len_utf8())),
        };

        let (piece, rest) = text.split_at(end.unwrap_or(text.len()));
        text = rest;
        follows_operand = match token {
            Token::Space | Token::Comment => follows_operand,
            Token::Word | Token::Value => !["return", "typeof", "case"].contains(&piece),
            Token::Sign => ")]}+-".contains(piece),
        };
        Some((token, piece))
    })
}

fn end_of_string(text: &str, quotes: &[char]) -> Option<usize> {
    // The open braces of a template's `${…}`, in which a backtick belongs to another template.
    let is_template = quotes == ['`'];
    let mut depth = 0;
    let mut is_escaped = true;
    let mut last = ' ';

    let end = text.char_indices().find(|&(_, character)| {
        let character = if is_escaped { ' ' } else { character };
        match character {
            '{' if is_template && (last == '$' || depth > 0) => depth += 1,
            '}' if depth > 0 => depth -= 1,
            _ => {}
        }
        is_escaped = character == '\\';
        last = character;
        depth == 0 && quotes.contains(&character) || character == '\n' && !is_template
    });
    end.map(|(at, character)| at + character.len_utf8())
}

fn end_of_pattern(text: &str) -> Option<usize> {
    let mut is_escaped = true;
    let mut is_in_class = false;
    let end = text.lines().next()?.find(|character| {
        let character = if is_escaped { ' ' } else { character };
        is_escaped = character == '\\';
        is_in_class = character == '[' || is_in_class && character != ']';
        character == '/' && !is_in_class
    });
    end.map(|at| at + 1)
}
