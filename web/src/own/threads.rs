//! The engine for somebody's code, and the threads that try it (`web/own`).

use js_sys::Reflect;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::DedicatedWorkerGlobalScope;
use workshop::{Job, Msg, Work};

#[wasm_bindgen]
extern "C" {
    type Scripts;

    #[wasm_bindgen(catch, js_name = loadOwn)]
    async fn load_own() -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method)]
    fn work(
        this: &Scripts,
        module: JsValue,
        rest: JsValue,
        job: JsValue,
        searches: bool,
        hear: &JsValue,
    );
    #[wasm_bindgen(method)]
    fn stop(this: &Scripts);
    #[wasm_bindgen(method)]
    fn caret(this: &Scripts, line: u32, edits: bool);
    #[wasm_bindgen(method)]
    fn wire(this: &Scripts);
}

/// The loaded engine. Its threads end when it is dropped.
pub(crate) struct Engine {
    scripts: Scripts,
    hears: Closure<dyn FnMut(JsValue)>,
}

impl Engine {
    /// Loads it. `hear` gets the messages of threads.
    pub(super) async fn load(hear: impl Fn(Msg) + 'static) -> Option<Self> {
        let scripts = load_own().await.ok()?.unchecked_into();
        let hears = Closure::new(move |news: JsValue| {
            hear(match news.as_string() {
                Some(word) if word == "silent" => Msg::Silence,
                _ => serde_wasm_bindgen::from_value(news).map_or(Msg::NoThread, Msg::Hear),
            });
        });
        Some(Self { scripts, hears })
    }

    /// Ends all threads, and starts one for each job.
    pub(super) fn work(&self, jobs: &[Job]) {
        self.scripts.stop();
        for job in jobs {
            let (searches, job) =
                (matches!(job.work, Work::Search(_)), serde_wasm_bindgen::to_value(job));
            let (module, rest) = (wasm_bindgen::module(), crate::rest::module());
            self.scripts.work(module, rest, job.unwrap_or_default(), searches, self.hears.as_ref());
        }
    }

    /// Draws the line from a server to the code that answers for it.
    pub(super) fn draw_wire(&self) {
        self.scripts.wire();
    }

    /// Scrolls to a line; with `edits` the caret goes there.
    pub(super) fn show_line(&self, line: u32, edits: bool) {
        self.scripts.caret(line, edits);
    }
}

impl Drop for Engine {
    fn drop(&mut self) {
        self.scripts.stop();
    }
}

/// Carries out the job of this thread, if it has one.
#[inline(never)]
pub(crate) fn work(scope: &DedicatedWorkerGlobalScope) {
    let job = Reflect::get(scope, &"job".into()).unwrap_or_default();
    if let Ok(job) = serde_wasm_bindgen::from_value::<Job>(job) {
        job.run(&mut |news| {
            serde_wasm_bindgen::to_value(&news).is_ok_and(|it| scope.post_message(&it).is_ok())
        });
    }
}
