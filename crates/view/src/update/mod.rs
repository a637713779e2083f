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
mod requests;
mod runs;
mod stage;
mod text;
mod toolbox;
mod trials;
mod undo;
mod user_code;
mod visit;
mod walkthrough;
