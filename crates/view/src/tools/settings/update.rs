//! Changing settings, links and random faults, and opening the example runs.

use super::network::{link_setting_rows, random_faults, selected_link};
use super::state::{RuleList, SettingsMsg};
use super::typed::read_value;
use crate::state::msg::Msg;
use crate::state::request::Request;
use crate::tools::settings::state::SettingsState;
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Claim, text};
use sim::{
    Duration, InitialLogs, LinkAction, LinkSelector, Mutability, RandomFaults, RandomFaultsAction,
    Script, Setting, SettingAction, SettingValue, Settings, Sites, Time,
};
use view_player::choice::Tool;
use view_player::{BEFORE_VIOLATION, Player, Selection};

/// The time before the first action at which a run is shown.
const BEFORE_AN_ACTION: Time = Time::ms(100);

pub(crate) fn handle(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: SettingsMsg,
) {
    match msg {
        SettingsMsg::Set(setting, value) => set(state, player, requests, setting, value),
        SettingsMsg::Type(setting, typed) => type_setting(state, player, requests, setting, typed),
        SettingsMsg::SelectLink(from, to) => select_link(state, player, requests, from, to),
        SettingsMsg::SetLinkSetting(links, setting, typed) => {
            set_link_setting(state, requests, links, setting, typed)
        }
        SettingsMsg::CopyLinkSettings(links) => copy_link_settings(state, player, requests, links),
        SettingsMsg::ApplyProfile(profile) => {
            let settings = *player.timeline().world().settings();
            for (setting, value) in profile.changes_from(&settings) {
                requests.push(Request::Send(Msg::Settings(SettingsMsg::Set(setting, value))));
            }
        }
        SettingsMsg::FilterRules(listed) => state.rules.filter = listed,
        SettingsMsg::SearchRules(words) => state.rules.query = words,
        SettingsMsg::ShowRule(rule) => {
            state.rules = RuleList { query: rule.id().to_owned(), ..RuleList::default() };
            requests.push(Request::ShowTool(Tool::Rules));
        }
        SettingsMsg::ToggleRules(name) => state.rules.toggle(name),
        SettingsMsg::RunWithout(rule) => show_run(requests, scenario::corpus::run_without(rule)),
        SettingsMsg::RunNamed(name) => show_run(requests, scenario::corpus::named(name)),
        SettingsMsg::SetRandomFaults(faults) => set_random_faults(state, player, requests, faults),
        SettingsMsg::SetFaultInterval(typed) => {
            type_fault_interval(state, player, requests, &typed)
        }
        SettingsMsg::SetSeed(seed) => plan_seed(state, player, seed),
        SettingsMsg::TypeSeed(typed) => type_seed(state, player, typed),
        SettingsMsg::ResetAll => {
            discard(state);
            requests.push(Request::ResetSettings);
        }
        SettingsMsg::Discard => discard(state),
        SettingsMsg::Start => start_run(state, player, requests),
    }
}

/// The script of the next run: the current settings with the planned changes.
pub(super) fn next_run(state: &SettingsState, player: &Player) -> Script {
    let mut settings = *player.timeline().world().settings();
    settings.revision = Settings::REVISION;
    for (setting, value) in &state.planned {
        setting.set(&mut settings, *value);
    }
    if let Some(sites) = state.sites {
        place_in_sites(&mut settings, sites);
    }

    let seed = state.seed.unwrap_or(player.timeline().branch().script().seed);
    Script { settings, seed, actions: Vec::new() }
}

/// Replaces the sites, with the number of servers and the default latency that follow from them.
fn place_in_sites(settings: &mut Settings, sites: Sites) {
    let at_default: Vec<&Setting> =
        Setting::ALL.iter().filter(|row| row.is_default(settings)).collect();
    settings.sites = sites;
    for setting in at_default {
        setting.set(settings, setting.default_value(settings));
    }

    let count = sites.servers().len() as u8;
    if !sites.is_empty() && count != settings.servers {
        settings.servers = count;
        settings.start = InitialLogs::default();
    }
}

fn set(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    setting: &'static Setting,
    value: SettingValue,
) {
    state.invalid.take_if(|(invalid, _)| invalid.is_some());
    if setting.name == "servers" && !next_run(state, player).settings.sites.is_empty() {
        let why = text!(player.language, "hint-sites-decide");
        return requests.push(Request::refuse(why));
    }

    let is_so = setting.get(player.timeline().world().settings()) == value;
    match setting.mutability {
        Mutability::Live if is_so => {}
        Mutability::Live => {
            requests.push(Request::Act(SettingAction::Set((setting, value)).into()))
        }
        Mutability::NewRun => {
            state.planned.retain(|(other, _)| *other != setting);
            if !is_so {
                state.planned.push((setting, value));
            }
        }
    }
}

