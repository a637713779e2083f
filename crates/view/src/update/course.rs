//! The course, and the reader's own lessons.

use crate::state::msg::LessonAsk;
use crate::state::store::Store;
use playback::Opening;

impl Store {
    pub(crate) fn learn(&mut self, ask: LessonAsk) {
        match ask {
            LessonAsk::GoOnWith(name) => self.go_on_with(name),
            LessonAsk::OpenOwn(place) => self.open_own(place),
            LessonAsk::DropOwn(place) => self.drop_own(place),
            LessonAsk::PutBackOwn => self.put_back_own(),
            LessonAsk::Answer(place) => self.answer(place),
            LessonAsk::StartAgain => self.start_again(),
        }
    }

    /// Opens a lesson at the note where it was left.
    fn go_on_with(&mut self, name: &'static str) {
        let left = self.learned.reading.as_ref().filter(|(begun, _)| begun == name);
        let place = left.map_or(0, |(_, place)| *place);
        if let Some(lesson) = Opening::lesson(name, place) {
            self.open_chosen(lesson);
        }
    }

    fn open_own(&mut self, place: usize) {
        let text = self.learned.own.get(place);
        if let Some(scenario) = text.and_then(|text| scenario::parse(text).ok()) {
            self.open_chosen(Opening::scenario(scenario));
        }
    }

    fn drop_own(&mut self, place: usize) {
        if place < self.learned.own.len() {
            self.dialogs.dropped = Some((place, self.learned.own.remove(place)));
            self.learned.is_new = true;
        }
    }

    fn put_back_own(&mut self) {
        if let Some((place, text)) = self.dialogs.dropped.take() {
            self.learned.own.insert(place.min(self.learned.own.len()), text);
            self.learned.is_new = true;
        }
    }
}
