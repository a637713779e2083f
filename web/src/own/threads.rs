//! The engine for somebody's code, and the threads that try it (`web/own`).

use super::editor::Contents;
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
    fn draw(this: &Scripts, contents: JsValue, notify: &JsValue);
}

/// The loaded engine. Its threads end when it is dropped.
pub(crate) struct Engine {
    scripts: Scripts,
    hears: Closure<dyn FnMut(JsValue)>,
    edits: Closure<dyn FnMut(JsValue)>,
}

impl Engine {
    /// Loads it. `hear` gets the messages of the threads and the editor.
    pub(super) async fn load(hear: impl Fn(Msg) + Clone + 'static) -> Option<Self> {
        let scripts = load_own().await.ok()?.unchecked_into();
        let edited = hear.clone();
        let edits = Closure::new(move |input: JsValue| {
            edited(match input.as_string() {
                Some(code) => Msg::Type(workshop::internal::WHOLE_FILE, code),
                None => Msg::Fold(input.as_f64().unwrap_or_default() as usize),
            });
        });
        let hears = Closure::new(move |news: JsValue| {
            hear(match news.as_string() {
                Some(word) if word == "silent" => Msg::Silence,
                _ => serde_wasm_bindgen::from_value(news).map_or(Msg::NoThread, Msg::Hear),
            });
        });
        Some(Self { scripts, hears, edits })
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
