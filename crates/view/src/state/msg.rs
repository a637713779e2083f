//! The input of [`Lab::dispatch`](crate::Lab::dispatch).

use crate::state::dialogs::DialogKind;
use crate::tools::compare::state::CompareMsg;
use crate::tools::compare::trials::state::TrialsMsg;
use crate::tools::course::state::CourseMsg;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::find::state::FindMsg;
use crate::tools::import::state::ImportMsg;
use crate::tools::scenario::state::ScenarioMsg;
use crate::tools::settings::state::{SettingsMsg, SitesMsg};
use crate::tools::share::state::ShareMsg;
use crate::tools::table::state::TableMsg;
use crate::tools::walkthrough::state::WalkthroughMsg;
use playback::Visit;
use sim::BranchId;
use view_player::choice::{Tab, Theme, Tool};
use view_player::stage::{Screen, StageClick};
use view_player::{
    ADDRESS, CHANGES, LabRequest, MsgClass, MsgKind, OPENS, Parts, PlayerMsg, RUN, VIEW,
};

/// A message to the lab, from the user, the clock or the browser.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// A message to the lab's player.
    Player(PlayerMsg),

    // The run and its history.
    /// Starts a fresh cluster with this seed.
    Restart(u64),
    /// Give this branch a name; an empty one takes it away.
    RenameBranch(BranchId, String),
    /// Back to the run that a new cluster, a lesson or a link took the place of.
    Undo,
    /// Repeats the change that was undone last.
    Redo,
    /// Back to the run.
    CloseLog,

    // Lessons and notes.
    /// Open this lesson.
    OpenLesson(&'static str),
    /// Show the lesson there, at the same step and the same moment.
    SetScreen(Screen),
    /// Something on the stage was clicked.
    ClickStage(StageClick),
    /// Go on, as a presenter's remote asks: past an open question only at the second time.
    Advance,
    /// Open the field for a note at this moment, with the note that is there.
    BeginNote,
    /// Change the text in that field; none closes it.
    TypeNote(Option<String>),
    /// Save the note.
    SaveNote,

    // The layout, the drawer and the dialogs.
    /// Show this panel, where there is room for one.
    ShowPanel(Tab),
    /// Open this tool in the drawer, or close it.
    OpenTool(Tool),
    /// Close the drawer.
    CloseDrawer,
    /// Make the drawer wide, or as it was.
    WidenDrawer(bool),
    /// Open a dialog.
    OpenDialog(DialogKind),
    /// Closes the dialog.
    CloseDialog,
    /// Use these colours.
    SetTheme(Theme),
    /// Copies the link to this moment.
    CopyLink,
    /// Copies the status of the servers.
    CopyStatus,

    // The browser.
    /// The fragment of the address changed: a link was opened.
    OpenFragment(String),
    /// Back or forward in the browser's history.
    Navigate(Box<Visit>),
    /// The page was reloaded at this visit.
    Reload(Box<Visit>),
    /// The browser refused to copy this.
    CopyRefused(String),
    /// The page could not be saved as one file.
    NotSaved,
    /// The browser could not store this many runs and lessons.
    Unsaved(usize),

    // The tools.
    /// A message to the Compare tab.
    Compare(CompareMsg),
    /// A message to the list of lessons.
    Course(CourseMsg),
    /// Edit the logs, or ask about an entry.
    Table(TableMsg),
    /// A message to the search for a counterexample.
    Find(FindMsg),
    /// A message to the log import.
    Import(ImportMsg),
    /// A message to the scenario editor.
    Scenario(ScenarioMsg),
    /// A message about a question that the searches answer.
    Search(SearchMsg),
    /// A message to the Settings, Network and Rules tabs.
    Settings(SettingsMsg),
    /// A message to the Share dialog.
    Share(ShareMsg),
    /// Changes the sites of the next run.
    Sites(SitesMsg),
    /// A message about the comparison over many runs.
    Trials(TrialsMsg),
    /// A message about the walkthrough of a run's story.
    Walkthrough(WalkthroughMsg),
}

