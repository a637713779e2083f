//! One stored state of a run, and its name in the list.

use playback::Visit;
use scenario::{Language, Scenario, link, text};
use serde::{Deserialize, Serialize};
use sim::{Script, TimedAction};
use view_player::choice::Tool;

/// The maximum number of characters in a name.
const MAX_NAME: usize = 60;
/// The number of the last actions that name a run without a title.
const NAMING_ACTIONS: usize = 3;

/// One stored state of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    /// The id of the run.
    pub run: u64,
    /// The id of this version within the run.
    pub id: u64,
    /// The time of its last change, in milliseconds since 1970; 0 if that is not known.
    pub changed_at: u64,
    /// The state.
    pub visit: Visit,
}

/// A run as releases up to 16b0899f stored it: in one list with all others, and without versions.
#[derive(Clone, Debug, Deserialize)]
pub struct ListedRun {
    /// The number by which an address names it.
    pub id: u64,
    /// The time of its last change.
    pub changed_at: u64,
    /// The state.
    pub visit: Visit,
}

impl ListedRun {
    /// The run as a version, after one for each draft that it could restore.
    #[must_use]
    pub fn into_versions(self) -> Vec<Version> {
        let Self { id: run, changed_at, mut visit } = self;
        visit.run = Some(run);
        visit.has_work = true;

        let mut versions = Vec::new();
        for (id, text) in (0..).zip(&visit.old_drafts) {
            let mut draft = visit.clone();
            draft.draft = Some(text.clone());
            draft.old_drafts.clear();
            draft.undo.clear();
            if let Some(view) = &mut draft.view {
                view.tool = Some(Tool::Scenario.id().to_owned());
            }
            versions.push(Version { run, id, changed_at: 0, visit: draft });
        }
        versions.push(Version { run, id: versions.len() as u64, changed_at, visit });
        versions
    }
}

impl Version {
    /// The text in its scenario editor, if the user has written one.
    #[must_use]
    pub fn text(&self) -> Option<&str> {
        text_of(&self.visit)
    }

    /// Its name, and a line with its size.
    #[must_use]
    pub fn describe(&self, language: Language) -> (String, String) {
        let drafted = self.visit.draft.as_deref().map(scenario::parse);
        let invalid_draft =
            if matches!(drafted, Some(Err(_))) { self.visit.draft.as_deref() } else { None };
        let scenario = self.table().or(drafted.and_then(Result::ok));
        let scenario = scenario.or_else(|| self.visit.scenario()).unwrap_or_default();

        let full_name = match invalid_draft.and_then(draft_name) {
            Some(words) => words.to_owned(),
            None => self.name(&scenario, language),
        };
        let mut name: String = full_name.chars().take(MAX_NAME).collect();
        if name.len() < full_name.len() {
            name.push('…');
        }

        let size = match invalid_draft {
            Some(text) => text!(language, "recent-draft", lines = text.lines().count()),
            None => text!(
                language,
                "recent-size",
                servers = scenario.script.settings.servers,
                actions = scenario.script.actions.len(),
                notes = scenario.notes.len()
            ),
        };
        (name, size)
    }

    /// The table in its log editor, as the run that starts from it.
    fn table(&self) -> Option<Scenario> {
        let table = link::decode(self.visit.table.as_deref()?.lines().next()?).ok()?;
        let texts = table.lesson.and_then(|lesson| scenario::parse(&lesson.text).ok());
        Some(Scenario { script: table.script, ..texts.unwrap_or_default() })
    }

    /// The title, or else the first note or comment, or else the last actions.
    fn name(&self, scenario: &Scenario, language: Language) -> String {
        let first_note = scenario.notes.first().map_or("", |note| note.text.read(language));
        let mut lines = self.text().unwrap_or_default().lines();
        let first_comment = lines.find_map(|line| line.strip_prefix('#')).unwrap_or_default();
        let typed_note = self.visit.note.as_deref().unwrap_or_default().trim();
        let written = [scenario.title.read(language), first_note, first_comment.trim(), typed_note];
        if let Some(text) = written.into_iter().find(|text| !text.is_empty()) {
            return text.to_owned();
        }

        let Script { settings, actions, .. } = &scenario.script;
        if self.visit.table.is_some() || actions.is_empty() && !settings.start.is_empty() {
            text!(language, "recent-table").to_owned()
        } else if actions.is_empty() {
            text!(language, "recent-untitled").to_owned()
        } else {
            events(actions, language)
        }
    }
}

/// The last actions in the words of the timeline: `S1 crashes → S1 restarts`.
fn events(actions: &[TimedAction], language: Language) -> String {
    let (earlier, last) = actions.split_at(actions.len().saturating_sub(NAMING_ACTIONS));
    let mut labels: Vec<String> =
        last.iter().map(|timed| scenario::mark(&timed.action, language)).collect();
    if !earlier.is_empty() {
        labels.insert(0, "…".to_owned());
    }
    labels.join(" → ")
}

/// The title of a text with a mistake, or else its first comment, or else its last line.
fn draft_name(text: &str) -> Option<&str> {
    let after = |start: &str| text.lines().find_map(|line| line.trim().strip_prefix(start));
    let last_line = text.lines().rfind(|line| !line.trim().is_empty());
    let words = [after("title "), after("#"), last_line].into_iter().flatten();
    words.map(str::trim).find(|words| !words.is_empty())
}

/// The text in the scenario editor of a visit, if the user has written one.
pub(super) fn text_of(visit: &Visit) -> Option<&str> {
    visit.draft.as_deref().or(visit.text.as_deref())
}

/// True if the log editor of a visit has a note, or a text in its field for pasting.
pub(super) fn has_table_text(visit: &Visit) -> bool {
    let Some(table) = &visit.table else { return false };
    table.contains('\n') || link::decode(table).is_ok_and(|link| link.lesson.is_some())
}

/// True if both show the same run and the same texts, whether or not the scenario is still a draft.
pub(super) fn is_copy(one: &Visit, other: &Visit) -> bool {
    text_of(one) == text_of(other)
        && one.note == other.note
        && one.table == other.table
        && one.has_same_run(other)
}

/// True if they also agree in what has been run.
pub(super) fn is_same_work(one: &Visit, other: &Visit) -> bool {
    one.text == other.text && one.draft == other.draft && is_copy(one, other)
}
