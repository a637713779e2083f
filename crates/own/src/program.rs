//! The host: it hands events to somebody's server, and shows what became of it.

use crate::compare::{self, Answered};
use crate::engine::{Call, Engine, line_with};
use crate::event::{Event, Head, Sent};
use crate::memory::{Held, Memory, freed};
use crate::refused::Refused;
use crate::wire::{Commands, name};
use raft::{
    Acting, Answer, Body, Conflict, Effect, Entries, Entry, Index, Input, LogPosition, Message,
    Mirror, Node, NodeId, NodeSet, Payload, Request, Role, Round, Term, Timer, Verdict, Write,
    WriteId,
};
use sim::{Fault, Note, Own, Program, ProgramOut};
use std::cell::RefCell;
use std::collections::HashMap;
use std::collections::hash_map::Entry as Slot;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Somebody's own server.
#[derive(Debug)]
pub struct OwnServer {
    code: String,
    number: u64,
    commands: Commands,
    /// True if our algorithm is asked the same each time.
    compares: bool,
}

thread_local! {
    /// The engines of this thread, by the number of their program.
    static ENGINES: RefCell<HashMap<u64, Engine>> = RefCell::new(HashMap::new());
}
static PROGRAMS: AtomicU64 = AtomicU64::new(0);

impl OwnServer {
    /// Reads a server. It is kept as long as the process runs, so that settings stay plain values.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn load(code: &str) -> Result<&'static Self, Refused> {
        Self::read(code, true)
    }

    /// The same, without asking our algorithm what it would have done: a search needs only the result.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn load_blind(code: &str) -> Result<&'static Self, Refused> {
        Self::read(code, false)
    }

    fn read(code: &str, compares: bool) -> Result<&'static Self, Refused> {
        let code = code.trim_start_matches('\u{feff}').to_owned();
        let engine = Engine::load(&code)?;
        let number = PROGRAMS.fetch_add(1, Ordering::Relaxed);
        ENGINES.with_borrow_mut(|all| all.insert(number, engine));
        let commands = Commands::default();
        Ok(Box::leak(Box::new(Self { code, number, commands, compares })))
    }

    /// The setting by which these servers run it.
    #[must_use]
    pub const fn on(&'static self, servers: NodeSet) -> Own {
        Own { program: self, servers }
    }

    /// Gives back the memory of its engine in this thread. Runs that have begun cannot go on.
    pub fn unload(&self) {
        ENGINES.with_borrow_mut(|all| all.remove(&self.number));
    }

    pub(crate) fn with<T>(
        &self,
        f: impl FnOnce(&Engine) -> Result<T, Refused>,
    ) -> Result<T, Refused> {
        ENGINES.with_borrow_mut(|all| match all.entry(self.number) {
            Slot::Occupied(engine) => f(engine.get()),
            Slot::Vacant(slot) => f(slot.insert(Engine::load(&self.code)?)),
        })
    }

    /// The line at which a function begins.
    fn line_of(&self, handler: &str) -> u32 {
        line_with(&self.code, &format!("{handler}(")).unwrap_or(0)
    }
}

impl Program for OwnServer {
    fn step(
        &self,
        memory: &mut sim::Memory,
        node: &mut Node,
        input: Input,
        note: Option<&str>,
        out: &mut dyn ProgramOut,
    ) {
        // Taken out, so that it is changed in place unless a keyframe shares it.
        let kept = memory.take().and_then(|it| it.downcast::<Memory>().ok());
        let mut kept = kept.unwrap_or_else(|| {
            let vote = Some((node.current_term(), node.voted_for()));
            Arc::new(Memory { vote, durable: node.log().last_index(), ..Memory::default() })
        });
        self.take(Arc::make_mut(&mut kept), node, input, note, out);
        *memory = Some(kept);
    }
}

