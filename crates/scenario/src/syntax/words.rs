//! Reads a line of a scenario word by word. Errors know their column.
//!
//! Reading is lenient where only one meaning is possible: keywords in any letter case, `500 ms` for
//! `500ms`, `S1,S2` for `S1 S2`. What was always valid keeps its meaning, because every word is
//! first read as it stands.

use crate::language::phrase::{Phrase, phrase};
use crate::syntax::error::{Correction, ParseError, Severity};
use crate::syntax::value;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cell::RefCell;

/// The words of one line that are still to be read.
#[derive(Clone, Debug)]
pub(crate) struct Words<'a> {
    line: u32,
    text: &'a str,
    /// The number of bytes of `text` before its comment.
    code: usize,
    /// The number of bytes of `text` that have been read.
    read: usize,
    /// The place for a warning about a doubtful reading, such as `150300ms` from `150 300ms`.
    warning: Option<&'a RefCell<Option<(Phrase, Severity)>>>,
}

/// A word and where it begins.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    start: usize,
}

/// The most words that can be one value: `10 ms .. 20 ms`.
const MAX_PIECES: usize = 5;

/// The most names that a message lists, and how many it lists of more.
const MAX_LISTED: usize = 8;
const FEW_LISTED: usize = 4;

/// The start of a comment: a `#` at the start of a line or of a word, unless it is a message's
/// number (`#12`); or `//` or a full-width sign at the start of a line. Elsewhere those can be values.
pub(crate) fn comment(text: &str) -> Option<usize> {
    let unindented = text.trim_start();
    if ["//", "／／", "＃"].iter().any(|sign| unindented.starts_with(sign)) {
        return Some(text.len() - unindented.len());
    }
    let begins = |at: usize| text[..at].chars().next_back().is_none_or(char::is_whitespace);
    let numbers = |at: usize| text[at + 1..].starts_with(|c: char| c.is_ascii_digit());
    let first = |at: usize| text[..at].trim().is_empty();
    let mut hashes = text.match_indices('#').map(|(at, _)| at);
    hashes.find(|at| begins(*at) && (first(*at) || !numbers(*at)))
}

impl<'a> Words<'a> {
    pub(crate) fn new(line: u32, text: &'a str) -> Self {
        Self { line, text, code: comment(text).unwrap_or(text.len()), read: 0, warning: None }
    }

    /// The same words, which write into `warning` if a value may be meant otherwise than it is read.
    pub(crate) const fn warning_into(
        self,
        warning: &'a RefCell<Option<(Phrase, Severity)>>,
    ) -> Self {
        Self { warning: Some(warning), ..self }
    }

    /// Records a warning about this line, if the caller has asked for one.
    pub(crate) fn warn(&self, phrase: Phrase) {
        if let Some(warning) = self.warning {
            warning.replace(Some((phrase, Severity::Strict)));
        }
    }

    /// Records an advisory warning, unless the line has another.
    pub(crate) fn advise(&self, phrase: Phrase) {
        if let Some(warning) = self.warning {
            warning.borrow_mut().get_or_insert((phrase, Severity::Advisory));
        }
    }

    /// The same line from its beginning.
    pub(crate) fn beginning(&self) -> Self {
        Self { read: 0, ..*self }
    }

