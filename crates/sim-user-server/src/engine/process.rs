//! One server from a start to the next crash, as a value that a keyframe can copy.
//!
//! JavaScript state cannot be copied faithfully: closures and private fields are out of reach. A server
//! is deterministic, though, so its events describe it. Going back in time reads the recorded results;
//! a different event branches off, and replays the journal into a new instance.

use super::loader::Engine;
use super::report::{Report, printable};
use super::script_error::ScriptError;
use crate::load_error::LoadError;
use raft::NodeId;
use sim::Annotation;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

/// The number of instances of one server that an engine keeps for branches and earlier moments.
const MAX_INSTANCES: usize = 4;
/// The number of recent steps among which a long journal looks for an equal one to share.
const RECENT: usize = 32;
/// The number of steps after which a journal counts as long.
const MIN_SHARING_LENGTH: usize = 1_024;

/// An event and its result.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Step {
    handler: &'static str,
    arguments: String,
    /// The report, or the exception with the console output before it.
    pub(crate) result: Result<Report, (ScriptError, Vec<Annotation>)>,
}

impl Step {
    /// The console output of the handler.
    pub(crate) fn printed(&self) -> &[Annotation] {
        match &self.result {
            Ok(report) => &report.printed,
            Err((_, printed)) => printed,
        }
    }
}

/// The events of a server since its start.
#[derive(Debug)]
struct Journal {
    server: NodeId,
    /// The size of the cluster and the contents of the disk at the start, as JSON arguments.
    start: String,
    steps: Mutex<Vec<Arc<Step>>>,
}

impl Journal {
    fn steps(&self) -> MutexGuard<'_, Vec<Arc<Step>>> {
        self.steps.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A server after some of the steps in a journal.
#[derive(Clone, Debug)]
pub(crate) struct Process {
    journal: Arc<Journal>,
    position: usize,
}

impl Process {
    pub(crate) fn start(server: NodeId, servers: usize, disk: &str) -> Self {
        let journal =
            Journal { server, start: format!("{servers},{disk}"), steps: Mutex::default() };
        Self { journal: Arc::new(journal), position: 0 }
    }

    /// Calls a handler with these JSON arguments, unless the journal has the result.
    pub(crate) fn step(
        &mut self,
        machine: &mut Machine,
        handler: &'static str,
        arguments: String,
    ) -> Arc<Step> {
        let journal = Arc::clone(&self.journal);
        let mut steps = journal.steps();

        if let Some(known) = steps.get(self.position) {
            if known.handler == handler && known.arguments == arguments {
                self.position += 1;
                return Arc::clone(known);
            }

            // A different event branches off, with a copy of the journal so far.
            let steps = Mutex::new(steps[..self.position].to_vec());
            self.journal =
                Arc::new(Journal { server: journal.server, start: journal.start.clone(), steps });
            return self.step(machine, handler, arguments);
        }

        let result = machine.run(&journal, &steps, handler, &arguments).map_err(|error| {
            let printed = machine.engine.call("__abort", "", "").unwrap_or_default();
            (error, printed.lines().map(printable).collect())
        });
        let step = Step { handler, arguments, result };

        // Heartbeats repeat, so an idle server needs one pointer per event.
        let mut recent = steps.iter().skip(MIN_SHARING_LENGTH).rev().take(RECENT);
        let step = match recent.find(|earlier| earlier.as_ref() == &step) {
            Some(equal) => Arc::clone(equal),
            None => Arc::new(step),
        };

        steps.push(Arc::clone(&step));
        self.position += 1;
        step
    }
}

/// A live server in an engine.
struct Instance {
    server: NodeId,
    journal: Weak<Journal>,
    position: usize,
    /// The number of the machine's last call that used it.
    last_used: u64,
}

/// An engine and its instances, by their slot in the runtime.
pub(crate) struct Machine {
    pub(crate) engine: Engine,
    instances: Vec<Instance>,
    /// The number of calls so far, by which the instances are ordered for eviction.
    calls: u64,
}

impl Machine {
    pub(crate) fn load(code: &str) -> Result<Self, ScriptError> {
        Ok(Self { engine: Engine::load(code)?, instances: Vec::new(), calls: 0 })
    }

    /// Calls a handler in the journal's instance, after replaying the steps that the instance has missed.
    fn run(
        &mut self,
        journal: &Arc<Journal>,
        past: &[Arc<Step>],
        handler: &str,
        arguments: &str,
    ) -> Result<Report, ScriptError> {
        let live = self
            .instances
            .iter()
            .position(|instance| instance.journal.as_ptr() == Arc::as_ptr(journal));
        let slot = match live {
            Some(slot) => slot,
            None => self.start(journal)?,
        };
        self.calls += 1;

        for step in past.iter().skip(self.instances[slot].position) {
            self.call_handler(slot, step.handler, &step.arguments)?;
        }

        // The new call counts as a step, even if it throws.
        let instance = &mut self.instances[slot];
        instance.position = past.len() + 1;
        instance.last_used = self.calls;

        let text = self.call_handler(slot, handler, arguments)?;
        Report::read(&text).ok_or_else(|| {
            let message =
                "The server's state cannot be read. Leave the built-in functions unchanged.";
            LoadError::new("type", message.into()).into()
        })
    }

    /// Calls a handler of the instance in this slot, and returns the text of its report.
    fn call_handler(
        &self,
        slot: usize,
        handler: &str,
        arguments: &str,
    ) -> Result<String, ScriptError> {
        let event = format!(r#"[{slot},"{handler}",[{arguments}]]"#);
        self.engine.call("__event", &event, handler)
    }

    /// The slot of a server's instance that is no longer needed; at the limit, that of the least recently used one.
    fn reusable_slot(&self, server: NodeId) -> Option<usize> {
        let slots = (0..self.instances.len()).filter(|slot| self.instances[*slot].server == server);
        if let Some(unused) =
            slots.clone().find(|slot| self.instances[*slot].journal.strong_count() == 0)
        {
            return Some(unused);
        }

        if slots.clone().count() < MAX_INSTANCES {
            return None;
        }
        slots.min_by_key(|slot| self.instances[*slot].last_used)
    }

    /// Starts an instance for a journal, and returns its slot.
    fn start(&mut self, journal: &Arc<Journal>) -> Result<usize, ScriptError> {
        let server = journal.server;
        let slot = self.reusable_slot(server).unwrap_or(self.instances.len());
        let arguments = format!("[{slot},{},{}]", server.number(), journal.start);
        self.engine.call("__start", &arguments, "")?;

        let instance =
            Instance { server, journal: Arc::downgrade(journal), position: 0, last_used: 0 };
        match self.instances.get_mut(slot) {
            Some(old) => *old = instance,
            None => self.instances.push(instance),
        }
        Ok(slot)
    }
}
