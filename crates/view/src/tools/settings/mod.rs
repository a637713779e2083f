//! The Settings, Network and Rules tabs.

pub(crate) mod network;
pub(crate) mod rules;
pub(crate) mod sites;
pub(crate) mod state;
pub(super) mod typed;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::store::{Handler, Request, Store};
use crate::state::tool_id::ToolId;
use network::NetworkView;
use rules::RulesView;
use sites::SitesView;
use state::RuleList;
use std::rc::Rc;
use view::SettingsView;

#[derive(Debug)]
pub(super) struct Settings;

impl Handler for Settings {
    fn id(&self) -> ToolId {
        ToolId::Settings
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        if let Intent::Sites(msg) = intent {
            sites::update(store, msg);
            return None;
        }

        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Set(setting, amount) => update::set(store, setting, amount),
            DrawerMsg::Type(setting, typed) => update::type_setting(store, setting, typed),
            DrawerMsg::Way(from, to) => update::select_link(store, from, to),
            DrawerMsg::Dial(ways, dial, typed) => update::turn(store, ways, dial, typed),
            DrawerMsg::Same(ways) => update::copy_link_settings(store, ways),
            DrawerMsg::Profile(profile) => {
                let settings = *store.timeline().world().settings();
                for (setting, amount) in profile.replacing(&settings) {
                    update::set(store, setting, amount);
                }
            }
            DrawerMsg::List(listed) => store.settings.rules.listed = listed,
            DrawerMsg::Words(words) => store.settings.rules.words = words,
            DrawerMsg::ShowRule(rule) => {
                store.settings.rules =
                    RuleList { words: rule.id().to_owned(), ..RuleList::default() };
                store.drawer.tool = Some(Tool::Rules);
            }
            DrawerMsg::Fold(chapter) => store.settings.rules.turn(chapter),
            DrawerMsg::RunWithout(rule) => {
                update::show_run(store, scenario::corpus::run_without(rule))
            }
            DrawerMsg::RunNamed(name) => update::show_run(store, scenario::corpus::named(name)),
            DrawerMsg::Trouble(faults) => update::set_random_faults(store, faults),
            DrawerMsg::TroubleEvery(typed) => update::type_fault_interval(store, &typed),
            DrawerMsg::Seed(seed) => update::plan_seed(store, seed),
            DrawerMsg::TypeSeed(typed) => update::type_seed(store, typed),
            DrawerMsg::PutBack => update::reset_settings(store),
            DrawerMsg::Discard => update::discard(store),
            DrawerMsg::Start => update::start_run(store),
            _ => {}
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.shown_tool() == Some(Tool::Settings) {
        views.sites = Some(Rc::new(SitesView::of(store)));
    }
    views.drawer = Some(match store.shown_tool() {
        Some(Tool::Settings) => Content::Settings(SettingsView::of(store)),
        Some(Tool::Network) => Content::Network(Box::new(NetworkView::of(store))),
        Some(Tool::Rules) => Content::Rules(RulesView::of(store)),
        _ => return,
    });
}
