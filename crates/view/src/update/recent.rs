//! The recent runs, which all tabs share in the browser's storage.
//!
//! Invariant: a tab replaces only the version of a run that it has opened or stored itself. If another tab has changed
//! that run meanwhile, both versions stay (`web/tests/tabs.test.mjs`).

use crate::state::store::Store;
use playback::Visit;
use scenario::{Language, say};
use serde::{Deserialize, Serialize};

/// A stored run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecentRun {
    /// The number by which an address names it.
    pub id: u64,
    /// The time of its last change, in milliseconds since 1970; 0 if that is not known.
    pub changed_at: u64,
    /// The run.
    pub visit: Visit,
}

impl RecentRun {
    /// The number of runs that are offered. One more is stored, which returns if the newest is undone.
    pub const OFFERED: usize = 5;
    /// The maximum number of characters in a name.
    const MAX_NAME: usize = 60;

    /// Its title or else its first note, and a line with its size.
    #[must_use]
    pub fn describe(&self, language: Language) -> (String, String) {
        let scenario = self.visit.scenario().unwrap_or_default();
        let first_note = scenario.notes.first().map_or("", |note| note.text.read(language));
        let texts = [scenario.title.read(language), first_note, say!(language, "recent-untitled")];
        let text = texts.into_iter().find(|text| !text.is_empty()).unwrap_or_default();

        let mut name: String = text.chars().take(Self::MAX_NAME).collect();
        if name.len() < text.len() {
            name.push('…');
        }
        let size = say!(
            language,
            "recent-size",
            servers = scenario.script.settings.servers,
            actions = scenario.script.acts.len(),
            notes = scenario.notes.len()
        );
        (name, size)
    }
}

/// The relation of one tab to the recent runs.
#[derive(Debug, Default)]
pub struct RunKeeper {
    /// The shown run as this tab has opened it, or stored it last.
    version: Option<Visit>,
    run_number: u64,
    title: String,
    /// True if that run was among the recent ones when it was opened.
    is_continued: bool,
    had_work: bool,
}

impl RunKeeper {
    /// Applies the store's last change to the runs that are stored now, the latest first. True if they must be stored
    /// again.
    pub fn follow(
        &mut self,
        store: &Store,
        is_undo: bool,
        runs: &mut Vec<RecentRun>,
        now: u64,
    ) -> bool {
        let visit = store.visit();
        let has_work = store.has_work();
        let is_opened = self.version.is_none() || self.run_number != store.past.run_number;
        let is_all_undone = is_undo && self.had_work && !has_work;

        let is_removed = is_all_undone && !self.is_continued;
        if is_removed {
            runs.retain(|run| !self.is_ours(&run.visit));
        }

        let title = store.play.lesson().map_or("", |it| it.scenario.title.read(Language::ENGLISH));
        let is_next_version = has_work && !is_undo && self.is_succeeded_by(title);
        if is_removed || is_opened && !is_next_version {
            self.is_continued = runs.iter().any(|run| is_same_work(&run.visit, &visit));
            self.version = Some(visit.clone());
        }
        self.run_number = store.past.run_number;
        self.had_work = has_work;
        title.clone_into(&mut self.title);

        let is_changed = !self.is_ours(&visit);
        let has_text =
            visit.draft.is_some() || visit.note.as_ref().is_some_and(|it| !it.is_empty());
        let is_due = has_work || is_changed && (is_all_undone || has_text);
        // A run that is longer than a link can hold has no fragment. The exercises keep user code themselves.
        if !is_due || visit.fragment.is_empty() || store.code().is_some() {
            return is_removed;
        }

        self.store(visit, is_changed || is_opened, runs, now);
        true
    }

    /// True if a new run of the user takes the place of the shown one: that was at most its draft, or has its title.
    fn is_succeeded_by(&self, title: &str) -> bool {
        let was_stored = self.had_work || self.is_continued;
        !was_stored || !title.is_empty() && title == self.title
    }

    fn is_ours(&self, visit: &Visit) -> bool {
        self.version.as_ref().is_some_and(|version| is_same_work(version, visit))
    }

    /// Replaces this tab's version. Only a change moves a run to the front.
    fn store(&mut self, visit: Visit, is_changed: bool, runs: &mut Vec<RecentRun>, now: u64) {
        let mut run = RecentRun { id: now, changed_at: now, visit };
        let mut place = runs.len().min(1);
        if let Some(old) = runs.iter().position(|it| self.is_ours(&it.visit)) {
            run = RecentRun { visit: run.visit, ..runs.remove(old) };
            place = old;
        }
        if is_changed {
            runs.retain(|other| !is_same_work(&other.visit, &run.visit));
            run.changed_at = now;
            place = 0;
        }

        self.version = Some(run.visit.clone());
        runs.insert(place, run);
        runs.truncate(RecentRun::OFFERED + 1);
    }
}

/// True if both have the same run and the same unsaved texts.
fn is_same_work(one: &Visit, other: &Visit) -> bool {
    one.draft == other.draft
        && one.note == other.note
        && one.table == other.table
        && one.has_same_run(other)
}
