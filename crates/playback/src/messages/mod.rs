//! Sentences and short names for a run or a log.

pub(crate) mod activity;
pub(crate) mod causal_chain;
pub(crate) mod change;
pub mod command;
pub(crate) mod diagnosis;
pub mod entry;
pub mod failover;
pub(crate) mod fault;
pub(crate) mod file;
pub(crate) mod findings;
mod forecast;
pub(crate) mod health;
pub(crate) mod leaders;
mod lines;
pub mod paste;
pub(crate) mod quote;
pub(crate) mod record;
pub(crate) mod report;
pub mod search;
mod servers;
pub(crate) mod status;
pub(crate) mod story;
pub mod table;
pub(crate) mod verdict;
mod violation;
mod voters;

pub use crate::notice::refusal;
pub use activity::activity;
pub use causal_chain::{index, selected_step, violation_mark};
pub use change::{change_names, profile_name, run_names};
pub use diagnosis::{Diagnosis, Period, lesson};
pub use fault::{fault_label, network_labels, setting_label};
pub use file::{
    LogFile, SkippedLinesView, is_named_by_number, pattern_error, summary, violation_count,
};
pub use findings::sentence;
pub use health::with_and;
pub use leaders::LeaderRow;
pub use lines::notable_fact;
pub use quote::{Nouns, Quoted, location, named};
pub use record::headline;
pub use report::StateReport;
pub use status::cause;
pub use story::{Narrator, RowReason, RowStep, StepFocus, StoryStep, causes};
pub use verdict::{
    Claim, PROPERTIES, checked, file_notes, guesses, log_refusal, skipped_files, skipped_id,
    violation, warnings,
};
pub use violation::{LineView, StepKind, StepView, ViolationMark, ViolationSummary};
