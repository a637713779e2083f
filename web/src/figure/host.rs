//! The conversation with the page around an embedded playground.
//!
//! Invariant: this frame says who it is and nothing else to whoever has it. All else goes through
//! the port that the window around it hands over, and no other window can.

use crate::ports::{self, Listener};
use gloo_timers::callback::Timeout;
use js_sys::Reflect;
use serde::Serialize;
use view_figure::TaskView;
use view_figure::events::{HostEvent, HostReporter, HostSubject};
use view_figure::queries::{HostRequest, State};
use view_player::panel::{Header, NoticeView};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, MessagePort};

/// The protocol that this page speaks.
const VERSION: u32 = 1;
/// The minimum time between two reports of a playing run, in milliseconds.
const PAUSE_MS: f64 = 100.0;

/// The message with which a frame announces itself. The page around it replies with the same, and a port.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Greeting {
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
    /// The port for the conversation, and the progress to continue from; that is empty in a new figure.
    Connected(MessagePort, String),
    /// A query.
    Query(HostRequest),
}

/// The page around this one.
pub(crate) struct Host {
    port: Option<MessagePort>,
    reporter: HostReporter,
    /// The task that was reported last.
    task: TaskView,
    /// The progress that was reported last.
    progress: String,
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
            let field = |name: &str| Reflect::get(&event.data(), &name.into()).unwrap_or_default();
            let is_from_parent = from == parent.clone().map(JsValue::from);
            if field("raftPlayground") == VERSION
                && is_from_parent
                && let Ok(port) = event.ports().get(0).dyn_into::<MessagePort>()
            {
                let progress = field("progress").as_string().unwrap_or_default();
                met.emit(FromHost::Connected(port, progress));
            }
        };
        let greeted = Listener::new(ports::window().into(), "message", on_message);
        let greeting = serde_wasm_bindgen::to_value(&Greeting { raft_playground: VERSION });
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
            progress: String::new(),
            height: 0.0,
            reported_at: 0.0,
            on_message: hears,
            _handshake: greeted,
        }
    }

    /// Accepts a port, and reports that the run is ready. If it continues that of another frame, the events of its
    /// moment are not repeated.
    pub(crate) fn connect(&mut self, port: MessagePort, subject: HostSubject<'_>, continues: bool) {
        let end = subject
            .player
            .clip_window()
            .map_or(0.0, |window| view_figure::queries::ms(window.to()));
        self.accept(port, Header::of(subject.player).title, end);
        if continues {
            self.reporter = HostReporter::continuing(subject);
        }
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
        self.progress.clear();

        self.post(&HostEvent::Ready { title, end });
        if self.height > 0.0 {
            self.post(&HostEvent::Resize { height: self.height });
        }
    }

    /// Reports the new events, and first the reader's progress, so that a listener can move the element.
    pub(crate) fn send_events(
        &mut self,
        subject: HostSubject<'_>,
        task: TaskView,
        notice: Option<&NoticeView>,
        progress: String,
    ) {
        if task != self.task {
            self.post(&task);
            self.task = task;
        }

        let now = js_sys::Date::now();
        let is_early = now - self.reported_at < PAUSE_MS && self.reported_at <= now;
        let can_wait = subject.player.is_moving() && is_early && !self.reporter.has_news(subject);
        if self.port.is_none() || can_wait {
            return;
        }
        self.reported_at = now;

        if progress != self.progress {
            self.progress.clone_from(&progress);
            self.post(&HostEvent::Progress { progress });
        }
        for event in self.reporter.take_events(subject, notice) {
            self.post(&event);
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

    /// Answers a query to open a run that this screen cannot show. If the run is valid, the conversation ends, and
    /// the next screen greets the host anew.
    pub(crate) fn open_other_screen(&mut self, query: &HostRequest, validity: Result<(), String>) {
        // That greeting can cancel open queries, so the answer must arrive first.
        const ANSWER_MS: u32 = 50;

        if self.port.is_none() {
            return;
        }
        if let Err(why) = validity {
            return self.answer(query.id, Err(&why));
        }

        if self.task != TaskView::default() {
            self.post(&TaskView::default());
        }
        self.answer(query.id, Ok(None));
        self.post(&HostEvent::Leave);
        self.disconnect();

        let address = format!("#{}", fragment_of(&query.argument));
        Timeout::new(ANSWER_MS, move || drop(ports::window().location().replace(&address)))
            .forget();
    }

    fn disconnect(&mut self) {
        if let Some(port) = self.port.take() {
            port.set_onmessage(None);
        }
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
        self.disconnect();
    }
}

/// The fragment of a run that the host has given as a scenario's text, a fragment or a whole link.
pub(crate) fn fragment_of(run: &str) -> String {
    if run.trim().contains('\n') {
        return format!("scenario/{}", String::from(js_sys::encode_uri_component(run)));
    }
    run.split_once('#').map_or(run, |(_, fragment)| fragment).trim().to_owned()
}
