//! Line breaks and server names in the texts of the stage.

use crate::text::words::Language;
use core::ops::Range;
use raft::NodeId;
use scenario::text;

/// The text with `x = 1` and `3 of 5` each kept on one line.
#[must_use]
pub fn with_no_break_spaces(text: &str, language: Language) -> String {
    let of = text!(language, "scene.of");
    let words = text.split(' ').collect::<Vec<_>>();
    let is_number = |at: usize| {
        words.get(at).and_then(|it| it.bytes().next()).is_some_and(|it| it.is_ascii_digit())
    };
    let binds = |at: usize| {
        words[at] == "=" || words[at] == of && is_number(at.wrapping_sub(1)) && is_number(at + 1)
    };
    let mut whole = String::new();
    for (at, word) in words.iter().enumerate() {
        if 0 < at {
            whole.push(if binds(at - 1) || binds(at) { '\u{a0}' } else { ' ' });
        }
        whole += word;
    }
    whole
}

/// The servers that a text names, such as `S3`, each with its place in the text.
#[must_use]
pub fn server_names(text: &str) -> Vec<(Range<usize>, NodeId)> {
    let is_part_of_word = |character: char| character.is_ascii_alphanumeric();
    let mut names = Vec::new();
    for (start, _) in text.match_indices('S') {
        let rest = &text[start + 1..];
        let number = rest.split(|character| !is_part_of_word(character)).next().unwrap_or_default();
        if let Some(id) = number.parse().ok().and_then(NodeId::new)
            && !text[..start].ends_with(is_part_of_word)
        {
            names.push((start..start + 1 + number.len(), id));
        }
    }
    names
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_server_name_is_a_whole_word_in_every_script() {
        let text = "S1's AWS3, S2은 和S3。S4x, S, S0";
        let names = super::server_names(text).into_iter().map(|(place, _)| &text[place]);
        assert_eq!(names.collect::<Vec<_>>(), ["S1", "S2", "S3"]);
    }

    #[test]
    fn a_value_and_a_share_stay_on_one_line() {
        let bound =
            |text, language| super::with_no_break_spaces(text, language).replace('\u{a0}', "~");
        assert_eq!(
            bound("of x = 2 on 3 of 5 of them", super::Language::ENGLISH),
            "of x~=~2 on 3~of~5 of them"
        );
        assert_eq!(bound("5표 중 3표를 얻어", super::Language::KOREAN), "5표~중~3표를 얻어");
    }
}
