//! The sentence for one record of a run.

use scenario::{Language, explain_edit};
use sim::{Record, Timeline};

/// The headline of a record on the current branch. That of an edit has the old value, which the record lacks.
#[must_use]
pub fn headline(timeline: &Timeline, record: &Record, language: Language) -> String {
    let edits = timeline.branch().history().edits();
    if let Some(edit) = edits.iter().find(|edit| edit.record == record.number) {
        return explain_edit(edit, language);
    }

    if timeline.world().settings().user_servers.is_some() {
        scenario::headline_of_program(record, language)
    } else {
        scenario::headline(record, language)
    }
}
