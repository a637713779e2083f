//! Opening a lesson from the list, and removing the user's own lessons.

use crate::state::store::Store;
use crate::state::work::Edit;
use playback::OpenRequest;

pub(super) fn resume(store: &mut Store, name: &'static str) {
    let left = store.course_progress.current.as_ref().filter(|(begun, _)| begun == name);
    let position = left.map_or(0, |(_, position)| *position);
    if let Some(lesson) = OpenRequest::lesson(name, position) {
        store.open_chosen(lesson);
    }
}

pub(super) fn open_user_lesson(store: &mut Store, position: usize) {
    let Some(text) = store.course_progress.user_lessons.get(position).cloned() else { return };
    if let Ok(scenario) = scenario::parse(&text) {
        store.course_progress.edited = Some(text.clone());
        store.open_chosen(OpenRequest::scenario(scenario));
        store.scenario.user_text = Some(text);
        store.work.edit = Edit::Open;
    }
}

pub(super) fn remove_user_lesson(store: &mut Store, position: usize) {
    if position < store.course_progress.user_lessons.len() {
        store.dialogs.dropped =
            Some((position, store.course_progress.user_lessons.remove(position)));
        store.course_progress.is_new = true;
    }
}

pub(super) fn restore_user_lesson(store: &mut Store) {
    if let Some((position, text)) = store.dialogs.dropped.take() {
        store
            .course_progress
            .user_lessons
            .insert(position.min(store.course_progress.user_lessons.len()), text);
        store.course_progress.is_new = true;
    }
}
