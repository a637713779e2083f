//! The host: it passes events to a user server, and applies the results to the simulation.

use super::compare::Comparison;
use super::difference::Difference;
use super::event::Event;
use super::memory::Memory;
use super::wire::Commands;
use crate::engine::loader::Definition;
use crate::engine::process::{Machine, Process};
use crate::engine::script_error::ScriptError;
use crate::engine::source::{line_with, normalized};
use crate::load_error::LoadError;
use raft::{Answer, Effect, Input, Node, NodeSet, Request, Role, Timer};
use sim::{Deviation, Program, ProgramError, ProgramOut, UserServers};
use std::cell::RefCell;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A user server.
#[derive(Debug)]
pub struct UserServer {
    code: Mutex<String>,
    pub(crate) definition: Definition,
    commands: Commands,
    mode: Mode,
    findings: Mutex<Findings>,
}

/// The work that the host does besides running a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    Plain,
    /// Compares each event with Raft, and puts the first difference into the record.
    Compared,
    /// Collects all [`Findings`] for the judge.
    Judged,
}

/// The details that a record has no room for.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    pub(crate) differences: Vec<Difference>,
    pub(crate) error: Option<ScriptError>,
}

thread_local! {
    /// The engines of this thread. A program is never freed, so its address identifies it.
    static MACHINES: RefCell<Vec<(*const UserServer, Machine)>> = const { RefCell::new(Vec::new()) };
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl UserServer {
    /// Loads a server. It is kept as long as the process runs, so that settings stay plain values.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn load(code: &str) -> Result<&'static Self, LoadError> {
        Self::read(code, Mode::Compared).map_err(|error| error.error)
    }

    /// Loads a server whose events are not compared with the built-in Raft. A search needs only the result.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn load_blind(code: &str) -> Result<&'static Self, LoadError> {
        Self::read(code, Mode::Plain).map_err(|error| error.error)
    }

    /// Loads a server, and keeps its engine for this thread.
    pub(crate) fn read(code: &str, mode: Mode) -> Result<&'static Self, ScriptError> {
        let code = normalized(code);
        let machine = Machine::load(&code)?;
        let definition = machine.engine.definition;
        let commands = Commands::default();

        let server =
            Self { code: code.into(), definition, commands, mode, findings: Mutex::default() };
        let server = &*Box::leak(Box::new(server));

        MACHINES.with_borrow_mut(|machines| machines.push((server, machine)));
        Ok(server)
    }

    /// Returns the setting that makes these servers run the program.
    #[must_use]
    pub const fn on_servers(&'static self, servers: NodeSet) -> UserServers {
        UserServers { program: self, servers }
    }

    /// Frees its engine in this thread. A run that continues loads it again.
    pub fn unload(&self) {
        MACHINES.with_borrow_mut(|machines| {
            machines.retain(|(server, _)| !std::ptr::eq(*server, self))
        });
    }

    /// Frees everything but the struct itself. No run can continue afterwards.
    pub(crate) fn close(&self) {
        self.unload();
        self.commands.clear();
        *locked(&self.code) = String::new();
    }

    /// Runs `work` on this thread's engine, which is loaded first if necessary.
    pub(crate) fn with_machine<T>(
        &self,
        work: impl FnOnce(&mut Machine) -> T,
    ) -> Result<T, ScriptError> {
        MACHINES.with_borrow_mut(|machines| {
            if let Some((_, machine)) =
                machines.iter_mut().rfind(|(server, _)| std::ptr::eq(*server, self))
            {
                return Ok(work(machine));
            }

            let mut machine = Machine::load(&locked(&self.code))?;
            let result = work(&mut machine);
            machines.push((self, machine));
            Ok(result)
        })
    }

    /// The findings since the last call.
    pub(crate) fn take_findings(&self) -> Findings {
        std::mem::take(&mut locked(&self.findings))
    }
}

impl Program for UserServer {
    fn step(
        &self,
        memory: &mut sim::ProgramState,
        node: &mut Node,
        input: Input,
        note: Option<&str>,
        out: &mut dyn ProgramOut,
    ) {
        // The memory is taken out, so that it is changed in place unless a keyframe shares it.
        let shared = memory.take().and_then(|any| any.downcast::<Memory>().ok());
        let mut shared = shared.unwrap_or_default();
        let state = Arc::make_mut(&mut shared);

        // At the first step after a start, the node holds what the disk has.
        if state.vote.is_none() {
            state.vote = Some((node.current_term(), node.voted_for()));
            state.durable = node.log().last_index();
        }

        self.dispatch(state, node, input, note, out);
        *memory = Some(shared);
    }

    fn after_crash(&self, memory: &sim::ProgramState, lost_writes: usize) -> sim::ProgramState {
        let state = memory.as_ref()?.downcast_ref::<Memory>()?;
        let extras =
            state.extras.after_crash(state.writes_requested.saturating_sub(lost_writes as u64));
        Some(Arc::new(Memory { extras, ..Memory::default() }))
    }

    fn needs_atomic_writes(&self) -> bool {
        self.definition.has_extras
    }
}

