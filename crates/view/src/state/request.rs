//! The things for which a tool asks the lab. A tool changes only its own state.

use super::msg::Msg;
use super::work::Edit;
use playback::failover::Bracket;
use playback::{OpenRequest, Visit};
use raft::NodeId;
use scenario::link::ShareLink;
use scenario::{Comparison, Highlight, Language, Scenario};
use sim::{Action, Script, Time};
use view_player::choice::Tool;
use view_player::stage::Screen;
use view_player::{Notice, Selection};

/// A tool's message to the lab. The lab handles them in their order, after the tool has returned.
#[derive(Debug)]
pub(crate) enum Request {
    /// Passes a message to a tool, which then sees the results of the requests before this one.
    Send(Msg),

    // The player.
    Notify(Notice),
    DismissNotice,
    Pause,
    Seek(Time),
    /// Goes to a time at once, however far away it is.
    SeekAtOnce(Time),
    /// Goes to a time, with the last note before it.
    SeekWithNote(Time),
    GoToNote(usize),
    Select(Selection),
    /// Closes the card and the selection of several servers.
    Deselect,
    /// Asks about an entry, by its server and its index, or about none.
    QueryEntry(Option<(NodeId, usize)>),
    SetLanguage(Language),

    // The views.
    ShowTool(Tool),
    WidenDrawer,
    CloseDrawer,
    CloseDialog,
    Enter(Screen),
    /// Presents the run from its first note, until the user returns to its text.
    Present,
    /// Makes room for the imported log that the tool has just opened.
    ShowLog,

    // Changes of the run.
    Act(Action),
    /// Performs an action, unless the cluster refuses it, as it does one that changes nothing.
    ActIfAllowed(Action),
    /// Resets each setting that can change during a run.
    ResetSettings,
    Compare(Comparison),
    WriteTitle(String),
    /// Replaces the run's notes: each has a time, a text and marks.
    WriteNotes(Vec<(Time, String, Vec<Highlight>)>),

    // Other runs. Each resets the state of the tools, as far as that was about the old run.
    OpenRun(OpenRequest),
    /// Opens a lesson, on the screen that the reader has chosen.
    OpenLesson(OpenRequest),
    /// Opens the next version of the user's work.
    OpenVersion(OpenRequest),
    /// Opens a run of the list of rules at this time, and keeps that list as it is.
    OpenCounterexample(OpenRequest, Time),
    /// Plays the run of an answer: on a new branch if it continues this moment.
    PlayAnswer {
        scenario: Box<Scenario>,
        continues_run: bool,
    },
    /// Plays this script from its start.
    PlayScript(Script),
    /// Starts the run of the edited table.
    RunTable,
    /// Opens a trial at this time, with its measured period.
    OpenTrial {
        link: Box<ShareLink>,
        time: Option<Time>,
        bracket: Option<Bracket>,
    },
    /// Returns from a trial to the user's run.
    LeaveTrial(Box<Visit>),

    // The user's work.
    /// Tells the saved runs what the message has meant.
    MarkEdit(Edit),
    /// Keeps this text as the one that the user wrote for the run.
    KeepText(String),
    /// Starts other work with a text that replaces the whole `old` one.
    StartText {
        old: String,
        new: String,
        edit: Edit,
    },
    /// Returns to the work of the shown run, because the text that has replaced it is discarded.
    ResumeShownWork,
    /// Notes which of the user's own lessons is edited, unless that is known.
    SelectOwnLesson(Box<Scenario>),
    /// Stores a text among the user's own lessons, if it is a lesson.
    KeepOwnLesson(Box<Scenario>, String),
    /// Runs the text. Without a scenario, it describes the shown run, which goes back to its start.
    RunText(String, Option<Box<Scenario>>),
    /// Lets the run follow the draft. Without a scenario, the draft describes the shown run already.
    FollowDraft(Option<Box<Scenario>>),
}

impl Request {
    /// Tells the user why something was not done.
    pub(crate) fn refuse(why: impl Into<String>) -> Self {
        Self::Notify(Notice::Refused(why.into()))
    }
}
