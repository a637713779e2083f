//! Changing settings, links and random faults, and opening the example runs.

use super::network::{link_setting_rows, random_faults, selected_link};
use super::typed::read_value;
use crate::state::lab::Lab;
use crate::state::work::Edit;
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Claim, text};
use sim::{
    Duration, InitialLogs, LinkAction, LinkSelector, Mutability, RandomFaults, RandomFaultsAction,
    Script, Setting, SettingAction, SettingValue, Settings, Sites, Time,
};
use view_player::choice::Tool;
use view_player::{BEFORE_VIOLATION, Notice, Selection};

/// The time before the first action at which a run is shown.
const BEFORE_AN_ACTION: Time = Time::ms(100);

/// The script of the next run: the current settings with the planned changes.
pub(super) fn next_run(lab: &Lab) -> Script {
    let mut settings = *lab.player.timeline().world().settings();
    settings.revision = Settings::REVISION;
    for (setting, value) in &lab.settings.planned {
        setting.set(&mut settings, *value);
    }
    if let Some(sites) = lab.settings.sites {
        place_in_sites(&mut settings, sites);
    }

    let seed = lab.settings.seed.unwrap_or(lab.player.timeline().branch().script().seed);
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

pub(super) fn set(lab: &mut Lab, setting: &'static Setting, value: SettingValue) {
    lab.settings.invalid.take_if(|(invalid, _)| invalid.is_some());
    if setting.name == "servers" && !next_run(lab).settings.sites.is_empty() {
        let why = text!(lab.player.language, "hint-sites-decide");
        return lab.player.notices.show(Notice::Refused(why.to_owned()));
    }

    let is_so = setting.get(lab.player.timeline().world().settings()) == value;
    match setting.mutability {
        Mutability::Live if is_so => {}
        Mutability::Live => lab.player.act(SettingAction::Set((setting, value))),
        Mutability::NewRun => {
            lab.settings.planned.retain(|(other, _)| *other != setting);
            if !is_so {
                lab.settings.planned.push((setting, value));
            }
        }
    }
}

/// Changes a setting to a typed value. An invalid text stays visible, and the setting stays as
/// it is.
pub(super) fn type_setting(lab: &mut Lab, setting: &'static Setting, typed: String) {
    match read_value(setting, &typed) {
        Some(value) => set(lab, setting, value),
        None => lab.settings.invalid = Some((Some(setting), typed)),
    }
}

pub(super) fn select_link(lab: &mut Lab, from: NodeId, to: NodeId) {
    lab.settings.invalid = None;
    if lab.settings.link == Some((from, to)) {
        let links = LinkSelector::one(from, to);
        let is_cut = lab.player.timeline().world().is_cut(from, to);
        lab.player.act(if is_cut { LinkAction::Restore(links) } else { LinkAction::Cut(links) });
    }
    lab.settings.link = Some((from, to));
    lab.drawer.tool = Some(Tool::Network);
    lab.player.selected.select(Selection::Link(from.min(to), from.max(to)));
}

/// Changes a property of links to a typed value. An invalid text stays visible, and the links
/// stay as they are.
pub(super) fn set_link_setting(
    lab: &mut Lab,
    links: LinkSelector,
    setting: &'static Setting,
    typed: String,
) {
    match read_value(setting, &typed) {
        Some(value) => {
            lab.settings.invalid = None;
            let action = LinkAction::Configure(links, (setting, value));
            // A value that is set already needs no action.
            if lab.player.timeline().world().allows(&action.clone().into()).is_ok() {
                lab.player.act(action);
            }
        }
        None => lab.settings.invalid = Some((Some(setting), typed)),
    }
}

/// Sets these links like the selected one, including whether it is cut.
pub(super) fn copy_link_settings(lab: &mut Lab, links: LinkSelector) {
    let Some((from, to)) = selected_link(lab) else { return };
    let world = lab.player.timeline().world();
    let settings = Settings { link: *world.link(from, to), ..*world.settings() };
    let cut = if world.is_cut(from, to) { LinkAction::Cut } else { LinkAction::Restore };
    let turns = link_setting_rows()
        .map(|setting| LinkAction::Configure(links, (setting, setting.get(&settings))));
    for action in turns.chain([cut(links)]) {
        if lab.player.timeline().world().allows(&action.clone().into()).is_ok() {
            lab.player.act(action);
        }
    }
}

pub(super) fn set_random_faults(lab: &mut Lab, faults: RandomFaults) {
    lab.settings.faults = Some(faults);
    if lab.player.timeline().world().random_faults().0.is_some() {
        lab.player.act(RandomFaultsAction::Start(faults.interval, faults.kinds));
    }
}

/// Changes the time between random faults. An invalid text gets a notice.
pub(super) fn type_fault_interval(lab: &mut Lab, typed: &str) {
    let every = scenario::duration(typed.trim())
        .or_else(|| scenario::duration(&format!("{}ms", typed.trim())));
    let Some(every) = every.filter(|every| *every > Duration::ZERO) else {
        let why = text!(lab.player.language, "interval-invalid", text = typed);
        return lab.player.notices.show(Notice::Refused(why));
    };

    let operation = random_faults(lab);
    set_random_faults(lab, RandomFaults { interval: every, ..operation });
}

pub(super) fn plan_seed(lab: &mut Lab, seed: u64) {
    lab.settings.invalid = None;
    let is_so = lab.player.timeline().branch().script().seed == seed;
    lab.settings.seed = (!is_so).then_some(seed);
}

pub(super) fn type_seed(lab: &mut Lab, typed: String) {
    match typed.trim().parse() {
        Ok(seed) => plan_seed(lab, seed),
        Err(_) => lab.settings.invalid = Some((None, typed)),
    }
}

/// Resets every setting that can change now, and discards planned changes.
pub(super) fn reset_settings(lab: &mut Lab) {
    discard(lab);
    let unusual = |settings: &Settings| {
        let mut rows = Setting::ALL.iter().filter(|row| row.mutability == Mutability::Live);
        rows.find(|row| !row.is_default(settings))
    };
    while let Some(setting) = unusual(lab.player.timeline().world().settings()) {
        let before = *lab.player.timeline().world().settings();
        set(lab, setting, setting.default_value(&before));
        if before == *lab.player.timeline().world().settings() {
            return;
        }
    }
}

pub(super) fn discard(lab: &mut Lab) {
    lab.settings.planned = Vec::new();
    lab.settings.sites = None;
    lab.settings.invalid_sites = Vec::new();
    lab.settings.seed = None;
    lab.settings.invalid = None;
}

pub(super) fn start_run(lab: &mut Lab) {
    if let Some((_, typed)) = lab.settings.invalid_sites.first() {
        let why = text!(lab.player.language, "site-invalid", text = typed);
        return lab.player.notices.show(Notice::Refused(why));
    }

    if let Some((_, typed)) = &lab.settings.invalid {
        let why = text!(lab.player.language, "setting-invalid", text = typed);
        return lab.player.notices.show(Notice::Refused(why));
    }

    let script = next_run(lab);
    lab.replace_script(script);
}

/// Opens this run shortly before something is done in it.
pub(super) fn show_run(lab: &mut Lab, text: Option<&str>) {
    let Some(scenario) = text.and_then(scenario::corpus::parse) else { return };
    let breaks = scenario.expectations.iter().find_map(|expect| match expect.claim {
        Claim::Violates(at, _) => Some(at.since(BEFORE_VIOLATION)),
        Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) | Claim::Always(_) => None,
    });
    let actions = scenario.script.actions.first().map(|timed| timed.at.since(BEFORE_AN_ACTION));
    let begin = breaks.into_iter().chain(actions).min().unwrap_or_default();
    let rules = core::mem::take(&mut lab.settings.rules);
    lab.open_run(OpenRequest::scenario(scenario));
    lab.work.edit = Edit::Open;
    lab.player.playback.seek_at_once(Time::ZERO + begin);
    // The explanation of the violated property stands in the place of the drawer.
    lab.settings.rules = rules;
    lab.drawer.tool = None;
}
