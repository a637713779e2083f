//! The kind of each message: what it needs of what is shown, and what it changes.

use crate::state::choice::{Opening, Tab, Tool};
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, LessonAsk, Msg};
use crate::tools::exhaustive::state::SearchMsg;
use crate::tools::table::state::Edit;

/// The kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Looks, or moves in time. A log can do that too.
    View,
    /// Concerns something that only a run has, and changes nothing in it.
    Run,
    /// Changes the run.
    Changes,
    /// A person opens another run.
    Opens,
    /// The browser opens another run.
    Address,
}

impl Intent {
    /// True if the intent can change the run itself, not only the view of it.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_deed(&self) -> bool {
        matches!(self.kind(), Kind::Changes | Kind::Opens)
    }

    /// True if the intent changes a draft or the pins, which the browser's history keeps.
    pub(crate) const fn edits_draft(&self) -> bool {
        matches!(
            self,
            Self::Msg(Msg::Drawer(
                DrawerMsg::Write(..)
                    | DrawerMsg::File(_)
                    | DrawerMsg::Correct(_)
                    | DrawerMsg::NewLesson
                    | DrawerMsg::Reread
            )) | Self::TypeNote(_)
                | Self::RestoreDraft
                | Self::Pin(_)
                | Self::PinSelected
                | Self::Edit(_)
                | Self::Exhaustive(SearchMsg::Open | SearchMsg::Start(_))
        )
    }

    /// True if the intent cancels a long seek. Those that no person sends, or that only explain, do not.
    pub(crate) const fn cancels_seek(&self) -> bool {
        !matches!(
            self,
            Self::Msg(
                Msg::Tick(_) | Msg::Columns(_) | Msg::Option(..) | Msg::Drawer(DrawerMsg::Hear(..))
            ) | Self::Explain(_)
                | Self::LogWidth(_)
                | Self::Screen(_)
                | Self::Load(_)
                | Self::Exhaustive(SearchMsg::Progress(..))
        )
    }

    pub(crate) const fn kind(&self) -> Kind {
        match self {
            Self::Msg(msg) => msg.kind(),
            Self::Explain(_)
            | Self::OpenLogs(_)
            | Self::Grow(_)
            | Self::Load(_)
            | Self::CanFollow(_)
            | Self::Follow(_)
            | Self::LogWidth(_)
            | Self::ShrinkLogs(_)
            | Self::ShowCluster(_) => Kind::View,
            Self::ShareFromStart(_)
            | Self::Screen(_)
            | Self::Replay
            | Self::Advance
            | Self::Pin(_)
            | Self::PinSelected
            | Self::Preview(_)
            | Self::BeginNote
            | Self::TypeNote(_)
            | Self::RestoreDraft
            | Self::ShareInLab(_) => Kind::Run,
            Self::Edit(Edit::Run | Edit::Show(_)) => Kind::Opens,
            Self::Exhaustive(SearchMsg::Play(_) | SearchMsg::FromFind | SearchMsg::Figure8(_)) => {
                Kind::Opens
            }
            Self::Edit(_) | Self::Exhaustive(_) => Kind::Run,
            Self::Press(_) | Self::SaveNote => Kind::Changes,
        }
    }
}

impl Msg {
    /// True if the message can change the run itself, not only the view of it.
    #[must_use]
    pub const fn is_deed(&self) -> bool {
        matches!(self.kind(), Kind::Changes | Kind::Opens)
    }

