//! The effect of messages on the state, one file for each subject.

mod compose;
mod course;
mod dispatch;
mod drafts;
mod embed;
pub(crate) mod exhaustive;
mod foreign;
mod hunt;
mod lesson;
mod log;
mod menu;
mod notes;
mod pair;
mod play;
mod runs;
mod share;
mod stage;
mod table;
mod tools;
