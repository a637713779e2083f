//! Opening a run: as a new page, or in the place of the current run.

use crate::state::lab::{Lab, Toolboxes};
use crate::state::lab_state::ChangeLabel;
use crate::state::work::Edit;
use crate::tools::list::ToolSet;
use playback::{DEFAULT_SEED, OpenRequest, Playback};
use scenario::{OpenedRun, RunSource, Scenario, UnrealProfile};
use sim::Script;
use std::rc::Rc;
use view_player::choice::{Theme, Tool};
use view_player::stage::Screen;
use view_player::words::Language;
use view_player::{Notice, Player};

impl Lab {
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
        tools: Toolboxes,
    ) -> Self {
        let (opened, error) = match scenario::open_built_in(run) {
            Ok(opened) => (opened, None),
            Err(error) => (
                OpenedRun { run: RunSource::Default, view_options: Vec::new(), text: None },
                Some(error),
            ),
        };

        let player = Player::of_run(opened.run, language, tools.player);
        let mut lab = Self::around(player, address, theme, tools.lab);
        lab.receive();
        lab.keep_unreal_profile(opened.text);
        lab.show_options(&opened.view_options);
        lab.player.scroll_window_to_now();

        if let Some(error) = error {
            lab.player.notices.show(Notice::NotOpened(error));
        }
        lab
    }

    /// Keeps an opened text that names a scaled or superseded profile. Compare refuses it, and corrects that line.
    fn keep_unreal_profile(&mut self, text: Option<String>) {
        self.scenario.user_text = text.filter(|text| UnrealProfile::in_text(text).is_some());
    }

    /// Shows another run in the place of this one.
    pub(crate) fn open_run(&mut self, run: impl Into<OpenRequest>) {
        self.player.open_run(run);
        self.follow_replaced_run();
    }

    /// Shows a scenario that continues this moment on a new branch; as a new run if no branch can be added.
    fn open_branch(&mut self, scenario: Scenario) {
        if !self.player.playback.branch_to(&scenario) {
            return self.open_run(OpenRequest::scenario(scenario));
        }
        self.drawer.tool.take_if(|it| *it == Tool::Find);
        self.undo_history.label = ChangeLabel::Answer;
        self.player
            .rename(self.player.timeline().current(), scenario.title.read(self.player.language));
        self.player.pace.pause();
        self.player.show_notes();
    }

    /// Plays the first step of an answer's run, on the stage if it fits.
    pub(crate) fn play_answer(&mut self, scenario: Scenario, continues_run: bool) {
        if continues_run {
            self.open_branch(scenario);
        } else {
            self.open_run(OpenRequest::scenario(scenario));
        }

        self.player.playback.finish_seek();
        self.enter(Screen::Stage);
        self.player.next_note();
    }

    /// Shows a lesson that the reader chose.
    pub(crate) fn open_chosen(&mut self, lesson: OpenRequest) {
        let screen = self.next_screen();
        self.open_run(lesson);
        self.enter(screen);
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
                self.player.notices.show(Notice::NotOpened(error));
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
            self.player.show_notes();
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
        self.player.pace.play();
    }

    /// Replaces the run by one that is paused and has a new identity.
    pub(crate) fn replace(&mut self, playback: Playback) {
        self.player.replace(playback);
        self.follow_replaced_run();
    }

    /// Drops what was about the old run, if the player has replaced that.
    pub(crate) fn follow_replaced_run(&mut self) {
        let Some(branches) = self.player.journal.replaced.take() else { return };
        let Self {
            stage,
            received,
            walkthrough,
            note,
            dialogs,
            toolbox,
            settings,
            scenario,
            compare,
            share,
            log,
            editor,
            table_analysis,
            searches,
            undo_history,
            work,
            // These stay as they are.
            player: _,
            drawer: _,
            find: _,
            course_progress: _,
            theme: _,
            address: _,
        } = self;

        *stage = Default::default();
        *received = None;
        *walkthrough = None;
        *note = None;
        *dialogs = Default::default();
        *settings = Default::default();
        *scenario = core::mem::take(scenario).for_another_run();
        *log = None;
        *editor = None;
        *table_analysis = None;

        *toolbox = toolbox.for_another_run();
        *searches = core::mem::take(searches).for_another_run();
        compare.draft = None;
        compare.trials = core::mem::take(&mut compare.trials).for_another_run();
        share.reset();

        undo_history.label = ChangeLabel::Run;
        undo_history.replaced = Rc::new(branches);
        work.start();
    }
}
