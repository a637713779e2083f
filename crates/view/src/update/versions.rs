//! The difference between an edit of a scenario and another scenario. An edit replaces its recent run.

use scenario::{Language, Scenario, Text};
use sim::Script;

/// True if `new` is the next version of `old`: it keeps the notes, and either the title or most of the script.
pub(super) fn is_next_version(old: &Scenario, new: &Scenario) -> bool {
    // A text that changes along with the script describes another run, however similar its words are.
    let may_reword = old.script == new.script;
    let keeps_notes = old.notes.iter().all(|note| {
        note.text.is_empty()
            || new.notes.iter().any(|other| keeps_text(&note.text, &other.text, may_reword))
    });
    if !keeps_notes {
        return false;
    }

    if old.title.is_empty() {
        keeps_most(&old.script, &new.script)
    } else {
        may_reword || old.title == new.title
    }
}

/// True if the text `new` has each comment of `old`. `may_reword` is true if both have the same script.
pub(super) fn keeps_comments(old: &str, new: &str, may_reword: bool) -> bool {
    comments(old).all(|comment| {
        comments(new)
            .any(|other| other.contains(comment) || may_reword && is_reworded(comment, other))
    })
}

/// The words after each `#` or `//`. Some may be parts of notes, which must stay too.
fn comments(text: &str) -> impl Iterator<Item = &str> {
    let comments =
        text.lines().filter_map(|line| line.split_once(['#', '＃']).or(line.split_once("//")));
    comments.map(|(_, comment)| comment.trim()).filter(|comment| comment.chars().count() > 1)
}

/// True if `new` has the words of `old` in every language.
fn keeps_text(old: &Text, new: &Text, may_reword: bool) -> bool {
    Language::ALL.iter().all(|language| {
        let old = old.get(*language).unwrap_or_default();
        let new = new.get(*language).unwrap_or_default();
        new.contains(old) || may_reword && is_reworded(old, new)
    })
}

/// True if one edit, which deletes at most half of `old`, gives `new`.
fn is_reworded(old: &str, new: &str) -> bool {
    let prefix = old.chars().zip(new.chars()).take_while(|(one, other)| one == other);
    let suffix = old.chars().rev().zip(new.chars().rev()).take_while(|(one, other)| one == other);
    prefix.count() + suffix.count() >= old.chars().count() / 2
}

/// True if at least half of the script's parts remain: its seed, its settings and each moment with actions.
fn keeps_most(old: &Script, new: &Script) -> bool {
    let mut parts = 2;
    let mut kept = usize::from(old.seed == new.seed) + usize::from(old.settings == new.settings);
    for moment in old.actions.chunk_by(|one, other| one.at == other.at) {
        parts += 1;
        if new.actions.iter().any(|timed| timed.action == moment[0].action) {
            kept += 1;
        }
    }
    2 * kept >= parts
}
