//! The one path by which a player changes: [`Player::begin`], a handler, and [`Player::finish`].
//!
//! An owner puts the handlers of its own messages between the same two calls.

use crate::state::choice::Tab;
use crate::state::clip::AtEnd;
use crate::state::msg::PlayerMsg;
use crate::state::msg_class::{MsgClass, MsgKind};
use crate::state::notice::Notice;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::state::versions::Parts;
use crate::state::window::Window;
use playback::Playback;
use playback::Source;
use sim::{BranchId, Time};

/// The position of a paused run, as its address names it.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Position {
    branch: BranchId,
    time: Time,
    record: u64,
    note: Option<usize>,
}

impl Position {
    /// The last event, which stays the same while only the time or the note changes.
    const fn event(self) -> (BranchId, u64) {
        (self.branch, self.record)
    }
}

/// The way in which a message moves in time.
#[derive(Clone, Copy, PartialEq)]
enum Movement {
    /// Plays for this many milliseconds.
    Tick(f64),
    /// Goes to the next or the previous record.
    Step,
    /// Goes to one record, which Why then explains.
    Record,
    /// Follows a pointer on the timeline.
    Drag,
    Other,
}

impl Movement {
    const fn of(msg: &PlayerMsg) -> Self {
        #[allow(clippy::wildcard_enum_match_arm, reason = "most messages do not move")]
        match msg {
            PlayerMsg::Tick(ms) => Self::Tick(*ms),
            PlayerMsg::StepForward | PlayerMsg::StepBack => Self::Step,
            PlayerMsg::SeekRecord(_) | PlayerMsg::SeekArrow(_) => Self::Record,
            PlayerMsg::Seek(_) | PlayerMsg::SeekPastEdge(_) => Self::Drag,
            _ => Self::Other,
        }
    }
}

/// A message's class, and the player's state before its handler.
pub struct Before {
    /// True if the message has nothing left to do: Play or Pause during a long seek only cancels that.
    pub is_spent: bool,
    class: MsgClass,
    movement: Movement,
    revision: u64,
    position: Option<Position>,
    moment: (BranchId, Time, bool),
    window: Window,
    selection: Option<Selection>,
    notice: Option<Notice>,
    script: Option<(BranchId, usize)>,
    progress: Progress,
}

/// The values that may change with any message, and on which all panels depend.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Progress {
    revision: u64,
    branch: BranchId,
    record: u64,
    is_moving: bool,
    is_seeking: bool,
    is_catching_up: bool,
    is_explained: bool,
    is_stepping: bool,
    has_line: bool,
    held_listing: Option<(BranchId, u64)>,
    note: Option<usize>,
}

/// The effect of a message on a player, as far as its owner follows it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Change {
    /// True if the run was changed or replaced.
    pub has_other_run: bool,
    /// True if the run is paused, and was elsewhere or playing before.
    pub has_paused_elsewhere: bool,
    /// True if it has left the event at which it was paused, or has paused at one.
    pub has_other_event: bool,
}

impl Before {
    pub(super) const fn is_tick(&self) -> bool {
        matches!(self.movement, Movement::Tick(_))
    }
}

impl<S: Source + ?Sized> Player<S> {
    pub(super) fn before(&self, class: MsgClass, msg: Option<&PlayerMsg>) -> Before {
        Before {
            is_spent: false,
            class,
            movement: msg.map_or(Movement::Other, Movement::of),
            revision: self.revision,
            position: self.paused_position(),
            moment: self.shown_moment(),
            window: self.window,
            selection: self.selected.selection,
            notice: self.notices.shown.clone(),
            script: self.script_version(),
            progress: self.progress(),
        }
    }

    /// Updates what depends on the way in which the message has moved.
    pub(super) fn follow_movement(&mut self, before: &Before) {
        let Before { class, movement, .. } = *before;
        let is_step = matches!(movement, Movement::Step | Movement::Record);
        let is_change = class.kind == MsgKind::Changes;
        let has_moved = self.shown_moment() != before.moment;

        if is_step || is_change || self.is_moving() || has_moved {
            self.story.is_stepping = is_step;
            self.forget_line(class);
        } else if self.selected.selection != before.selection {
            self.forget_line(class);
        }

        // The log table keeps its columns while the run plays or steps.
        let is_continuous = is_change || matches!(movement, Movement::Tick(_) | Movement::Step);
        if has_moved && !is_continuous {
            self.log_columns.clear();
        }
    }

    /// Drops the algorithm's chosen line, which was about another event.
    fn forget_line(&mut self, class: MsgClass) {
        if !class.keeps_line && !class.is_background && class.kind != MsgKind::Address {
            self.algorithm.chosen.clear();
        }
    }

    /// Brings the window to the moment, if that has moved: panning looks elsewhere on purpose. True if it has.
    pub(super) fn follow_moment(&mut self, before: &Before) -> bool {
        if self.shown_moment() == before.moment {
            return false;
        }

        // A drag stays on the part of the timeline that it is over.
        let (.., was_manual) = before.moment;
        let keeps_window = before.movement == Movement::Drag
            && self.window.contains(self.playback.now())
            && self.is_manual() == was_manual;
        if !keeps_window {
            self.scroll_window_to_now();
        }

        if self.notices.shown == before.notice {
            self.notices.leave_moment();
        }
        true
    }

