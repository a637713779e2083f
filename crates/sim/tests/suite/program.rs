//! The hook for other programs: a small Raft server that is not ours, alone and among ours.

use crate::common::{Dice, act, ask, put, set};
use raft::{
    Answer, AppendResult, Body, Conflict, Effect, Entries, Entry, ExternalRole, ExternalState,
    Index, Input, LogPosition, Message, Node, NodeId, NodeSet, Payload, Request, RequestId, Role,
    Round, Term, Timer, Write, WriteId,
};
use sim::{
    LinkAction, Program, ProgramOut, Run, Script, ServerAction, Settings, Target, Time, UserServers,
};
use std::sync::Arc;

/// Raft in 150 lines: its state is what its node shows.
#[derive(Debug)]
struct Small;

/// The memory beside it: messages that wait for the disk, and clients that wait for their entries.
#[derive(Clone, Debug, Default)]
struct Waits {
    writes: usize,
    messages: Vec<Message>,
    clients: Vec<(Index, Term, RequestId)>,
    on_disk: Index,
}

impl Program for Small {
    fn step(
        &self,
        memory: &mut sim::ProgramState,
        node: &mut Node,
        input: Input,
        _: Option<&str>,
        out: &mut dyn ProgramOut,
    ) {
        let kept = memory.take().and_then(|it| it.downcast::<Waits>().ok());
        let new = || Waits { on_disk: node.log().last_index(), ..Waits::default() };
        let mut waits = kept.map_or_else(new, Arc::unwrap_or_clone);
        let mut turn = Turn { node, waits: &mut waits, out };
        turn.take(input);
        turn.post();
        *memory = Some(Arc::new(waits));
    }
}

struct Turn<'a> {
    node: &'a mut Node,
    waits: &'a mut Waits,
    out: &'a mut dyn ProgramOut,
}

