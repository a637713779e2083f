//! The state of the card, and its messages.

use sim::Field;

/// A group of actions that opens inside a card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CardSection {
    /// A server's disk.
    Disk,
    /// Its clock.
    Clock,
    /// Its membership.
    Members,
    /// All other actions.
    #[default]
    More,
}

/// A step of an edit in the card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CardMsg {
    /// Pauses, and opens this field.
    Begin(Field),
    /// Replaces the new value.
    Type(String),
    /// Makes the edit, if it is possible.
    Apply,
    /// Closes the field.
    Cancel,
}

/// The place of the card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardPlace {
    /// A place of its own beside the lab's tools. Without a selection it shows the leader.
    Dock,
    /// Over the ring, while something is selected.
    Overlay,
}
