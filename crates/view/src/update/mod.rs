//! The effect of messages on the lab, one file for each subject.

mod address;
mod dispatch;
mod drawer;
mod handlers;
mod history;
mod lesson;
mod log;
mod notes;
mod pair;
mod runs;
mod stage;
mod toolbox;
mod undo;
mod user_code;
mod visit;
