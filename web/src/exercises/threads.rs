//! The engine for user code, and the threads that try it (`web/own`).

use super::editor::Contents;
use crate::workers::{Pool, Sandbox, WorkerEvent};
use std::rc::Rc;
use view_exercises::{Job, Msg, Work};
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};

/// The longest time for one run, which the page then plays itself.
const MAX_RUN_MS: u32 = 10_000;

#[wasm_bindgen]
extern "C" {
    type Scripts;

    #[wasm_bindgen(catch, js_name = loadOwn)]
    async fn load_exercises() -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method, getter)]
    fn engine(this: &Scripts) -> JsValue;
    #[wasm_bindgen(method)]
    fn caret(this: &Scripts, line: u32, edits: bool);
    #[wasm_bindgen(method)]
    fn draw(this: &Scripts, contents: JsValue, notify: &JsValue);
}

/// The loaded engine. Its threads end when it is dropped.
pub(crate) struct Engine {
    scripts: Scripts,
    pool: Pool,
    on_event: Rc<dyn Fn(WorkerEvent)>,
    edits: Closure<dyn FnMut(JsValue)>,
}

impl Engine {
    /// Loads it. `on_msg` gets the messages of the threads and the editor.
    pub(super) async fn load(on_msg: impl Fn(Msg) + Clone + 'static) -> Option<Self> {
        let scripts = load_exercises().await.ok()?.unchecked_into();
        let edited = on_msg.clone();
        let edits = Closure::new(move |input: JsValue| {
            edited(match input.as_string() {
                Some(code) => Msg::Type(view_exercises::WHOLE_FILE, code),
                None => Msg::ToggleCell(input.as_f64().unwrap_or_default() as usize),
            });
        });
        let on_event = Rc::new(move |event| {
            on_msg(match event {
                WorkerEvent::Message(message) => {
                    serde_wasm_bindgen::from_value(message).map_or(Msg::NoThread, Msg::Worker)
                }
                WorkerEvent::Silent => Msg::WorkerTimedOut,
                WorkerEvent::Failed => Msg::NoThread,
            });
        });
        Some(Self { scripts, pool: Pool::new(), on_event, edits })
    }

    /// Ends all threads, and starts one for each job.
    pub(super) fn work(&mut self, jobs: &[Job]) {
        self.pool.stop();
        for job in jobs {
            let longest_ms =
                if matches!(job.work, Work::Search(_)) { u32::MAX } else { MAX_RUN_MS };
            let sandbox = Sandbox { engine: self.scripts.engine(), timeout_ms: longest_ms };
            let job = serde_wasm_bindgen::to_value(job).unwrap_or_default();
            self.pool.start(job, Some(sandbox), Rc::clone(&self.on_event));
        }
    }

    /// Updates the editor, and the arrow from a server to the code that answers for it.
    pub(super) fn draw(&self, contents: &Contents<'_>) {
        self.scripts
            .draw(serde_wasm_bindgen::to_value(contents).unwrap_or_default(), self.edits.as_ref());
    }

    /// Scrolls to a line; with `edits` the caret goes there.
    pub(super) fn show_line(&self, line: u32, edits: bool) {
        self.scripts.caret(line, edits);
    }
}

/// Carries out a job in a worker.
pub(crate) fn work(job: JsValue, send: &dyn Fn(JsValue) -> bool) {
    if let Ok(job) = serde_wasm_bindgen::from_value::<Job>(job) {
        job.run(&mut |message| serde_wasm_bindgen::to_value(&message).is_ok_and(send));
    }
}
