//! The history of a run, small enough to keep whole.

use crate::action::Action;
use crate::action::event::Event;
use crate::action::input::WorldInput;
use crate::cluster::consequences::Rerouted;
use crate::cluster::edit::PastEdit;
use crate::cluster::refusal::Refusal;
use crate::network::flight::Flight;
use crate::network::index::MessageIndex;
use crate::network::message::{Delivery, InFlight, MessageId};
use crate::records::exchange::Exchanges;
use crate::records::mark::{Mark, MarkKind, Marker, is_routine};
use crate::records::record::Record;
use crate::records::story;
use crate::records::story::index::Events;
use crate::records::story::rows::Story;
use crate::records::transition::{Transition, Transitions};
use crate::server::role_kind::{Edge, RoleChange, RoleKind};
use crate::server::state::Server;
use crate::time::{Duration, Time};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use raft::{NodeId, Term};

/// A change of leadership. Of several leaders the one with the latest term counts, which the others
/// follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderChange {
    /// From when on.
    pub time: Time,
    /// The leader and its term; none after it steps down.
    pub leader: Option<(NodeId, Term)>,
}

/// An action of the script that was impossible when its time came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedAction {
    /// The record.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The action.
    pub action: Action,
    /// The reason.
    pub refusal: Refusal,
}

/// The history of a run up to the latest moment that was reached. Every list is ordered by time,
/// and frequent questions have an index, so that each costs a search and not a walk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub(super) changes: Vec<RoleChange>,
    /// Places in `changes`, by server.
    pub(super) by_server: Vec<Vec<u32>>,
    /// Places in `changes`, by edge.
    pub(super) by_edge: [Vec<u32>; Edge::COUNT],
    pub(crate) transitions: Transitions,
    pub(crate) exchanges: Exchanges,
    leader_changes: Vec<LeaderChange>,
    /// The changes of the working leader, each with its record.
    pub(crate) working_leader_changes: Vec<(u64, LeaderChange)>,
    events: Events,
    /// The marks of those events.
    pub(super) markers: Vec<Marker>,
    /// Places in `markers`, by kind.
    pub(super) by_kind: [Vec<u32>; MarkKind::COUNT],
    /// Places in `markers` of all that is no commit.
    pub(super) non_commits: Vec<u32>,
    pub(super) flights: VecDeque<Flight>,
    /// The position of each simulated flight, counting the forgotten ones.
    flight_positions: MessageIndex,
    /// The number of flights that were dropped from the front of `flights`.
    forgotten_flights: usize,
    /// The longest time of a message in flight.
    longest_flight: Duration,
    /// The completed disk syncs, with their records.
    syncs: VecDeque<(Time, u64)>,
    skipped_actions: Vec<SkippedAction>,
    /// The edits, with their old values.
    pub(crate) edits: Vec<PastEdit>,
    /// The actions in manual mode, each with its time and its record.
    pub(crate) steps: Vec<(Time, u64)>,
    /// The last record that was taken in.
    last_record: u64,
}

impl History {
    /// The maximum number of remembered messages and syncs; the oldest are dropped. Messages take
    /// the most memory: five servers send ten thousand in a minute.
    pub(crate) const MAX_FLIGHTS: usize = 100_000;
    /// The most changes of role and the most markers that are remembered.
    pub(crate) const MAX_CHANGES: usize = 100_000;

    /// The history of another cluster, whose changes, marks and messages are known, in order.
    #[must_use]
    pub fn of(changes: Vec<RoleChange>, markers: Vec<Marker>, flights: Vec<Flight>) -> Self {
        let longest = flights.iter().map(Flight::length).max().unwrap_or_default();
        let mut history =
            Self { flights: flights.into(), longest_flight: longest, ..Self::default() };
        for change in changes {
            history.add(change);
        }
        for marker in markers {
            history.add_marker(marker);
        }
        history
    }

