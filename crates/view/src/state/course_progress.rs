//! The reader's progress in the course and their own lessons. The browser keeps both.

use playback::Lesson;
use scenario::{Language, Scenario};
use serde::{Deserialize, Serialize};

/// The reader's progress in the course and their own lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CourseProgress {
    /// The names of the lessons that were read to the end.
    pub(crate) finished: Vec<String>,
    /// The lesson that was opened last and is not finished, with the number of its note.
    #[serde(rename = "reading")]
    pub(crate) current: Option<(String, usize)>,
    /// The reader's own lessons, as text.
    #[serde(rename = "own")]
    pub(crate) user_lessons: Vec<String>,
    /// True if the browser does not have it yet.
    #[serde(skip)]
    pub(crate) is_new: bool,
    /// The own lesson that this tab is editing. No other is ever replaced, whatever its title.
    #[serde(skip)]
    pub(crate) edited: Option<String>,
}

impl CourseProgress {
    /// True if both have the same own lessons.
    #[must_use]
    pub fn has_same_lessons(&self, other: &Self) -> bool {
        self.user_lessons == other.user_lessons
    }

    pub(crate) fn has_finished(&self, name: &str) -> bool {
        self.finished.iter().any(|finished| finished == name)
    }

    /// Notes how far a lesson of the course was read.
    pub(crate) fn follow(&mut self, lesson: &Lesson) {
        let Some(name) = lesson.name else { return };
        let is_here =
            |(begun, position): &(String, usize)| begun == name && *position == lesson.note_index;
        if lesson.note_index + 1 < lesson.scenario.notes.len() {
            if !self.current.as_ref().is_some_and(is_here) {
                self.current = Some((name.to_owned(), lesson.note_index));
                self.is_new = true;
            }
        } else if !self.has_finished(name) {
            self.finished.push(name.to_owned());
            self.current = None;
            self.is_new = true;
        } else if self.current.take().is_some() {
            self.is_new = true;
        }
    }

    /// Keeps a lesson of the reader's own as it was typed, in the place of the edited one if that has its title.
    pub(crate) fn keep(&mut self, scenario: &Scenario, text: String) {
        if scenario.title.is_empty() || scenario.notes.is_empty() {
            return;
        }

        let previous = self.user_lessons.iter().position(|own| {
            self.edited.as_ref() == Some(own)
                && scenario::parse(own).is_ok_and(|it| it.title == scenario.title)
        });
        if !self.user_lessons.contains(&text) {
            match previous {
                Some(position) => self.user_lessons[position].clone_from(&text),
                None => self.user_lessons.push(text.clone()),
            }
        }
        self.edited = Some(text);
        self.is_new = true;
    }

    /// Makes the own lesson with this content the edited one, if there is one.
    pub(crate) fn select(&mut self, scenario: &Scenario) {
        let found = self
            .user_lessons
            .iter()
            .find(|own| scenario::parse(own).is_ok_and(|it| it == *scenario));
        if let Some(text) = found {
            self.edited = Some(text.clone());
        }
    }

    /// Takes over what other tabs have changed between `base`, which this tab read last, and `stored`.
    pub(crate) fn merge(&mut self, base: &Self, stored: &Self) {
        for name in &stored.finished {
            if !self.has_finished(name) {
                self.finished.push(name.clone());
            }
        }
        if self.current == base.current {
            self.current.clone_from(&stored.current);
        }

        self.user_lessons
            .retain(|text| stored.user_lessons.contains(text) || !base.user_lessons.contains(text));
        for (position, text) in stored.user_lessons.iter().enumerate() {
            if !base.user_lessons.contains(text) && !self.user_lessons.contains(text) {
                self.user_lessons.insert(position.min(self.user_lessons.len()), text.clone());
            }
        }
    }

    /// Adds the progress and the lessons of another browser, and removes nothing.
    pub fn add(&mut self, other: &Self) {
        self.merge(&Self::default(), other);
    }

    /// The titles of the reader's own lessons, with their minutes.
    pub(crate) fn titles(&self, language: Language) -> Vec<(String, u32)> {
        let describe = |text: &String| {
            let scenario = scenario::parse(text).unwrap_or_default();
            (scenario.title.read(language).to_owned(), scenario.lesson.minutes)
        };
        self.user_lessons.iter().map(describe).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(progress: &mut CourseProgress, title: &str, note: &str) -> String {
        let text = format!("raft-scenario 1\ntitle {title}\nnote {note}\n");
        progress.keep(&scenario::parse(&text).unwrap(), text.clone());
        text
    }

    #[test]
    fn a_lesson_that_two_tabs_edit_keeps_both_versions() {
        let mut base = CourseProgress::default();
        write(&mut base, "Week 1", "Draft");
        let mut ours = base.clone();
        let mut stored = base.clone();
        let theirs = write(&mut stored, "Week 1", "Theirs");

        ours.merge(&base, &stored);
        write(&mut ours, "Week 1", "Ours");
        let latest = write(&mut ours, "Week 1", "Ours again");
        assert_eq!(ours.user_lessons, [theirs, latest]);
    }

    #[test]
    fn a_later_visit_replaces_a_lesson_only_if_it_edits_that_lesson() {
        let mut earlier = CourseProgress::default();
        let first = write(&mut earlier, "Week 1", "Elections");
        let mut later =
            CourseProgress { user_lessons: earlier.user_lessons, ..CourseProgress::default() };
        let second = write(&mut later, "Week 1", "Logs");

        later.select(&scenario::parse(&first).unwrap());
        let revised = write(&mut later, "Week 1", "Elections, revised");
        assert_eq!(later.user_lessons, [revised, second]);
    }

    #[test]
    fn no_number_of_lessons_removes_an_earlier_one() {
        let mut progress = CourseProgress::default();
        let texts: Vec<String> =
            (0..150).map(|week| write(&mut progress, &format!("Week {week}"), "Text")).collect();
        assert_eq!(progress.user_lessons, texts);
    }

    #[test]
    fn a_lesson_that_either_tab_has_removed_stays_removed() {
        let mut base = CourseProgress::default();
        let texts = ["A", "B", "C"].map(|title| write(&mut base, title, "Text"));
        let mut ours = base.clone();
        let mut stored = base.clone();
        ours.user_lessons.remove(0);
        stored.user_lessons.remove(2);

        ours.merge(&base, &stored);
        assert_eq!(ours.user_lessons, texts[1..2]);
    }
}