impl UserServer {
    /// Calls the user's handler for an input, if it has one in the server's role.
    fn dispatch(
        &self,
        memory: &mut Memory,
        node: &mut Node,
        input: Input,
        note: Option<&str>,
        out: &mut dyn ProgramOut,
    ) {
        if memory.has_stopped {
            return;
        }

        let leads = matches!(node.role(), Role::Leader(_));
        match input {
            Input::Persisted(write) => memory.persisted(node, write, out),
            Input::Timeout(Timer::Election) => {
                if !leads {
                    let event = Event::of("electionTimeout", String::new());
                    self.handle(memory, node, &input, event, out);
                }
            }
            Input::Timeout(Timer::Heartbeat) => {
                if leads {
                    out.effect(Effect::Reset(Timer::Heartbeat));
                    let event = Event::of("heartbeat", String::new());
                    self.handle(memory, node, &input, event, out);
                }
            }
            Input::Receive(ref message) => {
                let text = self.commands.message(message, note);
                if let Some(event) = text.and_then(|text| Event::received(message, text)) {
                    self.handle(memory, node, &input, event, out);
                }
            }
            Input::Client(request) => self.serve(memory, node, request, out),
            Input::ClientBatch(requests) => {
                for request in requests {
                    self.serve(memory, node, request, out);
                }
            }
            Input::Read(id, _) | Input::Change(id, _) => {
                out.effect(Effect::Reply(id, Answer::Refused));
            }
            Input::Transfer(_)
            | Input::Compact
            | Input::SetConfig(_)
            | Input::SnapshotTaken(..) => {}
        }
    }

    /// Passes a client's command to a leader. Other servers redirect the client.
    fn serve(
        &self,
        memory: &mut Memory,
        node: &mut Node,
        request: Request,
        out: &mut dyn ProgramOut,
    ) {
        if !matches!(node.role(), Role::Leader(_)) {
            let leader =
                if matches!(node.role(), Role::Follower(_)) { memory.leader } else { None };
            return out.effect(Effect::Reply(request.id, Answer::NotLeader { leader }));
        }

        let arguments = self.commands.quoted(&request.command);
        let id = request.id;
        let before = node.log().last_index();
        memory.waiting.push_back((before.next(), node.current_term(), id));
        self.handle(memory, node, &Input::Client(request), Event::of("command", arguments), out);

        // A command that the handler did not append would never be answered, unless the server has stepped down and
        // answered all requests.
        let is_still_waiting = memory.waiting.back().is_some_and(|(.., last)| *last == id);
        if node.log().last_index() <= before && is_still_waiting {
            memory.waiting.pop_back();
            out.effect(Effect::Reply(id, Answer::Refused));
        }
    }

    /// Runs one handler, applies its effects, and compares them with Raft.
    fn handle(
        &self,
        memory: &mut Memory,
        node: &mut Node,
        input: &Input,
        mut event: Event,
        out: &mut dyn ProgramOut,
    ) {
        let handler = event.handler;
        let on_disk = self.definition.on_disk;

        // The comparison needs the state before the event.
        let before = match self.mode {
            Mode::Plain => None,
            Mode::Compared | Mode::Judged => Some((node.clone(), event.request_term())),
        };

        let process = memory.process.get_or_insert_with(|| {
            let disk = memory.extras.image(node, &self.commands);
            Process::start(node.id(), node.config().voters.len(), &disk)
        });
        let arguments = std::mem::take(&mut event.arguments);
        let step = match self.with_machine(|machine| process.step(machine, handler, arguments)) {
            Ok(step) => step,
            Err(error) => return self.stop(memory, handler, &error, out),
        };

        for line in step.printed() {
            out.print(Arc::clone(line));
        }
        let report = match &step.result {
            Ok(report) => report,
            Err((error, _)) => return self.stop(memory, handler, error, out),
        };

        let is_first = memory.last.is_none();
        memory.last = Some(Arc::clone(&step));
        memory.record_leader(input, node.current_term(), report.term);
        let log = memory.persist(report, on_disk, &self.commands, out);
        memory.external_state(node, report, log, out);
        memory.send_all(node, &event, report, out);

        let Some((before, request_term)) = &before else { return };
        memory.received.record(node, input, *request_term);
        let comparison = Comparison {
            handler,
            input,
            before,
            after: node,
            report,
            received: &memory.received,
            on_disk,
            // The first event reads the user's own fields from the disk, and those may include the commit index.
            is_restored: is_first && self.definition.has_extras,
        };
        self.record_differences(&comparison, out);
    }

    /// Keeps all differences of an event for the judge, or else puts the first one into its record.
    fn record_differences(&self, comparison: &Comparison<'_>, out: &mut dyn ProgramOut) {
        let differences = comparison.differences();
        if self.mode == Mode::Judged {
            let mut findings = locked(&self.findings);
            findings.differences.extend(differences);
            findings.differences.extend(comparison.omissions());
        } else if let Some(&Difference { handler, part, rule, fired, .. }) = differences.first() {
            let line = line_with(&locked(&self.code), &format!("{handler}(")).unwrap_or(0);
            out.deviate(Deviation {
                part: part.name(),
                rule,
                fired,
                handler: handler.to_owned(),
                line,
            });
        }
    }

    /// Stops a server after an exception.
    fn stop(
        &self,
        memory: &mut Memory,
        handler: &str,
        error: &ScriptError,
        out: &mut dyn ProgramOut,
    ) {
        memory.has_stopped = true;
        out.effect(Effect::Stop(Timer::Election));
        out.effect(Effect::Stop(Timer::Heartbeat));

        let LoadError { kind, line, message: text } = error.error.clone();
        let text = text.replace(char::is_control, " ");
        out.fail(ProgramError { handler: handler.to_owned(), line, kind, message: text });
        if self.mode == Mode::Judged {
            locked(&self.findings).error = Some(error.clone());
        }
    }
}
