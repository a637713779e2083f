//! Opening a run: in a new player, or in the place of the current run.

use crate::state::choice::Tab;
use crate::state::layout::Layout;
use crate::state::notice::Notice;
use crate::state::player::AnyPlayer;
use crate::state::player::{Journal, Player, PlayerTools};
use crate::state::versions::Parts;
use crate::text::words::Language;
use playback::Source;
use playback::{DEFAULT_SEED, OpenRequest, OpenResult, Playback};
use scenario::{OpenedRun, RunSource};
use sim::BranchId;

/// The most letters that the name of a branch has.
const MAX_NAME: usize = 40;

impl<S: Source> Player<S> {
    /// Takes over the reader's choices from the player that was shown until now, and outdates all its panels.
    pub fn take_place_of(&mut self, shown: &AnyPlayer) {
        self.language = shown.language;
        self.surroundings = shown.surroundings;
        self.pace.take_speed_of(&shown.pace);
        self.layout =
            Layout { shows_steps: self.layout.shows_steps, ..shown.layout.for_another_run() };
        self.story.wants_records = shown.story.wants_records;
        self.versions = shown.versions;
        self.versions.raise(Parts::ALL);
    }
}

impl Player {
    /// Opens a run, as [`scenario::open`] reads it. If that fails, shows a fresh cluster with the reason.
    #[must_use]
    pub fn open(run: &str, language: Language, tools: PlayerTools) -> Self {
        match scenario::open_built_in(run) {
            Ok(opened) => Self::from_opened(opened, language, tools),
            Err(error) => {
                let mut player = Self::of_run(RunSource::Default, language, tools);
                player.notices.show(Notice::NotOpened(error));
                player.scroll_window_to_now();
                player
            }
        }
    }

    /// Shows a run that was opened, with the view options of its address.
    #[must_use]
    pub fn from_opened(opened: OpenedRun, language: Language, tools: PlayerTools) -> Self {
        let mut player = Self::of_run(opened.run, language, tools);
        player.show_all_actions();
        player.show_options(&opened.view_options);
        player.scroll_window_to_now();
        player
    }

    /// Shows a run at the moment with which it opens.
    #[must_use]
    pub fn of_run(run: impl Into<OpenRequest>, language: Language, tools: PlayerTools) -> Self {
        let OpenResult { playback, should_play, notice } = Playback::open(run);
        let mut player = Self::new(playback, language, tools);
        player.begin_run(should_play);
        player.notices.show_notice(notice);
        player
    }

    /// Shows another run in the place of this one.
    pub fn open_run(&mut self, run: impl Into<OpenRequest>) {
        let OpenResult { playback, should_play, notice } = Playback::open(run);
        self.replace(playback);
        self.begin_run(should_play);
        self.notices.show_notice(notice);
    }

    /// Opens a fragment, an address or a text. If that fails, shows a fresh cluster with the reason.
    pub fn open_fragment(&mut self, fragment: &str) {
        match scenario::open_built_in(fragment) {
            Ok(opened) => {
                self.open_run(opened.run);
                self.show_all_actions();
                self.show_options(&opened.view_options);
            }
            Err(error) => {
                self.open_run(OpenRequest::default_cluster(DEFAULT_SEED));
                self.notices.show(Notice::NotOpened(error));
            }
        }
    }

    fn begin_run(&mut self, should_play: bool) {
        self.show_notes();
        self.name_pair();
        if should_play {
            self.pace.play();
        }
    }

    /// Plans the stage for the run's notes, and shows their panel.
    pub fn show_notes(&mut self) {
        self.plan_stage();
        if self.playback.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty()) {
            self.layout.tab = Some(Tab::Lesson);
        }
    }

    /// Widens the window to all actions of a paused run that somebody else has made.
    pub fn show_all_actions(&mut self) {
        let (now, _) = self.playback.destination();
        let actions = &self.playback.timeline().branch().script().actions;
        let is_course = self.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        let Some((first, last)) = actions.first().zip(actions.last()) else { return };
        if is_course || self.pace.is_playing() {
            return;
        }

        self.window.show(now);
        if first.at < self.window.from || self.window.to() < last.at {
            self.window.fit(now.max(last.at));
        }
    }

    /// Replaces the run by a paused one. The journal gets the old one's branches.
    pub fn replace(&mut self, playback: Playback) {
        let fresh = Self::new(playback, self.language, self.toolbox.for_another_run());
        let old = core::mem::replace(self, fresh);

        self.revision = old.revision + 1;
        self.take_place_of(&old);
        self.journal = Journal {
            actions: Vec::new(),
            replaced: Some(old.playback.into_timeline().into_branches()),
        };

        // The choices of the owner and the reader stay. All else was about the old run.
        self.user_code = old.user_code;
        self.clip = old.clip;
        self.stage.subject = old.stage.subject;
        self.defers_work = old.defers_work;
        // The last forecast's words may still hold, as after an Undo.
        self.forecasts = old.forecasts;
    }

    /// Names a branch.
    pub fn rename(&mut self, id: BranchId, name: &str) {
        self.playback.rename(id, name.chars().take(MAX_NAME).collect());
        self.revision += 1;
    }
}