impl OwnServer {
    fn take(
        &self,
        own: &mut Memory,
        node: &mut Node,
        input: Input,
        note: Option<&str>,
        out: &mut dyn ProgramOut,
    ) {
        if own.is_over {
            return;
        }
        let leads = matches!(node.role(), Role::Leader(_));
        match input {
            Input::Persisted(write) => persisted(own, node, write, out),
            Input::Timeout(Timer::Election) => {
                if !leads {
                    let event = Event::of("electionTimeout", "[]".to_owned());
                    self.handle(own, node, &input, event, out);
                }
            }
            Input::Timeout(Timer::Heartbeat) => {
                if leads {
                    out.effect(Effect::Reset(Timer::Heartbeat));
                    let event = Event::of("heartbeat", "[]".to_owned());
                    self.handle(own, node, &input, event, out);
                }
            }
            Input::Receive(ref message) => {
                let text = self.commands.message(message, note);
                if let Some(event) = text.and_then(|text| Event::received(message, text)) {
                    self.handle(own, node, &input, event, out);
                }
            }
            Input::Client(request) => self.serve(own, node, request, out),
            Input::Clients(requests) => {
                requests.into_iter().for_each(|one| self.serve(own, node, one, out));
            }
            Input::Read(id, _) | Input::Change(id, _) => {
                out.effect(Effect::Reply(id, Answer::Refused));
            }
            Input::Transfer(_) | Input::Compact | Input::Settings(_) | Input::SnapshotTaken(..) => {
            }
        }
    }

    /// Hands a client's command to the server, if that leads.
    fn serve(&self, own: &mut Memory, node: &mut Node, request: Request, out: &mut dyn ProgramOut) {
        if !matches!(node.role(), Role::Leader(_)) {
            let leader = own.leader.filter(|_| matches!(node.role(), Role::Follower(_)));
            return out.effect(Effect::Reply(request.id, Answer::NotLeader { leader }));
        }
        let arguments = format!("[{}]", self.commands.quoted(&request.command));
        let (id, before) = (request.id, node.log().last_index());
        own.waiting.push_back((before.next(), node.current_term(), id));
        self.handle(own, node, &Input::Client(request), Event::of("command", arguments), out);
        let is_last = own.waiting.back().is_some_and(|(.., last)| *last == id);
        if node.log().last_index() <= before && is_last {
            own.waiting.pop_back();
            out.effect(Effect::Reply(id, Answer::Refused));
        }
    }

    fn handle(
        &self,
        own: &mut Memory,
        node: &mut Node,
        input: &Input,
        event: Event,
        out: &mut dyn ProgramOut,
    ) {
        let (head, on_disk) = match self.call(own, node, &event) {
            Ok(said) => said,
            Err(Refused { kind, line, says }) => {
                own.is_over = true;
                out.effect(Effect::Stop(Timer::Election));
                out.effect(Effect::Stop(Timer::Heartbeat));
                return out.fail(Fault { handler: event.handler.to_owned(), line, kind, says });
            }
        };
        let before = self.compares.then(|| node.clone());
        self.show(own, node, input, &head, on_disk, out);
        let restarts_timer = head.9;
        let handler = event.handler;
        let is_late = event.is_late(node.current_term());
        let sent = tell(own, node, event, head, out);
        let Some(before) = before else { return };
        let answered = Answered { sent: &sent, restarts_timer, on_disk, is_late };
        if let Some(deviation) = compare::deviation(&before, node, input, &answered) {
            let line = self.line_of(handler);
            out.deviate(sim::Deviation { handler: handler.to_owned(), line, ..deviation });
        }
    }

