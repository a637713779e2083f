//! The parts of the page that are downloaded on demand, and the notice that is shown meanwhile.

use crate::ports;
use js_sys::{Array, Reflect};
use scenario::{has_lessons, install_language, install_lessons, is_installed, text};
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use view_player::words::Language;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::prelude::*;
use yew::{AppHandle, Renderer};

// `web/start/loader.js` defines these.
#[wasm_bindgen]
extern "C" {
    fn download(name: &str) -> js_sys::Promise;

    /// The contents of a download's files, if all have arrived.
    pub(crate) fn downloaded(name: &str) -> Option<Array>;

    /// True if the reader has asked for nothing to be downloaded in advance.
    #[wasm_bindgen(js_name = savesData)]
    pub(crate) fn saves_data() -> bool;
}

/// The reason why a download is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    Network,
    /// The host has another build now.
    Outdated,
}

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for Failure {
    /// The files have arrived by then, so they do not fit this program.
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        Self::Outdated
    }
}

/// Downloads the files of this name, unless they are there.
pub(crate) async fn fetch(name: &str) -> Result<(), Failure> {
    let failure = |error: JsValue| {
        let is_outdated = Reflect::get(&error, &"isOutdated".into()).is_ok_and(|it| it.is_truthy());
        if is_outdated { Failure::Outdated } else { Failure::Network }
    };
    JsFuture::from(download(name)).await.map(drop).map_err(failure)
}

/// Starts a download without waiting for it. A failure shows when it is needed.
pub(crate) fn prefetch(name: &'static str) {
    spawn_local(async move { _ = fetch(name).await });
}

/// Downloads the lessons, unless they are there.
pub(crate) async fn lessons() -> Result<(), Failure> {
    fetch("lessons").await?;
    let install =
        || downloaded("lessons").and_then(|it| it.get(0).as_string()).is_some_and(install_lessons);
    if has_lessons() || install() { Ok(()) } else { Err(Failure::Outdated) }
}

/// The language, if its texts have arrived; otherwise English.
pub(crate) fn usable(language: Language) -> Language {
    let texts = || {
        downloaded(language.code()).and_then(|it| it.get(0).as_string().zip(it.get(1).as_string()))
    };
    let is_usable = is_installed(language)
        || texts().is_some_and(|(texts, scenarios)| install_language(language, texts, scenarios));
    if is_usable { language } else { Language::ENGLISH }
}

/// Downloads the texts of a language.
pub(crate) async fn fetch_language(language: Language) -> Result<(), Failure> {
    fetch(language.code()).await?;
    if usable(language) == language { Ok(()) } else { Err(Failure::Outdated) }
}

/// The reader's language, whose texts the loader has fetched; English if that failed.
pub(crate) fn language() -> Language {
    usable(ports::language())
}

thread_local! {
    /// The download of the language that was chosen last.
    static LANGUAGE: RefCell<Option<Request>> = const { RefCell::new(None) };
}

/// Calls `then` once the texts of a language are there.
pub(crate) fn with_language(language: Language, then: impl Fn() + 'static) {
    LANGUAGE.take();
    if usable(language) == language {
        return then();
    }
    let done = move |has_arrived: bool| {
        LANGUAGE.take();
        if has_arrived {
            then();
        }
    };
    LANGUAGE.set(Request::new(move || fetch_language(language), done));
}

type Load = Rc<dyn Fn() -> Pin<Box<dyn Future<Output = Result<(), Failure>>>>>;

/// A download for which the user waits. Its notice disappears when it is dropped.
pub(crate) struct Request {
    element: Element,
    notice: Option<AppHandle<Notice>>,
}

impl Request {
    /// Runs `load`, and again at each Retry. `done` gets true after a success, and false after Cancel.
    pub(crate) fn new<F: Future<Output = Result<(), Failure>> + 'static>(
        load: impl Fn() -> F + 'static,
        done: impl Fn(bool) + 'static,
    ) -> Option<Self> {
        Self::show(Props { load: Rc::new(move || Box::pin(load())), done: done.into() })
    }

    fn show(props: Props) -> Option<Self> {
        let element = ports::document().create_element("div").ok()?;
        ports::document().body()?.append_child(&element).ok()?;
        let notice = Some(Renderer::with_root_and_props(element.clone(), props).render());
        Some(Self { element, notice })
    }
}

impl Drop for Request {
    fn drop(&mut self) {
        if let Some(notice) = self.notice.take() {
            notice.destroy();
        }
        self.element.remove();
    }
}

#[derive(Properties)]
struct Props {
    load: Load,
    done: Callback<bool>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.done == other.done
    }
}

enum Msg {
    Start,
    Ended(Result<(), Failure>),
}

struct Notice {
    failure: Option<Failure>,
}

impl Component for Notice {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Start);
        Self { failure: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Start => {
                self.failure = None;
                let loading = (ctx.props().load)();
                let link = ctx.link().clone();
                spawn_local(async move { link.send_message(Msg::Ended(loading.await)) });
            }
            Msg::Ended(Ok(())) => ctx.props().done.emit(true),
            Msg::Ended(Err(failure)) => self.failure = Some(failure),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let code = ports::document().document_element().and_then(|it| it.get_attribute("lang"));
        let language = code.and_then(|it| Language::from_code(&it)).unwrap_or_default();
        let (text, label, onclick) = match self.failure {
            None => {
                return html! {
                    <p class="download is-waiting" role="status">
                        { text!(language, "download-waiting") }
                    </p>
                };
            }
            Some(Failure::Network) => (
                text!(language, "download-failed"),
                text!(language, "download-retry"),
                ctx.link().callback(|_| Msg::Start),
            ),
            Some(Failure::Outdated) => (
                text!(language, "download-outdated"),
                text!(language, "download-reload"),
                Callback::from(|_| drop(ports::window().location().reload())),
            ),
        };
        html! {
            <div class="download" role="alert">
                <span>{ text }</span>
                <button class="primary" {onclick}>{ label }</button>
                <button onclick={ctx.props().done.reform(|_| false)}>
                    { text!(language, "download-cancel") }
                </button>
            </div>
        }
    }
}
