//! The actions that the user can undo.

use raft::NodeSet;
use serde::{Deserialize, Serialize};
use sim::{Action, BranchId, Time, Timeline};

/// The actions that the user can undo.
#[derive(Clone, Debug, Default)]
pub(crate) struct UndoStack {
    count: usize,
    /// The actions that were done together, each with its record.
    grouped: Vec<Vec<(u64, Action)>>,
    /// The moments from which the run of an answer was opened, which counts as an action.
    questions: Vec<Question>,
}

/// The count of actions with the opening of an answer, and the branch, time and record of its question.
pub(crate) type Question = (usize, usize, u64, u64);

impl UndoStack {
    /// For the browser's history.
    pub(crate) fn save(&self) -> SavedActions {
        let written = |actions: &Vec<(u64, Action)>| {
            actions
                .iter()
                .map(|(record, action)| (*record, scenario::action_text(action)))
                .collect()
        };
        let together = self.grouped.iter().map(written).collect();
        SavedActions { count: self.count, together, questions: self.questions.clone() }
    }

    /// The actions that a visit kept, for a cluster with these servers.
    pub(crate) fn restore(kept: &SavedActions, servers: NodeSet) -> Self {
        let read = |actions: &Vec<(u64, String)>| -> Option<Vec<(u64, Action)>> {
            let action = |text: &str| scenario::parse_action(text, servers).ok();
            actions.iter().map(|(record, text)| Some((*record, action(text)?))).collect()
        };
        let together = kept.together.iter().filter_map(read).collect();
        Self { count: kept.count, grouped: together, questions: kept.questions.clone() }
    }

    /// Records actions that were done together, and are undone together.
    pub(crate) fn push(&mut self, actions: Vec<(u64, Action)>) {
        self.count += 1;
        if 1 < actions.len() {
            self.grouped.push(actions);
        }
    }

    /// Records that the run of an answer was opened from this moment.
    pub(crate) fn push_question(&mut self, (branch, time, record): (BranchId, Time, u64)) {
        self.count += 1;
        self.questions.push((self.count, branch.0, time.0, record));
    }

    /// The moment of a question, if opening its answer was the last action.
    pub(crate) fn question(&self) -> Option<(BranchId, Time, u64)> {
        let &(_, branch, time, record) = self.questions.last().filter(|it| it.0 == self.count)?;
        Some((BranchId(branch), Time(time), record))
    }

    /// Removes the last entry, which has been undone.
    pub(crate) fn pop(&mut self) {
        self.questions.pop_if(|it| it.0 == self.count);
        self.count = self.count.saturating_sub(1);
    }

    /// The actions to undo, in order: the last one before this moment, and those done together with
    /// it. Returned with the record of the first.
    pub(crate) fn last(&self, timeline: &Timeline) -> Option<(u64, Vec<Action>)> {
        if self.count == 0 || self.question().is_some() {
            return None;
        }
        let (action, last, _) = timeline.last_action()?;
        let is_in = |actions: &&Vec<(u64, Action)>| {
            actions.iter().any(|(record, other)| *record == last && other == action)
        };
        let Some(actions) = self.grouped.iter().rev().find(is_in) else {
            return Some((last, vec![action.clone()]));
        };
        let past = actions.iter().take_while(|(record, _)| *record <= last);
        let (first, _) = actions.first()?;
        Some((*first, past.map(|(_, action)| action.clone()).collect()))
    }
}

/// The actions of the user: their number, and those done together, each with its record and as
/// scenario text. They do not affect what a visit shows, so any two values are equal.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SavedActions {
    pub(crate) count: usize,
    pub(crate) together: Vec<Vec<(u64, String)>>,
    /// Older visits have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) questions: Vec<Question>,
}

impl PartialEq for SavedActions {
    fn eq(&self, _other: &Self) -> bool {
        true
    }
}

impl Eq for SavedActions {}