    /// Outdates the panels that the message may have changed.
    pub(super) fn raise_versions(&mut self, before: &Before) {
        self.versions.raise(self.changed_parts(before));
    }

    /// The parts that the handler and the follow-up may have changed.
    fn changed_parts(&self, before: &Before) -> Parts {
        if self.progress() != before.progress || before.progress.is_catching_up {
            return Parts::ALL;
        }

        let mut parts = before.class.affects;
        if self.window != before.window {
            parts = parts.and(Parts::WINDOW);
        }
        if self.selected.selection != before.selection {
            parts = parts.and(Parts::SELECTION);
        }
        parts
    }

    fn progress(&self) -> Progress {
        Progress {
            revision: self.revision,
            branch: self.playback.branch(),
            record: self.playback.record(),
            is_moving: self.is_moving(),
            is_seeking: self.is_seeking(),
            is_catching_up: self.is_catching_up(),
            is_explained: self.playback.explains_violation(),
            is_stepping: self.story.is_stepping,
            has_line: !self.algorithm.chosen.is_empty(),
            held_listing: self.algorithm.held,
            note: self.playback.run().and_then(Playback::lesson).map(|lesson| lesson.note_index),
        }
    }

    /// The position of the run, unless it is playing. An imported log has none, because it has no address.
    fn paused_position(&self) -> Option<Position> {
        let run = self.playback.run()?;
        if self.is_moving() {
            return None;
        }

        let timeline = run.timeline();
        Some(Position {
            branch: timeline.current(),
            time: timeline.now(),
            record: timeline.record(),
            note: run.lesson().map(|lesson| lesson.note_index),
        })
    }

    /// A value that changes whenever the script of this run does.
    fn script_version(&self) -> Option<(BranchId, usize)> {
        let timeline = self.playback.run()?.timeline();
        Some((timeline.current(), timeline.branch().script().actions.len()))
    }

    /// The values that the timeline's window follows: the branch, the time, and true in manual mode.
    fn shown_moment(&self) -> (BranchId, Time, bool) {
        (self.playback.branch(), self.playback.now(), self.is_manual())
    }
}

impl Player {
    /// Handles a message. This is all that an owner without messages of its own needs.
    pub fn dispatch(&mut self, msg: PlayerMsg) -> Change {
        let msg = self.resolve_click(msg);
        let before = self.begin(msg.class(), Some(&msg));
        if !before.is_spent {
            self.handle(msg);
        }
        self.finish(before)
    }

    /// Prepares for the handler of a message of this class: the player's own, or else one of the owner's.
    pub fn begin(&mut self, class: MsgClass, msg: Option<&PlayerMsg>) -> Before {
        let mut before = self.before(class, msg);
        if class.affects != Parts::NONE {
            self.keep_log_columns(before.is_tick());
        }

        // Any message from the user ends a hold, and cancels a long seek.
        if !class.is_background {
            self.pace.is_hovered = false;
            before.is_spent = self.cancel_seek() && matches!(msg, Some(PlayerMsg::PlayOrPause));
        }
        if before.is_spent {
            self.pace.pause();
        }
        before
    }

    /// Updates everything that depends on the result of a handler.
    pub fn finish(&mut self, before: Before) -> Change {
        let Before { class, movement, .. } = before;
        self.follow_movement(&before);
        if self.script_version() != before.script {
            self.update_writes();
        }

        let is_navigation = class.kind == MsgKind::Address;
        self.update_run_dependents(self.revision == before.revision && !is_navigation);
        let elapsed = if let Movement::Tick(ms) = movement { ms } else { 0.0 };
        self.update_health(elapsed, class.is_background);
        if self.follow_moment(&before) {
            self.update_clip_note();
        }

        for tool in self.toolbox.handlers() {
            tool.after_message(self);
        }
        self.raise_versions(&before);

        let position = self.paused_position();
        Change {
            has_other_run: self.revision != before.revision,
            has_paused_elsewhere: position.is_some() && position != before.position,
            has_other_event: position.map(Position::event) != before.position.map(Position::event),
        }
    }

    /// Cancels a long seek, or the search for a line. True if one was in progress.
    fn cancel_seek(&mut self) -> bool {
        let was_searching = self.algorithm.search.take().is_some();
        self.playback.stop() || was_searching
    }

    /// Updates what depends on the run: the compared run, expectations, goals and explanations.
    fn update_run_dependents(&mut self, is_same_run: bool) {
        if self.playback.restore_notes() {
            self.layout.tab = None;
            self.show_notes();
        }
        if self.playback.pair().is_some() {
            self.playback.sync_pair();
        }

        self.adapt_to_election_timeout();
        self.selected.deselect_missing_message(self.playback.timeline().world());
        if self.span().at_end != AtEnd::Wait && self.playback.reaches_goal() {
            self.pace.pause();
        }

        self.update_explanation(is_same_run);
        if let Some(opened) = &mut self.open_request {
            opened.update_cost(self.playback.timeline());
        }
    }

    /// Updates the explanation of a violated property. It is shown where the property was violated, until
    /// the run moves on.
    fn update_explanation(&mut self, is_same_run: bool) {
        if self.is_moving() || !is_same_run {
            self.playback.forget_explanation();
        }
        let is_new = !self.is_moving() && self.playback.explain();
        if is_new && self.playback.lesson().is_none() {
            self.show_panel(Tab::Why);
        }
    }
}
