//! The lab's state. It changes through `update/dispatch.rs`.

use super::stage::StageState;
use crate::state::course_progress::CourseProgress;
use crate::state::dialogs::Dialogs;
use crate::state::drawer::Drawer;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::request::Request;
use crate::state::tool_id::ToolId;
use crate::state::undo_history::UndoHistory;
use crate::state::work::Work;
use crate::tools::compare::state::CompareState;
use crate::tools::find::question::state::Searches;
use crate::tools::find::state::FindState;
use crate::tools::import::state::ImportedLog;
use crate::tools::scenario::state::ScenarioState;
use crate::tools::settings::state::SettingsState;
use crate::tools::share::state::ShareState;
use crate::tools::table::state::{Analysis, Editor};
use crate::tools::walkthrough::state::Walkthrough;
use playback::OpenLog;
use std::fmt::Debug;
use std::rc::Rc;
use view_player::AnyPlayer;
use view_player::choice::Theme;
use view_player::tools::Moment;
use view_player::{Player, PlayerTools, Toolbox};

/// A player with the tools, the dialogs and the history around it.
#[derive(Clone, Debug)]
pub struct Lab {
    pub(crate) player: Player,
    pub(crate) stage: StageState,
    /// The moment at which a run that somebody else has made was opened, until the user acts on it.
    pub(crate) received: Option<Moment>,
    /// A copy of the run that tells its story, while that is shown in its place.
    pub(crate) walkthrough: Option<Box<Walkthrough>>,
    /// The text of the note that is being written.
    pub(crate) note: Option<String>,

    pub(crate) drawer: Drawer,
    pub(crate) dialogs: Dialogs,
    pub(crate) toolbox: LabTools,
    pub(crate) settings: SettingsState,
    pub(crate) scenario: ScenarioState,
    pub(crate) compare: CompareState,
    pub(crate) find: FindState,
    pub(crate) share: ShareState,
    /// The log of another cluster, while it is shown in the run's place.
    pub(crate) log: Option<Box<ImportedLog>>,
    /// The log editor, while it is open.
    pub(crate) editor: Option<Box<Editor>>,
    /// The answers of the log editor that were computed last.
    pub(crate) table_analysis: Option<Rc<Analysis>>,
    /// The searches about this moment.
    pub(crate) searches: Searches,

    pub(crate) undo_history: UndoHistory,
    pub(crate) work: Work,
    pub(crate) course_progress: CourseProgress,
    pub(crate) theme: Theme,
    /// The page's address without a fragment.
    pub(crate) address: String,
}

/// The connection to a tool, which gives that the player and its own state (`tools/handlers.rs`). The lab calls a tool
/// only through this trait, so that the page can download it later.
pub(crate) trait Handler: Debug {
    /// Handles a message that `update/handlers.rs` has routed to this tool.
    fn handle(&self, _: &mut Lab, _: Msg, _: &mut Vec<Request>) -> Option<Effect> {
        None
    }

    /// Reacts to a change of the run or the moment. It is called after every message.
    fn after_message(&self, _: &mut Lab, _: &mut Vec<Request>) -> Option<Effect> {
        None
    }

    /// True if its view model lacks something that it has deferred.
    fn has_work(&self, _: &Lab) -> bool {
        false
    }

    /// Runs one slice of that work.
    fn resume_work(&self, _: &mut Lab) {}

    /// The word of an address that restores the tool, if its state alone does not tell.
    fn view_option(&self, _: &Lab) -> Option<String> {
        None
    }
}

/// The handlers of the lab's own tools.
pub(crate) type LabTools = Toolbox<ToolId, &'static dyn Handler, Msg>;

/// Handlers for a lab and for its player. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Toolboxes {
    pub(crate) player: PlayerTools,
    pub(crate) lab: LabTools,
}

impl Lab {
    /// A lab around this player, with nothing else open.
    pub(crate) fn around(player: Player, address: &str, theme: Theme, toolbox: LabTools) -> Self {
        Self {
            player,
            stage: StageState::default(),
            received: None,
            walkthrough: None,
            note: None,
            drawer: Drawer::default(),
            dialogs: Dialogs::default(),
            toolbox,
            settings: SettingsState::default(),
            scenario: ScenarioState::default(),
            compare: CompareState::default(),
            find: FindState::default(),
            share: ShareState::default(),
            log: None,
            editor: None,
            table_analysis: None,
            searches: Searches::default(),
            undo_history: UndoHistory::default(),
            work: Work::default(),
            course_progress: CourseProgress::default(),
            theme,
            address: address.to_owned(),
        }
    }

    /// The player of the run on which the user works.
    #[must_use]
    pub const fn player(&self) -> &Player {
        &self.player
    }

    /// The player of the imported log, if one is shown.
    #[must_use]
    pub fn log_player(&self) -> Option<&Player<OpenLog>> {
        self.log.as_ref().map(|log| &log.player)
    }

    /// The player that is shown, unless that is an imported log's: the run's, or that of its walkthrough.
    #[must_use]
    pub fn run_on_screen(&self) -> Option<&Player> {
        if self.log.is_some() {
            return None;
        }
        Some(self.walkthrough.as_ref().map_or(&self.player, |walkthrough| &walkthrough.player))
    }

    /// The player that is shown.
    #[must_use]
    pub fn on_screen(&self) -> &AnyPlayer {
        match (&self.log, &self.walkthrough) {
            (Some(log), _) => &log.player,
            (None, Some(walkthrough)) => &walkthrough.player,
            (None, None) => &self.player,
        }
    }

    /// The player of the imported log, or else that of the run.
    pub(crate) fn shown_mut(&mut self) -> &mut AnyPlayer {
        match &mut self.log {
            Some(log) => &mut log.player,
            None => &mut self.player,
        }
    }

    /// True if it changes with time.
    #[must_use]
    pub fn needs_ticks(&self) -> bool {
        match &self.log {
            Some(log) => log.player.needs_ticks(),
            None => {
                self.player.needs_ticks()
                    || self.walkthrough.as_ref().is_some_and(|it| it.is_playing())
            }
        }
    }

    /// The same page for a reader who has learned this much before.
    #[must_use]
    pub fn with_course_progress(self, progress: CourseProgress) -> Self {
        Self { course_progress: progress, ..self }
    }

    /// The same page with ids for its runs that follow this number. Each tab needs a random one.
    #[must_use]
    pub fn with_run_ids(self, after: u64) -> Self {
        Self { work: Work::after(after), ..self }
    }

    /// Takes over what other tabs have stored since `base` was read, and returns the result.
    pub fn merge_course_progress(
        &mut self,
        base: &CourseProgress,
        stored: &CourseProgress,
    ) -> &CourseProgress {
        self.course_progress.merge(base, stored);
        &self.course_progress
    }

    /// True if its files are to be read again whenever they grow.
    #[must_use]
    pub(crate) fn follows_log(&self) -> bool {
        self.log.as_ref().is_some_and(|log| log.follows == Some(true))
    }

    /// True if a question about this moment has been asked.
    pub(crate) fn is_asking(&self) -> bool {
        self.player.queried_entry.is_some() || self.search_option().is_some()
    }
}
