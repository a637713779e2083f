//! The panels and the sentence that the state asks for.

use super::player::Player;
use crate::state::choice::Tab;
use crate::state::toolbox::ToolId;
use playback::Health;
use playback::Source;
use playback::SourceKind;
use playback::messages::StateReport;

impl<S: Source + ?Sized> Player<S> {
    /// Shows this panel in the place of the selection.
    pub fn show_panel(&mut self, tab: Tab) {
        self.layout.tab = Some(tab);
        self.selected.replaces_panel = false;
    }

    /// The panel that is shown where there is room for one.
    pub fn tab(&self) -> Tab {
        self.layout.tab.unwrap_or_else(|| self.first_tab())
    }

    /// True if Why explains single records instead of the story: by the algorithm, or else in sentences. Only those
    /// have console output.
    pub(crate) fn shows_records(&self) -> bool {
        let has_console = self.world().is_some_and(|world| !world.console().is_empty());
        let by_default = self.is_manual() || has_console;
        self.story.is_stepping || self.story.wants_records.unwrap_or(by_default)
    }

    /// The shown panel until the user chooses one. The pending messages of manual mode have Why's tab.
    pub fn first_tab(&self) -> Tab {
        match self.playback.kind() {
            SourceKind::Run(run) if run.causal_chain().is_none() && !run.is_manual() => Tab::Logs,
            SourceKind::Run(_) | SourceKind::Log(_) => Tab::Why,
        }
    }
}

impl Player {
    /// The state of the cluster with these facts, and with a forecast if there can be one.
    pub fn report(&self, health: &Health) -> StateReport {
        let forecast =
            self.toolbox.get(ToolId::Forecast).and_then(|tool| tool.report(self, health));
        if let Some(report) = forecast {
            return report;
        }

        let mut facts = StateReport::of_facts(health, self.language);
        if self.is_forecasting() {
            // No fix has been tested yet.
            facts.repairs.clear();
        }
        facts
    }

    /// True if the report lacks a forecast that is still to come.
    pub fn is_forecasting(&self) -> bool {
        self.toolbox.get(ToolId::Forecast).is_some_and(|tool| tool.has_work(self))
    }

    /// The measured period, while the branch that was measured is shown.
    #[must_use]
    pub fn shown_bracket(&self) -> Option<playback::failover::Bracket> {
        if self.timeline().current() == sim::BranchId(0) { self.bracket } else { None }
    }

    /// The note whose picture this clip sets in motion, with its lesson.
    #[must_use]
    pub fn figure_note(&self) -> Option<(&playback::Lesson, &scenario::Note)> {
        self.clip.as_ref()?;
        let lesson = self.playback.lesson()?;
        Some((lesson, lesson.scenario.notes.get(self.stage.note?)?))
    }

    /// True if a click on a server of the lesson's stage crashes it or brings it back.
    pub(crate) fn goal_allows_faults(&self) -> bool {
        let lesson = self.playback.lesson();
        lesson.is_some_and(|lesson| lesson.goal().is_some() && lesson.goal_faults.is_none())
    }

    /// True if the run has notes.
    #[must_use]
    pub fn has_notes(&self) -> bool {
        self.playback.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty())
    }
}
