//! Editing, running and saving the scenario.

use super::state::{Draft, Judged};
use crate::state::choice::Tool;
use crate::state::store::{Request, Store};
use crate::text::file_name;
use playback::Opening;
use scenario::Scenario;

impl Store {
    pub(in crate::tools) fn write(&mut self, text: String, line: String) {
        self.scenario.draft = Some(Draft::new(text, line));
        // A file and a new lesson may come from the list of lessons.
        self.drawer.tool = Some(Tool::Text);
        self.dialogs.close();
    }

    /// A file in an unknown encoding is shown as far as it can be read, with that mistake.
    pub(super) fn read_file(&mut self, bytes: &[u8]) {
        match scenario::decode(bytes) {
            Ok(text) => self.write(text.into_owned(), String::new()),
            Err(error) => {
                let text = String::from_utf8_lossy(bytes).into_owned();
                let (mistakes, line) = (vec![error], String::new());
                self.scenario.draft = Some(Draft { text, mistakes, line });
                self.drawer.tool = Some(Tool::Text);
                self.dialogs.close();
            }
        }
    }

    pub(super) fn correct(&mut self, place: usize) {
        let Some(draft) = &self.scenario.draft else { return };
        let corrected = draft.mistakes.get(place).and_then(|mistake| mistake.correct(&draft.text));
        if let Some(text) = corrected {
            self.write(text, String::new());
        }
    }

    /// Opens the edited scenario, unless it has a mistake.
    pub(super) fn run(&mut self) {
        let Some(text) = self.scenario.draft.as_ref().map(|draft| draft.text.clone()) else {
            return;
        };
        if let Ok(scenario) = scenario::parse(&text) {
            if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
                let why = scenario::say!(self.language, "table-needs-core").to_owned();
                return self.notices.show(crate::state::notice::Notice::Refused(why));
            }
            self.learned.keep(&scenario);
            self.open_run(Opening::scenario(self.with_engine(scenario)));
            self.scenario.written = Some(text);
        }
    }

    /// The scenario as a file with its title as the name.
    pub(super) fn saved(&self) -> Request {
        let text = self.scenario.draft.as_ref().map(|draft| draft.text.clone());
        let text =
            text.unwrap_or_else(|| self.text_of(&self.with_code(self.play.judged_scenario())));
        let scenario = scenario::parse(&text).unwrap_or_default();
        Request::Save(format!("{}.raft", file_name(&scenario, self.language)), text)
    }

    /// The run as text: as its reader wrote it, as long as it is the same run.
    pub(super) fn text_of(&self, scenario: &Scenario) -> String {
        let plain = scenario::print(scenario);
        let is_it = |text: &&String| {
            let own = scenario::parse(text);
            own.is_ok_and(|own| scenario::print(&Scenario { end: scenario.end, ..own }) == plain)
        };
        self.scenario.written.as_ref().filter(is_it).cloned().unwrap_or(plain)
    }

    /// Judges the expectations again if the run has changed and the tool is open.
    pub(in crate::tools) fn judge(&mut self) {
        let of = (self.timeline().current(), self.timeline().branch().script().acts.len());
        if self.drawer.tool != Some(Tool::Text) {
            self.scenario.judged = None;
        } else if self.scenario.judged.as_ref().is_none_or(|judged| judged.of != of) {
            let scenario = self.with_code(self.play.judged_scenario());
            let verdicts = scenario::verdicts(&scenario);
            let text = self.text_of(&scenario);
            self.scenario.judged = Some(Judged { of, text, verdicts });
        }
    }

    /// Shows the latest kept draft. The one in the editor becomes the oldest, so repeated clicks cycle through all.
    pub(super) fn restore_draft(&mut self) {
        let Some(text) = self.past.drafts.pop() else { return };
        let replaced = self.scenario.draft.take();
        self.write(text, String::new());
        let count = self.past.drafts.len();
        replaced.into_iter().for_each(|it| self.keep_draft(it.text));
        let added = self.past.drafts.len().saturating_sub(count);
        self.past.drafts.rotate_right(added);
        self.notices.dismiss();
    }
}
