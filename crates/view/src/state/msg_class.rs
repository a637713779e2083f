//! The class of each message: what it needs, what it changes, and where it is allowed.
//!
//! Every match here is exhaustive, so that the compiler asks for the class of a new message.

use super::selection::CardEdit;
use crate::state::choice::{DialogKind, Tab, Tool};
use crate::state::msg::Msg;
use crate::tools::algorithm::state::{AlgorithmMsg, Purpose};
use crate::tools::compare::state::CompareMsg;
use crate::tools::compare::trials::state::TrialsMsg;
use crate::tools::course::state::CourseMsg;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::find::state::FindMsg;
use crate::tools::import::state::ImportMsg;
use crate::tools::scenario::state::ScenarioMsg;
use crate::tools::settings::state::SettingsMsg;
use crate::tools::story::state::StoryMsg;
use crate::tools::table::state::Edit;
use crate::tools::violation::state::ViolationMsg;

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

const VIEW: MsgClass = MsgClass::of(MsgKind::View);
const RUN: MsgClass = MsgClass::of(MsgKind::Run);
const CHANGES: MsgClass = MsgClass::of(MsgKind::Changes);
const OPENS: MsgClass = MsgClass::of(MsgKind::Opens);
const ADDRESS: MsgClass = MsgClass::of(MsgKind::Address);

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
        matches!(self.kind, MsgKind::Changes | MsgKind::Opens)
    }
}

impl Msg {
    /// True if the message can change the run, or open or close a view.
    #[must_use]
    pub const fn may_add_step(&self) -> bool {
        if matches!(self, Self::SetScreen(_)) {
            return true;
        }

        let class = self.class();
        let closes = matches!(self, Self::CloseDialog);
        !class.is_background
            && (class.is_lab_only || closes || !matches!(class.kind, MsgKind::View))
    }

    /// True if the message changes a text or a pin that a reload must keep.
    #[must_use]
    pub const fn edits_draft(&self) -> bool {
        self.class().edits_draft
    }

    #[expect(clippy::too_many_lines, reason = "a table with a row for each message")]
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::PlayOrPause
            | Self::StepForward
            | Self::StepBack
            | Self::ToStart
            | Self::ToEnd
            | Self::SeekBy(_)
            | Self::Seek(_)
            | Self::SeekRecord(_)
            | Self::SeekArrow(_)
            | Self::Jump(..)
            | Self::SetSpeed(_)
            | Self::Zoom(_)
            | Self::ZoomAt(..)
            | Self::Pan(_)
            | Self::Center(_)
            | Self::Fit
            | Self::Select(_)
            | Self::SelectSite(_)
            | Self::Deselect
            | Self::OpenStack(_)
            | Self::CloseStack
            | Self::CloseDialog
            | Self::DismissNotice
            | Self::SetLanguage(_)
            | Self::SetTheme(_)
            | Self::CloseViolation
            | Self::ShowViolation(_)
            | Self::CloseLog => VIEW,
            Self::Tick(_)
            | Self::ExplainTerm(_)
            | Self::SetLogWidth(_)
            | Self::Unsaved(_)
            | Self::ShowLosses(_)
            | Self::FilterPending(_)
            | Self::HoverLink(..)
            | Self::HoverMessage(_) => VIEW.background(),
            Self::OpenMenu(_)
            | Self::ToggleClusterMenu
            | Self::ToggleCardSection(_)
            | Self::ToggleCardValues
            | Self::ClickLink(..) => VIEW.prepares(),
            Self::ShowPanel(Tab::Why | Tab::Logs | Tab::Roles)
            | Self::ExpandTimeline(_)
            | Self::OpenDialog(DialogKind::Menu | DialogKind::Lessons | DialogKind::Help)
            | Self::OpenTool(Tool::Log)
            | Self::CloseDrawer
            | Self::WidenDrawer(_) => VIEW.lab_only(),
            Self::SelectMessage(_)
            | Self::PreviewMessage(_)
            | Self::MoveToNextGroup(_)
            | Self::ReplaceLastMove(_)
            | Self::CancelComposing
            | Self::SetTarget(_)
            | Self::SetReadMethod(_)
            | Self::OpenRequest(_)
            | Self::FocusConsole
            | Self::CopyLink
            | Self::CopyStatus
            | Self::CopyRefused(_)
            | Self::NotSaved
            | Self::NextNote
            | Self::PreviousNote
            | Self::CloseLesson
            | Self::ReopenLesson
            | Self::Answer(_)
            | Self::ReplayStep
            | Self::Advance
            | Self::SwapPair
            | Self::ToDifference
            | Self::EndComparison
            | Self::Share(_) => RUN,
            // A task is read-only apart from its buttons, and has no Undo.
            Self::Figure(_) => RUN,
            Self::SetEmbedOption(..) | Self::SetScreen(_) => RUN.background(),
            Self::TogglePin(_) | Self::TogglePinOfSelected | Self::TypeNote(_) => RUN.draft(),
            Self::TypeRequest(_) => RUN.prepares().draft(),
            Self::ShowPanel(Tab::Client | Tab::Lesson)
            | Self::OpenDialog(DialogKind::Share | DialogKind::Text | DialogKind::Branches)
            | Self::OpenTool(_)
            | Self::BeginNote
            | Self::Sites(_) => RUN.lab_only(),
            Self::Act(_)
            | Self::ActAll(_)
            | Self::Write(_)
            | Self::SendRequest
            | Self::SwitchBranch(_)
            | Self::Undo
            | Self::Redo
            | Self::StartAgain
            | Self::ClickStage(_)
            | Self::SaveNote
            | Self::CardEdit(CardEdit::Apply) => CHANGES,
            Self::Compose(_) | Self::Drag(..) | Self::CardEdit(_) | Self::OpenRecoveries(_) => {
                RUN.prepares()
            }
            Self::RenameBranch(..) => CHANGES.lab_only(),
            Self::Restart(_) => OPENS,
            Self::OpenLesson(_) => OPENS.lab_only(),
            Self::OpenFragment(_) | Self::Navigate(_) | Self::Reload(_) => ADDRESS,
            Self::Algorithm(msg) => msg.class(),
            Self::Compare(msg) => msg.class(),
            Self::Course(msg) => msg.class(),
            Self::Find(msg) => msg.class(),
            Self::Import(msg) => msg.class(),
            Self::Scenario(msg) => msg.class(),
            Self::Search(msg) => msg.class(),
            Self::Settings(msg) => msg.class(),
            Self::Story(msg) => msg.class(),
            Self::Violation(msg) => msg.class(),
            Self::EditTable(edit) => edit.class().draft().lab_only(),
            Self::Trials(msg) => msg.class().lab_only(),
        }
    }
}