    /// All that is left, comments included: a title or a note may say `#`.
    pub(crate) fn rest(&mut self) -> &'a str {
        let rest = self.text[self.read..].trim();
        self.read = self.text.len();
        rest
    }

    /// The line without its comment, with the first `=` after the words that were read as a space;
    /// nothing if there is none. All other characters keep their places.
    pub(crate) fn without_equals(&self) -> Option<String> {
        let at = self.read + self.text.get(self.read..self.code)?.find('=')?;
        Some(format!("{} {}", &self.text[..at], &self.text[at + 1..self.code]))
    }

    /// The line with spaces for control characters, as a text keeps it.
    pub(crate) fn without_controls(&self) -> String {
        let plain = |character: char| {
            if character.is_control() { " ".repeat(character.len_utf8()) } else { character.into() }
        };
        self.text.chars().map(plain).collect()
    }

    /// The line with spaces in the place of commas.
    pub(crate) fn without_commas(&self) -> String {
        self.text.replace(',', " ")
    }

    /// The words of `text`, which has the same line in another spelling, from the same place on.
    pub(crate) fn respelled<'b>(&self, text: &'b str) -> Words<'b>
    where
        'a: 'b,
    {
        Words { read: self.read, warning: self.warning, ..Words::new(self.line, text) }
    }

    /// Skips the rest of the line.
    pub(crate) fn skip_all(&mut self) {
        self.read = self.text.len();
    }

    pub(crate) fn next(&mut self) -> Option<Word<'a>> {
        let rest = self.text.get(self.read..self.code)?;
        let start = self.read + rest.len() - rest.trim_start().len();
        let word = rest.split_whitespace().next()?;
        self.read = start + word.len();
        Some(Word { text: word, start })
    }

    pub(crate) fn peek(&self) -> Option<Word<'a>> {
        self.clone().next()
    }

    /// The next item of a list: `|` is one without spaces around it, and a comma separates items as
    /// a space does.
    pub(crate) fn item(&mut self) -> Option<Word<'a>> {
        let is_separator = |it: char| it.is_whitespace() || it == ',';
        let rest = self.text.get(self.read..self.code)?.trim_start_matches(is_separator);
        let start = self.code - rest.len();
        let length = if rest.starts_with('|') {
            1
        } else {
            rest.find(|it| is_separator(it) || it == '|').unwrap_or(rest.len())
        };
        self.read = start + length;
        if length == 0 { None } else { Some(Word { text: &rest[..length], start }) }
    }

    /// The next item, up to its first colon: `S1` of `S1:1`.
    pub(crate) fn label(&mut self) -> Option<Word<'a>> {
        let word = self.item()?;
        let Some((label, rest)) = word.text.split_once(':') else { return Some(word) };
        self.read -= rest.trim_start_matches(':').len();
        Some(Word { text: label, ..word })
    }

    /// Reads the next word if it is `keyword`. True if it was.
    pub(crate) fn take(&mut self, keyword: &str) -> bool {
        let is = self.peek().is_some_and(|next| next.text.eq_ignore_ascii_case(keyword));
        if is {
            self.next();
        }
        is
    }

    /// The next value: a word, or several that mean something only together.
    pub(crate) fn value<T>(
        &mut self,
        expected: &Phrase,
        read: impl Fn(&str) -> Option<T>,
    ) -> Result<T, ParseError> {
        let word = self.next().ok_or_else(|| self.error(None, expected.clone()))?;
        if let Some(value) = read(word.text) {
            return Ok(value);
        }
        let mut ahead = self.clone();
        let mut joined = String::from(word.text);
        let is_digit = |it: char| it.is_ascii_digit();
        let mut joins_numbers = false;
        for _ in 1..MAX_PIECES {
            let Some(next) = ahead.next() else { break };
            joins_numbers |= joined.ends_with(is_digit) && next.text.starts_with(is_digit);
            joined.push_str(next.text);
            if let Some(value) = read(&joined) {
                if joins_numbers {
                    self.warn(phrase!("warn-joined", value = joined));
                }
                *self = ahead;
                return Ok(value);
            }
        }
        let error = self.error(Some(word), expected.clone());
        // 0.1 may be a fraction or a percentage.
        if let Some(ppm) =
            value::fraction(&format!("{}%", word.text)).filter(|ppm| (1..10_000).contains(ppm))
            && read(&format!("{}%", word.text)).is_some()
        {
            let fraction = value::Percent(ppm * 100);
            return Err(error.with_hint(phrase!(
                "hint-either",
                one = fraction,
                other = format!("{}%", word.text)
            )));
        }
        // `5m` may lack the end of either unit.
        let minutes = format!("{}in", word.text);
        if word.text.ends_with('m') && read(&minutes).is_some() {
            let other = format!("{}s", word.text);
            return Err(error.with_hint(phrase!("hint-either", one = minutes, other = other)));
        }
        Err(match respell(word.text, &|text| read(text).is_some()) {
            Some(with) if error.correction().is_none() => self.corrected(error, word, with),
            Some(_) | None => error,
        })
    }

    /// The next keyword, which is one of `choices`. Without `expected` the message lists them.
    pub(crate) fn choice<T: Copy>(
        &mut self,
        choices: &[(&str, T)],
        expected: Option<Phrase>,
    ) -> Result<T, ParseError> {
        let names = || choices.iter().map(|(name, _)| *name);
        let expected = expected.unwrap_or_else(|| one_of(&names().collect::<Vec<_>>()));
        let Some(word) = self.next() else { return Err(self.error(None, expected)) };
        let is_it = |(name, _): &&(&str, T)| name.eq_ignore_ascii_case(word.text);
        if let Some((_, choice)) = choices.iter().find(is_it) {
            return Ok(*choice);
        }
        let error = self.error(Some(word), expected);
        if error.correction().is_some() {
            return Err(error);
        }
        let typed = word.text.to_ascii_lowercase();
        let near =
            names().filter(|name| is_typo(name, &typed)).min_by_key(|name| distance(name, &typed));
        Err(match near {
            Some(near) => self
                .corrected(error, word, near.to_string())
                .with_hint(phrase!("hint-similar", word = near)),
            None => error,
        })
    }

    /// The line ends here.
    pub(crate) fn end(&mut self) -> Result<(), ParseError> {
        match self.next() {
            None => Ok(()),
            more => Err(self.error(more, phrase!("found-end"))),
        }
    }

    /// The error that `expected` was not found at `word`; without a word at the end of the line.
    pub(crate) fn error(&self, word: Option<Word<'_>>, expected: Phrase) -> ParseError {
        let end = self.text[..self.code].trim_end().len();
        let column = self.column(word.map_or(end, |word| word.start));
        let Some(word) = word else {
            return ParseError::new(self.line, column, expected, phrase!("found-end"));
        };
        let error = ParseError::new(self.line, column, expected, ParseError::quote(word.text));
        let Some(unseen) = word.text.chars().find(|letter| is_invisible(*letter)) else {
            return error;
        };
        let seen: String = word.text.chars().filter(|letter| !is_invisible(*letter)).collect();
        let code = format!("U+{:04X}", u32::from(unseen));
        self.corrected(error, word, seen).with_hint(phrase!("hint-unseen", code = code))
    }

    /// The same error with the advice to write `with` in the place of `word`.
    pub(crate) fn corrected(&self, error: ParseError, word: Word<'_>, with: String) -> ParseError {
        let length = word.text.chars().count() as u32;
        let correction =
            Correction { column: self.column(word.start), length, replacement: with.clone() };
        error.with_correction(correction).with_hint(phrase!("hint-write", word = with))
    }

    /// The whole line.
    pub(crate) const fn text(&self) -> &'a str {
        self.text
    }

    /// The same error with the advice to change the words in which `line` differs.
    pub(crate) fn corrected_line(&self, error: ParseError, line: &str) -> ParseError {
        let mut all = self.beginning();
        let old: Vec<Word<'_>> = core::iter::from_fn(|| all.next())
            .take_while(|it| !it.text.starts_with("//"))
            .collect();
        let new: Vec<&str> = line.split(' ').collect();
        let is_same = |(old, new): &(&Word<'_>, &&str)| old.text == **new;
        // Each side keeps a word, so that the advice names something to write.
        let space = old.len().min(new.len()).saturating_sub(1);
        let head = old.iter().zip(&new).take(space).take_while(is_same).count();
        let tail =
            old.iter().rev().zip(new.iter().rev()).take(space - head).take_while(is_same).count();
        let (Some(first), Some(last)) = (old.get(head), old.iter().rev().nth(tail)) else {
            return error;
        };
        let changed = Word {
            text: &self.text[first.start..last.start + last.text.len()],
            start: first.start,
        };
        let with = new[head..new.len() - tail].join(" ");
        let is_one_word = head + tail + 1 == old.len() && new.len() == old.len();
        let is_found_word = is_one_word && self.column(first.start) == error.column;
        let hint = if is_found_word { with.clone() } else { line.to_string() };
        self.corrected(error, changed, with).with_hint(phrase!("hint-write", word = hint))
    }

    fn column(&self, start: usize) -> u32 {
        u32::try_from(self.text[..start].chars().count() + 1).unwrap_or(u32::MAX)
    }

    pub(crate) const fn line(&self) -> u32 {
        self.line
    }
}

