//! The settings tool, generated from the rows of settings.

use crate::tools::compare::state::CompareState;
use crate::tools::compare::view::{ChangeDraftView, compared_script, other_value};
use crate::tools::settings::state::SettingsState;
use crate::tools::settings::update::next_run;
use scenario::{Change, Profile, print_value, rows, text};
use sim::{Bounds, Duration, DurationRange, Mutability, Section, Setting, SettingValue, Settings};
use view_player::Player;
use view_player::user_code::is_reference_only;

/// The settings.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingsView {
    /// The real system that the cluster is like.
    pub profile: Option<&'static Profile>,
    /// The groups.
    pub groups: Vec<GroupView>,
    /// The changes that wait for a new run, if any.
    pub pending: Vec<String>,
    /// The number of settings that differ from the default; none if all have it.
    pub changed: Option<String>,
}

/// The settings of one part of the world.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupView {
    /// The name.
    pub name: &'static str,
    /// The settings of the group.
    pub rows: Vec<RowView>,
}

/// One setting, or the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct RowView {
    /// The setting; none for the seed.
    pub setting: Option<&'static Setting>,
    /// The name.
    pub name: &'static str,
    /// The explanation.
    pub description: &'static str,
    /// The section of the paper or thesis.
    pub section: &'static str,
    /// The allowed values.
    pub bounds: String,
    /// The value, or the one that the next run will have.
    pub value: SettingValue,
    /// The value as text, or the invalid text that was typed.
    pub text: String,
    /// True if the typed text is invalid.
    pub is_invalid: bool,
    /// The default, or the value of this run, if it differs.
    pub previous: Option<(SettingValue, String)>,
    /// True if a change takes effect in a new run only.
    pub needs_new_run: bool,
    /// A fact to know about it.
    pub hint: Option<String>,
    /// A second run can have this instead.
    pub comparable_change: Option<Change>,
    /// The choice of that run, if it is open here.
    pub draft: Option<ChangeDraftView>,
}

/// The rules have a tool of their own.
const SECTIONS: [Section; 7] = [
    Section::Cluster,
    Section::Timing,
    Section::Network,
    Section::Disk,
    Section::Log,
    Section::Mechanisms,
    Section::Clients,
];

impl SettingsView {
    /// True if profiles can be chosen: they need the settings of our algorithm.
    #[must_use]
    pub fn has_profiles(&self) -> bool {
        self.groups
            .iter()
            .flat_map(|it| &it.rows)
            .filter_map(|it| it.setting)
            .any(is_reference_only)
    }

    pub(crate) fn of(state: &SettingsState, player: &Player, compare: &CompareState) -> Self {
        let settings = next_run(state, player).settings;
        let profile =
            Profile::of(&settings).filter(|it| it.successor.is_none() || it.time_scale > 1);
        let group = |section: &Section| {
            let rows = Setting::ALL.iter().filter(|row| row.section == *section);
            // A new run always has the newest revision.
            let rows = rows.filter(|row| row.name != "revision");
            let rows = rows.filter(|row| player.code().is_none() || !is_reference_only(row));
            let rows = rows.filter(|row| row.name != "servers" || settings.sites.is_empty());
            let mut rows: Vec<RowView> =
                rows.map(|row| view(state, player, compare, row, &settings)).collect();
            if *section == Section::Cluster {
                rows.push(seed(state, player));
            }
            GroupView { name: player.language.part(rows!("section"), section.id(), 0), rows }
        };
        let changed = Setting::ALL.iter().filter(|row| !row.is_default(&settings)).count();
        Self {
            profile,
            groups: SECTIONS.iter().map(group).filter(|it| !it.rows.is_empty()).collect(),
            pending: pending_changes(state, player),
            changed: (0 < changed).then(|| text!(player.language, "changed", count = changed)),
        }
    }
}

