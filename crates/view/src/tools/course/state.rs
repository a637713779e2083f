//! The messages of the list of lessons.

use view_player::{MsgClass, OPENS, VIEW};

/// A message to the list of lessons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CourseMsg {
    /// Continue the lesson of this name where it was left.
    Resume(&'static str),
    /// Open the reader's own lesson at this place of the list.
    OpenUserLesson(usize),
    /// Take it off the list.
    RemoveUserLesson(usize),
    /// Put the last one back.
    RestoreUserLesson,
}

impl CourseMsg {
    pub(crate) const fn class(self) -> MsgClass {
        match self {
            Self::RemoveUserLesson(_) | Self::RestoreUserLesson => VIEW,
            Self::Resume(_) | Self::OpenUserLesson(_) => OPENS,
        }
    }
}
