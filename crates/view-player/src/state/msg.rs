//! The input of [`Player::dispatch`](crate::Player::dispatch).

use super::choice::{ComposeKind, FocusTarget, JumpTarget, MenuTarget};
use super::moment::EmbedMoment;
use super::msg_class::{CHANGES, MsgClass, RUN, VIEW};
use super::stage::Screen;
use super::versions::Parts;
use crate::geometry::logs::LogColumn;
use crate::geometry::roles::RolePair;
use crate::text::words::Language;
use crate::tools::algorithm::state::AlgorithmMsg;
use crate::tools::card::state::{CardMsg, CardSection};
use crate::tools::story::state::StoryMsg;
use crate::tools::violation::state::ViolationMsg;
use raft::{NodeId, RequestId, Rule};
use scenario::{GlossaryTerm, Pin};
use sim::{Action, BranchId, MessageId, ReadMethod, Time};

/// A message to a player, from the user or the clock.
#[derive(Clone, Debug, PartialEq)]
pub enum PlayerMsg {
    // Playback and the timeline.
    /// Real time that has passed, in milliseconds.
    Tick(f64),
    /// Play if paused, pause if playing.
    PlayOrPause,
    /// One notable record forward.
    StepForward,
    /// One notable record back.
    StepBack,
    /// To the beginning.
    ToStart,
    /// To the farthest moment that is known.
    ToEnd,
    /// By this share of the window, back or forward.
    SeekBy(f64),
    /// Scrolls the timeline by this share of its window, back or forward, and goes to that edge.
    SeekPastEdge(f64),
    /// To this moment.
    Seek(Time),
    /// To this record.
    SeekRecord(u64),
    /// To this moment without a further frame, for a picture or a script.
    SeekAtOnce(EmbedMoment),
    /// To the next (or, with false, previous) election won, commit, or fault.
    Jump(JumpTarget, bool),
    /// Goes to the last time that a server took this arrow of the role diagram.
    SeekArrow(RolePair),
    /// The position on the scale of speeds, from 0 to 40.
    SetSpeed(u8),
    /// Zoom the timeline: a factor above or below 1 on the window's length.
    Zoom(f64),
    /// The same about this moment, which stays where it is.
    ZoomAt(f64, Time),
    /// Move the window by this share of its length.
    Pan(f64),
    /// Move the window so that this is its middle.
    Center(Time),
    /// Show all of the run that is known.
    Fit,
    /// Go to this branch.
    SwitchBranch(BranchId),

    // Actions.
    /// Do this to the cluster, now.
    Act(Action),
    /// Performs several actions now, as composed.
    ActAll(Vec<Action>),
    /// Sends a fresh value to this server, or else to the newest leader.
    Write(Option<NodeId>),
    /// Begin to compose this.
    Compose(ComposeKind),
    /// Put this server into the next part of it.
    MoveToNextGroup(NodeId),
    /// Moves this server in the place of the one that was moved last.
    ReplaceLastMove(NodeId),
    /// A server was dragged onto another one, or away from all.
    Drag(NodeId, Option<NodeId>),
    /// Cancels composing.
    CancelComposing,

    // The selection and its card.
    /// Show this server.
    Select(NodeId),
    /// Show this message.
    SelectMessage(MessageId),
    /// Selects the site at this position.
    SelectSite(usize),
    /// Clears the selection.
    Deselect,
    /// Open this menu, or none.
    OpenMenu(MenuTarget),
    /// Opens or closes the menu of the whole cluster.
    ToggleClusterMenu,
    /// Opens or closes a group of actions in the card. Without a selection, that is the leader's.
    ToggleCardSection(CardSection),
    /// Shows or hides a server's values in a phone's card.
    ToggleCardValues,
    /// Pauses, and lists the costs of the forced recoveries, this server's first.
    OpenRecoveries(NodeId),
    /// Select a pending message, without hiding the list on a small screen.
    PreviewMessage(MessageId),
    /// List only the pending messages from or to this server.
    FilterPending(Option<NodeId>),
    /// True while the pointer is on a message. The run then waits, so that a click can hit it.
    HoverMessage(bool),
    /// The pointer is on a link. That holds the run if the link has a message.
    HoverLink(NodeId, NodeId),
    /// A click on a link. While the run plays, it may have been aimed at a message.
    ClickLink(NodeId, NodeId),
    /// Pin this value, or unpin it.
    TogglePin(Pin),
    /// Pin the selected message, or unpin it.
    TogglePinOfSelected,

