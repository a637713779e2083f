//! Explaining a violated property, and closing the explanation.

use crate::playback::Playback;
use crate::state::explanation::Explanation;

impl Playback {
    /// Explains the property that was violated at this record. True if that is new.
    pub fn explain(&mut self) -> bool {
        self.explanation.update(&self.timeline)
    }

    /// Explains nothing more, and forgets what the reader closed: the run moved on.
    pub fn forget_explanation(&mut self) {
        self.explanation = Explanation::default();
    }

    /// Takes the explanation away, to look at the compared run.
    pub fn take_explanation(&mut self) -> Explanation {
        core::mem::take(&mut self.explanation)
    }

    /// Puts it back.
    pub fn restore_explanation(&mut self, explanation: Explanation) {
        self.explanation = explanation;
    }

    /// Closes the explanation, which does not come back until the reader goes to its record.
    pub fn close_explanation(&mut self) {
        self.explanation.closed = self.explanation.causal_chain.take().map(|chain| chain.record);
    }
}
