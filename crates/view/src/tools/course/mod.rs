//! The list of lessons.

mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Dialog;
use crate::state::choice::Opening;
use crate::state::intent::Intent;
use crate::state::msg::{LessonAsk, Msg};
use crate::state::store::{Request, Store};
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
            LessonAsk::GoOnWith(name) => store.go_on_with(name),
            LessonAsk::OpenOwn(place) => store.open_own(place),
            LessonAsk::DropOwn(place) => store.drop_own(place),
            LessonAsk::PutBackOwn => store.put_back_own(),
            LessonAsk::Answer(_) | LessonAsk::StartAgain => {}
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        if store.dialogs.open == Some(Opening::Lessons) {
            views.dialog = Some(Dialog::Lessons(CourseView::of(store)));
        }
    }
}
