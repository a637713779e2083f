//! Moving the moment and the window, in a run or in an imported log.

use crate::geometry::roles::RolePair;
use crate::state::choice::JumpTarget;
use crate::state::msg::PlayerMsg;
use crate::state::notice::Notice;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::state::window::Window;
use playback::{Destination, RunNotice, Source, SourceKind};
use sim::{Duration, Time, World};

impl<S: Source + ?Sized> Player<S> {
    /// Handles a message that means the same for both, and ignores the others.
    #[allow(clippy::wildcard_enum_match_arm, reason = "`handlers.rs` has the exhaustive match")]
    pub(super) fn handle_view_msg(&mut self, msg: &PlayerMsg) {
        match *msg {
            PlayerMsg::StepForward => self.seek_to(Destination::Next),
            PlayerMsg::StepBack => self.seek_to(Destination::Previous),
            PlayerMsg::ToStart => self.seek(self.span().start),
            PlayerMsg::SeekBy(fraction) => self.seek_by(fraction),
            PlayerMsg::SeekPastEdge(fraction) => self.seek_past_edge(fraction),
            PlayerMsg::Seek(time) => self.seek(time),
            PlayerMsg::SeekRecord(record) => self.seek_to(Destination::Record(record)),
            PlayerMsg::Jump(jump, forward) => self.jump(jump, forward),
            PlayerMsg::SeekArrow(pair) => self.seek_arrow(pair),
            PlayerMsg::SetSpeed(place) => self.pace.set_speed(place),
            PlayerMsg::Zoom(factor) => self.zoom(factor),
            PlayerMsg::ZoomAt(factor, at) => self.window.zoom(factor, at),
            PlayerMsg::Pan(fraction) => self.window.pan(fraction, self.playback.known_end()),
            PlayerMsg::Center(at) => self.window.centre_on(at),
            PlayerMsg::Fit => self.fit(),
            PlayerMsg::Select(id) => self.selected.select(Selection::Server(id)),
            PlayerMsg::Deselect => self.selected.clear(),
            PlayerMsg::SetLogWidth(width) => self.layout.log_width = Some(width),
            PlayerMsg::OpenStack(stack) => {
                self.pace.pause();
                self.layout.opened_stack = Some(stack);
            }
            PlayerMsg::CloseStack => self.layout.opened_stack = None,
            PlayerMsg::CloseViolation => self.playback.close_explanation(),
            PlayerMsg::ExplainTerm(word) => self.notices.show(Notice::Word(word)),
            PlayerMsg::ExpandTimeline(whole) => self.layout.is_expanded = whole,
            PlayerMsg::SetLanguage(language) => self.language = language,
            _ => {}
        }
    }

    /// Pauses, and goes to a moment.
    pub(crate) fn seek_to(&mut self, to: Destination) {
        self.pace.pause();
        let notice = self.playback.seek(to);
        self.notices.show_notice(notice);
    }

    /// Goes to a time. That leaves the explanation of a violation, unlike a step or a click on one of its rows.
    pub fn seek(&mut self, time: Time) {
        self.playback.forget_explanation();
        self.seek_to(Destination::Time(time));
    }

    pub(crate) fn jump(&mut self, jump: JumpTarget, forward: bool) {
        self.pace.pause();
        if self.playback.seek(Destination::Event(jump.kind(), forward))
            == Some(RunNotice::NoSuchEvent)
        {
            self.notices.show(Notice::NothingFound(jump, forward));
        }
    }

    /// Goes to the last time that a server took this arrow of the role diagram, or else to the first.
    pub(crate) fn seek_arrow(&mut self, pair: RolePair) {
        let all = self.playback.history().transitions().up_to(u64::MAX);
        let mut taken = all.iter().filter(|transition| RolePair::of(transition) == pair);
        let earlier = taken.clone().rfind(|transition| transition.record < self.playback.record());
        if let Some(transition) = earlier.or_else(|| taken.next()) {
            self.seek_to(Destination::Record(transition.record));
        }
    }

    /// Fits the whole run into the timeline; in manual mode, its steps.
    pub(crate) fn fit(&mut self) {
        self.window.fit(self.playback.known_end());
        if let Some(from) = self.world().and_then(World::manual_since)
            && self.layout.shows_steps
        {
            let steps = self.playback.known_end().since(from).0;
            self.window = Window { from, length: Duration(steps + steps / 8).max(Window::STEPS) };
        }
    }

    /// Zooms around the current moment, or around the middle if that is not visible.
    pub(crate) fn zoom(&mut self, factor: f64) {
        let now = self.playback.now();
        let window = self.window;
        let middle = window.from + Duration(window.length.0 / 2);
        self.window.zoom(factor, if window.contains(now) { now } else { middle });
    }

    /// Moves by a share of the window, within the known part.
    pub(crate) fn seek_by(&mut self, fraction: f64) {
        let now = self.playback.now();
        let end = self.played_end();
        let far = (self.window.length.0 as f64 * fraction.abs()) as u64;
        let to = if fraction < 0.0 { now.0.saturating_sub(far) } else { now.0 + far };
        self.seek(Time(to).min(end.max(now)));
    }

    /// Scrolls under a drag that has left the timeline, and stays within the known part.
    pub(crate) fn seek_past_edge(&mut self, fraction: f64) {
        let end = self.played_end().max(self.playback.now());
        if fraction < 0.0 || self.window.to() < end {
            self.window.pan(fraction, end);
        }
        self.seek(if fraction < 0.0 { self.window.from } else { self.window.to().min(end) });
    }

    /// The farthest moment that was played, or the end of the log.
    fn played_end(&self) -> Time {
        match self.playback.kind() {
            SourceKind::Run(run) => run.timeline().branch().end(),
            SourceKind::Log(log) => log.trace.end(),
        }
    }
}
