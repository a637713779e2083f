//! The messages of the list of lessons.

/// A message to the list of lessons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CourseMsg {
    /// Go on with the lesson of this name where it was left.
    GoOnWith(&'static str),
    /// Open the reader's own lesson at this place of the list.
    OpenOwn(usize),
    /// Take it off the list.
    DropOwn(usize),
    /// Put the last one back.
    PutBackOwn,
}
