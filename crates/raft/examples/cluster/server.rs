//! One server: the event loop that feeds a [`Node`] and carries out all eight kinds of effect.

use crate::network::{Event, Operation, Peers, Reply};
use crate::storage::Storage;
use raft::{Answer, Config, Effect, Index, Input, LocalTime, Node, NodeId, NodeSet};
use raft::{Output, Payload, ReadMode, Request, RequestId, Timer};
use std::collections::{BTreeMap, VecDeque};
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::path::Path;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

const HEARTBEAT: Duration = Duration::from_millis(50);

pub(crate) struct Server {
    node: Node,
    storage: Storage,
    peers: Peers,
    started: Instant,
    deadlines: BTreeMap<Timer, Instant>,
    /// The state machine.
    values: BTreeMap<String, String>,
    pending: BTreeMap<RequestId, (Operation, Sender<Reply>)>,
    /// The inputs that effects have produced, in order.
    inputs: VecDeque<Input>,
}

impl Server {
    /// Recovers a server from its file.
    pub(crate) fn open(id: NodeId, voters: NodeSet, file: &Path, peers: Peers) -> io::Result<Self> {
        let (storage, state) = Storage::open(file)?;
        let defaults = Config::new(voters);
        let config = Config { pre_vote: true, check_quorum: true, snapshot_every: 16, ..defaults };
        Ok(Self {
            node: Node::new(id, config, state),
            storage,
            peers,
            started: Instant::now(),
            deadlines: BTreeMap::new(),
            values: BTreeMap::new(),
            pending: BTreeMap::new(),
            inputs: VecDeque::new(),
        })
    }

    /// Runs until the storage or the listener fails.
    pub(crate) fn run(mut self, events: &Receiver<Event>) -> io::Result<()> {
        let mut out = Output::default();
        self.node.start(&mut out);
        loop {
            for effect in out.effects.drain(..) {
                self.carry_out(effect)?;
            }
            out.clear();
            let Some(input) = self.next_input(events)? else { return Ok(()) };
            let now = LocalTime(self.started.elapsed().as_micros() as u64);
            self.node.step(now, input, &mut out);
            if self.node.is_snapshot_too_large() {
                return Err(io::Error::other("the store has outgrown a snapshot"));
            }
        }
    }

    /// Waits for the next input. Returns `None` when the server must stop.
    fn next_input(&mut self, events: &Receiver<Event>) -> io::Result<Option<Input>> {
        loop {
            if let Some(input) = self.inputs.pop_front() {
                return Ok(Some(input));
            }
            let now = Instant::now();
            let next = self.deadlines.iter().map(|(timer, at)| (*at, *timer)).min();
            if let Some((_, timer)) = next.filter(|(at, _)| *at <= now) {
                self.deadlines.remove(&timer);
                return Ok(Some(Input::Timeout(timer)));
            }
            return match events.recv_timeout(next.map_or(HEARTBEAT, |(at, _)| at - now)) {
                Ok(Event::Message(message)) => Ok(Some(Input::Receive(message))),
                Ok(Event::Client(operation, reply)) => self.accept(operation, reply).map(Some),
                Err(RecvTimeoutError::Disconnected) => Ok(None),
                Err(RecvTimeoutError::Timeout) => continue,
            };
        }
    }

    fn accept(&mut self, operation: Operation, reply: Sender<Reply>) -> io::Result<Input> {
        // A counter would repeat its IDs after a restart.
        let id = RequestId(random());
        let input = match &operation {
            Operation::Put { key, value } => {
                Input::Client(Request { id, command: serde_json::to_vec(&(key, value))?.into() })
            }
            Operation::Get { .. } => Input::Read(id, ReadMode::Index),
        };
        self.pending.insert(id, (operation, reply));
        Ok(input)
    }

    fn carry_out(&mut self, effect: Effect) -> io::Result<()> {
        match effect {
            Effect::Send(message) => self.peers.send(message),
            Effect::Persist(id, write) => {
                self.storage.append(write)?;
                self.inputs.push_back(Input::Persisted(id));
            }
            Effect::Reset(timer) => {
                self.deadlines.insert(timer, Instant::now() + self.duration(timer));
            }
            Effect::Stop(timer) => {
                self.deadlines.remove(&timer);
            }
            Effect::Apply { first, last } => {
                for index in first.0..=last.0 {
                    if let Some(Payload::Command(command)) = self.node.payload(Index(index)) {
                        let (key, value) = serde_json::from_slice(command)?;
                        self.values.insert(key, value);
                    }
                }
            }
            Effect::TakeSnapshot(index) => {
                let state = serde_json::to_vec(&self.values)?;
                self.inputs.push_back(Input::SnapshotTaken(index, state.into()));
            }
            Effect::Restore => {
                if let Some(snapshot) = self.node.snapshot() {
                    self.values = serde_json::from_slice(&snapshot.state)?;
                }
            }
            Effect::Reply(id, answer) => self.reply(id, answer),
        }
        Ok(())
    }

    /// The heartbeat interval, or a new random election timeout between T and 2T (§5.2).
    fn duration(&self, timer: Timer) -> Duration {
        let min = self.node.config().election_timeout.0;
        match timer {
            Timer::Heartbeat => HEARTBEAT,
            Timer::Election => Duration::from_micros(min + random() % min),
        }
    }

    fn reply(&mut self, id: RequestId, answer: Answer) {
        let Some((operation, client)) = self.pending.remove(&id) else { return };
        let reply = match (operation, answer) {
            (Operation::Put { .. }, Answer::Applied { .. }) => Reply::Done(None),
            (Operation::Get { key }, Answer::Readable { .. }) => {
                Reply::Done(self.values.get(&key).cloned())
            }
            (_, Answer::NotLeader { leader }) => Reply::Retry { leader },
            _ => Reply::Retry { leader: None },
        };

        // The client may have timed out.
        let _ = client.send(reply);
    }
}

fn random() -> u64 {
    RandomState::new().hash_one(())
}
