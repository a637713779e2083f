//! The reader's progress in the course and their own lessons. The browser keeps both.

use playback::Lesson;
use scenario::{Language, Scenario};
use serde::{Deserialize, Serialize};

/// The reader's progress in the course and their own lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Learned {
    /// The names of the lessons that were read to the end.
    pub(crate) finished: Vec<String>,
    /// The lesson that was opened last and is not finished, with the number of its note.
    pub(crate) reading: Option<(String, usize)>,
    /// The reader's own lessons, as text.
    pub(crate) own: Vec<String>,
    /// True if the browser does not have it yet.
    #[serde(skip)]
    pub(crate) is_new: bool,
}

impl Learned {
    /// The most lessons that are kept. A browser keeps a few megabytes.
    const MAX: usize = 100;

    pub(crate) fn has_finished(&self, name: &str) -> bool {
        self.finished.iter().any(|finished| finished == name)
    }

    /// Notes how far a lesson of the course was read.
    pub(crate) fn follow(&mut self, lesson: &Lesson) {
        let Some(name) = lesson.name else { return };
        let is_here = |(begun, place): &(String, usize)| begun == name && *place == lesson.place;
        if lesson.place + 1 < lesson.scenario.notes.len() {
            if !self.reading.as_ref().is_some_and(is_here) {
                self.reading = Some((name.to_owned(), lesson.place));
                self.is_new = true;
            }
        } else if !self.has_finished(name) {
            self.finished.push(name.to_owned());
            self.reading = None;
            self.is_new = true;
        } else if self.reading.take().is_some() {
            self.is_new = true;
        }
    }

    /// Keeps a lesson of the reader's own as it was typed, in the place of an earlier one with this title.
    pub(crate) fn keep(&mut self, scenario: &Scenario, text: String) {
        if scenario.title.is_empty() || scenario.notes.is_empty() {
            return;
        }
        let title = |text: &str| scenario::parse(text).map(|it| it.title).unwrap_or_default();
        match self.own.iter().position(|own| title(own) == scenario.title) {
            Some(place) => self.own[place] = text,
            None => self.own.push(text),
        }
        self.is_new = true;
        let surplus = self.own.len().saturating_sub(Self::MAX);
        self.own.drain(..surplus);
    }

    /// The titles of the reader's own lessons, with their minutes.
    pub(crate) fn titles(&self, language: Language) -> Vec<(String, u32)> {
        let describe = |text: &String| {
            let scenario = scenario::parse(text).unwrap_or_default();
            (scenario.title.read(language).to_owned(), scenario.teaching.minutes)
        };
        self.own.iter().map(describe).collect()
    }
}
