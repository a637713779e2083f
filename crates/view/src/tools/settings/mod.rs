//! The Settings, Network and Rules tabs.

pub(crate) mod network;
pub(crate) mod rules;
pub(crate) mod sites;
pub(crate) mod state;
pub(super) mod typed;
mod update;
pub(crate) mod view;

use super::views::Views;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::drawer::Content;
use crate::tools::settings::state::SettingsMsg;
use crate::tools::settings::view::SettingsView;
use network::NetworkView;
use rules::RulesView;
use sites::SitesView;
use state::RuleList;
use view_player::choice::Tool;

#[derive(Debug)]
pub(super) struct Settings;

impl Handler for Settings {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        if let Msg::Sites(msg) = msg {
            sites::update(lab, msg);
            return None;
        }

        let Msg::Settings(msg) = msg else { return None };
        match msg {
            SettingsMsg::Set(setting, value) => update::set(lab, setting, value),
            SettingsMsg::Type(setting, typed) => update::type_setting(lab, setting, typed),
            SettingsMsg::SelectLink(from, to) => update::select_link(lab, from, to),
            SettingsMsg::SetLinkSetting(links, setting, typed) => {
                update::set_link_setting(lab, links, setting, typed)
            }
            SettingsMsg::CopyLinkSettings(links) => update::copy_link_settings(lab, links),
            SettingsMsg::ApplyProfile(profile) => {
                let settings = *lab.player.timeline().world().settings();
                for (setting, value) in profile.changes_from(&settings) {
                    update::set(lab, setting, value);
                }
            }
            SettingsMsg::FilterRules(listed) => lab.settings.rules.filter = listed,
            SettingsMsg::SearchRules(words) => lab.settings.rules.query = words,
            SettingsMsg::ShowRule(rule) => {
                lab.settings.rules =
                    RuleList { query: rule.id().to_owned(), ..RuleList::default() };
                lab.drawer.tool = Some(Tool::Rules);
            }
            SettingsMsg::ToggleRules(name) => lab.settings.rules.toggle(name),
            SettingsMsg::RunWithout(rule) => {
                update::show_run(lab, scenario::corpus::run_without(rule))
            }
            SettingsMsg::RunNamed(name) => update::show_run(lab, scenario::corpus::named(name)),
            SettingsMsg::SetRandomFaults(faults) => update::set_random_faults(lab, faults),
            SettingsMsg::SetFaultInterval(typed) => update::type_fault_interval(lab, &typed),
            SettingsMsg::SetSeed(seed) => update::plan_seed(lab, seed),
            SettingsMsg::TypeSeed(typed) => update::type_seed(lab, typed),
            SettingsMsg::ResetAll => update::reset_settings(lab),
            SettingsMsg::Discard => update::discard(lab),
            SettingsMsg::Start => update::start_run(lab),
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    views.set_drawer(match lab.shown_tool() {
        Some(Tool::Settings) => Content::Settings(SettingsView::of(lab), SitesView::of(lab)),
        Some(Tool::Network) => Content::Network(Box::new(NetworkView::of(lab))),
        Some(Tool::Rules) => Content::Rules(RulesView::of(lab)),
        _ => return,
    });
}
