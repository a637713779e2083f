//! Opening a run: as a new page, or in the place of the current run.

use crate::state::choice::{Tab, Theme, Tool};
use crate::state::console::Console;
use crate::state::lab_state::ChangeLabel;
use crate::state::notice::Notice;
use crate::state::stage::Screen;
use crate::state::store::{Store, Toolbox};
use crate::state::undo_history::UndoHistory;
use crate::state::work::Edit;
use crate::text::words::Language;
use crate::tools::compare::state::ChangeDraft;
use crate::tools::list::ToolSet;
use crate::tools::scenario::state::Draft;
use crate::tools::settings::state::SettingsState;
use playback::{DEFAULT_SEED, OpenRequest, OpenResult, Playback};
use scenario::{OpenedRun, RunSource, Scenario, UnrealProfile};
use sim::{BranchId, Script};
use std::rc::Rc;

/// The input that has not changed the run yet. Another run starts without it, and Undo keeps it.
pub(crate) struct Inputs {
    pub(super) console: Console,
    pub(super) settings: SettingsState,
    pub(super) draft: Option<Draft>,
    pub(super) note: Option<String>,
    pub(super) difference: Option<ChangeDraft>,
}

impl Store {
    /// Opens a run, as [`scenario::open`] reads it. If that fails, shows a fresh cluster with the
    /// reason.
    #[must_use]
    pub fn open(address: &str, run: impl AsRef<str>, language: Language, theme: Theme) -> Self {
        Self::open_with(address, run.as_ref(), language, theme, ToolSet::all().toolbox)
    }

    /// The same with only these tools.
    #[must_use]
    pub fn open_with(
        address: &str,
        run: &str,
        language: Language,
        theme: Theme,
        tools: Toolbox,
    ) -> Self {
        match scenario::open_built_in(run) {
            Ok(opened) => Self::from_opened_with(address, opened, language, theme, tools),
            Err(error) => {
                let greeting =
                    OpenedRun { run: RunSource::Default, view_options: Vec::new(), text: None };
                let mut store = Self::from_opened_with(address, greeting, language, theme, tools);
                store.notices.show(Notice::NotOpened(error));
                store
            }
        }
    }

    /// Shows a run that was opened.
    #[must_use]
    pub fn from_opened(address: &str, opened: OpenedRun, language: Language, theme: Theme) -> Self {
        Self::from_opened_with(address, opened, language, theme, ToolSet::all().toolbox)
    }

    fn from_opened_with(
        address: &str,
        opened: OpenedRun,
        language: Language,
        theme: Theme,
        tools: Toolbox,
    ) -> Self {
        let playback::OpenResult { playback, should_play: plays, notice } =
            Playback::open(opened.run);
        let mut store = Self::with_playback(playback, address.to_owned(), language, theme, tools);
        store.player.pause();
        store.begin_run(plays);
        store.notices.show_notice(notice);
        store.receive();
        store.keep_unreal_profile(opened.text);
        store.show_options(&opened.view_options);
        store.scroll_window_to_now();
        store
    }

    /// Keeps an opened text that names a scaled or superseded profile. Compare refuses it, and corrects that line.
    fn keep_unreal_profile(&mut self, text: Option<String>) {
        self.scenario.user_text = text.filter(|text| UnrealProfile::in_text(text).is_some());
    }

    /// Shows another run in the place of this one.
    pub(crate) fn open_run(&mut self, opening: impl Into<OpenRequest>) {
        let OpenResult { playback, should_play: plays, notice } = Playback::open(opening);
        self.replace(playback);
        self.begin_run(plays);
        self.notices.show_notice(notice);
    }

    /// Shows a scenario that continues this moment on a new branch; as a new run if no branch can be added.
    pub(crate) fn open_branch(&mut self, scenario: Scenario) {
        if !self.playback.branch_to(&scenario) {
            return self.open_run(OpenRequest::scenario(scenario));
        }
        self.drawer.tool.take_if(|it| *it == Tool::Find);
        self.undo_history.label = ChangeLabel::Answer;
        self.rename(self.timeline().current(), scenario.title.read(self.language));
        self.player.pause();
        self.show_notes();
    }

    /// Plays the first step of an answer's run that was just opened, on the stage if it fits.
    pub(crate) fn play_answer(&mut self) {
        self.playback.finish_seek();
        self.enter(Screen::Stage);
        self.next_note();
    }