    // The Client, Logs and Why panels.
    /// The console's text changed.
    TypeRequest(String),
    /// Ask this server, or the leader.
    SetTarget(Option<NodeId>),
    /// A value that is asked for is answered so; with nothing through the log.
    SetReadMethod(Option<ReadMethod>),
    /// Sends the typed request.
    SendRequest,
    /// Type into the console.
    FocusConsole,
    /// Look at this request, or no more.
    OpenRequest(RequestId),
    /// The log table is this many pixels wide.
    SetLogWidth(u32),
    /// Pauses, and opens a folded range of the logs.
    OpenStack(LogColumn),
    /// Shows the newest entries again, after a stack of older ones was opened.
    CloseStack,
    /// List lost messages among the last events, or fold them.
    ShowLosses(bool),
    /// Returns from the explanation of a violated property to the last events.
    CloseViolation,
    /// Explain this word.
    ExplainTerm(GlossaryTerm),

    // Lessons and notes.
    /// Closes the lesson, and keeps its cluster.
    CloseLesson,
    /// Show the notes of the reader's own scenario again.
    ReopenLesson,
    /// The next note.
    NextNote,
    /// The note before.
    PreviousNote,
    /// Answers the question with the answer at this place.
    Answer(usize),
    /// Begins the task again.
    StartAgain,
    /// Play the step that led to this note once more.
    ReplayStep,

    // A second run, and an imported log.
    /// Show the other one of both.
    SwapPair,
    /// To the first difference between them.
    ToDifference,
    /// Compare no more.
    EndComparison,
    /// Explain the violated property at this place.
    ShowViolation(usize),

    // The page.
    /// On a phone: shows the whole timeline, or a strip of it.
    ExpandTimeline(bool),
    /// Dismiss the notice.
    DismissNotice,
    /// Speak this language.
    SetLanguage(Language),

    // The tools.
    /// A message about the algorithm.
    Algorithm(AlgorithmMsg),
    /// A step of an edit in the card.
    CardMsg(CardMsg),
    /// A message about the story.
    Story(StoryMsg),
    /// A message about the explanation of a violation.
    Violation(ViolationMsg),
    /// A request to the player's owner.
    Lab(LabRequest),
}

/// A control of the player's panels that leads into the lab. Other owners ignore it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabRequest {
    /// Reverses the last change.
    Undo,
    /// Opens the field for a note.
    BeginNote,
    /// Opens the list of branches.
    OpenBranches,
    /// Opens the list of keys.
    OpenHelp,
    /// Opens Share.
    OpenShare,
    /// Opens the list of lessons.
    OpenLessons,
    /// Opens this lesson.
    OpenLesson(&'static str),
    /// Shows the lesson on this screen.
    SetScreen(Screen),
    /// Opens Settings.
    OpenSettings,
    /// Shows the settings of the link between these servers.
    ShowLink(NodeId, NodeId),
    /// Shows this rule.
    ShowRule(Rule),
    /// Opens the run that fails without this rule.
    RunWithout(Rule),
    /// Measures the failover after a failure of the selected site.
    FailSelectedSite,
    /// Opens the log editor with the logs of this moment.
    EditLogs,
    /// Opens the log editor with the logs of the run's start.
    EditInitialLogs,
    /// Asks about the entry of this server at this index.
    AskAboutEntry(NodeId, usize),
    /// Searches for the run of the paper's Figure 8 (c), or (e) if true.
    SearchFigure8(bool),
}

