//! The page's state, its messages, and the types of both.

pub mod choice;
pub mod console;
pub(crate) mod details;
pub(crate) mod dialogs;
pub(crate) mod drawer;
mod effect;
pub mod embed;
pub(crate) mod figure;
pub(crate) mod groups;
pub(crate) mod headline;
pub(crate) mod kind;
pub(crate) mod layout;
pub mod learned;
pub(crate) mod lost_write;
pub mod msg;
pub(crate) mod notice;
pub(crate) mod past;
pub(crate) mod plan;
pub(crate) mod player;
pub(crate) mod request;
pub(crate) mod selection;
pub(crate) mod staging;
pub mod store;
pub(crate) mod tool_id;
pub mod user_code;
pub(crate) mod window;
pub(crate) mod writes;
