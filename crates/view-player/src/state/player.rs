//! The player's state. It changes through `update/dispatch.rs`.
//!
//! Invariant: nothing here knows Yew, a browser or a clock; real time comes in as a message.

use super::clip::Clip;
use super::console::Console;
use super::groups::GroupDraft;
use super::headline::DisplayedHealth;
use super::layout::Layout;
use super::msg::PlayerMsg;
use super::notice::{Notice, Notices};
use super::pace::Pace;
use super::request::OpenRequest;
use super::selection::SelectionState;
use super::stage::StagePlan;
use super::surroundings::Surroundings;
use super::toolbox::{ToolId, Toolbox};
use super::user_code::UserCode;
use super::versions::Versions;
use super::window::Window;
use super::writes::Writes;
use crate::geometry::logs::LogColumn;
use crate::text::words::Language;
use crate::tools::algorithm::state::AlgorithmState;
use crate::tools::forecast::state::Forecasts;
use crate::tools::story::state::StoryState;
use playback::Source;
use playback::failover::Bracket;
use playback::messages::StateReport;
use playback::{ActionResult, Health, OpenLog, Playback, RunNotice};
use raft::NodeId;
use sim::table::{impossible_start, needs_unknown_logs};
use sim::{Action, Branch, BranchId, Duration, MessageId, Script, Time, Timeline, World};
use std::fmt::Debug;

/// A run at one moment, with its pace, its window and the selection. A `Player<OpenLog>` has an imported log in the
/// run's place, and with it none of the methods that need a simulator.
///
/// Its owner changes the public fields only between [`Player::begin`] and [`Player::finish`].
#[derive(Clone, Debug)]
pub struct Player<S: ?Sized = Playback> {
    /// The user code that the run's servers may have in the place of ours.
    pub user_code: Option<UserCode>,
    /// Grows whenever the run is changed or replaced.
    pub revision: u64,
    /// The number of times that actions were added to this run.
    pub action_count: usize,
    /// True if the run's initial logs cannot occur.
    pub is_start_impossible: bool,
    pub(crate) writes: Writes,

    /// The speed, and whether it plays.
    pub pace: Pace,
    /// The long election timeout to which the speed and the window are adapted.
    pub(crate) long_timeout: Option<Duration>,
    /// The part of the run to which playing is confined.
    pub clip: Option<Clip>,
    /// The period that the timeline shows.
    pub window: Window,
    /// The measured period of a trial, which the timeline marks.
    pub bracket: Option<Bracket>,

    /// The selection, and its menu.
    pub selected: SelectionState,
    /// The entry that was asked about at this moment, by its server and its index.
    pub queried_entry: Option<(NodeId, usize)>,
    /// The new value of the field that the card edits.
    pub(crate) edited_value: String,
    /// The selection of servers that is being composed.
    pub group_draft: Option<GroupDraft>,
    /// The request that is being typed.
    pub console: Console,
    /// The request that is open in the client's list.
    pub(crate) open_request: Option<OpenRequest>,

    /// The language.
    pub language: Language,
    /// The panels that the owner shows.
    pub(crate) surroundings: Surroundings,
    /// The reader's choices within the panels.
    pub layout: Layout,
    /// The subject and the size of the stage.
    pub stage: StagePlan,
    /// The notice that is shown.
    pub notices: Notices,
    /// The health that is shown while the run plays; none while it shows the current one.
    pub(crate) displayed_health: Option<DisplayedHealth>,
    /// The columns that the log table of each shown branch had before the last message.
    pub(crate) log_columns: Vec<(BranchId, Vec<LogColumn>)>,
    /// The record at which they were kept, while only time has passed since.
    pub(crate) log_columns_record: Option<u64>,

    /// The state of the story in Why.
    pub story: StoryState,
    /// The state of the algorithm in Why.
    pub algorithm: AlgorithmState,
    /// True if a violation is explained by its whole causal chain, and not by its story.
    pub(crate) shows_causal_chain: bool,
    pub(crate) forecasts: Forecasts,
    /// The tools that have arrived.
    pub toolbox: PlayerTools,
    /// True if the tools leave slow work to [`Player::resume_work`].
    pub defers_work: bool,

    /// The changes of the run that the owner has not taken yet.
    pub journal: Journal,
    pub(crate) versions: Versions,

    /// The run or the log, at its moment. Only the last field can be a `dyn Source`.
    pub playback: S,
}

/// The player of a run or of an imported log, for the panels that show both.
pub type AnyPlayer = Player<dyn Source>;

/// The latest changes of a run, for an owner that can undo them.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    /// The actions that were performed last.
    pub actions: Vec<Action>,
    /// The branches of the run that was replaced last.
    pub replaced: Option<Vec<Branch>>,
}

/// The handlers of the player's tools.
pub type PlayerTools = Toolbox<ToolId, &'static dyn Handler, PlayerMsg>;

/// The part of a tool that changes the player. The player calls it only through this trait, so that the page can
/// download it later.
pub trait Handler: Debug {
    /// Handles a message that `update/handlers.rs` has routed to this tool.
    fn handle(&self, _: &mut Player, _: PlayerMsg) {}

    /// The same beside an imported log.
    fn handle_in_log(&self, _: &mut Player<OpenLog>, _: PlayerMsg) {}

    /// Reacts to a change of the run or the moment. It is called after every message.
    fn after_message(&self, _: &mut Player) {}

    /// The state of the cluster, if this tool knows more than its facts.
    fn report(&self, _: &Player, _: &Health) -> Option<StateReport> {
        None
    }

    /// True if its view model lacks something that it has deferred.
    fn has_work(&self, _: &Player) -> bool {
        false
    }

    /// Runs one slice of that work.
    fn resume_work(&self, _: &mut Player) {}
}

