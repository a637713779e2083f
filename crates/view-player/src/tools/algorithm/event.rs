//! The choice of the shown event, and its replay.

use super::state::{Replayed, Subject};
use crate::panel::why::records::{is_idle_timer, step_records};
use crate::state::player::Player;
use raft::NodeId;
use sim::replay::{run_before, step_run, step_world};
use sim::{Action, MessageAction, MessageId, Time, Timeline, World, WorldInput};
use sim_pseudocode::{Handler, Listing};
use std::rc::Rc;

/// The shortest time for which a listing stays while the run plays, in milliseconds.
const HOLD_MS: f64 = 500.0;
/// The numbers of recent records among which a server's last handler is sought, one after the other.
const WINDOWS: [u64; 2] = [64, 4_096];

impl Player {
    pub(super) fn algorithm_subject(&self) -> Subject {
        let timeline = self.timeline();
        let current = timeline.world().record();
        let server = self.selected.server();

        if self.playback.is_manual() {
            return match self.selected.message() {
                Some(id) if timeline.world().allows(&MessageAction::Deliver(id).into()).is_ok() => {
                    Subject::Preview(id, current.number)
                }
                _ if server.is_some() => Subject::Latest(server, current.number),
                _ => Subject::Step(timeline.now(), current.number),
            };
        }
        if self.is_moving() {
            let held = self.algorithm.held.filter(|(branch, _)| *branch == timeline.current());
            let record = held.map(|(_, record)| record).or_else(|| self.last_notable());
            return Subject::Record(record.unwrap_or_default());
        }
        if server.is_some() {
            return Subject::Latest(server, current.number);
        }

        // A pause between two events keeps the notable one, which the reader has paused to read.
        let is_at_event = current.time == timeline.now() && !is_idle_timer(current);
        let record = if is_at_event { Some(current.number) } else { self.last_notable() };
        record.map_or(Subject::Latest(None, current.number), Subject::Record)
    }

    /// The last notable record in which a server decided something: the selected one, if there is one.
    fn last_notable(&self) -> Option<u64> {
        let selected = self.selected.server();
        let record = self.timeline().recent().rfind(|record| {
            !record.consequences.rules.is_empty()
                && (selected.is_none() || record.consequences.server == selected)
        })?;
        Some(record.number)
    }

    /// Lets the listing of a playing run follow it, slowly enough to be seen.
    pub(super) fn hold_listing(&mut self) {
        if !self.is_moving() || !self.shows_algorithm() {
            self.algorithm.held = None;
            return;
        }

        let latest = self.last_notable().map(|record| (self.timeline().current(), record));
        let state = &mut self.algorithm;
        let is_due = state.held_ms >= HOLD_MS || state.held.is_none() || latest < state.held;
        if is_due && latest != state.held {
            state.held = latest;
            state.held_ms = 0.0;
        }
    }

    /// The records of the shown event, with their listings.
    pub(super) fn replayed(&self) -> Rc<Replayed> {
        let subject = self.algorithm_subject();
        let key = (subject, self.timeline().current(), self.revision);
        if let Some((cached_key, event)) = &*self.algorithm.cache.borrow()
            && *cached_key == key
        {
            return Rc::clone(event);
        }

        let event = Rc::new(self.replay_subject(subject));
        self.algorithm.cache.replace(Some((key, Rc::clone(&event))));
        event
    }

    fn replay_subject(&self, subject: Subject) -> Replayed {
        let timeline = self.timeline();
        match subject {
            Subject::Record(record) => replay(timeline, record, record),
            Subject::Step(time, last) => {
                let first = step_records(timeline, time, last).first().map(|record| record.number);
                replay(timeline, first.unwrap_or(last), last)
            }
            Subject::Latest(server, last) => {
                let event = latest(timeline, server, last);
                match event.first() {
                    Some((record, _)) if self.playback.is_manual_at(record.time) => {
                        self.replay_subject(Subject::Step(record.time, record.number))
                    }
                    _ => event,
                }
            }
            Subject::Preview(id, _) => preview(timeline.world().clone(), id),
        }
    }
}

fn replay(timeline: &Timeline, first: u64, last: u64) -> Replayed {
    let mut run = run_before(timeline, first);
    let mut records = Vec::new();
    while run.world().record().number < last
        && let Some(steps) = step_run(&mut run, timeline.branch().script(), Time::NEVER)
    {
        records.push((run.world().record().clone(), Listing::of_record(&steps)));
    }
    records
}

fn latest(timeline: &Timeline, server: Option<NodeId>, last: u64) -> Replayed {
    for window in WINDOWS {
        let mut run = run_before(timeline, last.saturating_sub(window));
        let mut found = None;
        while run.world().record().number < last
            && let Some(steps) = step_run(&mut run, timeline.branch().script(), Time::NEVER)
        {
            let mut own = steps.iter().filter(|step| server.is_none_or(|id| id == step.node.id()));
            if own.any(|step| Handler::of(step).is_some()) {
                found = Some((run.world().record().clone(), steps));
            }
        }

        if let Some((record, steps)) = found {
            return vec![(record, Listing::of_record(&steps))];
        }
    }
    Vec::new()
}

/// The delivery of a message in a copy of the world, and the disk writes that follow it at once.
fn preview(mut world: World, id: MessageId) -> Replayed {
    let mut records = Vec::new();
    let mut next = Some(WorldInput::Action(Action::from(MessageAction::Deliver(id))));
    while let Some(input) = next {
        let steps = step_world(&mut world, input);
        records.push((world.record().clone(), Listing::of_record(&steps)));
        next = world.next().map(|(_, event)| WorldInput::Event(event));
    }
    records
}
