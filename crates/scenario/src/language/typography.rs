//! Spaces, punctuation and line breaks, for scripts with and without spaces between words.

use super::Language;
use alloc::string::String;

/// A text with a capital first letter.
#[must_use]
pub fn capitalized(text: &str) -> String {
    let mut text = String::from(text);
    // The capitals of every script are a table of twelve kilobytes, and no language here has others.
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// The full-width marks that never start a line.
const CLOSING: &str = "，。、；：？！）》」』】";
/// The full-width marks that never end a line.
const OPENING: &str = "（《「『【";

/// True if the character belongs to a script without spaces: Han, kana, or full-width punctuation.
#[must_use]
pub const fn is_unspaced(character: char) -> bool {
    matches!(character, '\u{3001}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{ff01}'..='\u{ff60}')
}

/// The length of a text for a reader, in Latin letters. A Han character says about as much as three.
#[must_use]
pub fn reading_length(text: &str) -> usize {
    text.chars().map(|it| if is_unspaced(it) { 3 } else { 1 }).sum()
}

/// True if a space separates two texts that follow each other.
#[must_use]
pub fn needs_space(before: &str, after: &str) -> bool {
    let Some((last, first)) = before.chars().next_back().zip(after.chars().next()) else {
        return false;
    };
    let is_mark = |it: char| CLOSING.contains(it) || OPENING.contains(it);
    !(is_mark(last) || is_mark(first) || (is_unspaced(last) || last == '…') && is_unspaced(first))
}

/// Joins words or sentences, with a space where their script has one.
pub fn join<T: AsRef<str>>(parts: impl IntoIterator<Item = T>) -> String {
    let mut text = String::new();
    for part in parts {
        append(&mut text, part.as_ref());
    }
    text
}

/// Appends a word or a sentence, with a space where the script has one.
pub(super) fn append(text: &mut String, part: &str) {
    if needs_space(text, part) {
        text.push(' ');
    }
    text.push_str(part);
}

/// Splits a text at the places where a line may break. A part keeps its trailing space, and [`join`] restores the
/// text from the trimmed parts.
pub fn breakable(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = text;
    core::iter::from_fn(move || {
        let may_break = |at: &usize| {
            let (before, after) = rest.split_at(*at);
            match before.strip_suffix(' ') {
                Some(word) => needs_space(word, after),
                None => {
                    !needs_space(before, after)
                        && !before.ends_with(|it| OPENING.contains(it) || it == '“')
                        && !after.starts_with(|it| CLOSING.contains(it) || "” …".contains(it))
                }
            }
        };
        let end = rest.char_indices().skip(1).map(|(at, _)| at).find(may_break);
        let (part, later) = rest.split_at(end.unwrap_or(rest.len()));
        rest = later;
        (!part.is_empty()).then_some(part)
    })
}

/// The length in bytes of the punctuation at a text's start, which must not start a line.
#[must_use]
pub fn closing_length(text: &str) -> usize {
    text.len() - text.trim_start_matches(|it| CLOSING.contains(it) || "”…".contains(it)).len()
}

/// The length in bytes of a text's first sentence.
#[must_use]
pub fn sentence_end(text: &str) -> usize {
    let ends = [". ", "? ", "! ", "。", "？", "！"].into_iter();
    let end = ends.filter_map(|end| Some(text.find(end)? + end.trim_end().len())).min();
    end.unwrap_or(text.len())
}

fn choose(language: Language, latin: &'static str, full_width: &'static str) -> &'static str {
    if language.name().starts_with(is_unspaced) { full_width } else { latin }
}

/// The separator between a label and its text.
#[must_use]
pub fn colon(language: Language) -> &'static str {
    choose(language, ": ", "：")
}

/// The separator between the items of a list.
#[must_use]
pub fn comma(language: Language) -> &'static str {
    choose(language, ", ", "、")
}

/// A text with a remark in parentheses.
#[must_use]
pub fn parenthesized(text: &str, remark: &str, language: Language) -> String {
    [text, choose(language, " (", "（"), remark, choose(language, ")", "）")].concat()
}

/// The end of a sentence.
#[must_use]
pub fn period(language: Language) -> &'static str {
    choose(language, ".", "。")
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    #[test]
    fn only_scripts_with_spaces_are_joined_by_one() {
        assert_eq!(join(["One.", "", "Two."]), "One. Two.");
        assert_eq!(join(["告警……", "然后"]), "告警……然后");
        assert_eq!(join(["하나.", "둘."]), "하나. 둘.");
        assert_eq!(join(["宕机了。", "S2", "成为", "领导者"]), "宕机了。S2 成为领导者");
    }

    #[test]
    fn a_line_never_starts_with_a_closing_mark_or_ends_with_an_opening_one() {
        assert_eq!(["”。好", "好。", ""].map(closing_length), [6, 0, 0]);
        let parts = |text| breakable(text).collect::<Vec<_>>();
        assert_eq!(parts("a well-known 리더는 x"), ["a ", "well-known ", "리더는 ", "x"]);
        assert_eq!(
            parts("S1 提交，“好”（§5）。完"),
            ["S1 ", "提", "交，", "“好”", "（§5）。", "完"]
        );
    }

    #[test]
    fn a_text_survives_a_break_at_every_place() {
        for text in ["S1 提交了 x = 1，然后（§5）宕机。", "有 空格 的。 文本 ，a", "a b", ""]
        {
            assert_eq!(join(breakable(text).map(str::trim_end)), text);
        }
    }

    #[test]
    fn a_sentence_ends_at_a_full_width_mark_without_a_space() {
        let first = |text: &'static str| &text[..sentence_end(text)];
        assert_eq!(first("After 1.2 s. Then"), "After 1.2 s.");
        assert_eq!(first("不能。两台不是多数派。"), "不能。");
        assert_eq!(first("none"), "none");
    }
}