    /// Shows a lesson that the reader chose.
    pub(crate) fn open_chosen(&mut self, lesson: OpenRequest) {
        let screen = self.next_screen();
        self.open_run(lesson);
        self.enter(screen);
    }

    /// The page for a run that was just opened.
    pub(crate) fn begin_run(&mut self, plays: bool) {
        self.show_notes();
        self.name_pair();
        if plays {
            self.player.play();
        }
    }

    pub(crate) fn show_notes(&mut self) {
        self.plan_stage();
        if self.playback.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty()) {
            self.layout.tab = Some(Tab::Lesson);
        }
    }

    /// Opens a fragment, an address or a text. If that fails, shows a fresh cluster with the
    /// reason.
    pub(crate) fn open_fragment(&mut self, fragment: &str) {
        match scenario::open_built_in(fragment) {
            Ok(OpenedRun { run, view_options: shown, text }) => {
                self.open_run(run);
                self.keep_unreal_profile(text);
                self.receive();
                self.show_options(&shown);
            }
            Err(error) => {
                self.open_run(OpenRequest::default_cluster(DEFAULT_SEED));
                self.notices.show(Notice::NotOpened(error));
            }
        }
    }

    /// Replaces the run by the one that starts from the edited table, if the editor is open.
    pub(crate) fn run_table(&mut self) {
        if let Some(run) = self.edited_run() {
            let identity = self.work.identity;
            self.replace(run);
            self.work.resume(identity);
            self.work.edit = Edit::Confirm;
            self.show_notes();
        }
    }

    /// Shows the next version of the user's work in the place of this one.
    pub(crate) fn open_version(&mut self, opening: impl Into<OpenRequest>) {
        let identity = self.work.identity;
        self.open_run(opening);
        self.work.resume(identity);
    }

    pub(crate) fn replace_script(&mut self, script: Script) {
        self.replace(Playback::new(script));
        self.player.play();
    }

    /// Replaces the run by one that is paused and has a new identity. Returns the input that is cleared.
    pub(crate) fn replace(&mut self, playback: Playback) -> Inputs {
        let address = core::mem::take(&mut self.address);
        let toolbox = self.toolbox.for_another_run();
        let fresh = Self::with_playback(playback, address, self.language, self.theme, toolbox);
        let Self {
            playback,
            player,
            layout,
            story,
            drawer,
            find,
            share,
            compare,
            forecasts,
            searches,
            undo_history,
            work,
            course_progress,
            embedded,
            user_code,
            console,
            settings,
            scenario,
            note,
            // The fresh store has these already.
            address: _,
            language: _,
            theme: _,
            toolbox: _,
            // These are about the old run.
            action_count: _,
            algorithm: _,
            dialogs: _,
            displayed_health: _,
            edited_value: _,
            editor: _,
            group_draft: _,
            import: _,
            is_start_impossible: _,
            log_columns: _,
            log_columns_record: _,
            long_timeout: _,
            notices: _,
            open_request: _,
            queried_entry: _,
            selected: _,
            shows_causal_chain: _,
            stage: _,
            step_focuses: _,
            table_analysis: _,
            walkthrough: _,
            window: _,
            writes: _,
        } = core::mem::replace(self, fresh);

        self.undo_history = UndoHistory {
            revision: undo_history.revision + 1,
            label: ChangeLabel::Run,
            replaced: Rc::new(playback.into_timeline().into_branches()),
            ..undo_history
        };
        self.work = work;
        self.work.start();

        self.player.pause();
        self.player.take_speed_of(&player);
        self.layout = layout.for_another_run();
        self.story.wants_records = story.wants_records;
        self.embedded = embedded;
        self.course_progress = course_progress;
        self.user_code = user_code;
        self.drawer = drawer;
        self.find = find;
        self.share.preferences = share.preferences;
        // The last forecast's words may still hold, as after an Undo.
        self.forecasts = forecasts;
        self.compare.trials = compare.trials.for_another_run();
        self.searches = searches.for_another_run();

        Inputs { console, settings, draft: scenario.draft, note, difference: compare.draft }
    }

    pub(crate) fn rename(&mut self, id: BranchId, name: &str) {
        self.playback.rename(id, name.chars().take(Self::MAX_NAME).collect());
        self.undo_history.revision += 1;
    }

    /// The most letters that the name of a branch has.
    const MAX_NAME: usize = 40;
}
