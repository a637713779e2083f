//! The effect of messages on the state, one file for each subject.

mod address;
mod click_link;
mod compose;
mod dispatch;
mod drawer;
mod embed;
mod figure;
mod handlers;
mod health;
mod history;
mod lesson;
mod log;
mod log_columns;
mod menu;
mod notes;
mod pace;
mod pair;
mod play;
pub(crate) mod runs;
mod stage;
mod toolbox;
mod undo;
mod user_code;
mod visit;
mod write;