impl<S: Source> Player<S> {
    /// Shows this source with all defaults.
    pub(crate) fn paused(playback: S, language: Language, toolbox: PlayerTools) -> Self {
        let mut pace = Pace::default();
        pace.pause();

        Self {
            is_start_impossible: false,
            playback,
            user_code: None,
            revision: 0,
            action_count: 0,
            pace,
            long_timeout: None,
            clip: None,
            window: Window { from: Time::ZERO, length: Window::default_length(None) },
            bracket: None,
            selected: SelectionState::default(),
            queried_entry: None,
            edited_value: String::new(),
            group_draft: None,
            console: Console::default(),
            writes: Writes::of(&Script::default()),
            open_request: None,
            language,
            surroundings: Surroundings::default(),
            layout: Layout::default(),
            stage: StagePlan::default(),
            notices: Notices::default(),
            displayed_health: None,
            log_columns: Vec::new(),
            log_columns_record: None,
            story: StoryState::default(),
            algorithm: AlgorithmState::default(),
            shows_causal_chain: false,
            forecasts: Forecasts::default(),
            toolbox,
            defers_work: false,
            journal: Journal::default(),
            versions: Versions::default(),
        }
    }
}

impl<S: Source + ?Sized> Player<S> {
    /// True if it changes with time: the run moves, the compared one catches up, or a line is searched.
    #[must_use]
    pub fn needs_ticks(&self) -> bool {
        self.is_moving() || self.is_seeking() || self.is_catching_up()
    }

    /// True if the compared run has not reached the moment yet.
    pub(crate) fn is_catching_up(&self) -> bool {
        self.playback.run().and_then(Playback::pair).is_some_and(|pair| pair.is_behind)
    }

    /// True if it has a run in manual mode.
    #[must_use]
    pub fn is_manual(&self) -> bool {
        self.playback.run().is_some_and(Playback::is_manual)
    }

    /// The simulated cluster, which an imported log lacks.
    #[must_use]
    pub fn world(&self) -> Option<&World> {
        Some(self.playback.run()?.timeline().world())
    }

    /// True if the run is seeking a distant moment, or searching for one.
    #[must_use]
    pub fn is_seeking(&self) -> bool {
        self.playback.run().is_some_and(Playback::is_seeking) || self.algorithm.search.is_some()
    }

    /// The panels that the owner shows.
    #[must_use]
    pub fn surroundings(&self) -> Surroundings {
        self.surroundings
    }

    /// True if the run is playing or seeking.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.pace.is_playing() || self.playback.run().is_some_and(Playback::is_seeking)
    }

    /// The log of another cluster, if one is shown.
    #[must_use]
    pub fn imported_trace(&self) -> Option<&log_reader::Trace> {
        self.playback.log().map(|log| &*log.trace)
    }

    /// The message that was clicked.
    #[must_use]
    pub fn selected_message(&self) -> Option<MessageId> {
        self.selected.message()
    }

    /// The timeline shows the part where the moment is.
    pub fn scroll_window_to_now(&mut self) {
        let since = self.world().and_then(World::manual_since).unwrap_or_default();
        // A run that has just become manual keeps showing its past, until there is a step to show.
        let awaits_first_step =
            Time::ZERO < since && since == self.playback.now() && !self.layout.shows_steps;
        let shows_steps = self.is_manual() && !awaits_first_step;
        if core::mem::replace(&mut self.layout.shows_steps, shows_steps) != shows_steps {
            self.window = if shows_steps {
                Window { from: since, length: Window::STEPS }
            } else {
                Window { from: Time::ZERO, length: Window::default_length(self.long_timeout) }
            };
        }
        match self.clip_window() {
            Some(window) => self.window = window,
            None => self.window.show(self.playback.now()),
        }
    }
}

impl Player {
    /// Shows this run, paused.
    #[must_use]
    pub fn new(playback: Playback, language: Language, toolbox: PlayerTools) -> Self {
        let mut player = Self::paused(playback, language, toolbox);
        player.is_start_impossible = is_start_impossible(&player.playback);
        player.adapt_to_election_timeout();
        player.writes = Writes::of(player.timeline().branch().script());
        player.console.input = player.writes.suggestion();
        player
    }

    /// The same moment of the other run of a comparison, to look at.
    #[must_use]
    pub fn compared(&self) -> Option<Self> {
        self.playback.pair()?;

        let mut other = self.clone();
        other.playback.swap_pair();
        // The explanation belongs to the shown run.
        other.playback.take_explanation();
        Some(other)
    }

    /// The run, with all its branches.
    #[must_use]
    pub const fn timeline(&self) -> &Timeline {
        self.playback.timeline()
    }

    /// Adapts the speed and the window to a change of the election timeout, unless the user has chosen others.
    pub(crate) fn adapt_to_election_timeout(&mut self) {
        let timeout = long_timeout(&self.playback);
        if self.window.length == Window::default_length(self.long_timeout) {
            self.window.length = Window::default_length(timeout);
        }
        self.pace.adapt_to_election_timeout(timeout);
        self.long_timeout = timeout;
    }

    /// Performs an action at this moment.
    pub fn act(&mut self, action: impl Into<Action>) {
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
            self.revision += 1;
            self.journal.actions = performed;
        }
        // The last refusal is out of date.
        self.notices.dismiss();
        if let Some(error) = refusal {
            self.notices.show(Notice::Run(RunNotice::ActionFailed(error)));
        }
        has_acted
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

/// True if the state in which the run starts, with unknown logs as empty ones, cannot occur.
pub(crate) fn is_start_impossible(playback: &Playback) -> bool {
    let settings = playback.timeline().world().settings();
    impossible_start(settings).is_some() || needs_unknown_logs(settings)
}
