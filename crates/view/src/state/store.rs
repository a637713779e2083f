//! The page's state. It changes through `update/dispatch.rs`.
//!
//! Invariant: nothing here knows Yew, a browser or a clock; real time comes in as a message.

use super::stage::StageState;
use crate::geometry::logs::LogColumn;
use crate::state::choice::Theme;
use crate::state::console::Console;
use crate::state::course_progress::CourseProgress;
use crate::state::dialogs::Dialogs;
use crate::state::drawer::Drawer;
use crate::state::effect::Effect;
use crate::state::embedded::EmbedState;
use crate::state::groups::GroupDraft;
use crate::state::headline::DisplayedHealth;
use crate::state::lab_state::ChangeLabel;
use crate::state::layout::Layout;
use crate::state::msg::Msg;
use crate::state::notice::{Notice, Notices};
use crate::state::player::Player;
use crate::state::request::OpenRequest;
use crate::state::selection::SelectionState;
use crate::state::tool_id::ToolId;
use crate::state::undo_history::UndoHistory;
use crate::state::user_code::UserCode;
use crate::state::window::Window;
use crate::state::work::Work;
use crate::state::writes::Writes;
use crate::text::words::Language;
use crate::tools::algorithm::state::AlgorithmState;
use crate::tools::compare::state::CompareState;
use crate::tools::find::question::state::Searches;
use crate::tools::find::state::FindState;
use crate::tools::forecast::state::Forecasts;
use crate::tools::import::state::ImportState;
use crate::tools::scenario::state::ScenarioState;
use crate::tools::settings::state::SettingsState;
use crate::tools::share::state::ShareState;
use crate::tools::story::state::StoryState;
use crate::tools::table::state::{Analysis, Editor};
use playback::messages::{StateReport, StepFocus};
use playback::{ActionResult, Health, Playback, RunNotice};
use raft::NodeId;
use sim::table::{impossible_start, needs_unknown_logs};
use sim::{Action, BranchId, Duration, MessageId, Time, Timeline};
use std::fmt::Debug;
use std::rc::Rc;

/// The page's state.
#[derive(Clone, Debug)]
pub struct Store {
    /// The run or the log that is shown, at its moment.
    pub(crate) playback: Playback,
    pub(crate) player: Player,
    /// The things that each step marks, in the store of a walkthrough.
    pub(crate) step_focuses: Vec<StepFocus>,
    /// The long election timeout to which the speed and the window are adapted.
    pub(crate) long_timeout: Option<Duration>,
    /// The health that is shown while the run plays; none while it shows the current one.
    pub(crate) displayed_health: Option<DisplayedHealth>,
    /// The number of times that actions were added to this run.
    pub(crate) action_count: usize,
    pub(crate) writes: Writes,
    /// The columns that the log table of each shown branch had before the last message.
    pub(crate) log_columns: Vec<(BranchId, Vec<LogColumn>)>,
    /// The record at which they were kept, while only time has passed since.
    pub(crate) log_columns_record: Option<u64>,
    pub(crate) forecasts: Forecasts,
    /// The answers of the log editor that were computed last.
    pub(crate) table_analysis: Option<Rc<Analysis>>,
    pub(crate) window: Window,
    pub(crate) selected: SelectionState,
    /// The new value of the field that the card edits.
    pub(crate) edited_value: String,
    /// The selection of servers that is being composed.
    pub(crate) group_draft: Option<GroupDraft>,
    pub(crate) console: Console,
    /// The request that is open in the client's list.
    pub(crate) open_request: Option<OpenRequest>,
    pub(crate) layout: Layout,
    pub(crate) story: StoryState,
    pub(crate) algorithm: AlgorithmState,
    /// True if a violation is explained by its whole causal chain, and not by its story.
    pub(crate) shows_causal_chain: bool,
    /// A copy of the run that tells its story, while that is shown in its place.
    pub(crate) walkthrough: Option<Box<Self>>,
    pub(crate) drawer: Drawer,
    pub(crate) toolbox: Toolbox,
    pub(crate) settings: SettingsState,
    pub(crate) scenario: ScenarioState,
    pub(crate) compare: CompareState,
    pub(crate) find: FindState,
    pub(crate) share: ShareState,
    pub(crate) import: ImportState,
    /// The text of the note that is being written.
    pub(crate) note: Option<String>,
    /// The log editor, while it is open.
    pub(crate) editor: Option<Box<Editor>>,
    /// The entry that was asked about at this moment, by its server and its index.
    pub(crate) queried_entry: Option<(NodeId, usize)>,
    /// The searches about this moment.
    pub(crate) searches: Searches,
    /// True if the run's initial logs cannot occur.
    pub(crate) is_start_impossible: bool,
    pub(crate) dialogs: Dialogs,
    pub(crate) notices: Notices,
    pub(crate) language: Language,
    pub(crate) theme: Theme,
    pub(crate) undo_history: UndoHistory,
    pub(crate) work: Work,
    pub(crate) course_progress: CourseProgress,
    /// The page's address without a fragment.
    pub(crate) address: String,
    /// The state of an embedded playground, if this is one.
    pub(crate) embedded: Option<EmbedState>,
    pub(crate) stage: StageState,
    /// The user code with which the lab was opened.
    pub(crate) user_code: Option<UserCode>,
}