    /// Calls the server's function. Returns its report, and which of term, vote and log are on disk.
    fn call(
        &self,
        own: &mut Memory,
        node: &Node,
        event: &Event,
    ) -> Result<(Head, [bool; 3]), Refused> {
        let saved = if own.state.is_none() { self.saved(node) } else { "null".to_owned() };
        let old = own.state.take().map(Arc::try_unwrap);
        let state = match &old {
            None => (0, true),
            Some(Ok(held)) => (held.number, true),
            Some(Err(shared)) => (shared.number, false),
        };
        let freed = freed(self.number);
        let said = self.with(|engine| {
            if !freed.is_empty() {
                engine.free(&freed);
            }
            let server = (node.id().number(), node.config().voters.len() as u8);
            let (handler, arguments) = (event.handler, event.arguments.as_str());
            let said = engine.call(&Call { server, state, saved: &saved, handler, arguments })?;
            let unread =
                || Refused::new("type", "expected whole numbers in the state of the server".into());
            let head = Head::read(&said).ok_or_else(unread)?;
            let is_there = |name: &str| engine.disk.iter().any(|it| it == name);
            Ok((head, ["currentTerm", "votedFor", "log"].map(is_there)))
        });
        // The engine has forgotten a state that it changed in place.
        if let Some(Ok(held)) = old {
            std::mem::forget(held);
        }
        let (head, on_disk) = said?;
        own.state = Some(Arc::new(Held { program: self.number, number: head.11 }));
        Ok((head, on_disk))
    }

