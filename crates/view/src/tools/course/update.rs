//! Opening a lesson from the list, and removing the user's own lessons.

use crate::state::store::Store;
use playback::Opening;

impl Store {
    pub(super) fn go_on_with(&mut self, name: &'static str) {
        let left = self.learned.reading.as_ref().filter(|(begun, _)| begun == name);
        let place = left.map_or(0, |(_, place)| *place);
        if let Some(lesson) = Opening::lesson(name, place) {
            self.open_chosen(lesson);
        }
    }

    pub(super) fn open_own(&mut self, place: usize) {
        let Some(text) = self.learned.own.get(place).cloned() else { return };
        if let Ok(scenario) = scenario::parse(&text) {
            self.open_chosen(Opening::scenario(scenario));
            self.scenario.written = Some(text);
        }
    }

    pub(super) fn drop_own(&mut self, place: usize) {
        if place < self.learned.own.len() {
            self.dialogs.dropped = Some((place, self.learned.own.remove(place)));
            self.learned.is_new = true;
        }
    }

    pub(super) fn put_back_own(&mut self) {
        if let Some((place, text)) = self.dialogs.dropped.take() {
            self.learned.own.insert(place.min(self.learned.own.len()), text);
            self.learned.is_new = true;
        }
    }
}
