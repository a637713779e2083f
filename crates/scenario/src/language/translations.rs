//! The texts of a language's `scenarios.txt`, by their English text.

use super::typography::append;
use alloc::string::String;
use alloc::vec::Vec;

/// Each English text with its translation, both as single lines.
pub(super) fn pairs(scenarios: &str, code: &str) -> Vec<[String; 2]> {
    let mut all = Vec::<[String; 2]>::new();
    let mut previous = ("", false);
    for line in scenarios.lines().filter(|it| !it.starts_with('#')) {
        let mut words = line.split_whitespace().peekable();
        let Some(keyword) = words.next() else { continue };
        let is_translated = words.next_if(|it| it.trim_end_matches(':') == code).is_some();
        if !is_translated && previous != (keyword, false) {
            all.push(Default::default());
        }
        previous = (keyword, is_translated);
        let Some(pair) = all.last_mut() else { continue };
        let text = &mut pair[usize::from(is_translated)];
        append(text, &words.collect::<Vec<_>>().join(" "));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::pairs;
    use crate::{Choice, Language, corpus, lessons};

    #[test]
    fn every_built_in_text_is_found_by_its_english() {
        Language::ALL[1..].iter().copied().for_each(check);
    }

    fn check(language: Language) {
        extern crate std;
        let (folder, code) = (env!("CARGO_MANIFEST_DIR"), language.code());
        let file = alloc::format!("{folder}/src/languages/{code}/scenarios.txt");
        let all = pairs(&std::fs::read_to_string(file).expect("a file"), code);
        let examples =
            raft::Rule::ALL.iter().filter_map(|it| corpus::parse(corpus::run_without(*it)?));
        let mut count = 0;
        for scenario in lessons::ALL.iter().map(|it| it.scenario()).chain(examples) {
            let teaching = &scenario.teaching;
            let mut texts = alloc::vec![&scenario.title, &teaching.about];
            texts.extend(scenario.notes.iter().map(|it| &it.text));
            texts.extend(teaching.goals.iter().flat_map(|it| [&it.text, &it.reason]));
            for question in &teaching.questions {
                texts.push(&question.text);
                for answer in &question.answers {
                    if let Choice::Phrase(text) = &answer.choice {
                        texts.push(text);
                    }
                }
            }
            for text in texts.into_iter().filter(|it| it.get(language).is_some()) {
                let expected = [Language::ENGLISH, language].map(|it| text.read(it));
                assert!(all.iter().any(|it| *it == expected), "{expected:?}");
                count += 1;
            }
        }
        assert!(200 < count, "{count}");
    }
}
