//! The trials of a study, with a worker for each processor.

use crate::dispatch::Dispatch;
use crate::workers::{self, Pool, WorkerEvent};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{TrialTask, TrialsMsg};
use wasm_bindgen::JsValue;

/// Starts the workers, which end when the pool is dropped.
pub(super) fn start(task: &TrialTask, dispatch: &Dispatch<Msg>) -> Pool {
    let dispatch = dispatch.clone();
    let on_event: Rc<dyn Fn(WorkerEvent)> = Rc::new(move |event| {
        let batch = match event {
            WorkerEvent::Message(batch) => serde_wasm_bindgen::from_value(batch).ok(),
            WorkerEvent::Silent | WorkerEvent::Failed => None,
        };
        dispatch.emit(Msg::Trials(batch.map_or(TrialsMsg::Failed, TrialsMsg::Played)));
    });

    let mut pool = Pool::new();
    let count = workers::count() as usize;
    for worker in 0..count {
        let share = serde_wasm_bindgen::to_value(&task.share(worker, count));
        pool.start(share.unwrap_or_default(), None, Rc::clone(&on_event));
    }
    pool
}

/// Plays a share of the trials. False if the task is of another kind.
pub(crate) fn work(task: JsValue, send: &dyn Fn(JsValue) -> bool) -> bool {
    let Ok(task) = serde_wasm_bindgen::from_value::<TrialTask>(task) else { return false };
    if !task.run(&mut |batch| send(serde_wasm_bindgen::to_value(&batch).unwrap_or_default())) {
        // Without an answer, the page would wait for ever.
        send(JsValue::NULL);
    }
    true
}
