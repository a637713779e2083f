//! The class of a message: what it needs, what it changes, and where it is allowed.
//!
//! Each enum of messages has a function `class`. Its match is exhaustive, so that the compiler asks for the class of
//! a new message.

/// The relation of a message to the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MsgKind {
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

/// The properties of a message that the store acts on before and after its handler.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MsgClass {
    pub(crate) kind: MsgKind,
    /// True if it changes a draft or the pins, which the browser's history keeps.
    pub(crate) edits_draft: bool,
    /// True if a long seek continues, because no user sent it or it only explains.
    pub(crate) is_background: bool,
    /// True if an embed lacks the panel for it.
    pub(crate) is_lab_only: bool,
    /// True if it prepares an action, so that a read-only embed ignores it.
    pub(crate) prepares_action: bool,
}

pub(crate) const VIEW: MsgClass = MsgClass::of(MsgKind::View);
pub(crate) const RUN: MsgClass = MsgClass::of(MsgKind::Run);
pub(crate) const CHANGES: MsgClass = MsgClass::of(MsgKind::Changes);
pub(crate) const OPENS: MsgClass = MsgClass::of(MsgKind::Opens);
pub(crate) const ADDRESS: MsgClass = MsgClass::of(MsgKind::Address);

impl MsgClass {
    const fn of(kind: MsgKind) -> Self {
        Self {
            kind,
            edits_draft: false,
            is_background: false,
            is_lab_only: false,
            prepares_action: false,
        }
    }

    pub(crate) const fn draft(self) -> Self {
        Self { edits_draft: true, ..self }
    }

    pub(crate) const fn background(self) -> Self {
        Self { is_background: true, ..self }
    }

    pub(crate) const fn lab_only(self) -> Self {
        Self { is_lab_only: true, ..self }
    }

    pub(crate) const fn prepares(self) -> Self {
        Self { prepares_action: true, ..self }
    }

    /// True if the message can change or replace the run.
    pub(crate) const fn changes_run(self) -> bool {
        matches!(self.kind, MsgKind::Changes | MsgKind::Opens)
    }
}
