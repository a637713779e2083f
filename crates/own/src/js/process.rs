//! One server from a start to the next crash, as a value that a keyframe can copy.
//!
//! JavaScript state cannot be copied faithfully: closures and private fields are out of reach. A server
//! is deterministic, though, so its events describe it. Going back in time reads the recorded results;
//! a different event branches off, and replays the journal into a new instance.

use super::engine::Engine;
use super::mistake::Mistake;
use super::report::{Report, printable};
use crate::refused::Refused;
use raft::NodeId;
use sim::Note;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

/// The number of instances of one server that an engine keeps for branches and earlier moments.
const MAX_INSTANCES: usize = 4;
/// The number of recent steps among which a long journal looks for an equal one to share.
const RECENT: usize = 32;

/// An event and its result.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Step {
    handler: &'static str,
    arguments: String,
    /// The report, or the exception with the console output before it.
    pub(crate) result: Result<Report, (Mistake, Vec<Note>)>,
}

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

        let result = machine.run(&journal, &steps, handler, &arguments).map_err(|mistake| {
            let printed = machine.engine.call("__abort", "", "").unwrap_or_default();
            (mistake, printed.lines().map(printable).collect())
        });
        let step = Step { handler, arguments, result };

        // Heartbeats repeat, so an idle server needs one pointer per event.
        let equal = steps
            .iter()
            .skip(RECENT * RECENT)
            .rev()
            .take(RECENT)
            .find(|earlier| ***earlier == step);
        let step = equal.cloned().unwrap_or_else(|| Arc::new(step));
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
    used: u64,
}

/// An engine and its instances, by their slot in the runtime.
pub(crate) struct Machine {
    pub(crate) engine: Engine,
    instances: Vec<Instance>,
    calls: u64,
}

impl Machine {
    pub(crate) fn load(code: &str) -> Result<Self, Mistake> {
        Ok(Self { engine: Engine::load(code)?, instances: Vec::new(), calls: 0 })
    }

    /// Calls a handler in the journal's instance, after replaying the steps that the instance has missed.
    fn run(
        &mut self,
        journal: &Arc<Journal>,
        past: &[Arc<Step>],
        handler: &str,
        arguments: &str,
    ) -> Result<Report, Mistake> {
        let live = self
            .instances
            .iter()
            .position(|instance| instance.journal.as_ptr() == Arc::as_ptr(journal));
        let slot = match live {
            Some(slot) => slot,
            None => self.start(journal)?,
        };
        self.calls += 1;
        let instance = &mut self.instances[slot];

        let call = |handler: &str, arguments: &str| {
            let event = format!(r#"[{slot},"{handler}",[{arguments}]]"#);
            self.engine.call("__event", &event, handler)
        };

        for step in past.iter().skip(instance.position) {
            call(step.handler, &step.arguments)?;
        }

        // The new call counts as a step, even if it throws.
        instance.position = past.len() + 1;
        instance.used = self.calls;

        Report::read(&call(handler, arguments)?).ok_or_else(|| {
            Refused::new(
                "type",
                "The server's state cannot be read. Leave the built-in functions unchanged.".into(),
            )
            .into()
        })
    }

    /// Starts an instance in the slot of one that is no longer needed, or was used least recently.
    fn start(&mut self, journal: &Arc<Journal>) -> Result<usize, Mistake> {
        let server = journal.server;
        let instances =
            || self.instances.iter().enumerate().filter(|(_, instance)| instance.server == server);
        let unused = instances().find(|(_, instance)| instance.journal.strong_count() == 0);
        let oldest = if instances().count() >= MAX_INSTANCES {
            instances().min_by_key(|(_, instance)| instance.used)
        } else {
            None
        };
        let slot = unused.or(oldest).map_or(self.instances.len(), |(slot, _)| slot);

        self.engine.call(
            "__start",
            &format!("[{slot},{},{}]", server.number(), journal.start),
            "",
        )?;

        let instance = Instance { server, journal: Arc::downgrade(journal), position: 0, used: 0 };
        match self.instances.get_mut(slot) {
            Some(old) => *old = instance,
            None => self.instances.push(instance),
        }
        Ok(slot)
    }
}
