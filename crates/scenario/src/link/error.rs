//! The errors of links.

use core::fmt;
use sim::OutOfBounds;

/// The latest version of the format, in the first byte. A link is written in the oldest version
/// that can express it, so that older playgrounds can read it: roles instead of servers need 4, a
/// scenario's own text 3, a lesson 2, anything else 1.
pub const LINK_VERSION: u8 = 4;

/// The reason why a text is no link, or why a link cannot be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The run has more than [`MAX_RECORDS`] records, or the link more than [`MAX_LINK_BYTES`]
    /// characters, [`MAX_ACTIONS`] actions or [`limits::MAX_LETTERS`](crate::limits::MAX_LETTERS)
    /// bytes of keys and values.
    TooLong,
    /// A character is not one of base64url, or cannot be the last one.
    NotBase64 {
        /// The position of the character, from 1.
        at: usize,
    },
    /// The text is too short to be a link, or is cut off.
    Truncated,
    /// The checksum is wrong: a character was changed, lost or added.
    Typo,
    /// The text continues after the end of the link.
    Trailing,
    /// A newer playground made it, in this version of the format.
    NewerFormat(u8),
    /// The link contains something that only a newer playground knows.
    Newer {
        /// The kind of thing.
        kind: &'static str,
        /// The number.
        number: u64,
    },
    /// A setting is outside its limits.
    OutOfBounds(OutOfBounds),
    /// The link contains an impossible value.
    Bad {
        /// The value.
        value: &'static str,
        /// The number of the action, from 1; 0 if it is about none.
        action: usize,
    },
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => f.write_str("this link exceeds the maximum length"),
            Self::NotBase64 { at } => {
                write!(f, "this link is damaged: character {at} is invalid")
            }
            Self::Truncated => f.write_str("this link is truncated: its end may be missing"),
            Self::Typo => {
                f.write_str("this link is damaged: a character was changed, lost or added")
            }
            Self::Trailing => f.write_str("this link has extra data at its end"),
            Self::NewerFormat(version) => write!(
                f,
                "this link uses format {version}, but this playground only reads up to {LINK_VERSION}"
            ),
            Self::Newer { kind: what, number } => {
                write!(
                    f,
                    "this link needs a newer playground: {what} number {number} is unknown here"
                )
            }
            Self::OutOfBounds(why) => {
                write!(f, "the link sets {} to a value outside {}", why.setting, why.bounds)
            }
            Self::Bad { value: what, action: 0 } => write!(f, "the link contains {what}"),
            Self::Bad { value: what, action } => {
                write!(f, "action {action} of the link contains {what}")
            }
        }
    }
}

impl core::error::Error for LinkError {}

impl LinkError {
    /// The name in the language files.
    pub(crate) const fn id(&self) -> &'static str {
        match self {
            Self::TooLong => "too-long",
            Self::NotBase64 { .. } => "not-base64",
            Self::Truncated => "truncated",
            Self::Typo => "typo",
            Self::Trailing => "trailing",
            Self::NewerFormat(_) => "newer-format",
            Self::Newer { .. } => "newer",
            Self::OutOfBounds(_) => "out-of-bounds",
            Self::Bad { action: 0, .. } => "bad",
            Self::Bad { .. } => "bad-act",
        }
    }

    /// The same error with the number of its action.
    pub(super) fn in_action(self, action: usize) -> Self {
        if let Self::Bad { value: what, .. } = self {
            Self::Bad { value: what, action }
        } else {
            self
        }
    }
}

/// An error in the current action. The caller adds its number.
pub(super) const fn bad(what: &'static str) -> LinkError {
    LinkError::Bad { value: what, action: 0 }
}
