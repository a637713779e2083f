//! The variables and actions of raft.tla, as far as a behaviour needs them.
//!
//! Source: <https://github.com/ongardie/raft.tla>, commit 6ecbdbc. The bag of messages never
//! shrinks here: [`super::module`] adds the duplications that the specification needs for it.

use std::collections::BTreeSet;

/// The number of servers.
pub(super) const SERVERS: usize = 3;

/// A server, from 0.
pub(super) type Id = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    pub(super) term: u64,
    pub(super) value: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Follower,
    Candidate,
    Leader,
}

/// A message without its history variable `mlog`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Message {
    pub(super) from: Id,
    pub(super) to: Id,
    pub(super) term: u64,
    pub(super) body: Body,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Body {
    RequestVote { last_term: u64, last_index: usize },
    Vote { granted: bool },
    AppendEntries { previous: usize, previous_term: u64, entry: Option<Entry>, commit: usize },
    Success { matched: usize },
    Failure,
}

/// A step of a behaviour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Restart(Id),
    Timeout(Id),
    /// `RequestVote(i, j)`, which sends this message.
    RequestVote(Message),
    BecomeLeader(Id),
    ClientRequest(Id, usize),
    AdvanceCommitIndex(Id),
    /// `AppendEntries(i, j)`, which sends this message.
    AppendEntries(Message),
    /// `Receive(m)`, with the answer if `m` leaves the bag.
    Receive(Message, Received),
    /// No action: a server's variables are compared with the run after this record.
    Compare(u64, Id, Box<Server>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Received {
    /// The message stays in the bag, to be processed further.
    Stays,
    /// The message leaves the bag.
    Leaves,
    /// The message leaves the bag, and this one enters it.
    Answered(Message),
}

/// The variables of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Server {
    pub(super) term: u64,
    pub(super) state: State,
    pub(super) voted_for: Option<Id>,
    pub(super) log: Vec<Entry>,
    pub(super) commit: usize,
    /// The maximum of `commitIndex` since the last restart: in Figure 2 it never decreases.
    pub(super) highest_commit: usize,
    pub(super) responded: BTreeSet<Id>,
    pub(super) granted: BTreeSet<Id>,
    pub(super) next: [usize; SERVERS],
    pub(super) matched: [usize; SERVERS],
}

impl Server {
    /// A server as in `Init`. Terms start at 1 in raft.tla, so each is one above the run's.
    const fn new() -> Self {
        Self {
            term: 1,
            state: State::Follower,
            voted_for: None,
            log: Vec::new(),
            commit: 0,
            highest_commit: 0,
            responded: BTreeSet::new(),
            granted: BTreeSet::new(),
            next: [1; SERVERS],
            matched: [0; SERVERS],
        }
    }

    pub(super) fn term_at(&self, index: usize) -> u64 {
        index
            .checked_sub(1)
            .and_then(|position| self.log.get(position))
            .map_or(0, |entry| entry.term)
    }

    fn set_commit_index(&mut self, index: usize) {
        self.commit = index;
        self.highest_commit = self.highest_commit.max(index);
    }

    /// `Receive(m)`: one step of it.
    pub(super) fn receive(&mut self, message: &Message) -> Received {
        let Message { from, term, body, .. } = *message;
        if self.term < term {
            self.term = term;
            self.state = State::Follower;
            self.voted_for = None;
            return Received::Stays;
        }

        match body {
            Body::RequestVote { last_term, last_index } => {
                let ours = (self.term_at(self.log.len()), self.log.len());
                let granted = term == self.term
                    && ours <= (last_term, last_index)
                    && self.voted_for.is_none_or(|candidate| candidate == from);
                if granted {
                    self.voted_for = Some(from);
                }
                respond(message, self.term, Body::Vote { granted })
            }
            Body::Vote { granted } => {
                if term == self.term {
                    self.responded.insert(from);
                    if granted {
                        self.granted.insert(from);
                    }
                }
                Received::Leaves
            }
            Body::AppendEntries { previous, previous_term, entry, commit } => {
                if term < self.term {
                    return respond(message, self.term, Body::Failure);
                }
                if self.state == State::Candidate {
                    self.state = State::Follower;
                    return Received::Stays;
                }

                let log_ok = previous == 0
                    || (previous <= self.log.len() && self.term_at(previous) == previous_term);
                if !log_ok {
                    return respond(message, self.term, Body::Failure);
                }

                if let Some(entry) = entry {
                    if self.log.len() == previous {
                        self.log.push(entry);
                        return Received::Stays;
                    }
                    if self.term_at(previous + 1) != entry.term {
                        self.log.pop();
                        return Received::Stays;
                    }
                }

                self.set_commit_index(commit);
                let matched = previous + usize::from(entry.is_some());
                respond(message, self.term, Body::Success { matched })
            }
            Body::Success { matched } => {
                if term == self.term {
                    self.next[from] = matched + 1;
                    self.matched[from] = matched;
                }
                Received::Leaves
            }
            Body::Failure => {
                if term == self.term {
                    self.next[from] = self.next[from].saturating_sub(1).max(1);
                }
                Received::Leaves
            }
        }
    }
}

