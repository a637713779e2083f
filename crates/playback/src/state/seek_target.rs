//! The target of a seek in progress.

use scenario::link::ShareLink;
use sim::Time;

/// The target of a seek in progress.
#[derive(Clone, Debug)]
pub(crate) struct SeekTarget {
    pub(crate) time: Time,
    /// The record after which it is, if that is known.
    pub(crate) record: u64,
    /// The link that named the moment. The run is compared with it on arrival.
    pub(crate) link: Option<Box<ShareLink>>,
}
