//! The texts of a language's `scenarios.txt`, by their English text.

use super::scenario_line::is_in_language;
use super::typography::append;
use alloc::string::String;
use alloc::vec::Vec;

/// Each English text and its translation, both as a single line.
pub(super) fn pairs(scenarios: &str, code: &str) -> Vec<(String, String)> {
    let mut all = Vec::<(String, String)>::new();
    let mut english_keyword = None;
    for line in scenarios.lines().filter(|line| !line.starts_with('#')) {
        let Some((keyword, text)) = line.split_once(' ') else { continue };
        let is_english = !is_in_language(line, code);
        if is_english && english_keyword != Some(keyword) {
            all.push(Default::default());
        }
        english_keyword = if is_english { Some(keyword) } else { None };

        let Some((english, translation)) = all.last_mut() else { continue };
        if is_english {
            append(english, text.trim());
        } else if let Some((_code, words)) = text.split_once(' ') {
            append(translation, words.trim());
        }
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
            let parts = &scenario.lesson;
            let mut texts = alloc::vec![&scenario.title, &parts.about];
            texts.extend(scenario.notes.iter().map(|it| &it.text));
            texts.extend(parts.goals.iter().flat_map(|it| [&it.text, &it.explanation]));
            for question in &parts.questions {
                texts.push(&question.text);
                for answer in &question.answers {
                    if let Choice::Phrase(text) = &answer.choice {
                        texts.push(text);
                    }
                }
            }
            for text in texts.into_iter().filter(|it| it.get(language).is_some()) {
                let expected = [Language::ENGLISH, language].map(|it| text.read(it));
                assert!(all.iter().any(|it| [&it.0, &it.1] == expected), "{expected:?}");
                count += 1;
            }
        }
        assert!(200 < count, "{count}");
    }
}
