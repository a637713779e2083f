//! The conversation with the page around an embedded playground.
//!
//! Invariant: this frame says who it is and nothing else to whoever has it. All else goes through
//! the port that the window around it hands over, and no other window can.

use crate::ports::{self, Listener};
use gloo_timers::callback::Timeout;
use serde::{Deserialize, Serialize};
use view::TaskView;
use view::events::{HostEvent, HostReporter};
use view::panel::Chrome;
use view::queries::{HostRequest, State};
use view::store::Store;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, MessagePort};

/// The protocol that this page speaks.
const VERSION: u32 = 1;
/// The minimum time between two reports of a playing run, in milliseconds.
const PAUSE_MS: f64 = 100.0;

/// The two words with which a frame and the page around it meet.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Handshake {
    raft_playground: u32,
}

#[derive(Serialize)]
struct Answer<'a> {
    id: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<State>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'a str>,
}

/// A message from the page around this one.
pub(crate) enum FromHost {
    /// The port for the conversation.
    Connected(MessagePort),
    /// A query.
    Query(HostRequest),
}

/// The page around this one.
pub(crate) struct Host {
    port: Option<MessagePort>,
    reporter: HostReporter,
    /// The task that was reported last.
    task: TaskView,
    height: f64,
    reported_at: f64,
    on_message: Closure<dyn FnMut(MessageEvent)>,
    _handshake: Listener,
}

impl Host {
    /// Announces the playground. The window that answers with a port controls it.
    pub(crate) fn new(notify: yew::Callback<FromHost>) -> Self {
        let around = ports::window().parent().ok().flatten();
        let met = notify.clone();
        let parent = around.clone();
        let on_message = move |event: web_sys::Event| {
            let Ok(event) = event.dyn_into::<MessageEvent>() else { return };
            let from = event.source().map(JsValue::from);
            let greeting: Result<Handshake, _> = serde_wasm_bindgen::from_value(event.data());
            let is_greeting = greeting.is_ok_and(|it| it.raft_playground == VERSION);
            let port = event.ports().get(0).dyn_into::<MessagePort>();
            if let (true, true, Ok(port)) =
                (is_greeting, from == parent.clone().map(JsValue::from), port)
            {
                met.emit(FromHost::Connected(port));
            }
        };
        let greeted = Listener::new(ports::window().into(), "message", on_message);
        let greeting = serde_wasm_bindgen::to_value(&Handshake { raft_playground: VERSION });
        if let (Some(around), Ok(greeting)) = (around, greeting) {
            // Nothing is said here that not everyone may know.
            drop(around.post_message(&greeting, "*"));
        }
        let hears = Closure::new(move |event: MessageEvent| {
            // Other messages than queries are ignored.
            if let Ok(content) = serde_wasm_bindgen::from_value::<HostRequest>(event.data()) {
                notify.emit(FromHost::Query(content));
            }
        });
        let reporter = HostReporter::default();
        Self {
            port: None,
            reporter,
            task: TaskView::default(),
            height: 0.0,
            reported_at: 0.0,
            on_message: hears,
            _handshake: greeted,
        }
    }

    /// Accepts a port, and reports the run.
    pub(crate) fn connect(&mut self, port: MessagePort, store: &Store, chrome: &Chrome) {
        let end = chrome.embed.as_ref().map_or(0.0, |embed| view::queries::ms(embed.to));
        self.accept(port, chrome.header.title.clone(), end);
        self.send_events(store, chrome);
    }

    /// Accepts a port, and reports why there is no run.
    pub(crate) fn connect_without_run(&mut self, port: MessagePort, why: &str) {
        self.accept(port, String::new(), 0.0);
        self.post(&HostEvent::Error { message: why.to_owned() });
    }

    /// Replaces any earlier port, and reports that the player is ready.
    fn accept(&mut self, port: MessagePort, title: String, end: f64) {
        port.set_onmessage(Some(self.on_message.as_ref().unchecked_ref()));
        if let Some(old) = self.port.replace(port) {
            old.close();
        }
        self.reporter = HostReporter::default();
        self.task = TaskView::default();

        self.post(&HostEvent::Ready { title, end });
        if self.height > 0.0 {
            self.post(&HostEvent::Resize { height: self.height });
        }
    }

    /// Reports the new events.
    pub(crate) fn send_events(&mut self, store: &Store, chrome: &Chrome) {
        let task = TaskView::of(store).unwrap_or_default();
        if task != self.task {
            self.post(&task);
            self.task = task;
        }

        let now = js_sys::Date::now();
        let is_early = now - self.reported_at < PAUSE_MS && self.reported_at <= now;
        if self.port.is_none() || store.is_moving() && is_early {
            return;
        }
        self.reported_at = now;
        for events in self.reporter.take_events(store, chrome.notice.as_ref()) {
            self.post(&events);
        }
    }

    /// Reports the current height, if it changed.
    pub(crate) fn report_height(&mut self, height: f64) {
        if height != self.height {
            self.height = height;
            self.post(&HostEvent::Resize { height });
        }
    }

    /// Sends the answer to a query.
    pub(crate) fn answer(&self, id: u32, text: Result<Option<State>, &str>) {
        let (value, error) = match text {
            Ok(value) => (value, None),
            Err(error) => (None, Some(error)),
        };
        self.post(&Answer { id, value, error });
    }

    /// Accepts a query to open a run that this screen cannot show. The next screen greets the host anew.
    pub(crate) fn open_other_screen(&self, query: &HostRequest) {
        // That greeting cancels open queries, so the answer must arrive first.
        const ANSWER_MS: u32 = 50;

        self.answer(query.id, Ok(None));
        let address = format!("#{}", fragment_of(&query.argument));
        Timeout::new(ANSWER_MS, move || drop(ports::window().location().replace(&address)))
            .forget();
    }

    fn post(&self, what: &impl Serialize) {
        // A port that was closed hears nothing, and a value made of numbers and texts is one that can
        // be said.
        if let (Some(port), Ok(value)) = (&self.port, serde_wasm_bindgen::to_value(what)) {
            drop(port.post_message(&value));
        }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        if let Some(port) = &self.port {
            port.set_onmessage(None);
        }
    }
}

/// The fragment of a run that the host has given as a scenario's text, a fragment or a whole link.
pub(crate) fn fragment_of(run: &str) -> String {
    if run.trim().contains('\n') {
        return format!("scenario/{}", String::from(js_sys::encode_uri_component(run)));
    }
    run.split_once('#').map_or(run, |(_, fragment)| fragment).trim().to_owned()
}
