//! The effect of messages on a player, one file for each subject.

mod click_link;
mod clip;
mod compose;
pub(crate) mod dispatch;
mod handlers;
mod health;
mod lesson;
mod log;
mod log_columns;
mod menu;
mod open;
mod options;
mod pace;
mod pair;
mod play;
mod seek;
mod stage;
mod toolbox;
mod write;
