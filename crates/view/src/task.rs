//! A task with buttons outside an embed: on the screen of its link, and in its author's preview.

use crate::drawing::ScreenSpeed;
use crate::host::task::TaskView;
use crate::panel::Header;
use crate::panel::logs::table::LogTable;
use crate::run::RunView;
use crate::stage::Scene;
use crate::stage::captions::captioned;
use crate::state::embed::EmbedOptions;
use crate::state::msg::Msg;
use crate::state::store::{Store, Toolbox};
use crate::tools::algorithm::view::Highlight;
use scenario::{Language, ViewOption};

/// A task that plays in a store of its own, so that no other run can change.
#[derive(Clone, Debug)]
pub struct TaskPlayer {
    store: Store,
}

impl TaskPlayer {
    /// Opens a scenario's text or a fragment.
    #[must_use]
    pub fn open(run: &str, language: Language) -> Self {
        let options = (EmbedOptions::default(), Vec::new());
        Self { store: Store::embedded_with("", run, options, language, Toolbox::default()) }
    }

    /// Passes on a click, or the time that has passed.
    pub fn dispatch(&mut self, msg: Msg) {
        self.store.dispatch(msg);

        // A violation pauses a run, and a task has no Play button.
        if self.task().playing {
            self.store.player.play();
        }
    }

    /// Changes the language, and keeps the clicks so far.
    pub const fn set_language(&mut self, language: Language) {
        self.store.language = language;
    }

    /// True while it needs time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.task().playing || self.store.is_seeking()
    }

    /// The task and its buttons.
    #[must_use]
    pub fn task(&self) -> TaskView {
        TaskView::of(&self.store).unwrap_or_default()
    }

    /// The title, and the kind of Raft.
    #[must_use]
    pub fn header(&self) -> Header {
        Header::of(&self.store)
    }

    /// The picture and its caption; none if the stage has no room for the cluster.
    #[must_use]
    pub fn stage(&self) -> Option<(Scene, String)> {
        Some(captioned(&self.store, self.store.stage.size?))
    }

    /// The panels, for a cluster that is too large for the stage.
    #[must_use]
    pub fn run(&self) -> RunView {
        let table = LogTable::of(&self.store);
        RunView::with_table(&self.store, table, ScreenSpeed::Paused, Highlight::default())
    }

    /// The fragment that opens the run in the lab, after the clicks so far.
    #[must_use]
    pub fn lab_link(&self) -> String {
        let link = self.store.embedded.as_ref().map_or("", |embedded| &embedded.link);
        format!("{link};{}", ViewOption::Lab.name())
    }
}
