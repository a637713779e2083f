//! The Settings, Network and Rules tabs.

pub(crate) mod network;
pub(crate) mod rules;
pub(crate) mod sites;
pub(crate) mod state;
pub(super) mod typed;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::Tool;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::drawer::Content;
use crate::tools::settings::state::SettingsMsg;
use network::NetworkView;
use rules::RulesView;
use sites::SitesView;
use state::RuleList;
use view::SettingsView;

#[derive(Debug)]
pub(super) struct Settings;

impl Handler for Settings {
    fn id(&self) -> ToolId {
        ToolId::Settings
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        if let Msg::Sites(msg) = msg {
            sites::update(store, msg);
            return None;
        }

        let Msg::Settings(msg) = msg else { return None };
        match msg {
            SettingsMsg::Set(setting, value) => update::set(store, setting, value),
            SettingsMsg::Type(setting, typed) => update::type_setting(store, setting, typed),
            SettingsMsg::SelectLink(from, to) => update::select_link(store, from, to),
            SettingsMsg::SetLinkSetting(links, setting, typed) => {
                update::set_link_setting(store, links, setting, typed)
            }
            SettingsMsg::CopyLinkSettings(links) => update::copy_link_settings(store, links),
            SettingsMsg::ApplyProfile(profile) => {
                let settings = *store.timeline().world().settings();
                for (setting, value) in profile.changes_from(&settings) {
                    update::set(store, setting, value);
                }
            }
            SettingsMsg::FilterRules(listed) => store.settings.rules.filter = listed,
            SettingsMsg::SearchRules(words) => store.settings.rules.query = words,
            SettingsMsg::ShowRule(rule) => {
                store.settings.rules =
                    RuleList { query: rule.id().to_owned(), ..RuleList::default() };
                store.drawer.tool = Some(Tool::Rules);
            }
            SettingsMsg::ToggleRules(name) => store.settings.rules.toggle(name),
            SettingsMsg::RunWithout(rule) => {
                update::show_run(store, scenario::corpus::run_without(rule))
            }
            SettingsMsg::RunNamed(name) => update::show_run(store, scenario::corpus::named(name)),
            SettingsMsg::SetRandomFaults(faults) => update::set_random_faults(store, faults),
            SettingsMsg::SetFaultInterval(typed) => update::type_fault_interval(store, &typed),
            SettingsMsg::SetSeed(seed) => update::plan_seed(store, seed),
            SettingsMsg::TypeSeed(typed) => update::type_seed(store, typed),
            SettingsMsg::ResetAll => update::reset_settings(store),
            SettingsMsg::Discard => update::discard(store),
            SettingsMsg::Start => update::start_run(store),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    views.set_drawer(match store.shown_tool() {
        Some(Tool::Settings) => Content::Settings(SettingsView::of(store), SitesView::of(store)),
        Some(Tool::Network) => Content::Network(Box::new(NetworkView::of(store))),
        Some(Tool::Rules) => Content::Rules(RulesView::of(store)),
        _ => return,
    });
}