/// Changes a setting to a typed value. An invalid text stays visible, and the setting stays as
/// it is.
fn type_setting(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    setting: &'static Setting,
    typed: String,
) {
    match read_value(setting, &typed) {
        Some(value) => set(state, player, requests, setting, value),
        None => state.invalid = Some((Some(setting), typed)),
    }
}

fn select_link(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    from: NodeId,
    to: NodeId,
) {
    state.invalid = None;
    if state.link == Some((from, to)) {
        let links = LinkSelector::one(from, to);
        let is_cut = player.timeline().world().is_cut(from, to);
        let action = if is_cut { LinkAction::Restore(links) } else { LinkAction::Cut(links) };
        requests.push(Request::Act(action.into()));
    }
    state.link = Some((from, to));
    requests.push(Request::ShowTool(Tool::Network));
    requests.push(Request::Select(Selection::Link(from.min(to), from.max(to))));
}

/// Changes a property of links to a typed value. An invalid text stays visible, and the links
/// stay as they are.
fn set_link_setting(
    state: &mut SettingsState,
    requests: &mut Vec<Request>,
    links: LinkSelector,
    setting: &'static Setting,
    typed: String,
) {
    match read_value(setting, &typed) {
        Some(value) => {
            state.invalid = None;
            let action = LinkAction::Configure(links, (setting, value));
            requests.push(Request::ActIfAllowed(action.into()));
        }
        None => state.invalid = Some((Some(setting), typed)),
    }
}

/// Sets these links like the selected one, including whether it is cut.
fn copy_link_settings(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    links: LinkSelector,
) {
    let Some((from, to)) = selected_link(state, player) else { return };
    let world = player.timeline().world();
    let settings = Settings { link: *world.link(from, to), ..*world.settings() };
    let cut = if world.is_cut(from, to) { LinkAction::Cut } else { LinkAction::Restore };
    let turns = link_setting_rows()
        .map(|setting| LinkAction::Configure(links, (setting, setting.get(&settings))));
    for action in turns.chain([cut(links)]) {
        requests.push(Request::ActIfAllowed(action.into()));
    }
}

fn set_random_faults(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    faults: RandomFaults,
) {
    state.faults = Some(faults);
    if player.timeline().world().random_faults().0.is_some() {
        requests
            .push(Request::Act(RandomFaultsAction::Start(faults.interval, faults.kinds).into()));
    }
}

/// Changes the time between random faults. An invalid text gets a notice.
fn type_fault_interval(
    state: &mut SettingsState,
    player: &Player,
    requests: &mut Vec<Request>,
    typed: &str,
) {
    let every = scenario::duration(typed.trim())
        .or_else(|| scenario::duration(&format!("{}ms", typed.trim())));
    let Some(every) = every.filter(|every| *every > Duration::ZERO) else {
        let why = text!(player.language, "interval-invalid", text = typed);
        return requests.push(Request::refuse(why));
    };

    let operation = random_faults(state, player);
    set_random_faults(state, player, requests, RandomFaults { interval: every, ..operation });
}

fn plan_seed(state: &mut SettingsState, player: &Player, seed: u64) {
    state.invalid = None;
    let is_so = player.timeline().branch().script().seed == seed;
    state.seed = (!is_so).then_some(seed);
}

fn type_seed(state: &mut SettingsState, player: &Player, typed: String) {
    match typed.trim().parse() {
        Ok(seed) => plan_seed(state, player, seed),
        Err(_) => state.invalid = Some((None, typed)),
    }
}

fn discard(state: &mut SettingsState) {
    state.planned = Vec::new();
    state.sites = None;
    state.invalid_sites = Vec::new();
    state.seed = None;
    state.invalid = None;
}

fn start_run(state: &mut SettingsState, player: &Player, requests: &mut Vec<Request>) {
    if let Some((_, typed)) = state.invalid_sites.first() {
        let why = text!(player.language, "site-invalid", text = typed);
        return requests.push(Request::refuse(why));
    }

    if let Some((_, typed)) = &state.invalid {
        let why = text!(player.language, "setting-invalid", text = typed);
        return requests.push(Request::refuse(why));
    }

    requests.push(Request::PlayScript(next_run(state, player)));
}

/// Opens this run shortly before something is done in it.
fn show_run(requests: &mut Vec<Request>, text: Option<&str>) {
    let Some(scenario) = text.and_then(scenario::corpus::parse) else { return };
    let breaks = scenario.expectations.iter().find_map(|expect| match expect.claim {
        Claim::Violates(at, _) => Some(at.since(BEFORE_VIOLATION)),
        Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) | Claim::Always(_) => None,
    });
    let actions = scenario.script.actions.first().map(|timed| timed.at.since(BEFORE_AN_ACTION));
    let begin = breaks.into_iter().chain(actions).min().unwrap_or_default();

    requests.push(Request::OpenCounterexample(OpenRequest::scenario(scenario), Time::ZERO + begin));
    // The explanation of the violated property stands in the place of the drawer.
    requests.push(Request::CloseDrawer);
}