    pub(crate) const fn kind(&self) -> Kind {
        match self {
            Self::Tick(_)
            | Self::PlayOrPause
            | Self::StepForward
            | Self::StepBack
            | Self::ToStart
            | Self::ToEnd
            | Self::Leap(_)
            | Self::Seek(_)
            | Self::SeekRecord(_)
            | Self::Jump(..)
            | Self::SeekEdge(_)
            | Self::Speed(_)
            | Self::Zoom(_)
            | Self::ZoomAt(..)
            | Self::Pan(_)
            | Self::Center(_)
            | Self::Fit
            | Self::Select(_)
            | Self::Menu(_)
            | Self::Deselect
            | Self::ScrollLogs(_)
            | Self::Show(Tab::Why | Tab::Logs | Tab::Roles)
            | Self::Look
            | Self::Stretch(_)
            | Self::Columns(_)
            | Self::Open(Opening::Menu | Opening::Lessons | Opening::Help)
            | Self::Close
            | Self::Dismiss
            | Self::Speak(_)
            | Self::Paint(_)
            | Self::CloseAccount => Kind::View,
            Self::SelectMessage(_)
            | Self::Compose(_)
            | Self::SwitchSide(_)
            | Self::SwitchInstead(_)
            | Self::Drag(..)
            | Self::GiveUpComposed
            | Self::Type(_)
            | Self::Target(_)
            | Self::ReadBy(_)
            | Self::CopyRefused(_)
            | Self::NotSaved
            | Self::ShareAs(_)
            | Self::Film(_)
            | Self::OpenRequest(_)
            | Self::NextNote
            | Self::PreviousNote
            | Self::CloseLesson
            | Self::ReopenLesson
            | Self::Show(Tab::Client | Tab::Lesson)
            | Self::Open(Opening::Share | Opening::Text | Opening::Branches)
            | Self::Copied
            | Self::FocusConsole
            | Self::Option(..) => Kind::Run,
            Self::Act(_)
            | Self::ActAll(_)
            | Self::Send
            | Self::Branch(_)
            | Self::Undo
            | Self::PlayAgain
            | Self::Rename(..) => Kind::Changes,
            Self::OpenLesson(_) | Self::Restart(_) => Kind::Opens,
            Self::Fragment(_) | Self::Return(_) | Self::Reload(_) => Kind::Address,
            Self::Lesson(ask) => ask.kind(),
            Self::Drawer(ask) => ask.kind(),
        }
    }
}

impl LessonAsk {
    const fn kind(self) -> Kind {
        match self {
            Self::GoOnWith(_) | Self::OpenOwn(_) => Kind::Opens,
            Self::DropOwn(_) | Self::PutBackOwn => Kind::View,
            Self::Answer(_) => Kind::Run,
            Self::StartAgain => Kind::Changes,
        }
    }
}

impl DrawerMsg {
    const fn kind(&self) -> Kind {
        match self {
            Self::Open(Tool::Log)
            | Self::Shut
            | Self::Widen(_)
            | Self::OpenLog(..)
            | Self::Patterns(_)
            | Self::LogUnit(_)
            | Self::ReadAgain
            | Self::SaveLog
            | Self::ShowBroken(_)
            | Self::CloseLog => Kind::View,
            Self::Open(_)
            | Self::List(_)
            | Self::Words(_)
            | Self::ShowRule(_)
            | Self::Fold(_)
            | Self::Find(_)
            | Self::Quest(_)
            | Self::StopFinding
            | Self::Hear(..)
            | Self::Seed(_)
            | Self::TypeSeed(_)
            | Self::Discard
            | Self::Write(..)
            | Self::File(_)
            | Self::Correct(_)
            | Self::NewLesson
            | Self::Reread
            | Self::Save
            | Self::Copy(_)
            | Self::Differ(_)
            | Self::DifferBy(_)
            | Self::DifferFromStart(_)
            | Self::Turn
            | Self::ToDifference
            | Self::EndComparison => Kind::Run,
            Self::Set(..)
            | Self::Type(..)
            | Self::Way(..)
            | Self::Dial(..)
            | Self::Same(_)
            | Self::Profile(_)
            | Self::Trouble(_)
            | Self::TroubleEvery(_)
            | Self::PutBack
            | Self::RunWithout(_)
            | Self::RunNamed(_)
            | Self::OpenFound
            | Self::Start
            | Self::Run
            | Self::Compare => Kind::Changes,
        }
    }
}
