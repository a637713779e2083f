//! Opening a lesson from the list, and removing the user's own lessons.

use super::state::CourseMsg;
use crate::state::course_progress::CourseProgress;
use crate::state::request::Request;
use crate::state::work::Edit;
use playback::OpenRequest;

pub(crate) fn handle(
    progress: &mut CourseProgress,
    removed: &mut Option<(usize, String)>,
    requests: &mut Vec<Request>,
    msg: CourseMsg,
) {
    match msg {
        CourseMsg::Resume(name) => resume(progress, requests, name),
        CourseMsg::OpenUserLesson(position) => open_user_lesson(progress, requests, position),
        CourseMsg::RemoveUserLesson(position) => remove_user_lesson(progress, removed, position),
        CourseMsg::RestoreUserLesson => restore_user_lesson(progress, removed),
    }
}

fn resume(progress: &mut CourseProgress, requests: &mut Vec<Request>, name: &'static str) {
    let left = progress.current.as_ref().filter(|(begun, _)| begun == name);
    let position = left.map_or(0, |(_, position)| *position);
    if let Some(lesson) = OpenRequest::lesson(name, position) {
        requests.push(Request::OpenLesson(lesson));
    }
}

fn open_user_lesson(progress: &mut CourseProgress, requests: &mut Vec<Request>, position: usize) {
    let Some(text) = progress.user_lessons.get(position).cloned() else { return };
    if let Ok(scenario) = scenario::parse(&text) {
        progress.edited = Some(text.clone());
        requests.push(Request::OpenLesson(OpenRequest::scenario(scenario)));
        requests.push(Request::KeepText(text));
        requests.push(Request::MarkEdit(Edit::Open));
    }
}

fn remove_user_lesson(
    progress: &mut CourseProgress,
    removed: &mut Option<(usize, String)>,
    position: usize,
) {
    if position < progress.user_lessons.len() {
        *removed = Some((position, progress.user_lessons.remove(position)));
        progress.is_new = true;
    }
}

fn restore_user_lesson(progress: &mut CourseProgress, removed: &mut Option<(usize, String)>) {
    if let Some((position, text)) = removed.take() {
        progress.user_lessons.insert(position.min(progress.user_lessons.len()), text);
        progress.is_new = true;
    }
}
