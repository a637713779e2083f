//! A scenario: a script, notes at its moments, and expectations.

use crate::language::Language;
use crate::language::text::Text;
use crate::model::expect::Expectation;
use crate::model::lesson::LessonParts;
use crate::model::moment::Moment;
use alloc::string::String;
use alloc::vec::Vec;
use sim::{Duration, Script, Time};

/// A script with a title, notes and expectations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// The title.
    pub title: Text,
    /// The script; its actions are ordered by moment.
    pub script: Script,
    /// The notes, ordered by moment, at most one for each.
    pub notes: Vec<Note>,
    /// The expectations, in the order of the text.
    pub expectations: Vec<Expectation>,
    /// Until when it runs.
    pub end: Time,
    /// The parts that a lesson has beside its notes.
    pub lesson: LessonParts,
    /// The program that its servers run, if it is not ours: `raft-lab` plays it. No link holds it.
    pub program: String,
}

/// A teacher's text for a moment. It is empty where only a question or a goal stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The moment.
    pub moment: Moment,
    /// The text.
    pub text: Text,
}

impl Scenario {
    /// The time after the last named moment at which a scenario without an end stops.
    pub const AFTERMATH: Duration = Duration::ms(1_000);

    /// The end of a run that has none of its own. A text's is later if an election is due then.
    #[must_use]
    pub fn default_end(&self) -> Time {
        self.last_named() + Self::AFTERMATH
    }

    /// The last time that an action, a note or an expectation names.
    #[must_use]
    pub fn last_named(&self) -> Time {
        let actions = self.script.actions.iter().map(|action| action.at);
        let notes = self.notes.iter().map(|note| note.moment.at);
        let expectations = self.expectations.iter().filter_map(|expect| expect.claim.at());
        actions.chain(notes).chain(expectations).max().unwrap_or_default()
    }

    /// True if it has buttons, and leaves everything after its goal to them. A run that was continued in the lab does not.
    #[must_use]
    pub fn is_interactive(&self) -> bool {
        self.lesson.buttons().next().is_some()
            && self.lesson.puzzle().is_none()
            && self.waits_at_goal()
    }

    /// True if it has moves, and leaves everything after its goal to them.
    #[must_use]
    pub fn is_puzzle(&self) -> bool {
        self.lesson.puzzle().is_some() && self.waits_at_goal()
    }

    /// True if it has one goal, after which the clock runs and no action is written.
    pub(crate) fn waits_at_goal(&self) -> bool {
        let [goal] = &self.lesson.goals[..] else { return false };
        let actions = &self.script.actions;
        let last_switch = actions.iter().rev().find_map(|timed| timed.action.switches_manual());

        actions.iter().all(|timed| Moment::from(timed) <= goal.moment)
            && !last_switch.unwrap_or(self.script.settings.manual)
    }

    /// Adds a text to the note at `moment`.
    pub fn add_note(&mut self, moment: Moment, language: Language, text: &str) {
        let position = self.notes.partition_point(|note| note.moment < moment);
        if self.notes.get(position).is_none_or(|note| note.moment != moment) {
            self.notes.insert(position, Note { moment, text: Text::default() });
        }
        self.notes[position].text.add(language, text);
    }
}