fn view(
    state: &SettingsState,
    player: &Player,
    compare: &CompareState,
    setting: &'static Setting,
    settings: &Settings,
) -> RowView {
    let language = player.language;
    let id = setting.id();
    let value = setting.get(settings);
    let wrong = state.invalid.as_ref().filter(|(which, _)| *which == Some(setting));
    // Values for a new run are compared with this one, all others with the usual ones.
    let now = match setting.mutability {
        Mutability::Live => value,
        Mutability::NewRun => setting.get(player.timeline().world().settings()),
    };
    let was = if now == value { setting.default_value(settings) } else { now };
    let chosen = compare.draft.as_ref().and_then(|open| open.change.setting());
    RowView {
        setting: Some(setting),
        name: language.part(rows!("setting"), &id, 0),
        description: language.part(rows!("setting"), &id, 1),
        section: language.part(rows!("setting"), &id, 2),
        bounds: scenario::bounds(setting.bounds, wrong.is_some(), language),
        value,
        text: wrong.map_or_else(|| print_value(value), |(_, typed)| typed.clone()),
        is_invalid: wrong.is_some(),
        previous: (was != value && setting.bounds != Bounds::Rules)
            .then(|| (was, text!(language, "was", value = print_value(was)))),
        needs_new_run: setting.mutability == Mutability::NewRun,
        hint: hint(player, setting, settings),
        comparable_change: Some(other_value(setting, compared_script(compare, &player.playback))),
        draft: if chosen == Some(setting) {
            ChangeDraftView::of(compare, &player.playback, player.language)
        } else {
            None
        },
    }
}

fn seed(state: &SettingsState, player: &Player) -> RowView {
    let language = player.language;
    let now = player.timeline().branch().script().seed;
    let seed = state.seed.unwrap_or(now);
    let wrong = state.invalid.as_ref().filter(|(which, _)| which.is_none());
    RowView {
        setting: None,
        name: language.part(rows!("setting"), "seed", 0),
        description: language.part(rows!("setting"), "seed", 1),
        section: "",
        bounds: "0…2⁶⁴−1".to_owned(),
        value: SettingValue::Number(0),
        text: wrong.map_or_else(|| seed.to_string(), |(_, typed)| typed.clone()),
        is_invalid: wrong.is_some(),
        previous: None,
        needs_new_run: true,
        hint: None,
        comparable_change: None,
        draft: None,
    }
}

fn pending_changes(state: &SettingsState, player: &Player) -> Vec<String> {
    let language = player.language;
    let now = player.timeline().world().settings();
    let planned = state.planned.iter().map(|(setting, value)| {
        let name = language.part(rows!("setting"), &setting.id(), 0);
        let (from, to) = (print_value(setting.get(now)), print_value(*value));
        text!(language, "waits", name = name, from = from, to = to)
    });
    let seed = state.seed.map(|to| {
        let name = language.part(rows!("setting"), "seed", 0);
        text!(
            language,
            "waits",
            name = name,
            from = player.timeline().branch().script().seed,
            to = to
        )
    });
    let sites = state.sites.map(|_| text!(language, "waits-sites").to_owned());
    planned.chain(sites).chain(seed).collect()
}

/// A fact that the user who changes this setting should know. It forbids nothing.
fn hint(player: &Player, setting: &Setting, settings: &Settings) -> Option<String> {
    let language = player.language;
    let servers = settings.servers;
    match setting.name {
        "servers" if servers.is_multiple_of(2) => {
            let fewer = servers - 1;
            let failures = (servers - 1) / 2;
            Some(text!(
                language,
                "hint-even",
                servers = servers,
                fewer = fewer,
                failures = failures
            ))
        }
        "election timeout" if settings.election_timeout.min <= settings.heartbeat => {
            Some(text!(language, "hint-heartbeat").to_owned())
        }
        "election timeout" if settings.election_timeout.min == settings.election_timeout.max => {
            let min = settings.election_timeout.min;
            Some(text!(
                language,
                "hint-fixed-timeout",
                range = DurationRange { min, max: Duration(2 * min.0) }
            ))
        }
        // §5.6: broadcastTime ≪ electionTimeout. A vote takes a way there, a sync, and a way back.
        "election timeout" => {
            let round = Duration(settings.longest_round_trip().0 + 2 * settings.disk_sync.max.0);
            let is_near = settings.election_timeout.min.0 < 2 * round.0;
            is_near.then(|| text!(language, "hint-broadcast", round = round))
        }
        _ => None,
    }
}
