//! The effect of messages on the state, one file for each subject.

mod address;
mod catch;
mod compose;
mod dispatch;
mod drafts;
mod drawer;
mod embed;
mod figure;
mod health;
mod history;
mod lesson;
mod log;
mod menu;
mod notes;
mod pace;
mod pair;
mod play;
pub(crate) mod recent;
pub(crate) mod runs;
mod stage;
mod toolbox;
mod trials;
mod undo;
mod user_code;
mod versions;
mod walkthrough;
mod write;
