//! The pool of web workers in which searches and user servers run.

use crate::{downloads, ports};
use gloo_timers::callback::Interval;
use js_sys::{Object, Reflect};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Url, Worker};

/// The script with which a worker starts. It is in the program, because a page in one file has no other.
const BOOTSTRAP: &str = include_str!("../thread.js");
/// The most workers that run at once.
const MAX_WORKERS: u32 = 8;
/// The time after which a watched worker that is within one call is ended: some array methods count no steps.
const SILENCE_MS: u32 = 1_500;
const WATCHDOG_MS: u32 = 100;

/// The number of workers that a search uses.
pub(crate) fn count() -> u32 {
    ports::processors().clamp(1, MAX_WORKERS)
}

/// An event of a worker.
pub(crate) enum WorkerEvent {
    Message(JsValue),
    /// The watchdog has ended the worker.
    Silent,
    /// The worker could not start, or has died.
    Failed,
}

/// The JavaScript engine for a user's server. A worker that has one is watched.
pub(crate) struct Sandbox {
    /// The engine's script and module, as `thread.js` takes them.
    pub(crate) engine: JsValue,
    /// The longest time for the whole task, in milliseconds.
    pub(crate) timeout_ms: u32,
}

/// Running workers. They end when the pool is dropped.
pub(crate) struct Pool {
    bootstrap: String,
    threads: Vec<Rc<Thread>>,
}

struct Thread {
    worker: Worker,
    on_event: Rc<dyn Fn(WorkerEvent)>,
    /// The time since the last message; none before the first.
    silent_ms: Cell<Option<u32>>,
    /// The handlers, which refer to this thread until it ends.
    handlers: RefCell<Option<Handlers>>,
}

type Handlers = (Closure<dyn FnMut(Event)>, Option<Interval>);

impl Pool {
    pub(crate) fn new() -> Self {
        let bootstrap = ports::address_of(BOOTSTRAP, "text/javascript").unwrap_or_default();
        Self { bootstrap, threads: Vec::new() }
    }

    /// Starts a worker for a task.
    pub(crate) fn start(
        &mut self,
        task: JsValue,
        sandbox: Option<Sandbox>,
        on_event: Rc<dyn Fn(WorkerEvent)>,
    ) {
        // In a page from a disk only a classic script may start from such an address.
        let Ok(worker) = Worker::new(&self.bootstrap) else { return on_event(WorkerEvent::Failed) };
        let thread = Rc::new(Thread {
            worker,
            on_event,
            silent_ms: Cell::new(None),
            handlers: RefCell::new(None),
        });
        let receiver = Rc::clone(&thread);
        let on_event = Closure::<dyn FnMut(Event)>::new(move |event| receiver.receive(&event));
        thread.worker.set_onmessage(Some(on_event.as_ref().unchecked_ref()));
        thread.worker.set_onerror(Some(on_event.as_ref().unchecked_ref()));
        let watchdog = sandbox.as_ref().map(|it| Rc::clone(&thread).watch(it.timeout_ms));
        thread.handlers.replace(Some((on_event, watchdog)));
        let message = Object::new();
        let code = if sandbox.is_some() { "exercises" } else { "tools" };
        for (name, value) in [
            ("js", ports::program().into()),
            ("module", wasm_bindgen::module()),
            ("parts", downloads::downloaded(code).unwrap_or_default().into()),
            ("task", task),
            ("engine", sandbox.map(|it| it.engine).unwrap_or_default()),
        ] {
            drop(Reflect::set(&message, &name.into(), &value));
        }
        if thread.worker.post_message(&message).is_err() {
            thread.fail(WorkerEvent::Failed);
        }
        self.threads.push(thread);
    }

    /// Ends all workers.
    pub(crate) fn stop(&mut self) {
        for thread in self.threads.drain(..) {
            thread.end();
        }
    }
}

impl Drop for Pool {
    fn drop(&mut self) {
        self.stop();
        drop(Url::revoke_object_url(&self.bootstrap));
    }
}

impl Thread {
    fn receive(&self, event: &Event) {
        event.prevent_default();
        let Some(data) = event.dyn_ref().map(MessageEvent::data) else {
            return self.fail(WorkerEvent::Failed);
        };
        self.silent_ms.set(Some(0));
        match data.as_string().as_deref() {
            Some("failed") => self.fail(WorkerEvent::Failed),
            Some("done") => self.end(),
            Some("beat") => {}
            Some(_) | None => (self.on_event)(WorkerEvent::Message(data)),
        }
    }

    /// Time is counted in looks, not by the clock: while the page itself is busy it hears nothing.
    fn watch(self: Rc<Self>, longest_ms: u32) -> Interval {
        let mut spent: u32 = 0;
        Interval::new(WATCHDOG_MS, move || {
            let Some(silent) = self.silent_ms.get().map(|it| it + WATCHDOG_MS) else { return };
            self.silent_ms.set(Some(silent));
            spent = spent.saturating_add(WATCHDOG_MS);
            if SILENCE_MS <= silent || longest_ms < spent {
                self.fail(WorkerEvent::Silent);
            }
        })
    }

    fn fail(&self, event: WorkerEvent) {
        self.end();
        (self.on_event)(event);
    }

    fn end(&self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
        self.handlers.take();
    }
}

/// A function that carries out a task. It sends its messages through the second argument, until that returns false.
pub(crate) type Work = fn(JsValue, &dyn Fn(JsValue) -> bool);

/// The inside of a worker.
pub(crate) struct Scope(DedicatedWorkerGlobalScope);

impl Scope {
    /// The worker in which the program runs, if it does.
    pub(crate) fn current() -> Option<Self> {
        js_sys::global().dyn_into().ok().map(Self)
    }

    /// True if the task is about a user's server.
    pub(crate) fn has_engine(&self) -> bool {
        self.get("hasEngine").is_truthy()
    }

    /// Carries out the task, and tells the page that it has ended. Without `work` it has failed.
    pub(crate) fn run(&self, work: Option<Work>) {
        let send = |message: JsValue| self.0.post_message(&message).is_ok();
        if let Some(work) = work {
            work(self.get("task"), &send);
        }
        send(if work.is_some() { "done" } else { "failed" }.into());
    }

    fn get(&self, name: &str) -> JsValue {
        Reflect::get(&self.0, &name.into()).unwrap_or_default()
    }
}