/// The part of a tool that changes the store. The player calls it only through this trait, so that the page can download it later.
pub(crate) trait Handler: Debug {
    fn id(&self) -> ToolId;

    /// Handles a message that `update/handlers.rs` has routed to this tool.
    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect>;

    /// Reacts to a change of the run or the moment. It is called after every message.
    fn after_message(&self, _: &mut Store) -> Option<Effect> {
        None
    }

    /// The state of the cluster, if this tool knows more than its facts.
    fn report(&self, _: &Store, _: &Health) -> Option<StateReport> {
        None
    }

    /// True if its view model lacks something that it has deferred.
    fn has_work(&self, _: &Store) -> bool {
        false
    }

    /// Runs one slice of that work.
    fn resume_work(&self, _: &mut Store) {}

    /// The word of an address that restores the tool, if its state alone does not tell.
    fn view_option(&self, _: &Store) -> Option<String> {
        None
    }
}

/// The tools that a store has, and the messages that wait for the others. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Toolbox {
    pub(crate) installed: Vec<&'static dyn Handler>,
    pub(crate) waiting: Vec<(ToolId, Msg)>,
    /// True if the user has cancelled a download. An edited table then waits unseen until its tool arrives.
    pub(crate) is_cancelled: bool,
    /// True if the tools leave slow work to [`Store::resume_work`].
    pub(crate) defers_work: bool,
}

impl Toolbox {
    pub(crate) fn get(&self, id: ToolId) -> Option<&'static dyn Handler> {
        self.installed.iter().copied().find(|it| it.id() == id)
    }

    /// The same tools. Messages about the previous run are dropped.
    pub(crate) fn for_another_run(&self) -> Self {
        Self { installed: self.installed.clone(), defers_work: self.defers_work, ..Self::default() }
    }
}

/// The longest election timeout, if even the shortest is a second or more, as in real systems.
fn long_timeout(playback: &Playback) -> Option<Duration> {
    /// A timeout of more heartbeats only keeps elections from starting by themselves, as in a puzzle.
    const MAX_HEARTBEATS: u64 = 500;

    let settings = playback.timeline().world().settings();
    let timeout = settings.election_timeout;
    let sets_pace = timeout.min.0 <= MAX_HEARTBEATS * settings.heartbeat.0;
    if timeout.min >= Duration::ms(1_000) && sets_pace { Some(timeout.max) } else { None }
}