/// The state of the specification, and the steps that led to it.
#[derive(Clone, Debug)]
pub(super) struct Spec {
    pub(super) servers: [Server; SERVERS],
    /// Every message that was ever sent.
    pub(super) messages: BTreeSet<Message>,
    pub(super) steps: Vec<Step>,
}

impl Spec {
    pub(super) fn new() -> Self {
        let servers = std::array::from_fn(|_| Server::new());
        Self { servers, messages: BTreeSet::new(), steps: Vec::new() }
    }

    pub(super) fn restart(&mut self, i: Id) {
        let server = &mut self.servers[i];
        let log = std::mem::take(&mut server.log);
        let term = server.term;
        let voted_for = server.voted_for;
        *server = Server { term, voted_for, log, ..Server::new() };
        self.steps.push(Step::Restart(i));
    }

    pub(super) fn timeout(&mut self, i: Id) {
        let server = &mut self.servers[i];
        server.term += 1;
        server.state = State::Candidate;
        server.voted_for = None;
        server.responded.clear();
        server.granted.clear();
        self.steps.push(Step::Timeout(i));
    }

    pub(super) fn request_vote(&mut self, i: Id, j: Id) {
        let server = &self.servers[i];
        if server.state == State::Candidate && !server.responded.contains(&j) {
            let last_index = server.log.len();
            let body = Body::RequestVote { last_term: server.term_at(last_index), last_index };
            let message = Message { from: i, to: j, term: server.term, body };
            self.send(Step::RequestVote(message), message);
        }
    }

    pub(super) fn become_leader(&mut self, i: Id) {
        let server = &mut self.servers[i];
        server.state = State::Leader;
        server.next = [server.log.len() + 1; SERVERS];
        server.matched = [0; SERVERS];
        self.steps.push(Step::BecomeLeader(i));
    }

    pub(super) fn client_request(&mut self, i: Id, value: usize) {
        let server = &mut self.servers[i];
        server.log.push(Entry { term: server.term, value });
        self.steps.push(Step::ClientRequest(i, value));
    }

    pub(super) fn advance_commit_index(&mut self, i: Id) {
        let server = &mut self.servers[i];

        // With three servers, the leader and its best follower are a majority.
        let others = (0..SERVERS).filter(|j| *j != i);
        let agreed = others.map(|j| server.matched[j]).max().unwrap_or(0).min(server.log.len());
        if agreed > 0 && server.term_at(agreed) == server.term {
            server.set_commit_index(agreed);
        }
        self.steps.push(Step::AdvanceCommitIndex(i));
    }

    pub(super) fn append_entries(&mut self, i: Id, j: Id) {
        let server = &self.servers[i];
        let next = server.next[j];
        let body = Body::AppendEntries {
            previous: next - 1,
            previous_term: server.term_at(next - 1),
            entry: server.log.get(next - 1).copied(),
            commit: server.commit.min(server.log.len().min(next)),
        };
        let message = Message { from: i, to: j, term: server.term, body };
        self.send(Step::AppendEntries(message), message);
    }

    /// One step of `Receive(m)`.
    pub(super) fn receive(&mut self, message: Message) -> Received {
        let received = self.servers[message.to].receive(&message);
        if let Received::Answered(answer) = received {
            self.messages.insert(answer);
        }
        self.steps.push(Step::Receive(message, received));
        received
    }

    /// `Receive(m)` until the message has left the bag.
    pub(super) fn receive_whole(&mut self, message: Message) {
        while self.receive(message) == Received::Stays {}
    }

    fn send(&mut self, step: Step, message: Message) {
        self.messages.insert(message);
        self.steps.push(step);
    }
}

/// The outcome that a request is consumed, and this response is sent back.
const fn respond(request: &Message, term: u64, body: Body) -> Received {
    Received::Answered(Message { from: request.to, to: request.from, term, body })
}
