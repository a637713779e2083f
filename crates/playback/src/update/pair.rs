//! Playing a second run beside the one that is shown.

use crate::notice::RunNotice;
use crate::playback::Playback;
use crate::state::pair::{Pair, PairState};
use scenario::Comparison;
use sim::{Action, ActionError, Baseline, BranchId, DivergenceSearch, SettingAction, Time};

impl Playback {
    /// The most records that the other run, and the search for the first difference, pass at once.
    const MAX_CATCH_UP_RECORDS: usize = 20_000;

    /// Plays a second run beside this one.
    ///
    /// # Errors
    /// There are too many branches, or a running cluster cannot change so.
    pub fn compare(&mut self, comparison: Comparison) -> Result<(), ActionError> {
        self.leave_passage();
        self.end_comparison();
        self.begin_pair(comparison)
    }

    pub(crate) fn begin_pair(&mut self, comparison: Comparison) -> Result<(), ActionError> {
        let now = self.timeline.now();
        let record = self.timeline.record();
        let begun = comparison.begin(&mut self.timeline).map(|since| {
            self.pair = self.pair_of(comparison, since);
            self.unnamed_branch = self.timeline.compared().map(|(id, _)| id);
        });
        self.timeline.seek_moment(now, record);
        begun
    }

    /// The branch with the difference, if it was made since the last call. Whoever has words names it
    /// after the difference.
    pub fn take_unnamed(&mut self) -> Option<BranchId> {
        self.unnamed_branch.take()
    }

    /// The pair without what can be computed again.
    pub(crate) fn pair_state(&self) -> Option<PairState> {
        let Pair { comparison, is_changed, .. } = *self.pair.as_ref()?;
        let (compared, _) = self.timeline.compared()?;
        Some(PairState { comparison, compared, is_changed })
    }

    /// Compares again what was compared before. Both branches are there already.
    pub(crate) fn resume_pair(&mut self, kept: PairState) {
        let comparison = kept.comparison;
        self.timeline.set_compared(kept.compared);
        if kept.is_changed {
            self.timeline.swap_compared();
        }
        if let Some(from) = comparison.from {
            self.timeline.seek(from);
        }
        let since = comparison.from.map(|_| Baseline::of(self.timeline.world()));
        self.pair = self.pair_of(comparison, since.unwrap_or_default());
        if kept.is_changed {
            self.swap_pair();
        }
    }

    /// The comparison of the current run with the compared one.
    fn pair_of(&self, comparison: Comparison, since: Baseline) -> Option<Pair> {
        let (compared, _) = self.timeline.compared()?;
        let parting = DivergenceSearch::new(&self.timeline, [self.timeline.current(), compared])?;
        Some(Pair {
            comparison,
            baseline: since,
            is_changed: false,
            divergence: parting,
            is_behind: true,
        })
    }

    /// Compares no more. Both runs stay as branches.
    pub fn end_comparison(&mut self) {
        if self.pair.as_ref().is_some_and(|pair| pair.is_changed) {
            self.timeline.swap_compared();
        }
        self.timeline.end_comparison();
        self.pair = None;
    }

    /// Shows the other run of two.
    pub fn swap_pair(&mut self) {
        if let Some(pair) = &mut self.pair {
            pair.is_changed = !pair.is_changed;
            self.timeline.swap_compared();
        }
    }

    /// Shows this branch from the same moment.
    pub fn switch(&mut self, branch: BranchId) {
        self.leave_passage();
        if self.timeline.compared().is_some_and(|(compared, _)| compared == branch) {
            return self.swap_pair();
        }
        if branch != self.timeline.current() {
            self.end_comparison();
        }
        self.timeline.switch(branch);
    }

    /// Brings the other run to this moment, and searches on for the first difference.
    #[inline(never)]
    pub fn sync_pair(&mut self) {
        let Some(pair) = &mut self.pair else { return };
        let Some(branches) = pair.branches(&self.timeline) else {
            self.pair = None;
            return;
        };
        if pair.divergence.branches() != branches
            && let Some(divergence) = DivergenceSearch::new(&self.timeline, branches)
        {
            pair.divergence = divergence;
        }
        // A moment that is far away is reached first.
        let is_there =
            self.heading.is_none() && self.timeline.advance_compared(Self::MAX_CATCH_UP_RECORDS);
        let until = self.timeline.now();
        pair.is_behind = !(is_there
            && pair.divergence.advance(&self.timeline, until, Self::MAX_CATCH_UP_RECORDS));
    }

    /// The time of the first difference between the compared runs, which may lie up to ten seconds ahead.
    pub fn find_difference(&mut self) -> Option<Time> {
        const MAX_RECORDS: usize = 200_000;
        self.sync_pair();
        let mut search = self.pair.as_ref()?.divergence.clone();
        search.advance(
            &self.timeline,
            self.timeline.now() + sim::Duration::ms(10_000),
            MAX_RECORDS,
        );
        search.found().map(|it| it.at)
    }

    /// After an action: does it in the other run too. Before the moment from which both differ, they
    /// differ from now on.
    pub(crate) fn repeat_in_compared_run(&mut self, action: &Action) -> Result<(), ActionError> {
        let Some(pair) = &self.pair else { return Ok(()) };

        // In both runs, a change of the compared setting would undo their difference.
        let compared = pair.comparison.change.values_for(self.timeline.branch().script());
        if let Action::Setting(SettingAction::Set((changed, _))) = action
            && compared.iter().any(|(setting, _)| setting == changed)
        {
            self.timeline.end_comparison();
            self.pair = None;
            return Ok(());
        }

        let begins = pair.comparison.from.unwrap_or(Time::ZERO);
        if self.timeline.now() < begins {
            let change = pair.comparison.change;
            let is_changed = pair.is_changed;
            self.timeline.end_comparison();
            let from = Some(self.timeline.now());
            self.begin_pair(Comparison { from, change })?;
            if is_changed {
                self.swap_pair();
            }
            return Ok(());
        }
        let done = self.timeline.repeat_in_compared();
        let now = self.timeline.now();
        if let Some(pair) = &mut self.pair
            && pair.divergence.found().is_none_or(|found| now <= found.at)
            && let Some(branches) = pair.branches(&self.timeline)
            && let Some(divergence) = DivergenceSearch::new(&self.timeline, branches)
        {
            pair.divergence = divergence;
        }
        done
    }

    /// The comparison with which a lesson begins.
    pub(crate) fn begin_comparison(&mut self) -> Option<RunNotice> {
        let comparison = self.lesson.as_ref()?.scenario.lesson.comparison?;
        self.begin_pair(comparison).err().map(RunNotice::ActionFailed)
    }
}
