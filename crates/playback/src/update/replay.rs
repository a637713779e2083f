//! The replay of a run without its edits or its disabled rules, up to the first decision that differs.

use crate::playback::Playback;
use raft::RuleSet;
use sim::{Action, ActionError, Difference, DivergenceSearch, Script, Setting, SettingValue, Time};

/// The departures from Raft that a replay leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Correction {
    /// All edits.
    Edits,
    /// The absence of these rules.
    Rules(RuleSet),
}

impl Correction {
    fn applied_to(self, original: &Script) -> Script {
        match self {
            Self::Edits => {
                let mut script = original.clone();
                script.actions.retain(|timed| !matches!(timed.action, Action::Edit(_)));
                script
            }
            Self::Rules(enabled) => {
                let off = original.disabled_rules(None).iter().filter(|it| !enabled.contains(*it));
                original
                    .with_settings(&[(Setting::rules(), SettingValue::Rules(off.collect()))], None)
            }
        }
    }
}

impl Playback {
    /// A new run with the same actions, and a correction.
    #[must_use]
    pub fn corrected(&self, correction: Correction) -> Self {
        self.with_script(correction.applied_to(self.timeline.branch().script()))
    }

    /// Repeats this branch with a correction, on a new one. That stops at the first decision that differs, or else
    /// at `end`.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn replay_with(
        &mut self,
        correction: Correction,
        end: Time,
    ) -> Result<Option<Difference>, ActionError> {
        let original = self.timeline.current();
        let script = correction.applied_to(self.timeline.branch().script());
        let branch = sim::replay::add_branch(&mut self.timeline, script)?;

        let mut difference = None;
        if let Some(mut search) = DivergenceSearch::new(&self.timeline, [original, branch]) {
            search.advance(&self.timeline, end, usize::MAX);
            difference = search.found_at_end();
        }

        self.switch(branch);
        self.forget_explanation();
        match &difference {
            // A manual step includes the disk writes after its action.
            Some(Difference { records: [_, Some(now)], .. }) => {
                self.seek_within(now.time, now.number);
                if self.is_manual() {
                    self.seek_within(now.time, u64::MAX);
                }
            }
            Some(Difference { at, .. }) => self.seek_within(*at, u64::MAX),
            None => self.seek_within(end, u64::MAX),
        }
        Ok(difference)
    }
}
