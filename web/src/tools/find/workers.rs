//! The random search, with a worker for each processor.

use crate::dispatch::Dispatch;
use crate::workers::{self, Pool};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use view::finder::{FindTask, Finder};
use view::msg::Msg;
use view::tools::FindMsg;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

/// The most workers of one search, including those that replace one that died.
const MAX_STARTED: u32 = 16;

/// The workers of a search. They end when it is dropped.
pub(super) struct Search {
    pool: RefCell<Pool>,
    task: FindTask,
    /// The number of workers started so far, from which each has its seed.
    started: Cell<u32>,
    start_ms: f64,
    dispatch: Dispatch<Msg>,
}

impl Search {
    pub(super) fn start(task: FindTask, dispatch: &Dispatch<Msg>) -> Rc<Self> {
        let pool = RefCell::new(Pool::new());
        let dispatch = dispatch.clone();
        let search = Rc::new(Self {
            pool,
            task,
            started: Cell::new(0),
            start_ms: js_sys::Date::now(),
            dispatch,
        });
        for _ in 0..workers::count() {
            search.add_worker();
        }
        search
    }

    fn add_worker(self: &Rc<Self>) {
        let seed = self.started.get() + 1;
        if MAX_STARTED < seed {
            return;
        }
        self.started.set(seed);
        let task = serde_wasm_bindgen::to_value(&FindTask { seed, ..self.task.clone() });
        let search = Rc::downgrade(self);
        let on_event = move |event| {
            if let Some(search) = search.upgrade() {
                search.receive(event);
            }
        };
        self.pool.borrow_mut().start(task.unwrap_or_default(), None, Rc::new(on_event));
    }

    fn receive(self: Rc<Self>, event: workers::WorkerEvent) {
        match event {
            workers::WorkerEvent::Message(message) => {
                if let Ok(progress) = serde_wasm_bindgen::from_value(message) {
                    let ms = js_sys::Date::now() - self.start_ms;
                    self.dispatch.emit(Msg::Find(FindMsg::Progress(progress, ms)));
                }
            }
            // A worker can fail while the pool is starting it.
            workers::WorkerEvent::Silent | workers::WorkerEvent::Failed => {
                spawn_local(async move { self.add_worker() })
            }
        }
    }
}

/// Searches until the page ends this worker.
pub(crate) fn work(task: JsValue, send: &dyn Fn(JsValue) -> bool) {
    let task: Option<FindTask> = serde_wasm_bindgen::from_value(task).ok();
    if let Some(mut finder) = task.as_ref().and_then(Finder::new) {
        while send(serde_wasm_bindgen::to_value(&finder.advance()).unwrap_or_default()) {}
    }
}
