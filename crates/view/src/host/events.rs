//! Events that an embedded playground reports to the page around it.

use crate::host::queries::ms;
use crate::panel::NoticeView;
use crate::state::store::Store;
use playback::messages::headline;
use serde::Serialize;
use sim::{Record, Time};

/// An event for the page around.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub enum HostEvent {
    /// The playground answers queries, and shows the requested moment.
    Ready {
        /// The title of the run; empty without one.
        title: String,
        /// The end of the time line, in milliseconds.
        end: f64,
    },
    /// The moment moved, or it began or ceased to play.
    Time {
        /// In milliseconds.
        time: f64,
        /// The number of the last record.
        record: u64,
        /// True if the run is playing.
        playing: bool,
    },
    /// The link changed, because of an action or another moment.
    Link {
        /// Behind the `#` of an address.
        link: String,
    },
    /// Something happened that is worth telling.
    Record {
        /// The time in milliseconds.
        time: f64,
        /// The number of the record.
        record: u64,
        /// The event in one sentence of the page's language.
        #[serde(rename = "says")]
        text: String,
    },
    /// A property was violated.
    Violation {
        /// The time in milliseconds.
        time: f64,
        /// The number of the record that violated it.
        record: u64,
        /// The property's id.
        property: &'static str,
    },
    /// The height changed.
    Resize {
        /// In pixels of the page.
        height: f64,
    },
    /// Something could not be done, or not be shown as it was asked for.
    Error {
        /// The message in one sentence of the page's language.
        #[serde(rename = "says")]
        message: String,
    },
}

/// The state that was reported last.
#[derive(Clone, Debug, Default)]
pub struct HostReporter {
    time: Option<(Time, u64, bool)>,
    link: String,
    record: Option<u64>,
    violation_record: Option<u64>,
    error: Option<String>,
}

impl HostReporter {
    /// The events since the last call.
    #[must_use]
    pub fn take_events(&mut self, store: &Store, notice: Option<&NoticeView>) -> Vec<HostEvent> {
        let mut events = Vec::new();
        if store.embed_error().is_none() {
            self.push_run_events(store, &mut events);
        }
        let error = notice.filter(|it| it.is_error).map(|it| it.text.clone());
        if self.error != error {
            events.extend(error.clone().map(|text| HostEvent::Error { message: text }));
            self.error = error;
        }
        events
    }

    fn push_run_events(&mut self, store: &Store, events: &mut Vec<HostEvent>) {
        let last = store.timeline().world().record();
        let now = store.timeline().now();
        let number = store.timeline().record();
        let playing = store.is_moving();
        if self.time.replace((now, number, playing)) != Some((now, number, playing)) {
            events.push(HostEvent::Time { time: ms(now), record: number, playing });
        }
        if let Some(embedded) = &store.embedded
            && embedded.link != self.link
        {
            self.link.clone_from(&embedded.link);
            events.push(HostEvent::Link { link: self.link.clone() });
        }
        self.push_records(store, events);
        let record = (!last.consequences.violations.is_empty()).then_some(last.number);
        if record.is_some() && self.violation_record != record {
            events.extend(last.consequences.violations.iter().map(|violation| {
                HostEvent::Violation {
                    time: ms(last.time),
                    record: last.number,
                    property: violation.property.id(),
                }
            }));
        }
        self.violation_record = record;
    }

    /// Adds the records since the last call, in order. After a step back only the last one.
    fn push_records(&mut self, store: &Store, events: &mut Vec<HostEvent>) {
        let here = store.timeline().record();
        let reported = self.record.filter(|reported| *reported <= here);
        let is_new = |record: &&Record| reported.is_none_or(|reported| reported < record.number);
        let max = if reported.is_some() { usize::MAX } else { 1 };
        let mut new: Vec<&Record> =
            store.timeline().recent().rev().take_while(is_new).take(max).collect();
        new.reverse();
        events.extend(new.into_iter().map(|record| HostEvent::Record {
            time: ms(record.time),
            record: record.number,
            text: headline(store.timeline(), record, store.language),
        }));
        self.record = Some(here);
    }
}
