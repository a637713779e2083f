//! The Settings, Network and Rules tabs.

pub(crate) mod network;
pub(crate) mod rules;
pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;

use super::handler::{Handler, ToolId, Views};
use crate::frame::Content;
use crate::state::choice::Tool;
use crate::state::intent::Intent;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::store::{Request, Store};
use network::NetworkView;
use rules::RulesView;
use state::RuleList;
use view::SettingsView;

#[derive(Debug)]
pub(super) struct Settings;

impl Handler for Settings {
    fn id(&self) -> ToolId {
        ToolId::Settings
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        let Intent::Msg(Msg::Drawer(msg)) = intent else { return None };
        match msg {
            DrawerMsg::Set(setting, amount) => store.set(setting, amount),
            DrawerMsg::Type(setting, typed) => store.type_setting(setting, typed),
            DrawerMsg::Way(from, to) => store.select_link(from, to),
            DrawerMsg::Dial(ways, dial, typed) => store.turn(ways, dial, typed),
            DrawerMsg::Same(ways) => store.copy_link_settings(ways),
            DrawerMsg::Profile(profile) => {
                profile.in_full().for_each(|(setting, amount)| store.set(setting, amount));
            }
            DrawerMsg::List(listed) => store.settings.rules.listed = listed,
            DrawerMsg::Words(words) => store.settings.rules.words = words,
            DrawerMsg::ShowRule(rule) => {
                store.settings.rules =
                    RuleList { words: rule.id().to_owned(), ..RuleList::default() };
                store.drawer.tool = Some(Tool::Rules);
            }
            DrawerMsg::Fold(chapter) => store.settings.rules.turn(chapter),
            DrawerMsg::RunWithout(rule) => store.show_run(scenario::corpus::run_without(rule)),
            DrawerMsg::RunNamed(name) => store.show_run(scenario::corpus::named(name)),
            DrawerMsg::Trouble(faults) => store.set_random_faults(faults),
            DrawerMsg::TroubleEvery(typed) => store.type_fault_interval(&typed),
            DrawerMsg::Seed(seed) => store.plan_seed(seed),
            DrawerMsg::TypeSeed(typed) => store.type_seed(typed),
            DrawerMsg::PutBack => store.reset_settings(),
            DrawerMsg::Discard => store.discard(),
            DrawerMsg::Start => store.start_run(),
            _ => {}
        }
        None
    }

    fn view(&self, store: &Store, views: &mut Views) {
        views.drawer = Some(match store.shown_tool() {
            Some(Tool::Settings) => Content::Settings(SettingsView::of(store)),
            Some(Tool::Network) => Content::Network(Box::new(NetworkView::of(store))),
            Some(Tool::Rules) => Content::Rules(RulesView::of(store)),
            _ => return,
        });
    }
}
