//! The user's file as a script. Every rewrite keeps the line numbers.

use crate::load_error::LoadError;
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
pub(super) fn script(code: &str) -> Result<String, LoadError> {
    let code = match code.strip_prefix("#!") {
        Some(rest) => format!("//{rest}"),
        None => code.to_owned(),
    };

    // The words are the pieces without spaces and comments. Each has its position among the pieces.
    let (kinds, mut pieces): (Vec<Token>, Vec<&str>) = tokens(&code).unzip();
    let positions: Vec<usize> = (0..pieces.len())
        .filter(|at| !matches!(kinds[*at], Token::Space | Token::Comment))
        .collect();
    let words: Vec<&str> = positions.iter().map(|at| pieces[*at]).collect();

    let mut depth = 0_i32;
    let mut default_name = None;
    for (index, &word) in words.iter().enumerate() {
        let is_top_level = depth == 0 && (index == 0 || words[index - 1] != ".");
        depth += i32::from("([{".contains(word)) - i32::from(")]}".contains(word));
        if !is_top_level {
            continue;
        }

        if word == "import" {
            let line = pieces[..positions[index]].concat().matches('\n').count() as u32 + 1;
            let text = "`import` is not available. Put all code into one file; `server`, `send`, \
                 `restartElectionTimer` and `each` are globals.";
            return Err(LoadError { kind: "error", line, message: text.into() });
        }

        if let Some(export) = Export::at_start(&words[index..]) {
            for position in positions.iter().skip(index).take(export.length) {
                pieces[*position] = "";
            }
            pieces[positions[index]] = export.replacement;
            default_name = export.default_name.or(default_name);
        }
    }

    if let Some(name) = default_name {
        pieces.extend(["\n;module.exports = ", name]);
    }
    Ok(pieces.concat())
}

/// The words of an `export` that a script cannot have.
struct Export<'a> {
    /// The number of those words.
    length: usize,
    replacement: &'static str,
    /// The class, function or variable that becomes the default export once it is defined.
    default_name: Option<&'a str>,
}

impl<'a> Export<'a> {
    /// The export with which these words start, if they do.
    fn at_start(words: &[&'a str]) -> Option<Self> {
        match *words {
            ["export", "default", "class" | "function", name, ..]
                if !["{", "(", "extends"].contains(&name) =>
            {
                Some(Self { length: 2, replacement: ";", default_name: Some(name) })
            }
            ["export", "default", ..] => {
                Some(Self { length: 2, replacement: ";module.exports =", default_name: None })
            }
            ["export", "{", ..] => {
                let list = words.split(|word| *word == "}").next().unwrap_or_default();
                let renamed = list.windows(3).find(|window| window[1..] == ["as", "default"]);
                Some(Self {
                    length: list.len() + 1,
                    replacement: ";",
                    default_name: renamed.map(|window| window[0]),
                })
            }
            ["export", ..] => Some(Self { length: 1, replacement: ";", default_name: None }),
            _ => None,
        }
    }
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
