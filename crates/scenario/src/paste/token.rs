//! The tokens of a line. Every character but a space belongs to one.

use alloc::vec::Vec;

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A run of letters.
    Word,
    /// A number that belongs to the word before it, as in `S1`, `Server 1` and `commitIndex=2`.
    Argument,
    /// Any other number.
    Number,
    /// A term with a command: `1:x=3`.
    Entry,
    /// An arrow, or another character with its repetitions.
    Mark,
}

/// A part of a line.
#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub(super) kind: Kind,
    pub(super) text: &'a str,
    /// The position of its first byte in the line.
    pub(super) start: usize,
}

/// The words that take a number after a space.
pub(super) const NOUNS: &str = "server node peer replica 서버 노드 节点 服务器";
pub(super) const TERMS: &str = "term currentterm t 임기 任期";
pub(super) const COMMITS: &str = "commit commitindex committed";
pub(super) const NEXTS: &str = "next nextindex";

const ARROWS: [&str; 2] = ["<-", "->"];
/// Quotes and Markdown emphasis. They have no meaning next to a word, and may be ditto marks elsewhere.
const DECORATIONS: [char; 3] = ['*', '`', '"'];

/// True if a word is in a list of words with spaces between them, in any case.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

impl Token<'_> {
    pub(super) fn is(&self, list: &str) -> bool {
        is_among(self.text, list)
    }

    pub(super) const fn end(&self) -> usize {
        self.start + self.text.len()
    }

    pub(super) fn is_variable(&self) -> bool {
        [TERMS, COMMITS, NEXTS].iter().any(|it| self.is(it))
    }
}

fn is_letter(it: char) -> bool {
    it.is_ascii_alphabetic() || '\u{c0}' <= it && !('\u{2000}'..'\u{3040}').contains(&it)
}

/// True if a number at this position belongs to the last word. `after` is the rest of the line behind it.
fn is_argument(before: &[Token<'_>], start: usize, after: &str) -> bool {
    let starts_list = after.trim_start_matches(' ').starts_with(|it: char| it.is_ascii_digit());
    match before {
        [.., word] if word.kind == Kind::Word => {
            word.end() == start || word.is(NOUNS) || word.is_variable() && !word.is("t")
        }
        [.., word, mark] if mark.is("=") => word.is_variable(),
        // A line that starts with `term:` is a row of its own, and `S1 term: 1 1 2` lists a log's terms.
        [_, .., word, mark] => mark.is(":") && word.is_variable() && !starts_list,
        _ => false,
    }
}

/// True if this mark opens a word of the line, and later closes one. Those in `2*` and `1*3` mean something else.
fn encloses(line: &str, mark: char) -> bool {
    let is_outside = |text: Option<char>| text.is_none_or(|it| !it.is_alphanumeric() && it != mark);
    let mut positions = line.match_indices(mark).map(|(position, _)| position);
    positions.any(|position| is_outside(line[..position].chars().next_back()))
        && positions.any(|position| is_outside(line[position + 1..].chars().next()))
}

/// The tokens of a line, without decorations.
pub(super) fn tokens(line: &str) -> Vec<Token<'_>> {
    let decorations: Vec<char> = DECORATIONS.into_iter().filter(|it| encloses(line, *it)).collect();
    let mut all = Vec::new();
    let mut start = 0;
    while let Some(first) = line[start..].chars().next() {
        let rest = &line[start..];
        let run = |from: usize, continues: &dyn Fn(char) -> bool| {
            rest[from..].find(|it| !continues(it)).map_or(rest.len(), |it| from + it)
        };
        let (kind, length) = if is_letter(first) {
            (Kind::Word, run(0, &|it| is_letter(it) || it == '_'))
        } else if first.is_ascii_digit() {
            let digits = run(0, &|it| it.is_ascii_digit());
            let is_command = |it: char| {
                !it.is_whitespace() && !",;|[](){}".contains(it) && !DECORATIONS.contains(&it)
            };
            let command = rest[digits..]
                .starts_with(':')
                .then(|| run(digits + 1, &is_command))
                .filter(|it| digits + 1 < *it);
            match command {
                _ if is_argument(&all, start, &rest[digits..]) => (Kind::Argument, digits),
                Some(end) => (Kind::Entry, end),
                None => (Kind::Number, digits),
            }
        } else if let Some(arrow) = ARROWS.iter().find(|it| rest.starts_with(**it)) {
            (Kind::Mark, arrow.len())
        } else {
            (Kind::Mark, run(first.len_utf8(), &|it| it == first && "./-*`".contains(it)))
        };
        let is_gap =
            |it: Option<char>| it.is_none_or(|it| it.is_whitespace() || ",;|:".contains(it));
        let stands_alone =
            is_gap(line[..start].chars().next_back()) && is_gap(rest[length..].chars().next());
        let is_digit = |it: char| it.is_ascii_digit();
        let is_between_numbers =
            line[..start].ends_with(is_digit) && rest[length..].starts_with(is_digit);
        let is_decoration = decorations.contains(&first) && !stands_alone && !is_between_numbers;
        if !matches!(first, ' ' | '\u{feff}') && !is_decoration {
            all.push(Token { kind, text: &rest[..length], start });
        }
        start += length;

        // A data frame saves 2 as `2.0` if its column has an empty cell.
        if kind == Kind::Number
            && let Some(after) = line[start..].strip_prefix(".0")
            && is_gap(after.chars().next())
        {
            start += ".0".len();
        }
    }
    all
}
