//! The list of lessons.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::course::state::CourseMsg;
use crate::tools::course::view::Course as CourseView;
use crate::tools::dialog::Dialog;

#[derive(Debug)]
pub(super) struct Course;

impl Handler for Course {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let Msg::Course(msg) = msg else { return None };
        match msg {
            CourseMsg::Resume(name) => update::resume(lab, name),
            CourseMsg::OpenUserLesson(position) => update::open_user_lesson(lab, position),
            CourseMsg::RemoveUserLesson(position) => update::remove_user_lesson(lab, position),
            CourseMsg::RestoreUserLesson => update::restore_user_lesson(lab),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.dialogs.open == Some(DialogKind::Lessons) {
        views.dialog = Some(Dialog::Lessons(Box::new(CourseView::of(lab))));
    }
}