impl Turn<'_> {
    fn take(&mut self, input: Input) {
        if let Input::Persisted(write) = input {
            self.waits.writes -= 1;
            if let WriteId::Log { index, .. } = write {
                self.waits.on_disk = index.min(self.node.log().last_index());
            }
        } else if let Input::Timeout(Timer::Election) = input {
            self.stand();
        } else if let Input::Timeout(Timer::Heartbeat) = input {
            self.out.effect(Effect::Reset(Timer::Heartbeat));
            self.replicate();
        } else if let Input::Receive(message) = input {
            self.receive(message);
        } else if let Input::Client(request) = input {
            self.serve(request);
        }
    }

    /// Sends what waits, once all writes are done.
    fn post(&mut self) {
        if self.waits.writes == 0 {
            self.waits.messages.drain(..).for_each(|message| {
                self.out.effect(Effect::Send(message));
            });
        }
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.node.id();
        self.node.config().voters.iter().filter(move |other| *other != id)
    }

    fn send(&mut self, to: NodeId, body: Body) {
        let (from, term) = (self.node.id(), self.node.current_term());
        self.waits.messages.push(Message { from, to, term, body });
    }

    fn write(&mut self, id: WriteId, write: Write) {
        self.waits.writes += 1;
        self.out.effect(Effect::Persist(id, write));
    }

    /// The new state, on disk where it must be.
    fn show(
        &mut self,
        role: ExternalRole,
        (term, voted_for): (Term, Option<NodeId>),
        log: Option<(Index, Entries)>,
        commit: Index,
    ) {
        let led = matches!(self.node.role(), Role::Leader(_));
        let leads = matches!(role, ExternalRole::Leader(_));
        if (term, voted_for) != (self.node.current_term(), self.node.voted_for()) {
            self.write(WriteId::Vote { term, voted_for }, Write::Vote { term, voted_for });
        }
        if let Some((previous, entries)) = log.clone() {
            let index = Index(previous.0 + entries.len() as u64);
            self.waits.on_disk = self.waits.on_disk.min(previous);
            self.write(WriteId::Log { term, index }, Write::Entries { previous, entries });
        }
        let applied = self.node.last_applied();
        let (commit_index, last_applied) = (commit, commit.max(applied));
        let durable = self.waits.on_disk;
        let shown =
            ExternalState { term, voted_for, log, role, commit_index, last_applied, durable };
        self.node.load_external_state(shown);
        if led != leads {
            let (stops, begins) = if leads {
                (Timer::Election, Timer::Heartbeat)
            } else {
                (Timer::Heartbeat, Timer::Election)
            };
            self.out.effect(Effect::Stop(stops));
            self.out.effect(Effect::Reset(begins));
        }
        if applied < last_applied {
            self.out.effect(Effect::Apply { first: applied.next(), last: last_applied });
        }
        self.answer(led && !leads, last_applied);
    }

    fn answer(&mut self, is_deposed: bool, applied: Index) {
        let (node, out) = (&self.node, &mut self.out);
        self.waits.clients.retain(|(index, term, id)| {
            let is_there = *index <= applied && node.log().term_at(*index) == Some(*term);
            if is_there {
                out.effect(Effect::Reply(*id, Answer::Applied { index: *index }));
            } else if is_deposed {
                out.effect(Effect::Reply(*id, Answer::Unknown));
            }
            !is_there && !is_deposed
        });
    }

    fn stand(&mut self) {
        if matches!(self.node.role(), Role::Leader(_)) {
            return;
        }
        let (id, term) = (self.node.id(), Term(self.node.current_term().0 + 1));
        self.show(
            ExternalRole::Candidate([id].into_iter().collect()),
            (term, Some(id)),
            None,
            self.node.commit_index(),
        );
        self.out.effect(Effect::Reset(Timer::Election));
        let last = self.node.log().last_position();
        for other in self.others() {
            self.send(other, Body::RequestVoteRequest { last, disrupt: false });
        }
    }

    /// Appends an entry to a leader's log.
    fn append(&mut self, role: ExternalRole, payload: Payload) {
        let (term, last) = (self.node.current_term(), self.node.log().last_index());
        let log = Some((last, Entries::from(vec![Entry { term, payload }])));
        self.show(role, (term, self.node.voted_for()), log, self.node.commit_index());
        self.replicate();
    }

    fn peers(&self) -> Option<Vec<(NodeId, Index, Index)>> {
        let Role::Leader(leader) = self.node.role() else { return None };
        Some(leader.peers.iter().map(|it| (it.id, it.next_index, it.match_index)).collect())
    }

    fn replicate(&mut self) {
        for (peer, next, _) in self.peers().unwrap_or_default() {
            let before = Index(next.0 - 1);
            let Some(previous) = self.node.log().position(before) else { continue };
            let entries = self.node.log().entries_from(next, usize::MAX);
            let leader_commit = self.node.commit_index();
            let round = Round::NONE;
            self.send(peer, Body::AppendEntriesRequest { previous, entries, leader_commit, round });
        }
    }

    fn serve(&mut self, Request { id, command }: Request) {
        let Some(peers) = self.peers() else {
            return self.out.effect(Effect::Reply(id, Answer::NotLeader { leader: None }));
        };
        let index = self.node.log().last_index().next();
        self.waits.clients.push((index, self.node.current_term(), id));
        self.append(ExternalRole::Leader(peers), Payload::Command(command));
    }

    fn answer_candidate(&mut self, from: NodeId, term: Term, last: LogPosition) {
        let (now, commit) = (self.node.current_term(), self.node.commit_index());
        let mine = self.node.log().last_position();
        let is_free = self.node.voted_for().is_none_or(|it| it == from);
        let is_new = (mine.term, mine.index) <= (last.term, last.index);
        let granted = term == now && is_free && is_new;
        if granted {
            self.show(ExternalRole::Follower(None), (now, Some(from)), None, commit);
            self.out.effect(Effect::Reset(Timer::Election));
        }
        self.send(from, Body::RequestVoteResponse { granted });
    }

    fn receive(&mut self, Message { from, term, body, .. }: Message) {
        if self.node.current_term() < term {
            let commit = self.node.commit_index();
            self.show(ExternalRole::Follower(None), (term, None), None, commit);
        }
        let (now, commit) = (self.node.current_term(), self.node.commit_index());
        if let Body::RequestVoteRequest { last, .. } = body {
            self.answer_candidate(from, term, last);
        } else if let Body::RequestVoteResponse { granted } = body {
            let Role::Candidate(candidate) = self.node.role() else { return };
            let mut votes = candidate.tally.votes;
            if term < now || !granted || !votes.insert(from) {
                return;
            }
            let vote = (now, self.node.voted_for());
            self.show(ExternalRole::Candidate(votes), vote, None, commit);
            if self.node.config().voters.majority() <= votes.len() {
                let next = self.node.log().last_index().next();
                let peers = self.others().map(|other| (other, next, Index(0))).collect();
                self.append(ExternalRole::Leader(peers), Payload::Noop);
            }
        } else if let Body::AppendEntriesRequest { previous, entries, leader_commit, round } = body
        {
            let refused = AppendResult::Rejected {
                previous: previous.index,
                conflict: Conflict { term: None, first: previous.index.max(Index(1)) },
            };
            let mut verdict = refused;
            if term == now {
                self.out.effect(Effect::Reset(Timer::Election));
                let is_there = self.node.log().contains(previous.index, previous.term);
                let end = Index(previous.index.0 + entries.len() as u64);
                let mut log = None;
                if is_there {
                    let mut new = entries.after(previous.index);
                    let first = new.find(|(at, it)| self.node.log().term_at(*at) != Some(it.term));
                    log = first.map(|(at, _)| {
                        let known = at.0 - previous.index.0 - 1;
                        (Index(at.0 - 1), entries.clone().without_first(known as usize))
                    });
                    verdict = AppendResult::Success { match_index: end };
                }
                let commit = if is_there { commit.max(leader_commit.min(end)) } else { commit };
                let vote = (now, self.node.voted_for());
                self.show(ExternalRole::Follower(Some(from)), vote, log, commit);
            }
            self.send(from, Body::AppendEntriesResponse { result: verdict, round });
        } else if let Body::AppendEntriesResponse { result: verdict, .. } = body {
            let Some(mut peers) = self.peers().filter(|_| term == now) else { return };
            for (_, next, matched) in peers.iter_mut().filter(|(id, ..)| *id == from) {
                if let AppendResult::Success { match_index } = verdict {
                    *matched = match_index.max(*matched);
                    *next = matched.next();
                } else if let AppendResult::Rejected { previous, .. } = verdict {
                    *next = previous.max(Index(1));
                }
            }
            let on_disk = self.waits.on_disk;
            let is_safe = |index: &u64| {
                let copies = peers.iter().filter(|(.., matched)| *index <= matched.0).count();
                let copies = copies + usize::from(*index <= on_disk.0);
                self.node.config().voters.majority() <= copies
                    && self.node.log().term_at(Index(*index)) == Some(now)
            };
            let safe = (commit.0 + 1..=self.node.log().last_index().0).rev().find(is_safe);
            let vote = (now, self.node.voted_for());
            self.show(ExternalRole::Leader(peers), vote, None, safe.map_or(commit, Index));
        }
    }
}

