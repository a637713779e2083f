//! The reading of a whole log at once.

use super::log::Log;
use crate::cluster::options::Options;
use crate::cluster::trace::Trace;
use crate::format::pattern::Pattern;
use crate::text::stamp::Unit;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl Trace {
    /// Reads a log, and returns its [most notable](Self::most_notable) cluster. `patterns` are for free-form lines, and
    /// `unit` is that of numeric timestamps. Both are guessed if they are not given.
    ///
    /// A text without any line about a server gives an empty trace, whose [`Self::skipped_lines`] says why.
    #[must_use]
    pub fn read(text: String, patterns: &[Pattern], unit: Option<Unit>) -> Self {
        let mut traces = Self::read_all("", text, patterns, unit);
        let best = Self::most_notable(&traces);
        traces.swap_remove(best)
    }

    /// Reads all clusters of a file, in the order of their appearance: there is one at least. `name` is the
    /// file's, for lines that name no server. A log that exceeds a limit gives one empty trace.
    #[must_use]
    pub fn read_all(
        name: &str,
        text: String,
        patterns: &[Pattern],
        unit: Option<Unit>,
    ) -> Vec<Self> {
        let mut log =
            Log::new(&[name], Options { patterns: patterns.into(), unit, ..Options::default() });
        log.push(0, &text);
        log.finish(0);
        drop(text);
        log.clusters();
        log.assembly.traces.into_iter().map(Rc::unwrap_or_clone).collect()
    }
}