    /// The contents of the disk with which a server starts.
    fn saved(&self, node: &Node) -> String {
        let entries = node.log().iter_from(Index(1)).map(|(_, entry)| self.commands.entry(entry));
        let log: String = entries.map(|entry| format!(",{entry}")).collect();
        let vote = node.voted_for().map_or("null".to_owned(), |id| format!("\"{}\"", name(id)));
        let term = node.current_term().0;
        format!(r#"{{"currentTerm":{term},"votedFor":{vote},"log":[{{"term":0}}{log}]}}"#)
    }

    /// Shows the new state in the node, and writes what belongs on the disk.
    fn show(
        &self,
        own: &mut Memory,
        node: &mut Node,
        input: &Input,
        head: &Head,
        on_disk: [bool; 3],
        out: &mut dyn ProgramOut,
    ) {
        let Head(role, term, voted_for, commit, first, entries, votes, peers, ..) = head;
        let (term, voted_for) = (Term(*term), NodeId::new(*voted_for));
        let entry = |(term, command): &(u64, Option<String>)| {
            let bytes = command.as_ref().and_then(|text| self.commands.bytes(text));
            Entry { term: Term(*term), payload: bytes.map_or(Payload::Noop, Payload::Command) }
        };
        let log = (0 < *first).then(|| {
            let entries: Vec<Entry> = entries.iter().map(entry).collect();
            (Index(first - 1), Entries::from(entries))
        });
        let end = |(previous, entries): &(Index, Entries)| Index(previous.0 + entries.len() as u64);
        let last = log.as_ref().map_or(node.log().last_index(), end);
        if let Some((previous, _)) = &log {
            own.durable = own.durable.min(*previous);
        }
        own.hear(input, node.current_term(), term);
        let (led, leads) = (matches!(node.role(), Role::Leader(_)), *role == 2);
        let ids = |numbers: &[u8]| numbers.iter().filter_map(|it| NodeId::new(*it)).collect();
        let progress = |(id, next, matches): &(u8, u64, u64)| {
            Some((NodeId::new(*id)?, Index(*next), Index(*matches)))
        };
        let acting = match role {
            0 => Acting::Follower(own.leader),
            1 => Acting::Candidate(ids(votes)),
            _ => Acting::Leader(peers.iter().filter_map(progress).collect()),
        };
        let applied = node.last_applied();
        let (commit_index, last_applied) = (Index(*commit), applied.max(Index(*commit).min(last)));
        let vote = (if on_disk[0] { term } else { Term(0) }, voted_for.filter(|_| on_disk[1]));
        if own.vote != Some(vote) {
            own.vote = Some(vote);
            own.writes.0 += 1;
            let (term, voted_for) = vote;
            let id = WriteId::Vote { term, voted_for };
            out.effect(Effect::Persist(id, Write::Vote { term, voted_for }));
        }
        if let Some((previous, entries)) = log.clone().filter(|_| on_disk[2]) {
            own.writes.0 += 1;
            let id = WriteId::Log { term, index: last };
            out.effect(Effect::Persist(id, Write::Entries { previous, entries }));
        }
        let durable = own.durable;
        node.mirror(Mirror { term, voted_for, log, acting, commit_index, last_applied, durable });
        if led != leads {
            let (stops, begins) = if leads {
                (Timer::Election, Timer::Heartbeat)
            } else {
                (Timer::Heartbeat, Timer::Election)
            };
            out.effect(Effect::Stop(stops));
            out.effect(Effect::Reset(begins));
        }
        if led && !leads {
            own.waiting.drain(..).for_each(|(.., id)| {
                out.effect(Effect::Reply(id, Answer::Unknown));
            });
        }
        if applied < last_applied {
            out.effect(Effect::Apply { first: applied.next(), last: last_applied });
            while let Some((index, term, id)) =
                own.waiting.pop_front_if(|(index, ..)| *index <= last_applied)
            {
                let is_it = node.log().term_at(index) == Some(term);
                let answer = if is_it { Answer::Applied { index } } else { Answer::Unknown };
                out.effect(Effect::Reply(id, answer));
            }
        }
    }
}

impl Memory {
    /// Notes the leader whose request was accepted; a new term has none yet.
    fn hear(&mut self, input: &Input, before: Term, now: Term) {
        if let Input::Receive(Message {
            from, body: Body::AppendEntriesRequest { .. }, term, ..
        }) = input
            && *term == now
        {
            self.leader = Some(*from);
        } else if before < now {
            self.leader = None;
        }
    }
}

/// A write is done: messages that relied on it go out.
fn persisted(own: &mut Memory, node: &Node, write: WriteId, out: &mut dyn ProgramOut) {
    own.writes.1 += 1;
    if let WriteId::Log { index, .. } = write {
        own.durable = own.durable.max(index.min(node.log().last_index()));
    }
    let done = own.writes.1;
    while let Some((_, message, note)) = own.outbox.pop_front_if(|(after, ..)| *after <= done) {
        out.send(message, note);
    }
}

/// Sends the server's messages once what they rely on is on disk. Returns them.
fn tell(
    own: &mut Memory,
    node: &Node,
    event: Event,
    head: Head,
    out: &mut dyn ProgramOut,
) -> Vec<Message> {
    let Head(.., sends, restarts_timer, reply, _) = head;
    if restarts_timer && !matches!(node.role(), Role::Leader(_)) {
        out.effect(Effect::Reset(Timer::Election));
    }
    let mut all: Vec<(Message, Note)> = Vec::new();
    for Sent(to, kind, term, index, of_term, count, commit, text) in sends {
        let Some(to) = NodeId::new(to) else { continue };
        let at = LogPosition { term: Term(of_term), index: Index(index) };
        let body = if kind == 0 {
            Body::RequestVoteRequest { last: at, disrupt: false }
        } else {
            let entries = node.log().entries_from(at.index.next(), count as usize);
            let leader_commit = Index(commit);
            Body::AppendEntriesRequest { previous: at, entries, leader_commit, round: Round::NONE }
        };
        all.push((Message { from: node.id(), to, term: Term(term), body }, text.into()));
    }
    if let (Some((is_yes, text)), Some(asked)) = (reply, event.asked) {
        let body = match event.handler {
            "requestVote" => Body::RequestVoteResponse { granted: is_yes },
            _ => {
                let previous = Index(asked.before);
                let conflict = Conflict { term: None, first: Index(asked.before.max(1)) };
                let refused = Verdict::Refused { previous, conflict };
                let agreed = Verdict::Success { match_index: Index(asked.last) };
                let verdict = if is_yes { agreed } else { refused };
                Body::AppendEntriesResponse { verdict, round: asked.round }
            }
        };
        let message = Message { from: node.id(), to: asked.from, term: node.current_term(), body };
        all.push((message, format!("{text},{}", asked.text).into()));
    }
    let sent = all.iter().map(|(message, _)| message.clone()).collect();
    for (message, note) in all {
        if own.writes.1 == own.writes.0 {
            out.send(message, note);
        } else {
            own.outbox.push_back((own.writes.0, message, note));
        }
    }
    sent
}
