//! The list of lessons.

pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::panel::Dialog;
use crate::state::choice::Opening;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::course::state::CourseMsg;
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
            CourseMsg::GoOnWith(name) => update::go_on_with(store, name),
            CourseMsg::OpenOwn(place) => update::open_own(store, place),
            CourseMsg::DropOwn(place) => update::drop_own(store, place),
            CourseMsg::PutBackOwn => update::put_back_own(store),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.dialogs.open == Some(Opening::Lessons) {
        views.dialog = Some(Dialog::Lessons(Box::new(CourseView::of(store))));
    }
}
