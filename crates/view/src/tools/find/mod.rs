//! The tool "Can it fail?": the questions about a moment, and the search for a counterexample to a disabled rule.

pub mod finder;
pub mod found;
pub(crate) mod question;
pub(crate) mod state;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::drawer::Content;
use crate::tools::find::state::FindMsg;
use crate::tools::find::view::FindView;
use question::model::Answers;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Find;

impl Handler for Find {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let msg = match msg {
            Msg::Search(msg) => return question::update::handle_search(lab, msg),
            Msg::Find(msg) => msg,
            _ => return None,
        };
        match msg {
            FindMsg::Start(rule) => update::find_without(lab, rule),
            FindMsg::SetOptions(options) => update::set_find_options(lab, options),
            FindMsg::Stop => update::stop_random_search(lab),
            FindMsg::Progress(progress, ms) => update::receive_random_progress(lab, &progress, ms),
            FindMsg::OpenFound => update::open_found(lab),
            FindMsg::CopyLink => {
                Some(Effect::Copy(format!("{}#{}", lab.address, update::link_to_found(lab))))
            }
        }
    }

    fn after_message(&self, lab: &mut Lab) -> Option<Effect> {
        question::update::search_effect(lab)
    }

    fn view_option(&self, lab: &Lab) -> Option<String> {
        question::update::latest_search_option(lab)
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Find) {
        views.set_drawer(Content::Find(FindView::of(lab), Answers::of(lab)));
    }
}
