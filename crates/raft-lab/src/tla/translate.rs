//! The steps of raft.tla for each record of a run.

use super::run_state::{Reader, RunState, index, spec_id};
use super::spec::{Body, Id, SERVERS, Spec, State, Step};
use crate::Result;
use crate::records::check_limit;
use scenario::{Language, Scenario};
use sim::{Event, MessageKind, Record, RoleKind, Run, World, WorldInput};

/// The steps, or the record that has none and why.
pub(super) fn steps(scenario: &Scenario) -> Result<Vec<Step>> {
    let mut behaviour =
        Behaviour { spec: Spec::new(), reader: Reader::default(), down: [false; SERVERS] };
    let mut run = Run::new(&scenario.script);
    while run.step(&scenario.script, scenario.end).is_some() {
        let world = run.world();
        check_limit(world)?;
        let record = world.record();
        behaviour.translate_record(record, world).map_err(|why| {
            let text = scenario::headline(record, Language::ENGLISH);
            format!("record {} ({text}) is not a step of raft.tla: {why}", record.number)
        })?;
    }
    Ok(behaviour.spec.steps)
}

/// The specification, as it follows a run.
pub(super) struct Behaviour {
    pub(super) spec: Spec,
    reader: Reader,
    /// The servers that were down after the last record.
    down: [bool; SERVERS],
}

impl Behaviour {
    /// Takes the steps for one record, and checks that each server that acted then agrees with the run.
    fn translate_record(&mut self, record: &Record, world: &World) -> Result<()> {
        let mut kinds = record.consequences.sent.iter().map(|flight| flight.kind);
        if let Some(kind) = kinds.find(|kind| !is_in_spec(*kind)) {
            return Err(format!("it has no {} message", kind.id()));
        }

        let mut acted: Vec<Id> = record.consequences.server.map(spec_id).into_iter().collect();
        // An action can stop several servers at once.
        for (i, server) in world.servers().iter().enumerate().take(SERVERS) {
            let is_down = server.role() == RoleKind::Down;
            if is_down && !self.down[i] && !acted.contains(&i) {
                acted.push(i);
            }
            self.down[i] = is_down;
        }

        for i in acted {
            let run_state = self.reader.read(world, i)?;
            self.step_server(i, &run_state, record, world)?;
            if let Some(difference) = run_state.difference(&self.spec.servers[i]) {
                return Err(difference);
            }
            let server = Box::new(self.spec.servers[i].clone());
            self.spec.steps.push(Step::Compare(record.number, i, server));
        }
        Ok(())
    }

    /// Takes the steps of one server in a record.
    fn step_server(
        &mut self,
        i: Id,
        run_state: &RunState,
        record: &Record,
        world: &World,
    ) -> Result<()> {
        if world.servers().get(i).is_some_and(|server| server.role() == RoleKind::Down) {
            if self.spec.servers[i].log.len() > run_state.log.len()
                || self.spec.servers[i].term != run_state.term
                || self.spec.servers[i].voted_for != run_state.voted_for
            {
                return Err("its servers lose nothing in a crash, and here the disk did not have \
                    everything yet"
                    .to_owned());
            }
            self.spec.restart(i);
            return Ok(());
        }

        if let WorldInput::Event(Event::Deliver(_)) = record.input
            && let Some(message) = &record.consequences.message
        {
            self.deliver(i, run_state, message)?;
        }

        // In the specification, a candidate votes for itself by a message.
        if self.spec.servers[i].term < run_state.term {
            self.spec.timeout(i);
            self.spec.request_vote(i, i);
            let request =
                self.inbox(i, i).find(|message| matches!(message.body, Body::RequestVote { .. }));
            if let Some(request) = request {
                self.spec.receive_whole(request);
            }
        }

        if run_state.state == State::Leader && self.spec.servers[i].state == State::Candidate {
            let vote =
                self.inbox(i, i).find(|message| message.body == Body::Vote { granted: true });
            if let Some(vote) = vote {
                self.spec.receive_whole(vote);
            }
            if self.spec.servers[i].granted.len() <= SERVERS / 2 {
                return Err("there it has no majority yet".to_owned());
            }
            self.spec.become_leader(i);
        }

        if self.spec.servers[i].state == State::Leader {
            self.catch_up_leader(i, run_state);
        }
        self.send(i, record, world);
        Ok(())
    }

    /// Takes the steps that send the messages of `i` in this record.
    fn send(&mut self, i: Id, record: &Record, world: &World) {
        for flight in &record.consequences.sent {
            let Some(sent) = world.message(flight.id) else {
                continue;
            };
            let j = spec_id(sent.id.to);
            if flight.kind == MessageKind::VoteRequest {
                self.spec.request_vote(i, j);
            }

            let raft::Body::AppendEntriesRequest { previous, entries, .. } = &sent.message.body
            else {
                continue;
            };
            let previous = index(previous.index);
            let is_next_set = self.try_set_next_index(i, j, previous + 1);
            if is_next_set {
                self.spec.append_entries(i, j);
            }

            // In the specification a request has an entry whenever the leader has one to send, and
            // follows on what was acknowledged. One step earlier it has the entry that the follower
            // has, or soon will have.
            let is_exact = is_next_set && self.spec.servers[i].log.len() == previous;
            if entries.is_empty()
                && previous > 0
                && !is_exact
                && self.try_set_next_index(i, j, previous)
            {
                self.spec.append_entries(i, j);
            }
        }
    }
}

/// True if raft.tla has this kind of message.
const fn is_in_spec(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::VoteRequest
            | MessageKind::Vote
            | MessageKind::VoteDenial
            | MessageKind::Entries
            | MessageKind::Heartbeat
            | MessageKind::Acknowledgement
            | MessageKind::Rejection
    )
}
