//! Line breaks in the texts of the stage.

use crate::text::words::Language;
use scenario::say;

/// The text with `x = 1` and `3 of 5` each kept on one line.
#[must_use]
pub fn unbroken(text: &str, language: Language) -> String {
    let of = say!(language, "scene.of");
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

#[cfg(test)]
mod tests {
    #[test]
    fn a_value_and_a_share_stay_on_one_line() {
        let bound = |text, language| super::unbroken(text, language).replace('\u{a0}', "~");
        assert_eq!(
            bound("of x = 2 on 3 of 5 of them", super::Language::ENGLISH),
            "of x~=~2 on 3~of~5 of them"
        );
        assert_eq!(bound("5표 중 3표를 얻어", super::Language::KOREAN), "5표~중~3표를 얻어");
    }
}
