//! The lab's state, its messages, and the types of both.

pub mod course_progress;
pub(crate) mod dialogs;
pub(crate) mod drawer;
pub(crate) mod effect;
pub(crate) mod export;
pub(crate) mod lab;
pub(crate) mod lab_state;
pub mod msg;
pub(crate) mod request;
pub(crate) mod stage;
pub(crate) mod tool_id;
pub(crate) mod undo_history;
pub(crate) mod work;
