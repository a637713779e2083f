//! The `button` and `do` lines of a goal, with which a reader operates a figure, and the lines about wrong choices.

use crate::language::text::Text;
use crate::model::condition::Condition;
use crate::model::expect::SourceLine;
use alloc::vec::Vec;
use sim::Action;

/// A button below a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    /// The label.
    pub label: Text,
    /// The actions of one click, in order.
    pub actions: Vec<Action>,
    /// The line of its label.
    pub line: SourceLine,
}

/// An outcome of a turn that does not reach the goal: its `if` and `explain` lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongChoice {
    /// The conditions, which must all hold at the end of a turn.
    pub conditions: Vec<Condition>,
    /// The sentence that is then shown.
    pub text: Text,
    /// The line of its first condition.
    pub line: SourceLine,
}
