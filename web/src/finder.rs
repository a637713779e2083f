//! The searches of the page: the random one has a worker for each processor, and the exhaustive one has one.

use crate::workers::{self, Pool};
use std::rc::Rc;
use view::finder::{Finder, News, Task};
use view::internal::{SearchMsg, SearchTask};
use wasm_bindgen::JsValue;

/// The most workers of one search, including those that replace one that died.
const MOST_STARTED: u32 = 16;

/// The workers of a search. They end when it is dropped.
pub(crate) struct Threads {
    pool: Pool,
    task: Task,
    /// The number of workers started so far, from which each has its seed.
    started: u32,
    hear: Rc<dyn Fn(workers::News)>,
}

impl Threads {
    /// Starts a search. `hear` gets the news of each worker with the time since now, and `fail` is called when
    /// a worker dies.
    pub(crate) fn start(
        task: Task,
        hear: impl Fn(News, f64) + 'static,
        fail: impl Fn() + 'static,
    ) -> Self {
        let began = js_sys::Date::now();
        let hear = Rc::new(move |news| match news {
            workers::News::Message(news) => {
                if let Ok(news) = serde_wasm_bindgen::from_value(news) {
                    hear(news, js_sys::Date::now() - began);
                }
            }
            workers::News::Silent | workers::News::Failed => fail(),
        });
        let mut threads = Self { pool: Pool::new(), task, started: 0, hear };
        (0..workers::count()).for_each(|_| threads.add());
        threads
    }

    /// Starts one more worker, unless all die.
    pub(crate) fn add(&mut self) {
        if self.started < MOST_STARTED {
            self.started += 1;
            let task =
                serde_wasm_bindgen::to_value(&Task { seed: self.started, ..self.task.clone() });
            self.pool.start(task.unwrap_or_default(), None, Rc::clone(&self.hear));
        }
    }
}

/// Starts an exhaustive search, which ends when the pool is dropped.
pub(crate) fn search_exhaustively(task: &SearchTask, tell: impl Fn(SearchMsg) + 'static) -> Pool {
    let (mut pool, began) = (Pool::new(), js_sys::Date::now());
    let hear = move |news| {
        let news = if let workers::News::Message(it) = news {
            serde_wasm_bindgen::from_value(it).ok()
        } else {
            None
        };
        tell(
            news.map_or(SearchMsg::Stop, |it| SearchMsg::Progress(it, js_sys::Date::now() - began)),
        );
    };
    pool.start(serde_wasm_bindgen::to_value(task).unwrap_or_default(), None, Rc::new(hear));
    pool
}

/// Searches until the page ends this worker.
pub(crate) fn work(task: JsValue, send: &dyn Fn(JsValue) -> bool) {
    if let Ok(task) = serde_wasm_bindgen::from_value::<SearchTask>(task.clone()) {
        task.run(&mut |news| send(serde_wasm_bindgen::to_value(&news).unwrap_or_default()));
        // Without an answer, the page would wait for ever.
        send(JsValue::NULL);
        return;
    }
    let task: Option<Task> = serde_wasm_bindgen::from_value(task).ok();
    if let Some(mut finder) = task.as_ref().and_then(Finder::new) {
        while send(serde_wasm_bindgen::to_value(&finder.advance()).unwrap_or_default()) {}
    }
}