impl PlayerMsg {
    /// The element that gets the focus after this message.
    #[must_use]
    pub const fn focus(&self) -> Option<FocusTarget> {
        #[allow(clippy::wildcard_enum_match_arm, reason = "most messages leave the focus alone")]
        match self {
            Self::FocusConsole => Some(FocusTarget::Console),
            Self::OpenMenu(MenuTarget::Nothing) => None,
            Self::OpenMenu(_) | Self::ToggleClusterMenu | Self::OpenRecoveries(_) => {
                Some(FocusTarget::Menu)
            }
            // The button of an answer goes, or is disabled.
            Self::Answer(_) | Self::ReopenLesson => Some(FocusTarget::Lesson),
            _ => None,
        }
    }

    /// The requirements and the reach of this message.
    #[must_use]
    pub const fn class(&self) -> MsgClass {
        match self {
            Self::PlayOrPause
            | Self::StepForward
            | Self::StepBack
            | Self::ToStart
            | Self::ToEnd
            | Self::SeekBy(_)
            | Self::SeekPastEdge(_)
            | Self::Seek(_)
            | Self::SeekRecord(_)
            | Self::SeekArrow(_)
            | Self::Jump(..)
            | Self::OpenStack(_)
            | Self::CloseStack
            | Self::SetLanguage(_)
            | Self::CloseViolation
            | Self::ShowViolation(_) => VIEW,
            Self::SetSpeed(_)
            | Self::Zoom(_)
            | Self::ZoomAt(..)
            | Self::Pan(_)
            | Self::Center(_)
            | Self::Fit => VIEW.only(Parts::WINDOW),
            Self::Select(_) | Self::SelectSite(_) | Self::Deselect => VIEW.only(Parts::SELECTION),
            Self::DismissNotice => VIEW.only(Parts::NONE),
            Self::Tick(_) => VIEW.background().only(Parts::TIME),
            Self::ExplainTerm(_) | Self::HoverLink(..) | Self::HoverMessage(_) => {
                VIEW.background().only(Parts::NONE)
            }
            Self::SetLogWidth(_) | Self::ShowLosses(_) | Self::FilterPending(_) => {
                VIEW.background()
            }
            Self::OpenMenu(_)
            | Self::ToggleClusterMenu
            | Self::ToggleCardSection(_)
            | Self::ToggleCardValues => VIEW.prepares().only(Parts::SELECTION),
            Self::ClickLink(..) => VIEW.prepares(),
            Self::ExpandTimeline(_) | Self::Lab(_) => VIEW.lab_only(),
            Self::SeekAtOnce(_)
            | Self::SelectMessage(_)
            | Self::PreviewMessage(_)
            | Self::MoveToNextGroup(_)
            | Self::ReplaceLastMove(_)
            | Self::CancelComposing
            | Self::FocusConsole
            | Self::NextNote
            | Self::PreviousNote
            | Self::CloseLesson
            | Self::ReopenLesson
            | Self::Answer(_)
            | Self::ReplayStep
            | Self::SwapPair
            | Self::ToDifference
            | Self::EndComparison => RUN,
            Self::SetTarget(_) | Self::SetReadMethod(_) | Self::OpenRequest(_) => {
                RUN.only(Parts::CONSOLE)
            }
            Self::TypeRequest(_) => RUN.prepares().draft().only(Parts::CONSOLE),
            Self::TogglePin(_) | Self::TogglePinOfSelected => RUN.draft(),
            Self::Act(_)
            | Self::ActAll(_)
            | Self::Write(_)
            | Self::SendRequest
            | Self::SwitchBranch(_)
            | Self::StartAgain
            | Self::CardMsg(CardMsg::Apply) => CHANGES,
            Self::Compose(_) | Self::Drag(..) | Self::CardMsg(_) | Self::OpenRecoveries(_) => {
                RUN.prepares()
            }
            Self::Algorithm(msg) => msg.class().keeps_line(),
            Self::Story(msg) => msg.class(),
            Self::Violation(msg) => msg.class(),
        }
    }
}

/// A thing on the stage that can be clicked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageClick {
    /// The one button.
    Button,
    /// A server.
    Server(NodeId),
    /// The place right of so many columns.
    AfterColumn(usize),
    /// An index beside the logs, by its place among the answers.
    Answer(usize),
}
