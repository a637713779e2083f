//! The choices that replace the reader's guesses.

use crate::cluster::proof::Assumption;
use crate::format::pattern::Pattern;
use crate::text::calendar::DateOrder;
use crate::text::stamp::Unit;
use alloc::vec::Vec;

/// The user's choices for reading a log.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Patterns that are tried before the built-in ones.
    pub patterns: Vec<Pattern>,
    /// The unit of timestamps that are plain numbers; guessed if none.
    pub unit: Option<Unit>,
    /// The order of the numbers in a date such as `04/03/2026`; guessed if none.
    pub date_order: Option<DateOrder>,
    /// The assumptions that the user confirms.
    pub assumed: Vec<Assumption>,
    /// True if lines that are not about Raft are discarded, so that a log can be followed for a long time.
    pub discards_others: bool,
}
