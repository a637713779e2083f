//! The search that answers a question about a moment, in one worker.

use crate::dispatch::Dispatch;
use crate::workers::{Pool, WorkerEvent};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{SearchMsg, SearchTask};
use wasm_bindgen::JsValue;

/// Starts a search, which ends when the pool is dropped.
pub(super) fn start(task: &SearchTask, dispatch: &Dispatch<Msg>) -> Pool {
    let mut pool = Pool::new();
    let start_ms = js_sys::Date::now();
    let dispatch = dispatch.clone();
    let on_event = move |event| {
        let progress = match event {
            WorkerEvent::Message(it) => serde_wasm_bindgen::from_value(it).ok(),
            WorkerEvent::Silent | WorkerEvent::Failed => None,
        };
        let ms = js_sys::Date::now() - start_ms;
        dispatch
            .emit(Msg::Search(progress.map_or(SearchMsg::Stop, |it| SearchMsg::Progress(it, ms))));
    };
    pool.start(serde_wasm_bindgen::to_value(task).unwrap_or_default(), None, Rc::new(on_event));
    pool
}

/// Searches until the page ends this worker. False if the task is of another kind.
pub(crate) fn work(task: JsValue, send: &dyn Fn(JsValue) -> bool) -> bool {
    let Ok(task) = serde_wasm_bindgen::from_value::<SearchTask>(task) else { return false };
    task.run(&mut |progress| send(serde_wasm_bindgen::to_value(&progress).unwrap_or_default()));
    // Without an answer, the page would wait for ever.
    send(JsValue::NULL);
    true
}
