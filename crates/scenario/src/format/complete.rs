//! Completion of a scenario's text from the rows of verbs, settings and properties.

use crate::format::parse::line_keywords;
use crate::language::Language;
use crate::model::pin::Variable;
use crate::rows;
use crate::syntax::profile::Profile;
use alloc::string::String;
use alloc::vec::Vec;
use raft::Rule;
use sim::{Action, Mutability, Property, Setting};

/// A word that could continue a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// The word.
    pub word: &'static str,
    /// The meaning, if it is short.
    pub description: String,
}

/// The words that could complete the last word of `line`. Empty if no row determines the next word, or if
/// the word is complete.
#[must_use]
pub fn complete(line: &str, language: Language) -> Vec<Completion> {
    let start = line.trim_end_matches(|character: char| !character.is_whitespace()).len();
    let before: Vec<&str> = line[..start].split_whitespace().collect();

    let mut completions = match before.as_slice() {
        [] => keywords(line_keywords()),
        ["step" | "do"] | ["at", _] | ["at", _, "after", _] => verbs(language),
        ["at", _, "set"] | ["step" | "do", "set"] => settings(&[], true, language),
        ["at", _, "set", head] | ["step" | "do", "set", head] => settings(&[head], true, language),
        ["compare"] => settings(&[], false, language),
        ["compare", head] if *head != "profile" => settings(&[head], false, language),
        ["profile"] | ["compare", "profile"] => Profile::current()
            .map(|profile| described(rows!("profile"), profile.id, language))
            .collect(),
        ["pin", ..] => {
            keywords(Variable::ALL.iter().map(|variable| variable.name()).chain(["reply", "none"]))
        }
        ["rules", "off", ..]
        | ["compare", "rules", "off", ..]
        | ["at", _, "set", "rules", "off", ..] => {
            let rules = Rule::ALL.iter().filter(|rule| rule.can_be_off());
            rules.map(|rule| described(rows!("protection"), rule.id(), language)).collect()
        }
        ["expect", "always"] => {
            let mut completions = keywords(["all"]);
            for property in Property::ALL {
                completions.push(described(rows!("property"), property.id(), language));
            }
            completions
        }
        ["expect"] => keywords(["at", "finally", "always"]),
        [head] => settings(&[head], false, language),
        _ => Vec::new(),
    };

    let word = &line[start..];
    completions.retain(|completion| completion.word.starts_with(word) && completion.word != word);
    completions
}

/// Completions without a description.
fn keywords(words: impl IntoIterator<Item = &'static str>) -> Vec<Completion> {
    words.into_iter().map(|word| Completion { word, description: String::new() }).collect()
}

/// A completion with the text `TABLE.WORD` of the language files as its description.
fn described(table: &crate::Rows, word: &'static str, language: Language) -> Completion {
    Completion { word, description: language.part(table, word, 0).into() }
}

fn verbs(language: Language) -> Vec<Completion> {
    let mut verbs = Vec::new();
    for verb in Action::verbs().filter(|verb| verb.suffix.is_none()) {
        let description = language.part(rows!("action"), &verb.id(), 3).into();
        verbs.push(Completion { word: verb.name, description });
    }
    verbs.dedup_by_key(|verb| verb.word);
    verbs
}

/// The word after `prefix` in the name of each setting that starts with it.
fn settings(prefix: &[&str], only_live: bool, language: Language) -> Vec<Completion> {
    let mut completions: Vec<Completion> = Vec::new();
    for setting in
        Setting::ALL.iter().filter(|setting| !only_live || setting.mutability == Mutability::Live)
    {
        let mut words = setting.name.split(' ');
        let has_prefix = prefix.iter().all(|word| words.next() == Some(*word));
        if !has_prefix {
            continue;
        }
        let Some(word) = words.next() else { continue };

        // A word that several settings begin with means none of them.
        let is_whole = words.next().is_none();
        let description =
            if is_whole { language.part(rows!("setting"), &setting.id(), 1) } else { "" };
        if completions.iter().all(|completion| completion.word != word) {
            completions.push(Completion { word, description: description.into() });
        }
    }
    completions
}
