//! A task with buttons outside an embed: on the screen of its link, and in its author's preview.

use crate::embed::EmbedOptions;
use crate::figure::Figure;
use crate::host::task::TaskView;
use crate::msg::FigureMsg;
use scenario::{Language, ViewOption};
use view_player::panel::{ClusterPanel, Header};
use view_player::stage::{Scene, captioned};
use view_player::{PlayerTools, Shared};

/// A task that plays in a figure of its own, so that no other run can change.
#[derive(Clone, Debug)]
pub struct TaskPlayer {
    figure: Figure,
}

impl TaskPlayer {
    /// Opens a scenario's text or a fragment.
    #[must_use]
    pub fn open(run: &str, language: Language) -> Self {
        let options = (EmbedOptions::default(), Vec::new());
        Self { figure: Figure::open_with("", run, options, language, PlayerTools::default()) }
    }

    /// Passes on a click, or the time that has passed.
    pub fn dispatch(&mut self, msg: FigureMsg) {
        self.figure.dispatch(msg);

        // A violation pauses a run, and a task has no Play button.
        if self.task().playing {
            self.figure.player.pace.play();
        }
    }

    /// Changes the language, and keeps the clicks so far.
    pub const fn set_language(&mut self, language: Language) {
        self.figure.player.language = language;
    }

    /// True while it needs time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.task().playing || self.figure.player.is_seeking()
    }

    /// The task and its buttons.
    #[must_use]
    pub fn task(&self) -> TaskView {
        TaskView::of(&self.figure.frame, &self.figure.player).unwrap_or_default()
    }

    /// The title, and the kind of Raft.
    #[must_use]
    pub fn header(&self) -> Header {
        Header::of(&self.figure.player)
    }

    /// The picture and its caption; none if the stage has no room for the cluster.
    #[must_use]
    pub fn stage(&self) -> Option<(Scene, String)> {
        Some(captioned(&self.figure.player, self.figure.player.stage.size?))
    }

    /// The ring, for a cluster that the stage has no room for.
    #[must_use]
    pub fn cluster(&self) -> Shared<ClusterPanel> {
        self.figure.player.cluster(None)
    }

    /// The fragment that opens the run in the lab, after the clicks so far.
    #[must_use]
    pub fn lab_link(&self) -> String {
        let link = &self.figure.frame.link;
        format!("{link};{}", ViewOption::Lab.name())
    }
}
