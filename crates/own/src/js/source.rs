//! The user's file as a script. Every rewrite keeps the line numbers.

use crate::refused::Refused;
use crate::tokens::{Token, tokens};

/// The text with Unix line ends, and with straight quotes where a word processor has curled those of
/// a string. Quotes inside strings and comments stay.
#[must_use]
pub fn normalized(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    let straighten = |(token, piece): (Token, &str)| match piece.chars().next() {
        Some('“' | '”') if token == Token::Value => piece.replace(['“', '”'], "\""),
        Some('‘' | '’') if token == Token::Value => piece.replace(['‘', '’'], "'"),
        Some(_) | None => piece.to_owned(),
    };
    tokens(&text).map(straighten).collect()
}

/// The file without module syntax. A default export becomes `module.exports`.
pub(super) fn script(code: &str) -> Result<String, Refused> {
    let code = code.strip_prefix("#!").map_or_else(|| code.to_owned(), |rest| format!("//{rest}"));
    let (kinds, mut pieces): (Vec<Token>, Vec<&str>) = tokens(&code).unzip();
    let is_code = |at: &usize| !matches!(kinds[*at], Token::Space | Token::Comment);
    let places: Vec<usize> = (0..pieces.len()).filter(is_code).collect();
    let words: Vec<&str> = places.iter().map(|at| pieces[*at]).collect();

    let mut depth = 0_i32;
    let mut exported = None;
    for at in 0..words.len() {
        let is_top = depth == 0 && (at == 0 || words[at - 1] != ".");
        depth += i32::from("([{".contains(words[at])) - i32::from(")]}".contains(words[at]));
        // The text that replaces the next `count` words.
        let (replacement, count) = match words[at..] {
            _ if !is_top => continue,
            ["import", ..] => {
                let line = pieces[..places[at]].concat().matches('\n').count() as u32 + 1;
                let text = "`import` is not available. Put all code into one file; `server`, `send`, \
                     `restartElectionTimer` and `each` are globals.";
                return Err(Refused { kind: "error", line, says: text.into() });
            }
            ["export", "default", "class" | "function", name, ..]
                if !["{", "(", "extends"].contains(&name) =>
            {
                exported = Some(name);
                (";", 2)
            }
            ["export", "default", ..] => (";module.exports =", 2),
            ["export", "{", ..] => {
                let list = words[at..].split(|word| *word == "}").next().unwrap_or_default();
                exported = list
                    .windows(3)
                    .find(|window| window[1..] == ["as", "default"])
                    .map(|window| window[0])
                    .or(exported);
                (";", list.len() + 1)
            }
            ["export", ..] => (";", 1),
            _ => continue,
        };

        for place in places.iter().skip(at).take(count) {
            pieces[*place] = "";
        }
        pieces[places[at]] = replacement;
    }

    pieces.extend(exported.into_iter().flat_map(|name| ["\n;module.exports = ", name]));
    Ok(pieces.concat())
}

/// The first line that has this word in it, outside of comments.
pub(crate) fn line_with(code: &str, word: &str) -> Option<u32> {
    let (_, number) = code.lines().zip(1..).find(|(line, _)| has_word(line, word))?;
    Some(number)
}

/// True if the line has `word` before any comment, and not only as a part of a longer name.
fn has_word(line: &str, word: &str) -> bool {
    let code = line.split("//").next().unwrap_or_default();
    code.match_indices(word).any(|(at, _)| {
        let continues_name = code[..at].ends_with(is_in_name);
        let is_continued =
            word.ends_with(is_in_name) && code[at + word.len()..].starts_with(is_in_name);
        !continues_name && !is_continued
    })
}

fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}
