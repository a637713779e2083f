//! Playing within a clip, or up to the end of an imported log.

use crate::state::clip::{AtEnd, Span};
use crate::state::moment::EmbedMoment;
use crate::state::player::Player;
use crate::state::window::Window;
use playback::Source;
use sim::{Duration, Time};

/// The divisor for the space after the known part of a clip without an end.
const BEYOND: u64 = 40;
/// The shortest window of a clip.
const MIN_WINDOW: Duration = Duration::ms(10);

impl<S: Source + ?Sized> Player<S> {
    /// The bounds of playing. Without a clip, the run starts at 0 and has no end.
    #[must_use]
    pub fn span(&self) -> Span {
        self.clip.as_ref().map(|clip| clip.span).unwrap_or_default()
    }

    /// The period that a clip shows: up to its end, or as far as the run is known.
    #[must_use]
    pub fn clip_window(&self) -> Option<Window> {
        let end = self.clip.as_ref()?.span.end;
        let known = self.known_or_written_end().max(self.playback.now());
        // A handle at the very edge of a line that goes on would be cut.
        let to = end.map_or(known + Duration(known.0 / BEYOND), |end| end.time);
        Some(Window { from: Time::ZERO, length: to.since(Time::ZERO).max(MIN_WINDOW) })
    }

    pub(super) fn is_at_end(&self) -> bool {
        let end = self.span().end.map(|end| end.time);
        let end = end.or_else(|| self.playback.log().map(|log| log.trace.end()));
        end.is_some_and(|end| end <= self.playback.now())
    }
}

impl Player {
    /// True if a clip still shows the outcome with which it opened. Play then starts from the beginning.
    #[must_use]
    pub fn is_at_outcome(&self) -> bool {
        let (time, _) = self.playback.destination();
        let actions = self.timeline().branch().script().actions.len();
        self.clip.as_ref().is_some_and(|clip| clip.outcome == Some((time, actions)))
    }

    /// Lets the note of a clip follow its time, unless the reader has a question or a goal before them.
    pub fn update_clip_note(&mut self) {
        let has_goal = self.playback.lesson().is_some_and(|lesson| lesson.goal().is_some());
        let is_asked = has_goal || self.playback.open_question().is_some();
        if self.clip.is_some() && !is_asked && !self.playback.is_seeking() {
            self.playback.show_note_at(self.playback.now());
        }
    }

    pub(crate) fn play_or_pause(&mut self) {
        let span = self.span();
        if span.at_end == AtEnd::Wait && self.is_at_end() {
            return;
        }

        let is_at_outcome = self.is_at_outcome();
        self.leave_outcome();
        if !self.pace.is_playing() && (is_at_outcome || self.is_at_end()) {
            self.seek(span.start);
        }
        self.pace.toggle();
    }

    /// Goes to a moment at once, because a frame that nobody sees gets no further animation frames.
    pub(crate) fn seek_for_script(&mut self, moment: EmbedMoment) {
        self.leave_outcome();
        self.seek_at_once(moment);
    }

    fn leave_outcome(&mut self) {
        if let Some(clip) = &mut self.clip {
            clip.outcome = None;
        }
    }

    pub(crate) fn not_beyond_end(&self, time: Time) -> Time {
        self.span().end.map_or(time, |end| time.min(end.time.max(self.timeline().now())))
    }

    pub(crate) fn stop_or_loop_at_end(&mut self) {
        if !self.pace.is_playing() || !self.is_at_end() {
            return;
        }
        let Span { start, end, at_end, .. } = self.span();
        self.pace.pause();

        // The last tick has played all events of the end's time.
        if let Some(end) = end
            && end.record.is_some_and(|record| record < self.timeline().record())
        {
            self.seek_at_once(end);
        }

        if at_end == AtEnd::Loop && start < self.timeline().now() {
            let record = self.timeline().record();
            if let Some(clip) = &mut self.clip {
                clip.laps += 1;
                clip.lap_end = record;
            }
            self.seek(start);
            self.pace.play();
        }
    }
}
