//! The address of a moment, which is encoded only when it is needed.

use scenario::link::{self, ShareLink};

/// The address of a moment.
#[derive(Clone, Debug)]
pub enum Address {
    /// A share link.
    Link(Box<ShareLink>),
    /// A finished fragment, such as the name of a lesson.
    Fragment(String),
}

impl Address {
    /// The part after `#`. Empty if the run is longer than a link can hold.
    #[must_use]
    pub fn fragment(&self) -> String {
        match self {
            Self::Link(link) => link::encode(link).unwrap_or_default(),
            Self::Fragment(fragment) => fragment.clone(),
        }
    }
}
