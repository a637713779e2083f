//! Editing, running and saving the scenario.

use super::state::{Draft, Judged};
use crate::state::choice::Tool;
use crate::state::staging::Screen;
use crate::state::store::{Request, Store};
use crate::text::file_name;
use playback::Opening;
use scenario::internal::{all_warnings, outline};
use scenario::{Scenario, Verdict, say};

impl Store {
    pub(in crate::tools) fn write(&mut self, text: String, line: String) {
        self.scenario.draft = Some(Draft::new(text, line));
        // A file and a new lesson may come from the list of lessons.
        self.drawer.tool = Some(Tool::Text);
        self.dialogs.close();
    }

    /// Changes the text, which stays outdated if it was.
    pub(super) fn edit_text(&mut self, text: String, line: String) {
        let is_outdated = self.scenario.draft.as_ref().is_some_and(|it| it.is_outdated);
        self.write(text, line);
        self.scenario.draft.iter_mut().for_each(|it| it.is_outdated = is_outdated);
    }

    /// A file in an unknown encoding is shown as far as it can be read, with that mistake.
    pub(super) fn read_file(&mut self, bytes: &[u8]) {
        match scenario::decode(bytes) {
            Ok(text) => self.write(text.into_owned(), String::new()),
            Err(error) => {
                let text = String::from_utf8_lossy(bytes).into_owned();
                self.write(text, String::new());
                self.scenario.draft.iter_mut().for_each(|it| it.mistakes = vec![error.clone()]);
            }
        }
    }

    pub(super) fn correct(&mut self, place: usize) {
        let Some(draft) = &self.scenario.draft else { return };
        let corrected = draft.mistakes.get(place).and_then(|mistake| mistake.correct(&draft.text));
        if let Some(text) = corrected {
            self.edit_text(text, String::new());
        }
    }

    /// Opens the edited scenario, unless it has a mistake.
    pub(super) fn run(&mut self) {
        let Some(text) = self.scenario.draft.as_ref().map(|draft| draft.text.clone()) else {
            return;
        };
        if let Ok(scenario) = scenario::parse(&text) {
            if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
                let why = say!(self.language, "table-needs-core").to_owned();
                return self.notices.show(crate::state::notice::Notice::Refused(why));
            }
            let runnable = self.with_engine(scenario.clone());
            if !runnable.program.is_empty() {
                let why = say!(self.language, "holds-program").to_owned();
                return self.notices.show(crate::state::notice::Notice::Refused(why));
            }
            self.learned.keep(&scenario, text.clone());
            self.open_run(Opening::scenario(runnable));
            self.scenario.written = Some(text);
        }
    }

    /// Shows the run of the text if that is valid, at the moment of this line. User code and an outdated text wait
    /// for Run.
    pub(super) fn follow_line(&mut self, line: u32) {
        let draft = self.scenario.draft.clone();
        let judged = || self.scenario.judged.as_ref().map(|it| it.text.clone());
        let Some(text) = draft.as_ref().map(|it| it.text.clone()).or_else(judged) else { return };
        let Ok(scenario) = scenario::parse(&text) else { return };
        let mut time = outline(&text).time_of(line, scenario.end);
        if let Some(draft) = draft.filter(|it| !it.is_applied) {
            if draft.is_outdated || !scenario.program.is_empty() || self.code().is_some() {
                return;
            }
            let window = self.window;
            time = time.or(Some(self.play.now().min(scenario.end)));
            self.open_run(Opening::scenario(scenario));
            (self.window, self.scenario.draft) =
                (window, Some(Draft { is_applied: true, ..draft }));
        }
        let Some(time) = time else { return };
        let notes = self.play.lesson().map_or(&[][..], |it| &it.scenario.notes);
        if let Some(note) = notes.iter().rposition(|it| it.moment.at <= time) {
            self.play.go_to_note(note);
        }
        self.seek(time);
    }

    /// Runs the text, and presents it from its first note.
    pub(super) fn present(&mut self) {
        self.run();
        if self.scenario.draft.is_none() {
            self.play.go_to_note(0);
            self.show_screen(Screen::Present);
        }
    }

    /// The text in the editor: the draft as it was typed, even with a mistake, or else that of the run.
    pub(super) fn editor_text(&self) -> String {
        match &self.scenario.draft {
            Some(draft) => draft.text.clone(),
            None => self.text_of(&self.with_code(self.play.judged_scenario())),
        }
    }

    /// The scenario as a file with its title as the name.
    pub(super) fn saved(&self) -> Request {
        let text = self.editor_text();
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
            let shown = self
                .scenario
                .draft
                .as_ref()
                .filter(|it| it.is_applied)
                .map_or(&text, |it| &it.text);
            let warnings = self.warnings(shown, &verdicts);
            self.scenario.judged = Some(Judged { of, text, verdicts, warnings });
        }
    }

    /// The doubts about the current run's text, and its failed expectations, by line.
    fn warnings(&self, text: &str, verdicts: &[Verdict]) -> Vec<(u32, String)> {
        let Some(scenario) = scenario::parse(text).ok().filter(|_| self.code().is_none()) else {
            return Vec::new();
        };
        let language = self.language;
        let failures = scenario.expects.iter().zip(verdicts).filter_map(|(expect, verdict)| {
            let found = verdict.found.as_ref()?;
            Some((expect.line.0, say!(language, "verdict-failed", at = verdict.at, found = found)))
        });
        all_warnings(text, language).into_iter().chain(failures).collect()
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
