//! The class of each message: what it needs, what it changes, and where it is allowed.
//!
//! Every match here is exhaustive, so that the compiler asks for the class of a new message.

use super::selection::CardEdit;
use crate::state::choice::{Opening, Tab, Tool};
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, LessonAsk, Msg};
use crate::tools::algorithm::state::{AlgorithmMsg, Purpose};
use crate::tools::compare::trials::state::TrialsMsg;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::story::state::StoryMsg;
use crate::tools::table::state::Edit;
use crate::tools::violation::state::ViolationMsg;

/// The relation of a message to the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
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
pub(crate) struct Class {
    pub(crate) kind: Kind,
    /// True if it changes a draft or the pins, which the browser's history keeps.
    pub(crate) edits_draft: bool,
    /// True if a long seek continues, because no user sent it or it only explains.
    pub(crate) is_background: bool,
    /// True if an embed lacks the panel for it.
    pub(crate) is_lab_only: bool,
    /// True if it prepares an action, so that a read-only embed ignores it.
    pub(crate) prepares_action: bool,
}

const VIEW: Class = Class::of(Kind::View);
const RUN: Class = Class::of(Kind::Run);
const CHANGES: Class = Class::of(Kind::Changes);
const OPENS: Class = Class::of(Kind::Opens);
const ADDRESS: Class = Class::of(Kind::Address);

impl Class {
    const fn of(kind: Kind) -> Self {
        Self {
            kind,
            edits_draft: false,
            is_background: false,
            is_lab_only: false,
            prepares_action: false,
        }
    }

    const fn draft(self) -> Self {
        Self { edits_draft: true, ..self }
    }

    const fn background(self) -> Self {
        Self { is_background: true, ..self }
    }

    const fn lab_only(self) -> Self {
        Self { is_lab_only: true, ..self }
    }

    const fn prepares(self) -> Self {
        Self { prepares_action: true, ..self }
    }

    /// True if the message can change or replace the run.
    pub(crate) const fn changes_run(self) -> bool {
        matches!(self.kind, Kind::Changes | Kind::Opens)
    }
}

impl Intent {
    /// True if the intent can change the run, or open or close a view.
    #[doc(hidden)]
    #[must_use]
    pub const fn may_add_step(&self) -> bool {
        if matches!(self, Self::Screen(_)) {
            return true;
        }

        let class = self.class();
        let closes = matches!(self, Self::Msg(Msg::Close));
        !class.is_background && (class.is_lab_only || closes || !matches!(class.kind, Kind::View))
    }

    /// True if the intent changes a text or a pin that a reload must keep.
    #[doc(hidden)]
    #[must_use]
    pub const fn edits_draft(&self) -> bool {
        self.class().edits_draft
    }

    pub(crate) const fn class(&self) -> Class {
        match self {
            Self::Msg(msg) => msg.class(),
            Self::Story(msg) => msg.class(),
            Self::Algorithm(msg) => msg.class(),
            Self::Violation(ViolationMsg::ShowChain(_)) => VIEW,
            Self::Violation(ViolationMsg::ShowHandler(_)) => RUN.draft(),
            Self::CanFollow(_)
            | Self::Follow(_)
            | Self::OpenStack(_)
            | Self::SeekArrow(_)
            | Self::SelectSite(_)
            | Self::ShowCluster(_) => VIEW,
            Self::Explain(_)
            | Self::SetLogWidth(_)
            | Self::Unsaved(_)
            | Self::ShowLosses(_)
            | Self::FilterPending(_)
            | Self::HoverLink(..)
            | Self::HoverMessage(_) => VIEW.background(),
            Self::OpenLogs(_) | Self::Grow(_) => VIEW.lab_only(),
            Self::LoadLog(_) => VIEW.lab_only().background(),
            Self::ShareFromStart(_)
            | Self::ShareInLab(_)
            | Self::Replay
            | Self::Advance
            | Self::PreviewMessage(_) => RUN,
            // A task is read-only apart from its buttons, and has no Undo.
            Self::Figure(_) => RUN,
            Self::Screen(_) => RUN.background(),
            Self::TogglePin(_)
            | Self::TogglePinOfSelected
            | Self::TypeNote(_)
            | Self::RestoreDraft => RUN.draft(),
            Self::ToggleClusterMenu
            | Self::ToggleCardSection(_)
            | Self::ToggleCardValues
            | Self::ClickLink(..) => VIEW.prepares(),
            Self::Write(_) | Self::CardEdit(CardEdit::Apply) => CHANGES,
            Self::CardEdit(_) | Self::OpenRecoveries(_) => RUN.prepares(),
            Self::SeekToLine(_) | Self::PresentDraft => OPENS,
            Self::Redo => CHANGES,
            Self::BeginNote | Self::Sites(_) => RUN.lab_only(),
            Self::Press(_) | Self::SaveNote => CHANGES,
            Self::EditTable(edit) => edit.class().draft().lab_only(),
            Self::Search(msg) => msg.class(),
            Self::Trials(msg) => msg.class().lab_only(),
        }
    }
}

