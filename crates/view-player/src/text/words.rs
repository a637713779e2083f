//! The texts of the page: lines of the language files, which scenarios share.

pub(crate) use playback::messages::refusal;
pub use scenario::Language;

/// The first of these codes (BCP 47) that the page speaks, whatever region follows it.
pub fn of_codes<'a>(codes: impl IntoIterator<Item = &'a str>) -> Option<Language> {
    codes.into_iter().find_map(|code| {
        Language::from_code(&code.trim().split(['-', '_']).next()?.to_ascii_lowercase())
    })
}

/// The parts of a text between ` | `. Those that it does not have are empty.
#[must_use]
pub fn parts<const N: usize>(text: &str) -> [String; N] {
    let mut parts = text.split(" | ");
    core::array::from_fn(|_| parts.next().unwrap_or_default().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_language_that_is_spoken_is_taken_whatever_the_region() {
        assert_eq!(of_codes(["tlh", "ko-KR", "en"]), Some(Language::KOREAN));
        assert_eq!(of_codes(["en-GB"]), Some(Language::ENGLISH));
        assert_eq!(of_codes(["tlh"]), None);
    }
}