impl Store {
    /// A page with this run and nothing else open.
    pub(crate) fn with_playback(
        playback: Playback,
        address: String,
        language: Language,
        theme: Theme,
        toolbox: Toolbox,
    ) -> Self {
        let long_timeout = long_timeout(&playback);
        let mut player = Player::default();
        player.adapt_to_election_timeout(long_timeout);
        let writes = Writes::of(playback.timeline().branch().script());
        Self {
            is_start_impossible: is_start_impossible(&playback),
            editor: None,
            queried_entry: None,
            searches: Searches::default(),
            playback,
            player,
            long_timeout,
            displayed_health: None,
            action_count: 0,
            forecasts: Forecasts::default(),
            table_analysis: None,
            window: Window { from: Time::ZERO, length: Window::default_length(long_timeout) },
            selected: SelectionState::default(),
            edited_value: String::new(),
            group_draft: None,
            console: Console { input: writes.suggestion(), ..Console::default() },
            writes,
            step_focuses: Vec::new(),
            log_columns: Vec::new(),
            log_columns_record: None,
            open_request: None,
            layout: Layout::default(),
            story: StoryState::default(),
            shows_causal_chain: false,
            algorithm: AlgorithmState::default(),
            walkthrough: None,
            drawer: Drawer::default(),
            note: None,
            dialogs: Dialogs::default(),
            notices: Notices::default(),
            language,
            theme,
            undo_history: UndoHistory::default(),
            work: Work::default(),
            course_progress: CourseProgress::default(),
            address,
            embedded: None,
            toolbox,
            settings: SettingsState::default(),
            scenario: ScenarioState::default(),
            compare: CompareState::default(),
            find: FindState::default(),
            share: ShareState::default(),
            import: ImportState::default(),
            user_code: None,
            stage: StageState::default(),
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

    /// True if the run is playing or seeking.
    #[must_use]
    pub const fn is_moving(&self) -> bool {
        self.player.is_playing() || self.playback.is_seeking()
    }

    /// True if it changes with time: the run moves, the compared one catches up, or a walkthrough plays.
    #[must_use]
    pub fn needs_ticks(&self) -> bool {
        self.is_moving()
            || self.is_seeking()
            || self.playback.pair().is_some_and(|pair| pair.is_behind)
            || self.story.pace.is_some_and(|pace| pace.is_automatic)
            || self.walkthrough.as_ref().is_some_and(|it| it.needs_ticks())
    }

    /// True if the run is seeking a distant moment, or searching for one.
    #[must_use]
    pub const fn is_seeking(&self) -> bool {
        self.playback.is_seeking() || self.algorithm.search.is_some()
    }

    /// The run or the log that is shown.
    #[must_use]
    pub const fn playback(&self) -> &Playback {
        &self.playback
    }

    /// The run, with all its branches.
    #[must_use]
    pub const fn timeline(&self) -> &Timeline {
        self.playback.timeline()
    }

    /// The log of another cluster, if one is shown.
    #[must_use]
    pub(crate) fn imported_trace(&self) -> Option<&log_reader::Trace> {
        self.playback.log().map(|log| &*log.trace)
    }

    /// True if its files are to be read again whenever they grow.
    #[must_use]
    pub(crate) fn follows_log(&self) -> bool {
        self.import.follows == Some(true)
    }

    /// The language in which it speaks.
    #[must_use]
    pub const fn language(&self) -> Language {
        self.language
    }

    /// The message that was clicked.
    #[must_use]
    pub const fn selected_message(&self) -> Option<MessageId> {
        self.selected.message()
    }

    /// True if a question about this moment has been asked.
    pub(crate) fn is_asking(&self) -> bool {
        self.queried_entry.is_some() || self.search_option().is_some()
    }

    /// Adapts the speed and the window to a change of the election timeout, unless the user has chosen others.
    pub(crate) fn adapt_to_election_timeout(&mut self) {
        let timeout = long_timeout(&self.playback);
        if self.window.length == Window::default_length(self.long_timeout) {
            self.window.length = Window::default_length(timeout);
        }
        self.player.adapt_to_election_timeout(timeout);
        self.long_timeout = timeout;
    }

    /// The timeline shows the part where the moment is.
    pub(crate) fn scroll_window_to_now(&mut self) {
        let since = self.timeline().world().manual_since().unwrap_or_default();
        // A run that has just become manual keeps showing its past, until there is a step to show.
        let awaits_first_step =
            Time::ZERO < since && since == self.playback.now() && !self.layout.shows_steps;
        let shows_steps = self.playback.is_manual() && !awaits_first_step;
        if core::mem::replace(&mut self.layout.shows_steps, shows_steps) != shows_steps {
            self.window = if shows_steps {
                Window { from: since, length: Window::STEPS }
            } else {
                Window { from: Time::ZERO, length: Window::default_length(self.long_timeout) }
            };
        }
        match self.embed_window() {
            Some(window) => self.window = window,
            None => self.window.show(self.playback.now()),
        }
    }

    pub(crate) fn act(&mut self, action: impl Into<Action>) {
        self.act_all([action.into()]);
    }

    /// Performs several actions at this moment, which can be undone together. True if any was possible.
    pub(crate) fn act_all(&mut self, actions: impl IntoIterator<Item = Action>) -> bool {
        let actions: Vec<Action> = actions.into_iter().collect();
        // Refused here and not by the engine, so that old links with such an action keep their run.
        if let Some(why) = actions.iter().find_map(|action| self.unsupported_reason(action)) {
            self.notices.show(Notice::Refused(why));
            return false;
        }
        let ActionResult { performed, refusal } = self.playback.act(actions);
        let has_acted = !performed.is_empty();
        self.name_pair();
        if has_acted {
            self.action_count += 1;
            self.story.received = None;
            self.undo_history.revision += 1;
            self.undo_history.label = ChangeLabel::Actions(performed);
        }
        // The last refusal is out of date.
        self.notices.dismiss();
        if let Some(error) = refusal {
            self.notices.show(Notice::Run(RunNotice::ActionFailed(error)));
        }
        has_acted
    }
}

/// True if the state in which the run starts, with unknown logs as empty ones, cannot occur.
pub(crate) fn is_start_impossible(playback: &Playback) -> bool {
    let settings = playback.timeline().world().settings();
    impossible_start(settings).is_some() || needs_unknown_logs(settings)
}
