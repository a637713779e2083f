//! The texts of a language's `scenarios.txt`, by their English text.

use super::anchor;
use super::typography::append;
use alloc::string::String;
use alloc::vec::Vec;

/// Each translation as a single line, with the hash of its English text. `scenarios` is shortened, so that each
/// English text has one line.
pub(super) fn pairs(scenarios: &str, code: &str) -> Vec<(u32, String)> {
    let mut all = Vec::<(u32, String)>::new();
    for line in scenarios.lines() {
        let Some((_, text)) = line.split_once(' ') else { continue };
        if !anchor::is_translated(line, code) {
            let hash = anchor::hashes(line).map_or_else(|| anchor::hash(text), |(_, whole)| whole);
            all.push((hash, String::new()));
        } else if let Some(((_, translation), (_, words))) =
            all.last_mut().zip(text.split_once(' '))
        {
            append(translation, words.trim());
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::{anchor, pairs};
    use crate::{Choice, Language, corpus, lessons};

    #[test]
    fn every_built_in_text_is_found_by_its_english() {
        Language::ALL[1..].iter().copied().for_each(check);
    }

    fn check(language: Language) {
        extern crate std;
        let (folder, code) = (env!("CARGO_MANIFEST_DIR"), language.code());
        let file = alloc::format!("{folder}/src/languages/{code}/scenarios.txt");
        let all =
            pairs(&anchor::shorten(&std::fs::read_to_string(file).expect("a file"), code), code);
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
                let key = anchor::hash(expected[0]);
                assert!(all.iter().any(|it| (it.0, &*it.1) == (key, expected[1])), "{expected:?}");
                count += 1;
            }
        }
        assert!(200 < count, "{count}");
    }
}
