//! Sentences and short names for a run or a log.

mod account;
mod broken;
pub mod command;
pub(crate) mod diagnosis;
pub mod entry;
pub(crate) mod file;
mod lines;
pub(crate) mod quote;
pub(crate) mod search;
pub(crate) mod table;
pub(crate) mod verdict;

pub use crate::remark::refusal;
pub use account::{concern, index};
pub use broken::{BrokenView, Concern, LineView, StepKind, StepView};
pub use file::{LeftOutView, LogFile, broken_pattern, count_broken, is_usual};
pub use lines::{account as explained, says};
