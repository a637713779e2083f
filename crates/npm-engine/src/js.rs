//! The JavaScript binding: the class `Playground`.
//!
//! Invariant: no listener is called while the playground is borrowed, so a listener may call any method.

use crate::Options;
use crate::playground::{Playground, StopReason};
use js_sys::{Function, Object, Reflect};
use json_types::ClusterState;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const EVENTS: &str = r#"
/** Maps each event name to the type of its listener's argument. */
export interface PlaygroundEvents {
    /** Fires for each record that `act`, `step` or `runUntil` produces. */
    record: RunRecord;
    /** Fires when properties are violated. `runUntil` stops at that record. */
    violation: Broken[];
    /** Fires when the current branch changes. */
    branch: BranchInfo;
}

export interface Playground {
    /** Adds a listener, and returns a function that removes it. */
    on<E extends keyof PlaygroundEvents>(event: E, listener: (detail: PlaygroundEvents[E]) => void): () => void;
}
"#;

/// Declares types of [`json_types`] in TypeScript. That crate has declarations of its own, but the linker
/// drops them, because nothing else in their object file is used.
macro_rules! declare {
    ($($type:ident)*) => {
        $(const _: () = {
            #[wasm_bindgen(typescript_custom_section)]
            const TYPE: &str = <json_types::$type as tsify::Tsify>::DECL;
        };)*
    };
}

declare! {
    PropertyViolation ClusterState Conclusion EntryState LogState MessageState SentMessage RequestState RunRecord
    ServerState ServerSummary ClientReply LogChange
}

/// An event to which a program can listen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Event {
    Record,
    Violation,
    Branch,
}

impl Event {
    const ALL: [(&str, Self); 3] =
        [("record", Self::Record), ("violation", Self::Violation), ("branch", Self::Branch)];

    fn named(name: &str) -> Result<Self, JsError> {
        let found = Self::ALL.into_iter().find(|(known, _)| *known == name);
        found.map(|(_, event)| event).ok_or_else(|| {
            js_error(format!("expected an event of record, violation and branch, found \"{name}\""))
        })
    }
}

struct Listener {
    number: u32,
    event: Event,
    function: Function,
}

/// The listeners, shared with the functions that remove them.
#[derive(Clone, Default)]
struct Listeners(Rc<RefCell<Vec<Listener>>>);

impl Listeners {
    fn has(&self, event: Event) -> bool {
        self.0.borrow().iter().any(|listener| listener.event == event)
    }

    /// Calls all listeners. The first exception is rethrown after the last of them.
    fn emit<T: Serialize>(&self, event: Event, detail: &T) -> Result<(), JsValue> {
        if !self.has(event) {
            return Ok(());
        }

        let detail = to_js(detail)?;
        // A listener may add or remove listeners, so the list is copied.
        let functions: Vec<Function> = {
            let all = self.0.borrow();
            let matching = all.iter().filter(|listener| listener.event == event);
            matching.map(|listener| listener.function.clone()).collect()
        };

        let mut thrown = None;
        for function in functions {
            let result = function.call1(&JsValue::UNDEFINED, &detail);
            thrown = thrown.or(result.err());
        }
        thrown.map_or(Ok(()), Err)
    }
}

/// A simulated Raft cluster. The same seed, settings and actions give the same run on every platform.
#[wasm_bindgen(js_name = Playground)]
pub struct JsPlayground {
    playground: RefCell<Playground>,
    listeners: Listeners,
    next_listener: Cell<u32>,
}

fn js_error(why: String) -> JsError {
    JsError::new(&why)
}

fn to_js<T: Serialize + ?Sized>(value: &T) -> Result<JsValue, JsError> {
    let serializer = Serializer::new().serialize_maps_as_objects(true);
    value.serialize(&serializer).map_err(|error| js_error(error.to_string()))
}

fn field(object: &JsValue, name: &str) -> Result<JsValue, JsError> {
    Reflect::get(object, &name.into()).map_err(|_| js_error(format!("expected a field {name}")))
}

/// Defines the key `__proto__` in each store that has it. An ordinary assignment would change the object's
/// prototype instead.
fn define_proto_keys(state: &ClusterState, value: &JsValue) -> Result<(), JsError> {
    const NAME: &str = "__proto__";

    for (server, position) in state.servers.iter().zip(0..) {
        let Some(text) = server.store.get(NAME) else { continue };
        let servers = field(value, "servers")?;
        let server = field(&servers, &i32::to_string(&position))?;
        let store = field(&server, "store")?;

        let descriptor = Object::new();
        for (name, setting) in [
            ("value", JsValue::from(text.as_str())),
            ("enumerable", JsValue::TRUE),
            ("writable", JsValue::TRUE),
            ("configurable", JsValue::TRUE),
        ] {
            // Setting a property of a new object cannot fail.
            drop(Reflect::set(&descriptor, &name.into(), &setting));
        }
        Object::define_property(store.unchecked_ref::<Object>(), &NAME.into(), &descriptor);
    }
    Ok(())
}

