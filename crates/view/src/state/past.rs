//! The past of the page: the runs that others took the place of.

use crate::state::window::Window;
use crate::tools::table::state::Editor;
use playback::Playback;
use raft::NodeId;
use sim::{Branch, Timeline};

/// The runs that others took the place of.
#[derive(Clone, Debug, Default)]
pub(crate) struct Past {
    /// The runs that can be restored, the last one last.
    pub(crate) replaced: Vec<Replaced>,
    /// The run that the browser's Back left first. Once something else is done, Forward no longer
    /// leads there, and undo can restore it.
    pub(crate) left: Option<Replaced>,
    /// Grows with everything that a person does to the run.
    pub(crate) deeds: u64,
    /// The question whose answer was opened last.
    pub(crate) question: Question,
    /// The texts that were replaced in the scenario editor before they were run, the latest last.
    pub(crate) drafts: Vec<String>,
}

/// The contents of the What if panel.
#[derive(Clone, Debug, Default)]
pub(crate) struct Question {
    /// The selected entry.
    pub(crate) entry: Option<(NodeId, usize)>,
    /// The word that starts its search.
    pub(crate) search: Option<String>,
}

/// A run that another took the place of.
#[derive(Clone, Debug)]
pub(crate) struct Replaced {
    pub(crate) play: Playback,
    pub(crate) window: Window,
    /// The log editor, if it was open.
    pub(crate) editor: Option<Box<Editor>>,
}

impl Past {
    /// The most runs that can be restored.
    const MAX_REPLACED: usize = 8;

    /// Keeps a replaced run, so that it can be restored.
    pub(crate) fn set_aside(&mut self, run: Replaced) {
        if self.replaced.len() == Self::MAX_REPLACED {
            self.replaced.remove(0);
        }
        self.replaced.push(run);
    }

    /// Keeps the run that Back left, because a new act ends the browser's way forward. Only if it
    /// has more than the current one.
    pub(crate) fn keep_what_back_left(&mut self, timeline: &Timeline) {
        let Some(left) = self.left.take() else { return };
        let here = timeline.branches();
        let is_here = |(place, branch): (usize, &Branch)| {
            let acts = here.get(place).map(|branch| &branch.script().acts);
            acts.is_some_and(|acts| acts.starts_with(&branch.script().acts))
        };
        if !left.play.timeline().branches().iter().enumerate().all(is_here) {
            self.set_aside(left);
        }
    }
}
