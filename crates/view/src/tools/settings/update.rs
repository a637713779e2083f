//! Changing settings, links and random faults, and opening the example runs.

use super::network::{link_setting_rows, random_faults, selected_link};
use super::typed::read_value;
use crate::state::choice::Tool;
use crate::state::notice::Notice;
use crate::state::player::BEFORE_VIOLATION;
use crate::state::selection::Selection;
use crate::state::store::Store;
use crate::state::work::Edit;
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Claim, text};
use sim::{
    Duration, InitialLogs, LinkAction, LinkSelector, Mutability, RandomFaults, RandomFaultsAction,
    Script, Setting, SettingAction, SettingValue, Settings, Sites, Time,
};

/// The time before the first action at which a run is shown.
const BEFORE_AN_ACTION: Time = Time::ms(100);

/// The script of the next run: the current settings with the planned changes.
pub(super) fn next_run(store: &Store) -> Script {
    let mut settings = *store.timeline().world().settings();
    settings.revision = Settings::REVISION;
    for (setting, value) in &store.settings.planned {
        setting.set(&mut settings, *value);
    }
    if let Some(sites) = store.settings.sites {
        place_in_sites(&mut settings, sites);
    }

    let seed = store.settings.seed.unwrap_or(store.timeline().branch().script().seed);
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

pub(super) fn set(store: &mut Store, setting: &'static Setting, value: SettingValue) {
    store.settings.invalid.take_if(|(invalid, _)| invalid.is_some());
    if setting.name == "servers" && !next_run(store).settings.sites.is_empty() {
        let why = text!(store.language, "hint-sites-decide");
        return store.notices.show(Notice::Refused(why.to_owned()));
    }

    let is_so = setting.get(store.timeline().world().settings()) == value;
    match setting.mutability {
        Mutability::Live if is_so => {}
        Mutability::Live => store.act(SettingAction::Set((setting, value))),
        Mutability::NewRun => {
            store.settings.planned.retain(|(other, _)| *other != setting);
            if !is_so {
                store.settings.planned.push((setting, value));
            }
        }
    }
}

/// Changes a setting to a typed value. An invalid text stays visible, and the setting stays as
/// it is.
pub(super) fn type_setting(store: &mut Store, setting: &'static Setting, typed: String) {
    match read_value(setting, &typed) {
        Some(value) => set(store, setting, value),
        None => store.settings.invalid = Some((Some(setting), typed)),
    }
}

pub(super) fn select_link(store: &mut Store, from: NodeId, to: NodeId) {
    store.settings.invalid = None;
    if store.settings.link == Some((from, to)) {
        let links = LinkSelector::one(from, to);
        let is_cut = store.timeline().world().is_cut(from, to);
        store.act(if is_cut { LinkAction::Restore(links) } else { LinkAction::Cut(links) });
    }
    store.settings.link = Some((from, to));
    store.drawer.tool = Some(Tool::Network);
    store.selected.select(Selection::Link(from.min(to), from.max(to)));
}

/// Changes a property of links to a typed value. An invalid text stays visible, and the links
/// stay as they are.
pub(super) fn set_link_setting(
    store: &mut Store,
    links: LinkSelector,
    setting: &'static Setting,
    typed: String,
) {
    match read_value(setting, &typed) {
        Some(value) => {
            store.settings.invalid = None;
            let action = LinkAction::Configure(links, (setting, value));
            // A value that is set already needs no action.
            if store.timeline().world().allows(&action.clone().into()).is_ok() {
                store.act(action);
            }
        }
        None => store.settings.invalid = Some((Some(setting), typed)),
    }
}

/// Sets these links like the selected one, including whether it is cut.
pub(super) fn copy_link_settings(store: &mut Store, links: LinkSelector) {
    let Some((from, to)) = selected_link(store) else { return };
    let world = store.timeline().world();
    let settings = Settings { link: *world.link(from, to), ..*world.settings() };
    let cut = if world.is_cut(from, to) { LinkAction::Cut } else { LinkAction::Restore };
    let turns = link_setting_rows()
        .map(|setting| LinkAction::Configure(links, (setting, setting.get(&settings))));
    for action in turns.chain([cut(links)]) {
        if store.timeline().world().allows(&action.clone().into()).is_ok() {
            store.act(action);
        }
    }
}

pub(super) fn set_random_faults(store: &mut Store, faults: RandomFaults) {
    store.settings.faults = Some(faults);
    if store.timeline().world().random_faults().0.is_some() {
        store.act(RandomFaultsAction::Start(faults.interval, faults.kinds));
    }
}

/// Changes the time between random faults. An invalid text gets a notice.
pub(super) fn type_fault_interval(store: &mut Store, typed: &str) {
    let every = scenario::duration(typed.trim())
        .or_else(|| scenario::duration(&format!("{}ms", typed.trim())));
    let Some(every) = every.filter(|every| *every > Duration::ZERO) else {
        let why = text!(store.language, "interval-invalid", text = typed);
        return store.notices.show(Notice::Refused(why));
    };

    let operation = random_faults(store);
    set_random_faults(store, RandomFaults { interval: every, ..operation });
}

pub(super) fn plan_seed(store: &mut Store, seed: u64) {
    store.settings.invalid = None;
    let is_so = store.timeline().branch().script().seed == seed;
    store.settings.seed = (!is_so).then_some(seed);
}

pub(super) fn type_seed(store: &mut Store, typed: String) {
    match typed.trim().parse() {
        Ok(seed) => plan_seed(store, seed),
        Err(_) => store.settings.invalid = Some((None, typed)),
    }
}

/// Resets every setting that can change now, and discards planned changes.
pub(super) fn reset_settings(store: &mut Store) {
    discard(store);
    let unusual = |settings: &Settings| {
        let mut rows = Setting::ALL.iter().filter(|row| row.mutability == Mutability::Live);
        rows.find(|row| !row.is_default(settings))
    };
    while let Some(setting) = unusual(store.timeline().world().settings()) {
        let before = *store.timeline().world().settings();
        set(store, setting, setting.default_value(&before));
        if before == *store.timeline().world().settings() {
            return;
        }
    }
}

pub(super) fn discard(store: &mut Store) {
    store.settings.planned = Vec::new();
    store.settings.sites = None;
    store.settings.invalid_sites = Vec::new();
    store.settings.seed = None;
    store.settings.invalid = None;
}

pub(super) fn start_run(store: &mut Store) {
    if let Some((_, typed)) = store.settings.invalid_sites.first() {
        let why = text!(store.language, "site-invalid", text = typed);
        return store.notices.show(Notice::Refused(why));
    }

    if let Some((_, typed)) = &store.settings.invalid {
        let why = text!(store.language, "setting-invalid", text = typed);
        return store.notices.show(Notice::Refused(why));
    }

    let script = next_run(store);
    store.replace_script(script);
}

/// Opens this run shortly before something is done in it.
pub(super) fn show_run(store: &mut Store, text: Option<&str>) {
    let Some(scenario) = text.and_then(scenario::corpus::parse) else { return };
    let breaks = scenario.expectations.iter().find_map(|expect| match expect.claim {
        Claim::Violates(at, _) => Some(at.since(BEFORE_VIOLATION)),
        Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) | Claim::Always(_) => None,
    });
    let actions = scenario.script.actions.first().map(|timed| timed.at.since(BEFORE_AN_ACTION));
    let begin = breaks.into_iter().chain(actions).min().unwrap_or_default();
    let rules = core::mem::take(&mut store.settings.rules);
    store.open_run(OpenRequest::scenario(scenario));
    store.work.edit = Edit::Open;
    store.playback.seek_at_once(Time::ZERO + begin);
    // The explanation of the violated property stands in the place of the drawer.
    store.settings.rules = rules;
    store.drawer.tool = None;
}
