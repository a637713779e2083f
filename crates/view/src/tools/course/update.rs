//! Opening a lesson from the list, and removing the user's own lessons.

use crate::state::lab::Lab;
use crate::state::work::Edit;
use playback::OpenRequest;

pub(super) fn resume(lab: &mut Lab, name: &'static str) {
    let left = lab.course_progress.current.as_ref().filter(|(begun, _)| begun == name);
    let position = left.map_or(0, |(_, position)| *position);
    if let Some(lesson) = OpenRequest::lesson(name, position) {
        lab.open_chosen(lesson);
    }
}

pub(super) fn open_user_lesson(lab: &mut Lab, position: usize) {
    let Some(text) = lab.course_progress.user_lessons.get(position).cloned() else { return };
    if let Ok(scenario) = scenario::parse(&text) {
        lab.course_progress.edited = Some(text.clone());
        lab.open_chosen(OpenRequest::scenario(scenario));
        lab.scenario.user_text = Some(text);
        lab.work.edit = Edit::Open;
    }
}

pub(super) fn remove_user_lesson(lab: &mut Lab, position: usize) {
    if position < lab.course_progress.user_lessons.len() {
        lab.dialogs.dropped = Some((position, lab.course_progress.user_lessons.remove(position)));
        lab.course_progress.is_new = true;
    }
}

pub(super) fn restore_user_lesson(lab: &mut Lab) {
    if let Some((position, text)) = lab.dialogs.dropped.take() {
        lab.course_progress
            .user_lessons
            .insert(position.min(lab.course_progress.user_lessons.len()), text);
        lab.course_progress.is_new = true;
    }
}
