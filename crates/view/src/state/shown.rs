//! The panels and the sentence that the state asks for.

use super::stage::Screen;
use super::store::Store;
use crate::state::choice::Tab;
use crate::state::tool_id::ToolId;
use playback::Health;
use playback::messages::StateReport;

impl Store {
    /// Shows this panel in the place of the selection.
    pub(crate) fn show_panel(&mut self, tab: Tab) {
        self.layout.tab = Some(tab);
        self.selected.replaces_panel = false;
    }

    /// The panel that is shown where there is room for one.
    pub(crate) fn tab(&self) -> Tab {
        self.layout.tab.unwrap_or_else(|| self.first_tab())
    }

    /// The state of the cluster with these facts, and with a forecast if there can be one.
    pub(crate) fn report(&self, health: &Health) -> StateReport {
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
    pub(crate) fn is_forecasting(&self) -> bool {
        self.toolbox.get(ToolId::Forecast).is_some_and(|tool| tool.has_work(self))
    }

    /// True if the screen has the panel Why.
    pub(crate) fn has_why(&self) -> bool {
        match &self.embedded {
            Some(embedded) => embedded.embed.has_why(),
            None => self.stage.screen == Screen::Lab,
        }
    }

    /// True if Why explains single records instead of the story: by the algorithm, or else in sentences. Only those
    /// have console output.
    pub(crate) fn shows_records(&self) -> bool {
        let has_console = !self.timeline().world().console().is_empty();
        let by_default =
            self.playback.log().is_none() && (self.playback.is_manual() || has_console);
        self.story.is_stepping || self.story.wants_records.unwrap_or(by_default)
    }

    /// The shown panel until the user chooses one. The pending messages of manual mode have Why's tab.
    pub(crate) fn first_tab(&self) -> Tab {
        let shows_violation = self.playback.causal_chain().is_some();
        if shows_violation || self.playback.is_manual() || self.playback.log().is_some() {
            Tab::Why
        } else {
            Tab::Logs
        }
    }
}
