//! Opening a lesson from the list, and removing the user's own lessons.

use crate::state::store::Store;
use playback::OpenRequest;

pub(super) fn resume(store: &mut Store, name: &'static str) {
    let left = store.course_progress.current.as_ref().filter(|(begun, _)| begun == name);
    let place = left.map_or(0, |(_, place)| *place);
    if let Some(lesson) = OpenRequest::lesson(name, place) {
        store.open_chosen(lesson);
    }
}

pub(super) fn open_user_lesson(store: &mut Store, place: usize) {
    let Some(text) = store.course_progress.user_lessons.get(place).cloned() else { return };
    if let Ok(scenario) = scenario::parse(&text) {
        store.course_progress.edited = Some(text.clone());
        store.open_chosen(OpenRequest::scenario(scenario));
        store.scenario.user_text = Some(text);
    }
}

pub(super) fn remove_user_lesson(store: &mut Store, place: usize) {
    if place < store.course_progress.user_lessons.len() {
        store.dialogs.dropped = Some((place, store.course_progress.user_lessons.remove(place)));
        store.course_progress.is_new = true;
    }
}

pub(super) fn restore_user_lesson(store: &mut Store) {
    if let Some((place, text)) = store.dialogs.dropped.take() {
        store
            .course_progress
            .user_lessons
            .insert(place.min(store.course_progress.user_lessons.len()), text);
        store.course_progress.is_new = true;
    }
}
