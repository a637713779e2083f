//! A handler with its values, as the page and pictures show it.

use super::why::records::Reason;
use raft::Term;
use sim_pseudocode::{Handler, Line, LineId, LineState};

/// A handler, with the values of one step or without any.
#[derive(Clone, Debug, PartialEq)]
pub struct ListingView {
    /// The handler.
    pub handler: Handler,
    /// The event: `S1 receives AppendEntries from S4`.
    pub title: String,
    /// Its time; empty if it has not happened.
    pub time: String,
    /// False if no event is shown.
    pub has_values: bool,
    /// The fields of the input.
    pub input: Vec<NamedValue>,
    /// The lines.
    pub lines: Vec<ListingLine>,
    /// The variables that changed.
    pub changes: Vec<NamedValue>,
}

/// A name with its value, or with the old and the new one.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedValue {
    /// The name.
    pub name: &'static str,
    /// The value.
    pub parts: Vec<ValuePart>,
}

/// A part of a value.
#[derive(Clone, Debug, PartialEq)]
pub enum ValuePart {
    /// A text.
    Text(String),
    /// A log entry, by its term.
    Entry(Term),
}

/// A line of a handler.
#[derive(Clone, Debug, PartialEq)]
pub struct ListingLine {
    /// The full name.
    pub id: LineId,
    /// The pseudocode.
    pub line: Line,
    /// Its text in the reader's language.
    pub text: &'static str,
    /// Its part in the step.
    pub state: LineState,
    /// `yes`, `no` or `waits` in the reader's language, with a comma if values follow; may be empty.
    pub verdict: String,
    /// The values; may be empty.
    pub values: String,
    /// True for the chosen line, or else for the one that decided.
    pub is_highlighted: bool,
    /// True within a skipped block, which a small screen leaves out.
    pub can_fold: bool,
    /// The sentence of its rule, while it is chosen.
    pub reason: Option<Reason>,
}

impl ListingLine {
    /// The text in three parts: the keyword `if`, the part that was evaluated, and a statement that did not run.
    #[must_use]
    pub fn parts(&self) -> [&'static str; 3] {
        let text = self.text;
        let Some(rest) = text.strip_prefix("if") else { return ["", text, ""] };
        match rest.find(": ") {
            Some(colon) if self.state == LineState::No => {
                ["if", &rest[..=colon], &rest[colon + 1..]]
            }
            Some(_) | None => ["if", rest, ""],
        }
    }
}