impl From<PlayerMsg> for Msg {
    fn from(msg: PlayerMsg) -> Self {
        let PlayerMsg::Lab(request) = msg else { return Self::Player(msg) };
        match request {
            LabRequest::Undo => Self::Undo,
            LabRequest::BeginNote => Self::BeginNote,
            LabRequest::OpenBranches => Self::OpenDialog(DialogKind::Branches),
            LabRequest::OpenHelp => Self::OpenDialog(DialogKind::Help),
            LabRequest::OpenShare => Self::OpenDialog(DialogKind::Share),
            LabRequest::OpenLessons => Self::OpenDialog(DialogKind::Lessons),
            LabRequest::OpenLesson(name) => Self::OpenLesson(name),
            LabRequest::SetScreen(screen) => Self::SetScreen(screen),
            LabRequest::OpenSettings => Self::OpenTool(Tool::Settings),
            LabRequest::ShowLink(from, to) => Self::Settings(SettingsMsg::SelectLink(from, to)),
            LabRequest::ShowRule(rule) => Self::Settings(SettingsMsg::ShowRule(rule)),
            LabRequest::RunWithout(rule) => Self::Settings(SettingsMsg::RunWithout(rule)),
            LabRequest::FailSelectedSite => Self::Trials(TrialsMsg::FailSelectedSite),
            LabRequest::EditLogs => Self::Table(TableMsg::Open),
            LabRequest::EditInitialLogs => Self::Table(TableMsg::OpenInitial),
            LabRequest::AskAboutEntry(id, index) => Self::Table(TableMsg::Select(id, index)),
            LabRequest::SearchFigure8(is_later) => Self::Search(SearchMsg::Figure8(is_later)),
        }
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

    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Player(msg) => msg.class(),
            Self::CloseDialog | Self::SetTheme(_) => VIEW.only(Parts::NONE),
            Self::CloseLog | Self::NotSaved => VIEW,
            Self::Unsaved(_) => VIEW.background().only(Parts::NONE),
            Self::ShowPanel(Tab::Why | Tab::Logs | Tab::Roles)
            | Self::OpenDialog(DialogKind::Menu | DialogKind::Lessons | DialogKind::Help)
            | Self::OpenTool(Tool::Import) => VIEW.lab_only(),
            Self::CloseDrawer | Self::WidenDrawer(_) => VIEW.lab_only().only(Parts::NONE),
            Self::CopyLink
            | Self::CopyStatus
            | Self::CopyRefused(_)
            | Self::Advance
            | Self::Share(_) => RUN,
            Self::SetScreen(_) => RUN.background(),
            Self::TypeNote(_) => RUN.draft().only(Parts::NONE),
            Self::ShowPanel(Tab::Client | Tab::Lesson)
            | Self::OpenDialog(
                DialogKind::Share | DialogKind::CopyFallback | DialogKind::Branches,
            )
            | Self::OpenTool(_)
            | Self::BeginNote
            | Self::Sites(_) => RUN.lab_only(),
            Self::Undo | Self::Redo => CHANGES.keeps_line(),
            Self::ClickStage(_) | Self::SaveNote => CHANGES,
            Self::RenameBranch(..) => CHANGES.lab_only(),
            Self::Restart(_) => OPENS,
            Self::OpenLesson(_) => OPENS.lab_only(),
            Self::OpenFragment(_) | Self::Navigate(_) | Self::Reload(_) => ADDRESS,
            Self::Compare(msg) => msg.class(),
            Self::Course(msg) => msg.class(),
            Self::Find(msg) => msg.class(),
            Self::Import(msg) => msg.class(),
            Self::Scenario(msg) => msg.class(),
            Self::Search(msg) => msg.class(),
            Self::Settings(msg) => msg.class(),
            Self::Table(edit) => edit.class().draft().lab_only(),
            Self::Trials(msg) => msg.class().lab_only(),
            Self::Walkthrough(msg) => msg.class().lab_only(),
        }
    }
}
