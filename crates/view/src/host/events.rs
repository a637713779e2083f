//! Events that an embedded playground reports to the page around it.

use crate::host::queries::ms;
use crate::panel::NoticeView;
use crate::state::store::Store;
use playback::messages::headline;
use serde::Serialize;
use sim::{Mark, MarkKind, Record, Time};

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
    /// The reader's progress changed.
    Progress {
        /// The text with which another frame continues from here. Only the player reads it.
        progress: String,
    },
    /// The run that was just opened needs another screen, which greets the page anew. Later queries get no answer.
    Leave,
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
    violations: Option<Position>,
    error: Option<String>,
}

/// A moment of an embed, as far as its violations depend on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Position {
    /// The revision at which the run was opened, which tells runs apart.
    run: u64,
    laps: usize,
    /// The number of violations up to the moment.
    passed: usize,
}

impl Position {
    fn of(store: &Store) -> Self {
        let (run, laps) =
            store.embedded.as_ref().map_or((0, 0), |it| (it.opened.revision, it.laps));
        Self { run, laps, passed: violations_through(store, store.timeline().record()) }
    }
}

fn violations_through(store: &Store, record: u64) -> usize {
    store.playback.history().marks_of(MarkKind::Violation, record).0
}

impl HostReporter {
    /// A reporter that continues another frame's report, so it does not repeat the record and the violations here.
    #[must_use]
    pub fn continuing(store: &Store) -> Self {
        let record = Some(store.timeline().record());
        Self { record, violations: Some(Position::of(store)), ..Self::default() }
    }

    /// True if more than the moment has changed since the last report, so that the next one must not wait.
    #[must_use]
    pub fn has_news(&self, store: &Store) -> bool {
        let was_playing = self.time.is_some_and(|(.., playing)| playing);
        let has_other_link = store.embedded.as_ref().is_some_and(|it| it.link != self.link);
        let has_passed_violation = self.violations != Some(Position::of(store));
        was_playing != store.is_moving() || has_other_link || has_passed_violation
    }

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
        self.push_violations(store, events);
    }

    /// Adds the violations that were played or passed since the last call. A new run has those of its shown record.
    fn push_violations(&mut self, store: &Store, events: &mut Vec<HostEvent>) {
        let position = Position::of(store);
        let old = self.violations.replace(position).filter(|old| old.run == position.run);
        let numbers = match (old, &store.embedded) {
            // A loop has just returned to its start.
            (Some(old), Some(embedded)) if old.laps != position.laps => {
                old.passed..violations_through(store, embedded.lap_end)
            }
            (Some(old), _) => old.passed..position.passed,
            (None, _) => {
                let shown = store.timeline().world().record().consequences.violations.len();
                position.passed.saturating_sub(shown)..position.passed
            }
        };

        let history = store.playback.history();
        for marker in numbers.filter_map(|number| history.mark_of(MarkKind::Violation, number)) {
            if let Mark::Violation(property) = marker.mark {
                let time = ms(marker.time);
                events.push(HostEvent::Violation {
                    time,
                    record: marker.record,
                    property: property.id(),
                });
            }
        }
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
