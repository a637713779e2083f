//! The Settings, Network and Rules tabs.

mod general;
mod network;
mod profiles;
mod rules;
mod sites;
mod switch;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use view::msg::Msg;
use view::tools::Content;
use view_player::words::Language;
use yew::Html;

pub(super) struct Settings;

impl LabTool for Settings {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        match &*drawer.content {
            Content::Settings(view, sites) => {
                Some(general::settings(view, sites, language, dispatch))
            }
            Content::Network(view) => Some(network::network(view, language, dispatch)),
            Content::Rules(view) => Some(rules::rules(view, language, dispatch)),
            _ => None,
        }
    }
}