/// Parses the options. An unknown field is an error, so that a misspelt one is not silently ignored.
fn options(given: &JsValue) -> Result<Options, JsError> {
    if given.is_undefined() || given.is_null() {
        return Ok(Options::default());
    }
    if !given.is_object() {
        return Err(js_error("expected options as an object".into()));
    }

    let names = Object::keys(given.unchecked_ref::<Object>())
        .into_iter()
        .filter_map(|name| name.as_string());
    for name in names {
        if !Options::FIELDS.contains(&name.as_str()) {
            let known = Options::FIELDS.join(", ");
            return Err(js_error(format!("expected options of {known}, found \"{name}\"")));
        }
    }
    serde_wasm_bindgen::from_value(given.clone())
        .map_err(|error| js_error(format!("options: {error}")))
}

#[wasm_bindgen(js_class = Playground)]
impl JsPlayground {
    /// Opens a scenario, a share link, a lesson or a new cluster. Throws an `Error` if the options are invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_optional_param_type = "Options")] options: JsValue,
    ) -> Result<Self, JsError> {
        let playground = Playground::new(&self::options(&options)?).map_err(js_error)?;
        let playground = RefCell::new(playground);
        let listeners = Listeners::default();
        Ok(Self { playground, listeners, next_listener: Cell::new(0) })
    }

    /// Performs an action in scenario syntax, such as `crash S1` or `put x 1`. Acting after a seek back starts a
    /// new branch. Throws an `Error`, and changes nothing, if the text is invalid or the action is impossible now.
    #[wasm_bindgen(unchecked_return_type = "RunRecord")]
    pub fn act(&self, text: &str) -> Result<JsValue, JsValue> {
        let branch = self.branch();
        let record = self.playground.borrow_mut().act(text).map_err(js_error)?;
        let result = to_js(&record)?;

        if branch != self.branch() {
            self.emit_branch()?;
        }
        self.emit_record()?;
        Ok(result)
    }

    /// Runs the next event and returns its record, or `undefined` if no event is pending. Throws an `Error`
    /// at the limit of waiting messages.
    #[wasm_bindgen(unchecked_return_type = "RunRecord | undefined")]
    pub fn step(&self) -> Result<JsValue, JsValue> {
        let Some(record) = self.playground.borrow_mut().step().map_err(js_error)? else {
            return Ok(JsValue::UNDEFINED);
        };
        let result = to_js(&record)?;
        self.emit_record()?;
        Ok(result)
    }

    /// Runs until `time` in milliseconds, until the condition `fact` holds, such as `S1 is leader`, or until a
    /// property is violated. Returns true if `fact` holds or, without `fact`, if `time` was reached. Throws an
    /// `Error` for an invalid argument, or at the limit of records or of waiting messages.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&self, time: f64, fact: Option<String>) -> Result<bool, JsValue> {
        // Listeners must see the state after each record.
        let has_listeners =
            self.listeners.has(Event::Record) || self.listeners.has(Event::Violation);
        let batch = if has_listeners { 1 } else { Playground::MAX_RECORDS };
        let mut remaining = Playground::MAX_RECORDS;

        loop {
            let before = self.playground.borrow().number();
            let reached = self.playground.borrow_mut().run_until(time, fact.as_deref(), batch);
            let reached = reached.map_err(js_error)?;
            if before < self.playground.borrow().number() {
                self.emit_record()?;
            }

            match reached {
                StopReason::Fact => return Ok(true),
                StopReason::Time => return Ok(fact.is_none()),
                StopReason::Violation => {
                    let Some(fact) = &fact else { return Ok(false) };
                    return Ok(self.holds(fact)?);
                }
                // The batch has ended before any condition held.
                StopReason::RecordLimit if batch < remaining => remaining -= batch,
                StopReason::RecordLimit => {
                    let max = Playground::MAX_RECORDS;
                    return Err(js_error(format!("given up after {max} records")).into());
                }
            }
        }
    }

    /// Seeks forward or back to a time in milliseconds.
    pub fn seek(&self, time: f64) -> Result<(), JsError> {
        self.playground.borrow_mut().seek(time).map_err(js_error)
    }

    /// The current time in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn time(&self) -> f64 {
        self.playground.borrow().time()
    }

    /// The latest time that the current branch has reached, in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn end(&self) -> f64 {
        self.playground.borrow().end()
    }

    /// The title of the scenario or lesson.
    #[wasm_bindgen(getter)]
    pub fn title(&self) -> Option<String> {
        self.playground.borrow().title().map(str::to_owned)
    }

    /// True if the share link came from another engine version, and its replay differs from the original run.
    #[wasm_bindgen(getter)]
    pub fn differs(&self) -> bool {
        self.playground.borrow().differs()
    }

    /// The current state of the cluster.
    #[wasm_bindgen(unchecked_return_type = "ClusterState")]
    pub fn state(&self) -> Result<JsValue, JsError> {
        let state = self.playground.borrow().state();
        let value = to_js(&state)?;
        define_proto_keys(&state, &value)?;
        Ok(value)
    }

    /// True if a condition holds now. Uses the syntax of a scenario's `expect` lines, such as `S1 is leader`, `S2 has x = 1`,
    /// `all logs equal`.
    pub fn holds(&self, fact: &str) -> Result<bool, JsError> {
        self.playground.borrow().holds(fact).map_err(js_error)
    }

    /// Returns up to 10,000 records between two times in milliseconds. The default range is the whole branch.
    #[wasm_bindgen(unchecked_return_type = "RunRecord[]")]
    pub fn records(&self, from: Option<f64>, until: Option<f64>) -> Result<JsValue, JsError> {
        let playground = self.playground.borrow();
        let from = from.unwrap_or(0.0);
        let until = until.unwrap_or(playground.end());
        to_js(&playground.records(from, until).map_err(js_error)?)
    }

    /// All branches of the run.
    #[wasm_bindgen(unchecked_return_type = "BranchInfo[]")]
    pub fn branches(&self) -> Result<JsValue, JsError> {
        to_js(&self.playground.borrow().branches())
    }

    /// Switches to the branch with this id.
    #[wasm_bindgen(js_name = switchTo)]
    pub fn switch_to(&self, branch: u32) -> Result<(), JsValue> {
        self.playground.borrow_mut().switch(branch).map_err(js_error)?;
        self.emit_branch()
    }

    /// Returns the share link to the current moment, as the part of a URL after `#`. Throws an `Error` if the
    /// run does not fit in a link.
    pub fn link(&self) -> Result<String, JsError> {
        self.playground.borrow().link().map_err(js_error)
    }

    /// Returns the run as scenario text, including all actions so far.
    pub fn scenario(&self) -> String {
        self.playground.borrow().scenario()
    }

    /// Plays the whole scenario, and returns the result of each expectation.
    #[wasm_bindgen(unchecked_return_type = "Expectation[]")]
    pub fn check(&self) -> Result<JsValue, JsError> {
        to_js(&self.playground.borrow().check())
    }

    /// Adds a listener, and returns a function that removes it.
    #[wasm_bindgen(skip_typescript)]
    pub fn on(&self, event: &str, listener: Function) -> Result<Function, JsError> {
        let event = Event::named(event)?;
        let number = self.next_listener.get();
        self.next_listener.set(number.wrapping_add(1));
        self.listeners.0.borrow_mut().push(Listener { number, event, function: listener });

        let all = self.listeners.clone();
        let unsubscribe = move || all.0.borrow_mut().retain(|listener| listener.number != number);
        Ok(Closure::<dyn Fn()>::new(unsubscribe).into_js_value().unchecked_into())
    }

    /// Frees the cluster's memory. The object cannot be used afterwards.
    pub fn dispose(self) {}
}

impl JsPlayground {
    /// The id of the current branch.
    fn branch(&self) -> usize {
        self.playground.borrow().current()
    }

    /// Notifies the listeners of the last record, and of its violations.
    fn emit_record(&self) -> Result<(), JsValue> {
        if self.listeners.has(Event::Record) {
            let record = self.playground.borrow().last();
            self.listeners.emit(Event::Record, &record)?;
        }

        if self.listeners.has(Event::Violation) {
            let violations = self.playground.borrow().last().violations;
            if !violations.is_empty() {
                self.listeners.emit(Event::Violation, &violations)?;
            }
        }
        Ok(())
    }

    /// Notifies the listeners of the current branch.
    fn emit_branch(&self) -> Result<(), JsValue> {
        let branches = self.playground.borrow().branches();
        let current = branches.into_iter().find(|branch| branch.current);
        let Some(current) = current else { return Ok(()) };
        self.listeners.emit(Event::Branch, &current)
    }
}
