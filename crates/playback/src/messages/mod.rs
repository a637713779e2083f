//! Sentences and short names for a run or a log.

pub(crate) mod activity;
pub(crate) mod causal_chain;
pub(crate) mod change;
pub mod command;
pub(crate) mod diagnosis;
pub mod entry;
pub(crate) mod failover;
pub(crate) mod fault;
pub(crate) mod file;
pub(crate) mod findings;
mod forecast;
pub(crate) mod health;
pub(crate) mod leaders;
mod lines;
pub(crate) mod paste;
pub(crate) mod quote;
pub(crate) mod record;
pub(crate) mod report;
pub(crate) mod search;
mod servers;
pub(crate) mod status;
pub(crate) mod story;
pub(crate) mod table;
pub(crate) mod verdict;
mod violation;
mod voters;

pub use crate::remark::refusal;
pub use causal_chain::{concern, index};
pub use file::{LeftOutView, LogFile, broken_pattern, count_broken, is_usual};
pub use lines::{account as explained, says};
pub use violation::{BrokenView, Concern, LineView, StepKind, StepView};