/// The ASCII form of a full-width character, which an input method for Chinese or Korean types. Any other stays.
pub(crate) fn half_width(letter: char) -> char {
    match letter {
        '\u{a0}' | '\u{3000}' => ' ',
        '、' => ',',
        '。' => '.',
        '《' => '<',
        '》' => '>',
        '【' => '[',
        '】' => ']',
        '！'..='～' => char::from((u32::from(letter) - 0xfee0) as u8),
        _ => letter,
    }
}

/// True if the character is invisible. Copying from a chat or a web page leaves such characters.
pub(crate) const fn is_invisible(letter: char) -> bool {
    matches!(letter,
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2064}' | '\u{feff}')
}

/// The spelling of a number or a time that was meant: `1,5s` means `1.5s`, and `500` may mean
/// `500ms`.
fn respell(word: &str, reads: &dyn Fn(&str) -> bool) -> Option<String> {
    if !word.starts_with(|letter: char| letter.is_ascii_digit()) {
        return None;
    }
    let is_thousands = |after: &str| after.bytes().take_while(u8::is_ascii_digit).count() == 3;
    let has_thousands = word.split(',').skip(1).all(is_thousands);
    let point = word.replace(',', if has_thousands { "" } else { "." });
    let spellings = [
        point.clone(),
        format!("{point}ms"),
        format!("{point}s"),
        point.replacen('m', "min", 1),
        format!("{point}%"),
        format!("S{word}"),
        format!("#{word}"),
        word.replace(',', ""),
    ];
    spellings.into_iter().find(|spelling| {
        let is_reversed =
            value::duration_range(spelling).is_some_and(|range| range.min > range.max);
        spelling != word && !is_reversed && reads(spelling)
    })
}

