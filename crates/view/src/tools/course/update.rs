//! Opening a lesson from the list, and removing the user's own lessons.

use crate::state::store::Store;
use playback::Opening;

pub(super) fn go_on_with(store: &mut Store, name: &'static str) {
    let left = store.learned.reading.as_ref().filter(|(begun, _)| begun == name);
    let place = left.map_or(0, |(_, place)| *place);
    if let Some(lesson) = Opening::lesson(name, place) {
        store.open_chosen(lesson);
    }
}

pub(super) fn open_own(store: &mut Store, place: usize) {
    let Some(text) = store.learned.own.get(place).cloned() else { return };
    if let Ok(scenario) = scenario::parse(&text) {
        store.learned.edited = Some(text.clone());
        store.open_chosen(Opening::scenario(scenario));
        store.scenario.written = Some(text);
    }
}

pub(super) fn drop_own(store: &mut Store, place: usize) {
    if place < store.learned.own.len() {
        store.dialogs.dropped = Some((place, store.learned.own.remove(place)));
        store.learned.is_new = true;
    }
}

pub(super) fn put_back_own(store: &mut Store) {
    if let Some((place, text)) = store.dialogs.dropped.take() {
        store.learned.own.insert(place.min(store.learned.own.len()), text);
        store.learned.is_new = true;
    }
}
