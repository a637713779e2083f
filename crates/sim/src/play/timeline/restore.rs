//! A timeline from the scripts of its branches. Whatever has been played before is not played again.

use super::Timeline;
use crate::play::branch::{Branch, BranchId, BranchScript, Keyframe};
use crate::play::observer::Observer;
use crate::server::role_kind::RoleKind;
use crate::time::Time;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Timeline {
    /// The maximum number of records that are replayed to restore a timeline.
    pub const MAX_RESTORED: u64 = 400_000;

    /// Restores branches, `current` first, and goes to its end. None without a branch.
    ///
    /// A branch that is among the `played` ones is taken from there. Any other is replayed from the last keyframe
    /// that it shares with one of them. Beyond [`Timeline::MAX_RESTORED`] replayed records, branches are shorter,
    /// and continue when they are played.
    #[must_use]
    pub fn restore(
        scripts: &[BranchScript],
        current: BranchId,
        played: &mut Vec<Branch>,
    ) -> Option<Self> {
        let mut timeline = Self::new(scripts.get(current.0)?.script.clone());
        if scripts.len() > Self::MAX_BRANCHES {
            return None;
        }

        // A played branch lends its keyframes to the others before it is taken.
        let mut starts = Vec::new();
        for saved in scripts {
            let is_played = played.iter().any(|branch| branch.is(saved));
            starts.push(if is_played { None } else { Some(start_of(saved, played)) });
        }
        Arc::make_mut(&mut timeline.branches).clear();
        for (saved, start) in scripts.iter().zip(starts) {
            Arc::make_mut(&mut timeline.branches)
                .push(start.unwrap_or_else(|| take(saved, played)));
        }

        // The current branch comes first, because all branches share one budget of records.
        let mut budget = Self::MAX_RESTORED;
        let others = (0..scripts.len()).filter(|position| *position != current.0);
        for position in core::iter::once(current.0).chain(others) {
            if !timeline.branches[position].is(&scripts[position]) {
                timeline.current = BranchId(position);
                timeline.load_keyframe(|_| true, true);
                budget -= timeline.replay(&scripts[position], budget);
            }
        }

        timeline.current = current;
        timeline.load_keyframe(|_| true, true);
        timeline.seek_moment(timeline.branch().end, timeline.branch().last_record);
        Some(timeline)
    }

    /// The branches alone, from which [`Timeline::restore`] can take what they have played.
    #[must_use]
    pub fn into_branches(self) -> Vec<Branch> {
        Arc::unwrap_or_clone(self.branches)
    }

    /// Replays a saved branch to its end, or for `budget` records, and finds the moment at which it
    /// left its parent. Returns the number of records played.
    fn replay(&mut self, saved: &BranchScript, budget: u64) -> u64 {
        let (end, last_record) = saved.end;
        let first_record = self.record();
        let limit = first_record + budget;

        let parent = saved.parent.filter(|(parent_id, _)| *parent_id < self.current);
        while self.record() < last_record.min(limit) && self.advance(end).is_some() {
            let branch = &mut Arc::make_mut(&mut self.branches)[self.current.0];
            if let Some((parent_id, shared)) = parent
                && self.run.actions_done() > shared
                && branch.parent.is_none()
            {
                let record = self.run.world().record();
                branch.parent = Some((parent_id, record.time, record.number - 1));
                branch.shared = shared;
            }
        }

        let branch = &mut Arc::make_mut(&mut self.branches)[self.current.0];
        if last_record <= limit {
            self.run.wait(&branch.script, end);
            branch.end = branch.end.max(self.run.world().now());
        }

        // A branch may not have played its first own action yet.
        if let Some((parent_id, shared)) = parent
            && saved.script.actions.len() > shared
            && branch.parent.is_none()
        {
            branch.parent = Some((parent_id, branch.end, branch.last_record));
            branch.shared = shared;
        }
        self.record() - first_record
    }
}

/// Takes a saved branch out of the played ones. Of two equal branches, the second starts from nothing.
fn take(saved: &BranchScript, played: &mut Vec<Branch>) -> Branch {
    match played.iter().position(|branch| branch.is(saved)) {
        Some(position) => played.swap_remove(position),
        None => Branch::new(saved.script.clone()),
    }
}

/// The longest beginning of a saved branch that has been played.
fn start_of(saved: &BranchScript, played: &[Branch]) -> Branch {
    let shared = played.iter().filter_map(|branch| Some((branch, branch.shared_keyframe(saved)?)));
    match shared.max_by_key(|(branch, position)| branch.keyframes[*position].record()) {
        Some((branch, position)) => branch.up_to_keyframe(position, saved),
        None => Branch::new(saved.script.clone()),
    }
}

impl Branch {
    /// True if this is the saved branch, played exactly as far.
    fn is(&self, saved: &BranchScript) -> bool {
        (self.end, self.last_record) == saved.end
            && self.parent.map(|(id, ..)| (id, self.shared)) == saved.parent
            && self.script == saved.script
    }

    /// The number of first actions that a saved branch has too.
    fn common_actions(&self, saved: &BranchScript) -> usize {
        let pairs = self.script.actions.iter().zip(&saved.script.actions);
        pairs.take_while(|(ours, theirs)| ours == theirs).count()
    }

    /// The point at which this branch left its parent, if the saved one left it there too.
    fn common_fork(&self, saved: &BranchScript) -> Option<(BranchId, Time, u64)> {
        let (parent, time, record) = self.parent?;
        let is_same = saved.parent == Some((parent, self.shared))
            && self.common_actions(saved) > self.shared
            && record <= saved.end.1;
        if is_same { Some((parent, time, record)) } else { None }
    }

    /// The position of the last keyframe from which a saved branch can be replayed; none if that is only the start.
    fn shared_keyframe(&self, saved: &BranchScript) -> Option<usize> {
        if self.script.seed != saved.script.seed || self.script.settings != saved.script.settings {
            return None;
        }

        // Only a replay can find a fork that this branch does not have.
        let mut actions = self.common_actions(saved);
        if let Some((_, shared)) = saved.parent
            && self.common_fork(saved).is_none()
        {
            actions = actions.min(shared);
        }

        let next_action = saved.script.actions.get(actions).map_or(Time::NEVER, |timed| timed.at);
        let (end, last_record) = saved.end;
        let is_shared = |keyframe: &Keyframe| {
            let world = keyframe.run.world();
            // The story names the edited votes of an election, which a new observer would not know.
            let is_in_edited_election = !world.edits().is_empty()
                && world.servers().iter().any(|server| server.role() == RoleKind::Candidate);

            keyframe.run.actions_done() <= actions
                && world.now() < next_action
                && world.now() <= end
                && keyframe.record() <= last_record
                && !is_in_edited_election
        };
        (1..self.keyframes.len()).rfind(|position| is_shared(&self.keyframes[*position]))
    }

    /// The saved branch, played up to one of this branch's keyframes.
    fn up_to_keyframe(&self, position: usize, saved: &BranchScript) -> Self {
        let world = self.keyframes[position].run.world();
        let record = world.record().number;
        let parent = self.common_fork(saved);

        Self {
            parent,
            shared: if parent.is_some() { self.shared } else { 0 },
            script: saved.script.clone(),
            keyframes: self.keyframes[..=position].to_vec(),
            interval: self.interval,
            history: self.history.up_to(
                record,
                world.messages_unordered(),
                world.settings().manual,
            ),
            observer: Observer::new(world),
            end: world.now(),
            last_record: record,
        }
    }
}

impl Keyframe {
    const fn record(&self) -> u64 {
        self.run.world().record().number
    }
}
