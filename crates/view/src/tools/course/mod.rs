//! The list of lessons.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::DialogKind;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::course::state::CourseMsg;
use crate::tools::dialog::Dialog;
use view::Course as CourseView;

#[derive(Debug)]
pub(super) struct Course;

impl Handler for Course {
    fn id(&self) -> ToolId {
        ToolId::Course
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::Course(msg) = msg else { return None };
        match msg {
            CourseMsg::Resume(name) => update::resume(store, name),
            CourseMsg::OpenUserLesson(position) => update::open_user_lesson(store, position),
            CourseMsg::RemoveUserLesson(position) => update::remove_user_lesson(store, position),
            CourseMsg::RestoreUserLesson => update::restore_user_lesson(store),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.dialogs.open == Some(DialogKind::Lessons) {
        views.dialog = Some(Dialog::Lessons(Box::new(CourseView::of(store))));
    }
}
