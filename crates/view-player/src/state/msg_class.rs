//! The class of a message: what it needs, what it changes, and where it is allowed.
//!
//! Each enum of messages has a function `class`. Its match is exhaustive, so that the compiler asks for the class of
//! a new message.

use super::versions::Parts;

/// The relation of a message to the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MsgKind {
    /// Changes the view or moves in time. An imported log allows that too.
    View,
    /// Needs a simulated run, and does not change it.
    Run,
    /// Changes the run.
    Changes,
    /// The user opens another run.
    Opens,
    /// The browser opens another run.
    Address,
}

/// The properties of a message that its receiver acts on before and after its handler.
#[derive(Clone, Copy, Debug)]
pub struct MsgClass {
    /// Its relation to the run.
    pub kind: MsgKind,
    /// True if it changes a draft or the pins, which the browser's history keeps.
    pub edits_draft: bool,
    /// True if a long seek continues, because no user sent it or it only explains.
    pub is_background: bool,
    /// True if an embed lacks the panel for it.
    pub is_lab_only: bool,
    /// True if it prepares an action, so that a read-only embed ignores it.
    pub prepares_action: bool,
    /// True if the algorithm's chosen line stays, even if the message shows another event.
    pub(crate) keeps_line: bool,
    /// The parts of the player that its handler may change.
    pub(crate) affects: Parts,
}

/// A message that changes the view or moves in time.
pub const VIEW: MsgClass = MsgClass::of(MsgKind::View);
/// A message that needs a simulated run.
pub const RUN: MsgClass = MsgClass::of(MsgKind::Run);
/// A message that changes the run.
pub const CHANGES: MsgClass = MsgClass::of(MsgKind::Changes);
/// A message by which the user opens another run.
pub const OPENS: MsgClass = MsgClass::of(MsgKind::Opens);
/// A message by which the browser opens another run.
pub const ADDRESS: MsgClass = MsgClass::of(MsgKind::Address);

impl MsgClass {
    const fn of(kind: MsgKind) -> Self {
        Self {
            kind,
            edits_draft: false,
            is_background: false,
            is_lab_only: false,
            prepares_action: false,
            keeps_line: false,
            affects: Parts::ALL,
        }
    }

    /// The same for a message that changes a draft or the pins.
    pub const fn draft(self) -> Self {
        Self { edits_draft: true, ..self }
    }

    /// The same for a message that lets a long seek continue.
    pub const fn background(self) -> Self {
        Self { is_background: true, ..self }
    }

    /// The same for a message that needs a panel that only the lab has.
    pub const fn lab_only(self) -> Self {
        Self { is_lab_only: true, ..self }
    }

    /// The same for a message that prepares an action.
    pub const fn prepares(self) -> Self {
        Self { prepares_action: true, ..self }
    }

    /// The same for a message that keeps the algorithm's chosen line.
    pub const fn keeps_line(self) -> Self {
        Self { keeps_line: true, ..self }
    }

    /// The same for a message that changes no other parts of the player than these.
    pub const fn only(self, parts: Parts) -> Self {
        Self { affects: parts, ..self }
    }

    /// True if the message can change or replace the run.
    pub const fn changes_run(self) -> bool {
        matches!(self.kind, MsgKind::Changes | MsgKind::Opens)
    }
}