    /// The history of a new run, in which some servers may start as the leader or down.
    pub(crate) fn starting_with(servers: &[Server]) -> Self {
        let mut history = Self::default();
        for it in servers.iter().filter(|it| it.role() != RoleKind::Follower) {
            let server = it.node().id();
            let term = it.node().current_term();
            let (from, to) = (RoleKind::Follower, it.role());
            history.add(RoleChange {
                record: 0,
                time: Time::ZERO,
                server,
                from,
                to,
                term,
                edge: None,
            });
        }
        history
    }

    /// Takes in a record, unless it was taken in before.
    pub(crate) fn add_record(&mut self, record: &Record) {
        if record.number <= self.last_record {
            return;
        }
        self.last_record = record.number;
        if let Some(change) = record.consequences.role_change
            && self.changes.len() < Self::MAX_CHANGES
        {
            self.add(change);
        }
        for id in &record.consequences.dropped {
            self.reroute(Rerouted { id: *id, ends_at: record.time, arrives: false });
        }
        for rerouted in &record.consequences.rerouted {
            self.reroute(*rerouted);
        }
        for flight in &record.consequences.sent {
            self.add_flight(*flight);
        }
        if let WorldInput::Event(Event::Sync(_)) = record.input {
            self.syncs.push_back((record.time, record.number));
        }
        while Self::MAX_FLIGHTS < self.syncs.len() {
            self.syncs.pop_front();
        }
        self.note_refusal(record);
    }

    /// Appends a flight, and forgets the oldest if there are too many.
    fn add_flight(&mut self, flight: Flight) {
        self.longest_flight = self.longest_flight.max(flight.length());
        self.flight_positions.insert(flight.id, self.forgotten_flights + self.flights.len());
        self.flights.push_back(flight);

        if self.flights.len() > Self::MAX_FLIGHTS
            && let Some(oldest) = self.flights.pop_front()
        {
            self.flight_positions.remove(oldest.id);
            self.forgotten_flights += 1;
        }
    }

    fn flight_mut(&mut self, id: MessageId) -> Option<&mut Flight> {
        let position = self.flight_positions.get(id)?;
        self.flights.get_mut(position - self.forgotten_flights)
    }

    /// Adds an edit, with the message as it is now.
    pub(crate) fn add_edit(&mut self, past: PastEdit, edited: Option<&InFlight>) {
        self.edits.push(past);
        let Some(edited) = edited else { return };
        if let Some(flight) = self.flight_mut(edited.id) {
            flight.kind = (&edited.message.body).into();
            flight.term = edited.message.term;
        }
    }

