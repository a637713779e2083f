//! The input of [`Store::dispatch`](crate::state::store::Store::dispatch). New messages go here, because `Msg` is
//! exhaustive and released.

use super::figure::FigureMsg;
use super::selection::CardEdit;
use crate::geometry::diagram::RolePair;
use crate::geometry::folds::LogColumn;
use crate::state::msg::Msg;
use crate::state::selection::CardSection;
use crate::state::staging::Screen;
use crate::tools::algorithm::state::AlgorithmMsg;
use crate::tools::compare::trials::state::TrialsMsg;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::import::state::Load;
use crate::tools::settings::state::SitesMsg;
use crate::tools::story::state::StoryMsg;
use crate::tools::table::state::Edit;
use crate::tools::violation::state::ViolationMsg;
use raft::NodeId;
use scenario::{Pin, Word};
use sim::MessageId;

/// A message to the page. More may be added.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Intent {
    /// One of the released messages.
    Msg(Msg),
    /// Explain this word.
    Explain(Word),
    /// Share a lesson from its beginning, or this moment of it.
    ShareFromStart(bool),
    /// The browser could not store this many runs and lessons.
    Unsaved(usize),
    /// Show files as one log, each with its name and its contents.
    OpenLogs(Vec<(String, Vec<u8>)>),
    /// More was written to the files of the log.
    Grow(Vec<(String, Vec<u8>)>),
    /// The browser has read log files.
    #[doc(hidden)]
    LoadLog(Load),
    /// True if the browser can read the files again; then they can be followed.
    CanFollow(bool),
    /// Read on while the log grows, or no more.
    Follow(bool),
    /// Show this cluster of the log, by its place.
    ShowCluster(usize),
    /// Show the lesson there, at the same step and the same moment.
    Screen(Screen),
    /// Something on the stage was clicked.
    Press(Press),
    /// Play the step that led to this note once more.
    Replay,
    /// A reader operates an embedded figure.
    #[doc(hidden)]
    Figure(FigureMsg),
    /// Go on, as a presenter's remote asks: past an open question only at the second time.
    Advance,
    /// Goes to the last time that a server took this arrow of the role diagram.
    #[doc(hidden)]
    SeekArrow(RolePair),
    /// Pin this value, or unpin it.
    #[doc(hidden)]
    TogglePin(Pin),
    /// Pin the selected message, or unpin it.
    #[doc(hidden)]
    TogglePinOfSelected,
    /// Select a pending message, without hiding the list on a small screen.
    #[doc(hidden)]
    PreviewMessage(MessageId),
    /// List only the pending messages from or to this server.
    #[doc(hidden)]
    FilterPending(Option<NodeId>),
    /// True while the pointer is on a message. The run then waits, so that a click can hit it.
    #[doc(hidden)]
    HoverMessage(bool),
    /// The pointer is on a link. That holds the run if the link has a message.
    #[doc(hidden)]
    HoverLink(NodeId, NodeId),
    /// A click on a link. While the run plays, it may have been aimed at a message.
    #[doc(hidden)]
    ClickLink(NodeId, NodeId),
    /// Open the field for a note at this moment, with the note that is there.
    #[doc(hidden)]
    BeginNote,
    /// Change the text in that field; none closes it.
    #[doc(hidden)]
    TypeNote(Option<String>),
    /// Save the note.
    #[doc(hidden)]
    SaveNote,
    /// Show the scenario text that was replaced last.
    #[doc(hidden)]
    RestoreDraft,
    /// Runs the scenario editor's text if it is valid, and goes to the moment of this line.
    #[doc(hidden)]
    SeekToLine(u32),
    /// Presents the scenario editor's text as a lesson.
    #[doc(hidden)]
    PresentDraft,
    /// Selects the site at this position.
    #[doc(hidden)]
    SelectSite(usize),
    /// Changes the sites of the next run.
    #[doc(hidden)]
    Sites(SitesMsg),
    /// Opens or closes the menu of the whole cluster.
    #[doc(hidden)]
    ToggleClusterMenu,
    /// Opens or closes a group of actions in the card. Without a selection, that is the leader's.
    #[doc(hidden)]
    ToggleCardSection(CardSection),
    /// Shows or hides a server's values in a phone's card.
    #[doc(hidden)]
    ToggleCardValues,
    /// A step of an edit in the card.
    #[doc(hidden)]
    CardEdit(CardEdit),
    /// Pauses, and lists the costs of the forced recoveries, this server's first.
    #[doc(hidden)]
    OpenRecoveries(NodeId),
    /// Repeats the change that was undone last.
    #[doc(hidden)]
    Redo,
    /// A message about the story.
    #[doc(hidden)]
    Story(StoryMsg),
    /// A message about the algorithm.
    #[doc(hidden)]
    Algorithm(AlgorithmMsg),
    /// A message about the explanation of a violation.
    #[doc(hidden)]
    Violation(ViolationMsg),
    /// List lost messages among the last events, or fold them.
    #[doc(hidden)]
    ShowLosses(bool),
    /// Share a link that opens in the lab, or on the stage.
    #[doc(hidden)]
    ShareInLab(bool),
    /// The log table is this many pixels wide.
    #[doc(hidden)]
    SetLogWidth(u32),
    /// Pauses, and opens a folded range of the logs.
    #[doc(hidden)]
    OpenStack(LogColumn),
    /// Sends a fresh value to this server, or else to the newest leader.
    #[doc(hidden)]
    Write(Option<NodeId>),
    /// Edit the logs, or ask about an entry.
    #[doc(hidden)]
    EditTable(Edit),
    /// A message about a question that the searches answer.
    #[doc(hidden)]
    Search(SearchMsg),
    /// A message about the comparison over many runs.
    #[doc(hidden)]
    Trials(TrialsMsg),
}

#[doc(hidden)]
impl From<TrialsMsg> for Intent {
    fn from(msg: TrialsMsg) -> Self {
        Self::Trials(msg)
    }
}

impl From<Msg> for Intent {
    fn from(msg: Msg) -> Self {
        Self::Msg(msg)
    }
}

/// A thing on the stage that can be clicked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Press {
    /// The one button.
    Button,
    /// A server.
    Server(NodeId),
    /// The place right of so many columns.
    Between(usize),
    /// An index beside the logs, by its place among the answers.
    Answer(usize),
}