impl CourseMsg {
    const fn class(self) -> MsgClass {
        match self {
            Self::RemoveUserLesson(_) | Self::RestoreUserLesson => VIEW,
            Self::Resume(_) | Self::OpenUserLesson(_) => OPENS,
        }
    }
}

impl SettingsMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::FilterRules(_)
            | Self::SearchRules(_)
            | Self::ToggleChapter(_)
            | Self::SetSeed(_)
            | Self::TypeSeed(_)
            | Self::Discard => RUN,
            Self::ShowRule(_) => RUN.lab_only(),
            Self::Set(..)
            | Self::Type(..)
            | Self::SelectLink(..)
            | Self::SetLinkSetting(..)
            | Self::CopyLinkSettings(_)
            | Self::ApplyProfile(_)
            | Self::SetRandomFaults(_)
            | Self::SetFaultInterval(_)
            | Self::ResetAll
            | Self::RunWithout(_)
            | Self::RunNamed(_)
            | Self::Start => CHANGES,
        }
    }
}

impl ScenarioMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::Save | Self::CopyText | Self::CopyTrace => RUN,
            Self::Edit(_)
            | Self::File(_)
            | Self::Correct(_)
            | Self::NewLesson
            | Self::DiscardDraft
            | Self::RestoreDraft => RUN.draft(),
            Self::Run => CHANGES,
            Self::SeekToLine(_) | Self::Present => OPENS,
        }
    }
}

impl FindMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::Start(_) | Self::SetOptions(_) | Self::Stop | Self::CopyLink => RUN,
            Self::Progress(..) => RUN.background(),
            Self::OpenFound => CHANGES,
        }
    }
}

impl CompareMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::Choose(_) | Self::TypeValue(_) | Self::SetFromStart(_) => RUN,
            Self::Start => CHANGES,
        }
    }
}

impl ImportMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::Patterns(_)
            | Self::Unit(_)
            | Self::DateOrder(_)
            | Self::Reparse
            | Self::Save
            | Self::Follow(_)
            | Self::ShowCluster(_) => VIEW,
            Self::Open(..) => VIEW.lab_only(),
            Self::Load(_) => VIEW.lab_only().background(),
        }
    }
}

impl ViolationMsg {
    const fn class(self) -> MsgClass {
        match self {
            Self::ShowChain(_) => VIEW,
            Self::ShowHandler(_) => RUN.draft(),
            Self::Replay => CHANGES,
        }
    }
}

impl Edit {
    const fn class(&self) -> MsgClass {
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
    const fn class(&self) -> MsgClass {
        match self {
            Self::Resume { .. } | Self::Stop => RUN,
            Self::Open | Self::Start(_) => RUN.draft(),
            Self::Progress(..) => RUN.background(),
            Self::Play(_) | Self::Figure8(_) => OPENS,
        }
    }
}

impl StoryMsg {
    const fn class(self) -> MsgClass {
        match self {
            Self::ShowRecords(_) | Self::ShowHandler(_) => VIEW.draft(),
            Self::Open(_) | Self::Reveal(_) | Self::Seek(_) | Self::ShowEarlier => VIEW,
            Self::Watch(_) => RUN.lab_only(),
            Self::ResumeWatching(_) => RUN.lab_only().background(),
            Self::TurnIntoNotes => CHANGES.lab_only(),
        }
    }
}

impl AlgorithmMsg {
    const fn class(&self) -> MsgClass {
        match self {
            Self::Choose(_) | Self::Find(_, Purpose::RunTo | Purpose::BackTo) => RUN.draft(),
            Self::Find(..) | Self::Validate | Self::Point(_) | Self::Continue => RUN.background(),
            Self::Switch(_) => CHANGES,
        }
    }
}

impl TrialsMsg {
    const fn class(&self) -> MsgClass {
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
