//! The recent runs, which all tabs share in the browser's storage.
//!
//! Invariant: a tab replaces only the version of a run that it has opened or stored itself. If another tab has changed
//! that run meanwhile, both versions stay (`web/tests/tabs.test.mjs`).

use super::versions::is_next_version;
use crate::state::choice::Tool;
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

    /// Shortens a list to `count` runs. The oldest without notes go first, and those up to `current` stay.
    pub fn limit(runs: &mut Vec<Self>, count: usize, current: usize) {
        while runs.len() > count {
            let plain = (current + 1..runs.len()).rfind(|place| !runs[*place].visit.has_notes());
            runs.remove(plain.unwrap_or(runs.len() - 1));
        }
    }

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

        let is_typed = store.scenario.draft.as_ref().is_some_and(|draft| draft.is_applied)
            && store.past.is_typing;
        let is_successor =
            is_opened && (has_work || is_typed) && self.is_succeeded_by(store, &visit, is_undo);
        if is_removed || is_opened && !is_successor {
            if has_work {
                self.hand_over_draft(
                    visit.draft.as_ref().or(store.scenario.written.as_ref()),
                    runs,
                );
            }
            self.is_continued = runs.iter().any(|run| is_same_work(&run.visit, &visit));
            self.version = Some(visit.clone());
        }
        self.run_number = store.past.run_number;
        self.had_work = has_work;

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

    /// True if a new run of the user takes the place of the shown one: that was at most its draft, or its
    /// previous version.
    fn is_succeeded_by(&self, store: &Store, visit: &Visit, is_undo: bool) -> bool {
        let Some(version) = &self.version else { return false };
        if !self.had_work && !self.is_continued {
            return !is_undo;
        }

        // A text describes only one branch.
        if version.has_branches() {
            return false;
        }
        let (Some(old), Some(new)) = (version.scenario(), visit.scenario()) else { return false };
        let is_edited = store.drawer.tool == Some(Tool::Text) || store.scenario.written.is_some();
        let has_same_title = !old.title.is_empty() && old.title == new.title;
        (is_edited || has_same_title) && is_next_version(&old, &new)
    }

    /// Removes a text from the run beside which it was written, because it has become a run of its own.
    fn hand_over_draft(&self, text: Option<&String>, runs: &mut [RecentRun]) {
        for run in runs {
            if run.visit.draft.as_ref() == text && self.is_ours(&run.visit) {
                run.visit.draft = None;
            }
        }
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
        RecentRun::limit(runs, RecentRun::OFFERED + 1, place);
    }
}

/// True if both have the same run and the same unsaved texts.
fn is_same_work(one: &Visit, other: &Visit) -> bool {
    one.draft == other.draft
        && one.note == other.note
        && one.table == other.table
        && one.has_same_run(other)
}