    /// Takes in a record that begins or ends in manual mode, as [`History::add_record`] does.
    /// `in_flight` has the waiting messages that the record may have changed.
    pub(crate) fn add_manual_record<'a>(
        &mut self,
        record: &Record,
        [was_manual, is_manual]: [bool; 2],
        in_flight: impl Iterator<Item = &'a InFlight>,
    ) {
        if record.number <= self.last_record {
            return;
        }
        if was_manual && matches!(record.input, WorldInput::Action(_)) {
            self.steps.push((record.time, record.number));
        }
        self.add_record(record);
        if let WorldInput::Event(Event::Deliver(id) | Event::Hold(id) | Event::Lose(id)) =
            record.input
        {
            let arrives = !matches!(record.input, WorldInput::Event(Event::Lose(_)));
            self.reroute(Rerouted { id, ends_at: record.time, arrives });
        }
        self.plan(in_flight, is_manual);
    }

    /// Gives messages in flight their planned end. In manual mode they have none: see [`Flight::is_held`].
    fn plan<'a>(&mut self, in_flight: impl Iterator<Item = &'a InFlight>, is_manual: bool) {
        for planned in in_flight {
            let Some(flight) = self.flight_mut(planned.id) else {
                continue;
            };
            // An edit can have changed these, in this branch or after the moment at which it forks.
            flight.kind = (&planned.message.body).into();
            flight.term = planned.message.term;
            if is_manual && planned.delivery != Delivery::Held {
                flight.arrives_at = flight.sent_at;
                flight.ended_at = flight.sent_at;
                flight.arrived = false;
            } else if !is_manual || flight.is_held() {
                flight.ended_at = planned.ends_at();
                flight.arrived = planned.delivery != Delivery::LostHalfway;
            }
            let length = flight.length();
            self.longest_flight = self.longest_flight.max(length);
        }
    }

    /// Appends a change of role.
    pub fn add(&mut self, change: RoleChange) {
        let position = self.changes.len() as u32;
        let server = usize::from(change.server.number());
        if self.by_server.len() <= server {
            self.by_server.resize_with(server + 1, Vec::new);
        }
        self.by_server[server].push(position);
        if let Some(edge) = change.edge {
            self.by_edge[edge as usize].push(position);
        }
        let leading = self.leader_changes.last().and_then(|leader_change| leader_change.leader);
        let is_later = leading.is_none_or(|(_, term)| term <= change.term);
        let is_it = leading.is_some_and(|(leader, _)| leader == change.server);
        if change.to == RoleKind::Leader && is_later {
            let leader = Some((change.server, change.term));
            self.leader_changes.push(LeaderChange { time: change.time, leader });
        } else if is_it && change.to != RoleKind::Leader {
            self.leader_changes.push(LeaderChange { time: change.time, leader: None });
        }
        self.changes.push(change);
    }

    /// Notes the working leader after a record, if that has changed.
    pub(crate) fn set_working_leader(&mut self, record: &Record, leader: Option<(NodeId, Term)>) {
        if self.working_leader_changes.last().and_then(|(_, change)| change.leader) != leader {
            self.working_leader_changes
                .push((record.number, LeaderChange { time: record.time, leader }));
        }
    }

    fn add_marker(&mut self, marker: Marker) {
        let is_step = || self.steps.binary_search_by_key(&marker.record, |it| it.1).is_ok();
        // In manual mode a delivery or a timeout is what would have happened anyway.
        let is_routine =
            matches!(&marker.mark, Mark::Action(action) if is_routine(action)) && is_step();
        let kind = if is_routine { MarkKind::Request } else { marker.mark.kind() };
        let position = self.markers.len() as u32;
        self.by_kind[kind as usize].push(position);
        if kind != MarkKind::Commit {
            self.non_commits.push(position);
        }
        self.markers.push(marker);
    }

    /// Updates the end of a message in flight.
    fn reroute(&mut self, Rerouted { id, ends_at, arrives }: Rerouted) {
        if let Some(flight) = self.flight_mut(id) {
            if flight.is_held() && !arrives {
                // A lost message gets halfway.
                flight.arrives_at = ends_at + Duration(ends_at.since(flight.sent_at).0.max(1));
            }
            flight.ended_at = ends_at;
            flight.arrived = arrives;
            let length = flight.length();
            self.longest_flight = self.longest_flight.max(length);
        }
    }

    fn note_refusal(&mut self, record: &Record) {
        if let (WorldInput::Action(action), Some(refusal)) = (&record.input, record.refusal)
            && self.skipped_actions.len() < Self::MAX_CHANGES
        {
            let number = record.number;
            let time = record.time;
            let action = action.clone();
            self.skipped_actions.push(SkippedAction { record: number, time, action, refusal });
        }
    }

    /// Appends an event to the story, and its mark to the timeline.
    pub(crate) fn add_event(&mut self, event: story::event::Event, max_markers: usize) {
        if self.markers.len() < max_markers
            && let Some(mark) = event.mark()
        {
            self.add_marker(Marker { record: event.record, time: event.time, mark });
        }
        self.events.push(event);
    }

    /// The story up to this record.
    pub fn story(&self, record: u64) -> Story<'_> {
        Story::new(&self.events, record)
    }

    /// The history up to this record, for a new branch. Messages in flight get their planned end
    /// back, whatever happened to them in the old branch.
    pub(crate) fn up_to<'a>(
        &self,
        record: u64,
        in_flight: impl Iterator<Item = &'a InFlight>,
        is_manual: bool,
    ) -> Self {
        let mut past = Self {
            syncs: self.syncs.clone(),
            steps: self.steps.iter().copied().take_while(|it| it.1 <= record).collect(),
            edits: self.edits[..self.edits.partition_point(|it| it.record <= record)].to_vec(),
            working_leader_changes: self.working_leader_changes
                [..self.working_leader_changes.partition_point(|it| it.0 <= record)]
                .to_vec(),
            events: self.events.up_to(record),
            exchanges: self.exchanges.up_to(record),
            last_record: record,
            ..Self::default()
        };
        let changes = self.changes.iter().take_while(|change| change.record <= record);
        for change in changes {
            past.add(*change);
        }
        for transition in self.transitions.up_to(record) {
            past.transitions.push(*transition);
        }
        let markers = self.markers.iter().take_while(|marker| marker.record <= record);
        for marker in markers {
            past.add_marker(marker.clone());
        }
        let left_out = self.skipped_actions.iter().take_while(|left_out| left_out.record <= record);
        past.skipped_actions = left_out.cloned().collect();
        for flight in self.flights.iter().take_while(|flight| flight.record <= record) {
            past.add_flight(*flight);
        }
        past.syncs.retain(|(_, at)| *at <= record);
        past.plan(in_flight, is_manual);
        past.longest_flight = past.flights.iter().map(Flight::length).max().unwrap_or_default();
        past
    }

    /// The changes of leadership, in order.
    #[must_use]
    pub fn leader_changes(&self) -> &[LeaderChange] {
        &self.leader_changes
    }

    /// The longest time of a message in flight.
    #[must_use]
    pub const fn longest_flight(&self) -> Duration {
        self.longest_flight
    }

    /// From `from` on, up to this record: when a disk made something durable, in order.
    pub fn syncs(&self, from: Time, record: u64) -> impl Iterator<Item = Time> {
        let first = self.syncs.partition_point(|(at, _)| *at < from);
        let those = self.syncs.range(first..).take_while(move |(_, at)| *at <= record);
        those.map(|(at, _)| *at)
    }

    /// Every change of term or role, in order.
    #[must_use]
    pub fn changes(&self) -> &[RoleChange] {
        &self.changes
    }

    /// The actions of the script that were impossible when their time came, in order.
    #[must_use]
    pub fn skipped_actions(&self) -> &[SkippedAction] {
        &self.skipped_actions
    }

    /// Everything worth a mark, in order.
    #[must_use]
    pub fn markers(&self) -> &[Marker] {
        &self.markers
    }

    /// The messages sent, in order.
    pub fn flights(&self) -> impl DoubleEndedIterator<Item = &Flight> {
        self.flights.iter()
    }
}

impl History {
    /// The edits of a branch, as far as it was played.
    #[must_use]
    pub fn edits(&self) -> &[PastEdit] {
        &self.edits
    }

    /// Appends a transition to the history of an imported log.
    pub fn add_transition(&mut self, transition: Transition) {
        self.transitions.push(transition);
    }

    /// The transitions between roles.
    #[must_use]
    pub const fn transitions(&self) -> &Transitions {
        &self.transitions
    }

    /// Appends an event to the history of an imported log. The size of its file limits its markers.
    pub fn add_logged_event(&mut self, event: super::story::event::Event) {
        self.add_event(event, usize::MAX);
    }

    /// The actions in manual mode, each with its time and its record.
    #[must_use]
    pub fn manual_steps(&self) -> &[(Time, u64)] {
        &self.steps
    }

    /// The changes of the working leader, each with its record.
    #[must_use]
    pub fn working_leader_changes(&self) -> &[(u64, LeaderChange)] {
        &self.working_leader_changes
    }
}
