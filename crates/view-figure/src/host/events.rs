//! Events that an embedded playground reports to the page around it.

use crate::frame::state::Frame;
use crate::host::queries::ms;
use playback::messages::headline;
use serde::Serialize;
use sim::{Mark, MarkKind, Record, Time};
use view_player::Player;
use view_player::panel::NoticeView;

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

/// The run about which a host is told.
#[derive(Clone, Copy)]
pub struct HostSubject<'a> {
    /// The player that shows it.
    pub player: &'a Player,
    /// The fragment that opens its moment.
    pub(crate) link: &'a str,
    /// The player's revision when the run was opened.
    pub(crate) opened_revision: u64,
}

impl<'a> HostSubject<'a> {
    /// The run of a figure.
    #[must_use]
    pub fn of(frame: &'a Frame, player: &'a Player) -> Self {
        Self { player, link: &frame.link, opened_revision: frame.opened.revision }
    }
}

impl Position {
    fn of(subject: HostSubject<'_>) -> Self {
        let player = subject.player;
        let laps = player.clip.as_ref().map_or(0, |clip| clip.laps);
        Self {
            run: subject.opened_revision,
            laps,
            passed: violations_through(player, player.timeline().record()),
        }
    }
}

fn violations_through(player: &Player, record: u64) -> usize {
    player.playback.history().marks_of(MarkKind::Violation, record).0
}

impl HostReporter {
    /// A reporter that continues another frame's report, so it does not repeat the record and the violations here.
    #[must_use]
    pub fn continuing(subject: HostSubject<'_>) -> Self {
        let player = subject.player;
        let record = Some(player.timeline().record());
        Self { record, violations: Some(Position::of(subject)), ..Self::default() }
    }

    /// True if more than the moment has changed since the last report, so that the next one must not wait.
    #[must_use]
    pub fn has_news(&self, subject: HostSubject<'_>) -> bool {
        let player = subject.player;
        let was_playing = self.time.is_some_and(|(.., playing)| playing);
        let has_other_link = subject.link != self.link;
        let has_passed_violation = self.violations != Some(Position::of(subject));
        was_playing != player.is_moving() || has_other_link || has_passed_violation
    }

    /// The events since the last call.
    #[must_use]
    pub fn take_events(
        &mut self,
        subject: HostSubject<'_>,
        notice: Option<&NoticeView>,
    ) -> Vec<HostEvent> {
        let mut events = Vec::new();
        if subject.player.notices.open_error().is_none() {
            self.push_run_events(subject, &mut events);
        }
        let error = notice.filter(|it| it.is_error).map(|it| it.text.clone());
        if self.error != error {
            events.extend(error.clone().map(|text| HostEvent::Error { message: text }));
            self.error = error;
        }
        events
    }

    fn push_run_events(&mut self, subject: HostSubject<'_>, events: &mut Vec<HostEvent>) {
        let player = subject.player;
        let now = player.timeline().now();
        let number = player.timeline().record();
        let playing = player.is_moving();
        if self.time.replace((now, number, playing)) != Some((now, number, playing)) {
            events.push(HostEvent::Time { time: ms(now), record: number, playing });
        }
        if subject.link != self.link {
            subject.link.clone_into(&mut self.link);
            events.push(HostEvent::Link { link: self.link.clone() });
        }
        self.push_records(player, events);
        self.push_violations(subject, events);
    }

    /// Adds the violations that were played or passed since the last call. A new run has those of its shown record.
    fn push_violations(&mut self, subject: HostSubject<'_>, events: &mut Vec<HostEvent>) {
        let player = subject.player;
        let position = Position::of(subject);
        let old = self.violations.replace(position).filter(|old| old.run == position.run);
        let numbers = match (old, &player.clip) {
            // A loop has just returned to its start.
            (Some(old), Some(clip)) if old.laps != position.laps => {
                old.passed..violations_through(player, clip.lap_end)
            }
            (Some(old), _) => old.passed..position.passed,
            (None, _) => {
                let shown = player.timeline().world().record().consequences.violations.len();
                position.passed.saturating_sub(shown)..position.passed
            }
        };

        let history = player.playback.history();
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
    fn push_records(&mut self, player: &Player, events: &mut Vec<HostEvent>) {
        let here = player.timeline().record();
        let reported = self.record.filter(|reported| *reported <= here);
        let is_new = |record: &&Record| reported.is_none_or(|reported| reported < record.number);
        let max = if reported.is_some() { usize::MAX } else { 1 };
        let mut new: Vec<&Record> =
            player.timeline().recent().rev().take_while(is_new).take(max).collect();
        new.reverse();
        events.extend(new.into_iter().map(|record| HostEvent::Record {
            time: ms(record.time),
            record: record.number,
            text: headline(player.timeline(), record, player.language),
        }));
        self.record = Some(here);
    }
}
