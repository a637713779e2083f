//! The search for a run that breaks: one thread for each processor.

use crate::{ports, rest};
use js_sys::Reflect;
use view::finder::{Finder, News, Task};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Url, Worker};

/// The first message to a thread.
const BEGINNING: &str = include_str!("../finder.js");
/// The most threads.
const MOST: u32 = 8;
/// The number of threads that may take the place of one that died.
const MOST_REPLACED: u32 = 8;

/// The threads of a search. They end when it is dropped.
pub(crate) struct Threads {
    workers: Vec<Worker>,
    task: Task,
    /// The number of threads started so far, from which each has its seed.
    started: u32,
    /// The address of [`BEGINNING`], which is in this program: a page in one file has no other.
    beginning: String,
    hears: Closure<dyn FnMut(MessageEvent)>,
    fails: Closure<dyn FnMut(Event)>,
}

impl Threads {
    /// Starts a search. `hear` gets the news of each thread with the time since now, and `fail` is
    /// called when a thread dies.
    pub(crate) fn start(
        task: Task,
        hear: impl Fn(News, f64) + 'static,
        fail: impl Fn() + 'static,
    ) -> Self {
        let began = js_sys::Date::now();
        let hears = Closure::new(move |event: MessageEvent| {
            if let Ok(news) = serde_wasm_bindgen::from_value(event.data()) {
                hear(news, js_sys::Date::now() - began);
            }
        });
        let fails = Closure::new(move |event: Event| {
            event.prevent_default();
            fail();
        });
        let beginning = ports::address_of(BEGINNING, "text/javascript").unwrap_or_default();
        let mut threads = Self { workers: Vec::new(), task, started: 0, beginning, hears, fails };
        (0..ports::processors().clamp(1, MOST)).for_each(|_| threads.add());
        threads
    }

    /// Starts one more thread in the place of one that died, unless all die.
    pub(crate) fn replace(&mut self) {
        if self.started < MOST + MOST_REPLACED {
            self.add();
        }
    }

    fn add(&mut self) {
        self.started += 1;
        let task = Task { seed: self.started, ..self.task.clone() };
        // Without threads there is no search. In a page from a disk only a classic script may begin
        // one from such an address; it imports the program as a module.
        let worker = Worker::new(&self.beginning);
        let (Ok(worker), Ok(task)) = (worker, serde_wasm_bindgen::to_value(&task)) else { return };
        worker.set_onmessage(Some(self.hears.as_ref().unchecked_ref()));
        worker.set_onerror(Some(self.fails.as_ref().unchecked_ref()));
        let begin = js_sys::Object::new();
        let program = ports::program();
        for (name, value) in [
            ("js", JsValue::from(program)),
            ("module", wasm_bindgen::module()),
            (rest::REST, rest::module()),
            ("task", task),
        ] {
            drop(Reflect::set(&begin, &name.into(), &value));
        }
        drop(worker.post_message(&begin));
        self.workers.push(worker);
    }
}

impl Drop for Threads {
    fn drop(&mut self) {
        self.workers.iter().for_each(Worker::terminate);
        drop(Url::revoke_object_url(&self.beginning));
    }
}

/// Searches until the page ends this thread, if this is a thread of a search. True if it is one.
pub(crate) fn run() -> bool {
    let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() else { return false };
    crate::own::work(&scope);
    let task = Reflect::get(&scope, &"task".into()).ok();
    let task: Option<Task> = task.and_then(|task| serde_wasm_bindgen::from_value(task).ok());
    let Some(mut finder) = task.as_ref().and_then(Finder::new) else { return true };
    loop {
        let news = serde_wasm_bindgen::to_value(&finder.advance());
        if news.is_ok_and(|news| scope.post_message(&news).is_err()) {
            return true;
        }
    }
}
