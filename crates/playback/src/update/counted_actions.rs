//! The undo steps of a visit that only counts the user's actions, as all releases up to 16b0899f stored some.

use super::run_state::RunState;
use super::visit::{CountedActions, Visit};
use crate::playback::Playback;
use sim::{Action, BranchId, Mark, Time, Timeline};

impl Visit {
    /// The states before the last counted actions, at most `max` and the oldest first, each with those actions.
    #[must_use]
    pub fn counted_steps(&self, max: usize) -> Vec<(Vec<Action>, RunState)> {
        let Some(counted) = &self.counted_actions else { return Vec::new() };
        let Some(mut state) = RunState::of_visit(self, None) else { return Vec::new() };
        state.pair = None;

        let mut steps = Vec::new();
        let mut played = Vec::new();
        for count in (1..=counted.count).rev().take(max) {
            let mut actions = Vec::new();
            if let Some(&(_, branch, time, record)) =
                counted.questions.iter().find(|question| question.0 == count)
                && branch < state.branches.len()
            {
                state.current = BranchId(branch);
                state.time = Time(time);
                state.record = record;
            } else {
                let Playback { mut timeline, .. } = state.restore(&mut played);
                let Some(first_record) = counted.start_of_last(&timeline) else { break };
                actions = remove_actions(&mut state, &mut timeline, first_record);
                played = timeline.into_branches();
            }
            steps.push((actions, state.clone()));
        }

        steps.reverse();
        steps
    }
}

impl CountedActions {
    /// The record of the last action up to this moment, or of the first that was done together with it.
    fn start_of_last(&self, timeline: &Timeline) -> Option<u64> {
        let markers = timeline.branch().history().markers().iter();
        let mut past = markers.filter(|marker| marker.record <= timeline.record());
        let last = past.rfind(|marker| matches!(marker.mark, Mark::Action(_)))?.record;

        let group = self.together.iter().rfind(|group| group.iter().any(|it| it.0 == last));
        Some(group.and_then(|group| group.first()).map_or(last, |(record, _)| *record))
    }
}

/// Moves the state to the moment before a record, and returns the actions that it has performed since.
fn remove_actions(state: &mut RunState, timeline: &mut Timeline, first_record: u64) -> Vec<Action> {
    let done = timeline.actions_done();
    timeline.seek_record(first_record);
    let time = timeline.now();
    timeline.step_back();
    let kept = timeline.actions_done().min(done);

    // In manual mode, the action itself has advanced the time.
    state.time = if timeline.world().settings().manual { timeline.now() } else { time };
    state.record = timeline.record();
    let branch = &mut state.branches[state.current.0];
    let removed = branch.script.actions[kept..done].iter().map(|timed| timed.action.clone());
    let removed: Vec<Action> = removed.collect();

    // If these actions started the branch, its parent is the run without them.
    match timeline.branch().parent() {
        Some((parent, _, fork)) if fork == state.record => state.current = parent,
        Some(_) | None => {
            branch.script.actions.drain(kept..done);
            branch.end = (state.time, state.record);
        }
    }
    removed
}
