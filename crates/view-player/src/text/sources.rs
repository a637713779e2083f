//! The sources that lessons and rules cite.

use scenario::{Language, text};

/// The sources of a `see` line, which separates them with semicolons.
pub fn split(line: &str) -> impl Iterator<Item = &str> {
    line.split(';').map(str::trim).filter(|it| !it.is_empty())
}

/// One source in words. `§5.4` is a section of the paper, and `thesis §6.3` one of the thesis.
#[must_use]
pub fn name(source: &str, language: Language) -> String {
    if let Some(section) = source.strip_prefix("thesis ") {
        text!(language, "source-thesis", section = section)
    } else if source.starts_with(|character: char| character == '§' || character.is_ascii_digit())
    {
        text!(language, "source-paper", section = source)
    } else {
        source.to_owned()
    }
}

/// The section of a rule or a property, with the name of its source in this language.
#[must_use]
pub fn cited(section: &str, language: Language) -> String {
    section.replace("thesis", text!(language, "thesis"))
}

/// `Further reading: the Raft paper, §8; Ongaro's thesis, §6.4`.
#[must_use]
pub fn further_reading(line: &str, language: Language) -> String {
    let names: Vec<String> = split(line).map(|it| name(it, language)).collect();
    text!(language, "read-next", sources = names.join("; "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_bare_section_is_credited_to_the_paper() {
        assert_eq!(
            further_reading("§8; thesis §6.4;Howard §3.3;", Language::ENGLISH),
            "Further reading: the Raft paper, §8; Ongaro's thesis, §6.4; Howard §3.3"
        );
    }
}