/// `one of crash, restart, heal`, without those that a line has no room for.
pub(super) fn one_of(names: &[&str]) -> Phrase {
    match names {
        [name] => phrase!("found-word", word = name),
        _ if names.len() <= MAX_LISTED => phrase!("wants-one-of", names = names.join(", ")),
        _ => phrase!("wants-one-of", names = names[..FEW_LISTED].join(", ") + ", …"),
    }
}

/// True if `typed` is a slip of the fingers. A looser test takes other words for it: `revive` is not `remove`.
fn is_typo(name: &str, typed: &str) -> bool {
    let sorted = |word: &str| {
        let mut letters: Vec<char> = word.chars().collect();
        sim::sort_by_key(&mut letters, |it| *it);
        letters
    };
    let allowed = if name.len() == typed.len() && sorted(name) == sorted(typed) {
        2
    } else {
        1.max(name.len() / 4)
    };
    2 < name.len()
        && name.chars().next() == typed.chars().next()
        && distance(name, typed) <= allowed
}

/// The Levenshtein distance of two words. Long words count as far from everything.
#[must_use]
pub fn distance(a: &str, b: &str) -> usize {
    const LONGEST: usize = 24;
    if LONGEST < b.len() || LONGEST < a.len() {
        return LONGEST;
    }
    let mut row: [usize; LONGEST + 1] = core::array::from_fn(|position| position);
    let mut last = 0;
    for (i, from) in a.chars().enumerate() {
        let mut diagonal = i;
        row[0] = i + 1;
        last = 0;
        for (j, to) in b.chars().enumerate() {
            let changed = diagonal + usize::from(from != to);
            diagonal = row[j + 1];
            row[j + 1] = changed.min(row[j] + 1).min(diagonal + 1);
            last = j + 1;
        }
    }
    row[last]
}
