//! The list of lessons.

mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Dialog;
use crate::state::choice::Opening;
use crate::state::intent::Intent;
use crate::state::msg::{LessonAsk, Msg};
use crate::state::store::{Handler, Request, Store};
use crate::state::tool_id::ToolId;
use view::Course as CourseView;

#[derive(Debug)]
pub(super) struct Course;

impl Handler for Course {
    fn id(&self) -> ToolId {
        ToolId::Course
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Msg(Msg::Lesson(msg)) = intent else { return None };
        match msg {
            LessonAsk::GoOnWith(name) => update::go_on_with(store, name),
            LessonAsk::OpenOwn(place) => update::open_own(store, place),
            LessonAsk::DropOwn(place) => update::drop_own(store, place),
            LessonAsk::PutBackOwn => update::put_back_own(store),
            LessonAsk::Answer(_) | LessonAsk::StartAgain => {}
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.dialogs.open == Some(Opening::Lessons) {
        views.dialog = Some(Dialog::Lessons(CourseView::of(store)));
    }
}
