//! The panels that a player's owner shows, as far as the player's behaviour depends on them.

/// The panels around a run. The default has all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Surroundings {
    /// True if Why, or the algorithm in its place, is shown.
    pub has_why: bool,
    /// True if the story can be brought to the front, in the place of whatever covers it.
    pub has_room_for_story: bool,
    /// True if the log table is shown, so that it must keep its columns.
    pub has_logs: bool,
    /// True if the lesson is shown, so that the timeline must not answer its questions.
    pub has_lesson: bool,
    /// The room for the sentence about the cluster.
    pub headline: HeadlineRoom,
}

/// The room for the sentence about the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeadlineRoom {
    /// A panel with a second line and buttons.
    Panel,
    /// One line.
    Line,
    /// The caption of a stage, which is shorter.
    Caption,
}

impl Default for Surroundings {
    fn default() -> Self {
        Self {
            has_why: true,
            has_room_for_story: true,
            has_logs: true,
            has_lesson: true,
            headline: HeadlineRoom::Panel,
        }
    }
}