/// A busy run with crashes and cuts, then quiet.
fn storm(seed: u64, servers: NodeSet) -> (Run, Script) {
    let user_servers = Some(UserServers { program: &Small, servers });
    let settings = Settings { user_servers, ..Settings::default() };
    let mut script = Script { seed, settings, ..Script::default() };
    let mut dice = Dice::new(seed);
    for turn in 0..20 {
        let (at, one) = (400 + 150 * turn, crate::common::server(1 + dice.below(5) as u8));
        let next: sim::Action = match dice.below(4) {
            0 => ServerAction::Crash(one).into(),
            1 => ServerAction::Restart(one).into(),
            2 => LinkAction::Partition(vec![set(&[1, 2]), set(&[3, 4, 5])]).into(),
            _ => LinkAction::Heal().into(),
        };
        script.actions.push(act(at, next));
        script.actions.push(act(at + 20, ask(Target::Leader, put("x", turn))));
    }
    for number in 1..=5 {
        script.actions.push(act(3_500, ServerAction::Restart(crate::common::server(number))));
    }
    script.actions.push(act(3_500, LinkAction::Heal()));
    script.actions.push(act(7_000, ask(Target::Leader, put("x", "99"))));
    (crate::common::play(&script, Time::ms(8_000)), script)
}

#[test]
fn another_program_is_a_server_like_ours_for_checks_and_clients() {
    for (servers, seeds) in
        [(NodeSet::first(5), 0..150), (set(&[2]), 0..50), (set(&[1, 3, 4]), 0..50)]
    {
        let mut slow = 0;
        for seed in seeds {
            let (run, _) = storm(seed, servers);
            let world = run.world();
            assert_eq!(world.violations(), [], "seed {seed}, {servers:?}");
            let last = |it: &sim::Server| {
                it.running().is_some_and(|it| it.store().get("x").as_deref() == Some("99"))
            };
            slow += usize::from(!world.servers().iter().all(last));
        }
        assert!(slow <= 1, "{slow} runs without the last value, {servers:?}");
    }
}

#[test]
fn its_runs_repeat_and_can_be_gone_back_in() {
    for seed in 0..10 {
        let (run, script) = storm(seed, NodeSet::first(5));
        let mut timeline = sim::Timeline::new(script);
        for at in [8_000, 2_000, 8_000] {
            timeline.seek(Time::ms(at));
        }
        assert_eq!(timeline.world().digest(), run.world().digest(), "seed {seed}");
    }
}
