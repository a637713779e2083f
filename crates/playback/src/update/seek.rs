//! Moving in time. A moment that is far away is reached over several calls, and anything else that is
//! asked for stops that.

use crate::notice::RunNotice;
use crate::playback::Playback;
use crate::state::seek_target::SeekTarget;
use scenario::limits::MAX_RECORDS;
use scenario::link::{Replay, ShareLink};
use sim::{Duration, MarkKind, Time};

/// A moment to go to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A time.
    Time(Time),
    /// The moment at which this record was made.
    Record(u64),
    /// One record forward.
    Next,
    /// One record back.
    Previous,
    /// The next event of this kind, or with `false` the one before.
    Event(MarkKind, bool),
}

/// The time for which the next event is searched.
const HORIZON: Duration = Duration::ms(10_000);

impl Playback {
    /// The most records that are passed at once when a moment is asked for: a fifth of a second.
    const MAX_AT_ONCE: usize = 100_000;
    /// The same with each call after it, for every five servers: a larger cluster takes longer to draw,
    /// so it is drawn less often.
    const MAX_PER_FRAME: usize = 10_000;

    /// Goes to a moment: at once if it is near, otherwise [`Playback::continue_seek`] continues.
    pub fn seek(&mut self, to: Destination) -> Option<RunNotice> {
        self.leave_passage();
        match to {
            Destination::Time(time) => {
                return self.start_seek(self.step_before(time).unwrap_or(time));
            }
            Destination::Record(record) => {
                self.explanation.reopen();
                self.timeline.seek_record(record);
            }
            Destination::Next => {
                self.step_forward();
                return self.message_limit_notice();
            }
            Destination::Previous => self.step_back(),
            Destination::Event(kind, is_forward) => {
                let here = self.timeline.record();
                let found = if is_forward { self.next(kind, here) } else { self.last(kind, here) };
                match found {
                    Some(record) => self.timeline.seek_record(record),
                    None => return Some(RunNotice::NoSuchEvent),
                }
            }
        }
        None
    }

    /// Goes to a time at once, however far away it is.
    pub fn seek_at_once(&mut self, time: Time) {
        self.timeline.seek(time);
    }

    /// Goes to a time at once, but not beyond this record or the limit of a run.
    pub fn seek_within(&mut self, time: Time, record: u64) {
        self.heading = Some(SeekTarget { time, record, link: None });
        self.finish_seek();
    }

    /// Starts a seek to a time, but not beyond this record, and continues it for one frame.
    pub fn start_seek_within(&mut self, time: Time, record: u64) -> Option<RunNotice> {
        self.leave_passage();
        self.heading = Some(SeekTarget { time, record, link: None });
        self.continue_seek()
    }

    /// The time and the last record of the moment that is shown, or that a long seek goes to.
    #[must_use]
    pub fn destination(&self) -> (Time, u64) {
        self.heading.as_ref().map_or((self.now(), self.record()), |it| (it.time, it.record))
    }

    pub(crate) fn start_seek(&mut self, time: Time) -> Option<RunNotice> {
        self.heading = Some(SeekTarget { time, record: u64::MAX, link: None });
        self.advance_seek(Self::MAX_AT_ONCE)
    }

    /// Goes to the moment of a link, and reports if its run differs.
    pub(crate) fn start_seek_to_link(&mut self, link: ShareLink) -> Option<RunNotice> {
        let time = link.moment.time;
        let record = link.moment.record;
        self.heading = Some(SeekTarget { time, record, link: Some(Box::new(link)) });
        self.advance_seek(Self::MAX_AT_ONCE)
    }

    /// True if a long seek is in progress.
    #[must_use]
    pub const fn is_seeking(&self) -> bool {
        self.heading.is_some()
    }

    /// Continues to a distant moment, for as long as a frame of the screen has time.
    pub fn continue_seek(&mut self) -> Option<RunNotice> {
        let servers = self.timeline.world().servers().len();
        self.advance_seek(Self::MAX_PER_FRAME * servers.div_ceil(5))
    }

    /// Continues until the moment is reached.
    pub fn finish_seek(&mut self) -> Option<RunNotice> {
        while self.heading.is_some() {
            if let Some(notice) = self.advance_seek(Self::MAX_AT_ONCE) {
                return Some(notice);
            }
        }
        None
    }

    /// Cancels a seek at the moment that it has reached. True if one was in progress.
    pub fn stop(&mut self) -> bool {
        self.heading.take().is_some()
    }

    /// The notice that the run has stopped at the limit of waiting messages, if it has.
    #[must_use]
    pub fn message_limit_notice(&self) -> Option<RunNotice> {
        let has_stopped = self.timeline.world().has_too_many_messages();
        if has_stopped { Some(RunNotice::TooManyMessages) } else { None }
    }

    fn advance_seek(&mut self, max: usize) -> Option<RunNotice> {
        let heading = self.heading.as_ref()?;
        let has_arrived = self.timeline.seek_within(heading.time, heading.record, max);
        if let Some(notice) = self.message_limit_notice() {
            self.heading = None;
            return Some(notice);
        }
        if !has_arrived {
            let is_too_far = MAX_RECORDS <= self.timeline.record();
            return is_too_far.then(|| {
                self.heading = None;
                RunNotice::TooFar
            });
        }
        let link = self.heading.take()?.link?;

        // Links of earlier releases name the note that was open.
        if self.link_follows_notes() {
            self.show_note_at(link.moment.time);
        }
        match link.compare(self.timeline.world()) {
            Replay::Differs { engine } => Some(RunNotice::RunDiffers { engine }),
            Replay::Same => None,
        }
    }

    /// Plays on to a time, over so many records at most. True if it stops there: a property was violated, or a
    /// passage of the lesson has ended.
    pub fn play_to(&mut self, time: Time, max: usize) -> bool {
        // After the last manual step nothing happens any more.
        let end = self.step_before(Time::NEVER).filter(|end| *end <= time);
        let done = self.timeline.play_to(end.unwrap_or(time), max);
        // Playing on from where a property was violated is not stopped by the same again.
        let breaks = 0 < done && !self.timeline.world().record().consequences.violations.is_empty();
        let breaks = breaks && !self.narrates_violation() && !self.expects_later_violation();
        self.end_passage() || breaks || end.is_some_and(|end| end <= self.timeline.now())
    }

    fn last(&self, kind: MarkKind, here: u64) -> Option<u64> {
        let history = self.timeline.branch().history();
        let (before, _) = history.marks_of(kind, here.checked_sub(1)?);
        history.mark_of(kind, before.checked_sub(1)?).map(|marker| marker.record)
    }

    /// The next known event, or else the first future one.
    fn next(&mut self, kind: MarkKind, here: u64) -> Option<u64> {
        let history = self.timeline.branch().history();
        let (done, _) = history.marks_of(kind, here);
        if let Some(marker) = history.mark_of(kind, done) {
            return Some(marker.record);
        }
        let horizon = self.timeline.branch().end().max(self.timeline.now()) + HORIZON;
        let found = self.timeline.look_ahead(horizon, |marker| marker.mark.kind() == kind)?;
        self.timeline.play_to_record(found);
        Some(found)
    }
}