impl Msg {
    pub(crate) const fn class(&self) -> Class {
        match self {
            Self::PlayOrPause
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
            | Self::Deselect
            | Self::CloseStack
            | Self::Close
            | Self::Dismiss
            | Self::Speak(_)
            | Self::Paint(_)
            | Self::CloseAccount => VIEW,
            Self::Tick(_) => VIEW.background(),
            Self::Menu(_) => VIEW.prepares(),
            Self::Show(Tab::Why | Tab::Logs | Tab::Roles)
            | Self::Look
            | Self::Stretch(_)
            | Self::Open(Opening::Menu | Opening::Lessons | Opening::Help) => VIEW.lab_only(),
            Self::SelectMessage(_)
            | Self::SwitchSide(_)
            | Self::SwitchInstead(_)
            | Self::GiveUpComposed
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
            | Self::Copied
            | Self::FocusConsole => RUN,
            Self::Option(..) => RUN.background(),
            Self::Compose(_) | Self::Drag(..) => RUN.prepares(),
            Self::Type(_) => RUN.prepares().draft(),
            Self::Show(Tab::Client | Tab::Lesson)
            | Self::Open(Opening::Share | Opening::Text | Opening::Branches) => RUN.lab_only(),
            Self::Act(_)
            | Self::ActAll(_)
            | Self::Send
            | Self::Branch(_)
            | Self::Undo
            | Self::PlayAgain => CHANGES,
            Self::Rename(..) => CHANGES.lab_only(),
            Self::Restart(_) => OPENS,
            Self::OpenLesson(_) => OPENS.lab_only(),
            Self::Fragment(_) | Self::Return(_) | Self::Reload(_) => ADDRESS,
            Self::Lesson(msg) => msg.class(),
            Self::Drawer(msg) => msg.class(),
        }
    }
}

impl LessonAsk {
    const fn class(self) -> Class {
        match self {
            Self::DropOwn(_) | Self::PutBackOwn => VIEW,
            Self::Answer(_) => RUN,
            Self::StartAgain => CHANGES,
            Self::GoOnWith(_) | Self::OpenOwn(_) => OPENS,
        }
    }
}

impl DrawerMsg {
    const fn class(&self) -> Class {
        match self {
            Self::Patterns(_)
            | Self::LogUnit(_)
            | Self::LogDateOrder(_)
            | Self::ReadAgain
            | Self::SaveLog
            | Self::ShowBroken(_)
            | Self::CloseLog => VIEW,
            Self::Open(Tool::Log) | Self::Shut | Self::Widen(_) | Self::OpenLog(..) => {
                VIEW.lab_only()
            }
            Self::List(_)
            | Self::Words(_)
            | Self::Fold(_)
            | Self::Find(_)
            | Self::Quest(_)
            | Self::StopFinding
            | Self::Seed(_)
            | Self::TypeSeed(_)
            | Self::Discard
            | Self::Save
            | Self::Copy(_)
            | Self::Differ(_)
            | Self::DifferBy(_)
            | Self::DifferFromStart(_)
            | Self::Turn
            | Self::ToDifference
            | Self::EndComparison => RUN,
            Self::Hear(..) => RUN.background(),
            Self::Write(..) | Self::File(_) | Self::Correct(_) | Self::NewLesson | Self::Reread => {
                RUN.draft()
            }
            Self::Open(_) | Self::ShowRule(_) => RUN.lab_only(),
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
            | Self::Compare => CHANGES,
        }
    }
}

impl Edit {
    const fn class(&self) -> Class {
        match self {
            Self::Open
            | Self::OpenInitial
            | Self::Close
            | Self::Key(..)
            | Self::Select(..)
            | Self::Preset(..)
            | Self::Servers(..)
            | Self::Clear
            | Self::Type(..)
            | Self::Paste(..)
            | Self::Choose(..)
            | Self::Row(_)
            | Self::Note(_) => RUN,
            Self::Run | Self::Search | Self::Show(_) => OPENS,
        }
    }
}

impl SearchMsg {
    const fn class(&self) -> Class {
        match self {
            Self::Resume { .. } | Self::Stop => RUN,
            Self::Open | Self::Start(_) => RUN.draft(),
            Self::Progress(..) => RUN.background(),
            Self::Play(_) | Self::Figure8(_) => OPENS,
        }
    }
}

impl StoryMsg {
    const fn class(self) -> Class {
        match self {
            Self::ShowRecords(_) | Self::ShowHandler(_) => VIEW.draft(),
            Self::Open(_) | Self::Reveal(_) | Self::Go(_) | Self::ShowEarlier => VIEW,
            Self::Watch(_) => RUN.lab_only(),
            Self::ResumeWatching(_) => RUN.lab_only().background(),
            Self::TurnIntoNotes => CHANGES.lab_only(),
        }
    }
}

impl AlgorithmMsg {
    const fn class(&self) -> Class {
        match self {
            Self::Choose(_) | Self::Find(_, Purpose::RunTo | Purpose::BackTo) => RUN.draft(),
            Self::Find(..) | Self::Validate | Self::Point(_) | Self::Continue => RUN.background(),
            Self::Switch(_) => CHANGES,
        }
    }
}

impl TrialsMsg {
    const fn class(&self) -> Class {
        match self {
            Self::Resume | Self::Cancel | Self::Played(_) | Self::Failed => RUN.background(),
            Self::ToggleChoices | Self::CopyLink | Self::SaveCsv => RUN,
            Self::Show(_)
            | Self::Plot(_)
            | Self::FailSite(_)
            | Self::FailSelectedSite
            | Self::Remove(_) => RUN.draft(),
            Self::Open(..) | Self::Return | Self::UseRealProfile => OPENS,
        }
    }
}
