//! The sites of the next run: layouts to start from, and a field for each name, size and round trip.

use super::state::{SiteField, SitesMsg};
use crate::tools::settings::state::SettingsState;
use raft::NodeSet;
use view_player::Player;

use scenario::{Language, Line, Profile, key, rows, text};
use sim::{Duration, Setting, Site, Sites};

/// A deployment to start from.
#[derive(Clone, Copy, Debug)]
pub struct Layout {
    /// Its name.
    pub label: Line,
    /// The name and the size of each site.
    sites: &'static [(&'static str, u8)],
    /// In milliseconds, in the order of [`Sites::pairs`].
    round_trips: &'static [u64],
}

/// The layouts. The first has no sites.
pub const LAYOUTS: [Layout; 4] = [
    Layout { label: key!("layout-none"), sites: &[], round_trips: &[] },
    Layout {
        label: key!("layout-two-sites"),
        sites: &[("main", 3), ("backup", 2)],
        round_trips: &[20],
    },
    Layout {
        label: key!("layout-three-sites"),
        sites: &[("virginia", 2), ("ohio", 2), ("oregon", 1)],
        round_trips: &[12, 70, 50],
    },
    Layout {
        label: key!("layout-three-regions"),
        sites: &[("east", 1), ("west", 1), ("europe", 1)],
        round_trips: &[70, 80, 140],
    },
];

/// The round trip to a site that was just added.
const NEW_ROUND_TRIP: Duration = Duration::ms(20);

impl Layout {
    fn sites(&self) -> Sites {
        let pairs: Vec<_> = Sites::pairs(self.sites.len()).collect();
        let round_trip = |one, other| {
            let position = pairs.iter().position(|pair| *pair == (one, other));
            position.map_or(Duration::ZERO, |position| Duration::ms(self.round_trips[position]))
        };
        numbered(self.sites, round_trip).unwrap_or_default()
    }
}

/// Sites of these sizes, whose servers are numbered in order. None if there would be too many.
fn numbered(sizes: &[(&str, u8)], round_trip: impl Fn(usize, usize) -> Duration) -> Option<Sites> {
    let mut count: u8 = 0;
    let mut groups = Vec::new();
    for (name, size) in sizes {
        let earlier = NodeSet::first(count);
        count = count.checked_add(*size).filter(|count| *count <= Setting::MAX_SERVERS)?;
        groups.push((*name, NodeSet::first(count).without(earlier)));
    }
    Sites::new(&groups, round_trip)
}

fn sizes(sites: &Sites) -> Vec<(&str, u8)> {
    sites.iter().map(|site| (site.name(), site.servers().len() as u8)).collect()
}

fn planned(state: &SettingsState, player: &Player) -> Sites {
    state.sites.unwrap_or(player.timeline().world().settings().sites)
}

pub(crate) fn update(state: &mut SettingsState, player: &Player, msg: SitesMsg) {
    let old = planned(state, player);
    let new = match &msg {
        SitesMsg::Layout(position) => LAYOUTS.get(*position).map(Layout::sites),
        SitesMsg::Add => with_another(&old),
        SitesMsg::Remove(position) => without(&old, *position),
        SitesMsg::Type(field, text) => with_value(&old, *field, text.trim()),
    };

    state.invalid_sites.retain(|(field, _)| match &msg {
        SitesMsg::Type(typed, _) => field != typed,
        SitesMsg::Add => true,
        SitesMsg::Layout(_) | SitesMsg::Remove(_) => false,
    });
    if let Some(new) = new {
        plan(state, player, new);
    } else if let SitesMsg::Type(field, text) = msg {
        state.invalid_sites.push((field, text));
    }

    // Names can be valid only together, as when two sites swap theirs.
    if let Some(renamed) = with_names(&planned(state, player), &state.invalid_sites) {
        state.invalid_sites.retain(|(field, _)| !matches!(field, SiteField::Name(_)));
        plan(state, player, renamed);
    }
}

fn plan(state: &mut SettingsState, player: &Player, sites: Sites) {
    state.sites = Some(sites).filter(|it| *it != player.timeline().world().settings().sites);
    state.planned.retain(|(setting, _)| sites.is_empty() || setting.name != "servers");
}

/// The sites with all names among these typed values, if that is valid.
fn with_names(sites: &Sites, typed: &[(SiteField, String)]) -> Option<Sites> {
    let mut groups: Vec<_> = sites.iter().map(|site| (site.name(), site.servers())).collect();
    for (field, text) in typed {
        if let SiteField::Name(position) = field {
            groups.get_mut(*position)?.0 = text.trim();
        }
    }
    Sites::new(&groups, |one, other| sites.round_trip(one, other))
}

fn with_another(sites: &Sites) -> Option<Sites> {
    let is_free = |name: &String| sites.iter().all(|site| !site.name().eq_ignore_ascii_case(name));
    let name = (sites.len() + 1..).map(|number| format!("site-{number}")).find(is_free)?;

    let mut sizes = sizes(sites);
    sizes.push((&name, 1));
    numbered(&sizes, |one, other| {
        if other < sites.len() { sites.round_trip(one, other) } else { NEW_ROUND_TRIP }
    })
}

fn without(sites: &Sites, removed: usize) -> Option<Sites> {
    let mut sizes = sizes(sites);
    sizes.get(removed)?;
    sizes.remove(removed);

    let old = |position: usize| position + usize::from(position >= removed);
    numbered(&sizes, |one, other| sites.round_trip(old(one), old(other)))
}

fn with_value(sites: &Sites, field: SiteField, text: &str) -> Option<Sites> {
    let unchanged = |one, other| sites.round_trip(one, other);
    match field {
        SiteField::Name(_) => with_names(sites, &[(field, text.to_owned())]),
        SiteField::Size(position) => {
            let mut sizes = sizes(sites);
            sizes.get_mut(position)?.1 = text.parse().ok()?;
            numbered(&sizes, unchanged)
        }
        SiteField::RoundTrip(first, second) => {
            let text: String = text.split_whitespace().collect();
            let duration =
                scenario::duration(&text).or_else(|| scenario::duration(&format!("{text}ms")))?;
            let groups: Vec<_> = sites.iter().map(|site| (site.name(), site.servers())).collect();
            Sites::new(&groups, |one, other| {
                if (one, other) == (first, second) { duration } else { unchanged(one, other) }
            })
        }
    }
}

/// A text field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteInput {
    /// The value that it edits.
    pub field: SiteField,
    /// Its name.
    pub label: String,
    /// The value, or the invalid text that was typed.
    pub text: String,
    /// The allowed values, if the text is invalid.
    pub error: Option<String>,
}

/// The section about sites in Settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SitesView {
    /// The position of the layout that the sites equal.
    pub layout: Option<usize>,
    /// The name and the size of each site.
    pub sites: Vec<[SiteInput; 2]>,
    /// The round trip of each pair.
    pub round_trips: Vec<SiteInput>,
    /// True if there is room for another site.
    pub can_add: bool,
    /// A warning about the timeouts that go with these sites.
    pub warning: Option<String>,
}

impl SitesView {
    pub(crate) fn of(state: &SettingsState, player: &Player) -> Self {
        let language = player.language;
        let sites = planned(state, player);
        let all: Vec<&Site> = sites.iter().collect();
        let input = |field, label, value| {
            let invalid = state.invalid_sites.iter().find(|(which, _)| *which == field);
            let text = invalid.map_or(value, |(_, typed)| typed.clone());
            SiteInput { field, label, text, error: invalid.map(|_| allowed(field, language)) }
        };

        let mut rows = Vec::new();
        for (position, site) in all.iter().enumerate() {
            let name = text!(language, "site-name", number = position + 1);
            let size = text!(language, "site-size", site = site);
            rows.push([
                input(SiteField::Name(position), name, site.to_string()),
                input(SiteField::Size(position), size, site.servers().len().to_string()),
            ]);
        }

        let round_trips = Sites::pairs(all.len()).map(|(one, other)| {
            let label = format!("{} ↔ {}", all[one], all[other]);
            input(SiteField::RoundTrip(one, other), label, sites.round_trip(one, other).to_string())
        });
        Self {
            layout: LAYOUTS.iter().position(|layout| layout.sites() == sites),
            sites: rows,
            round_trips: round_trips.collect(),
            can_add: with_another(&sites).is_some(),
            warning: warning(player, &sites),
        }
    }
}

fn allowed(field: SiteField, language: Language) -> String {
    match field {
        SiteField::Name(_) => text!(language, "site-bad-name", max = Site::MAX_NAME_BYTES),
        SiteField::Size(_) => text!(language, "site-bad-size", max = Setting::MAX_SERVERS),
        SiteField::RoundTrip(..) => {
            text!(language, "site-bad-round-trip", max = Sites::MAX_ROUND_TRIP)
        }
    }
}

/// Real distances need real timeouts, which are an order of magnitude longer (§5.6).
fn warning(player: &Player, sites: &Sites) -> Option<String> {
    let settings = player.timeline().world().settings();
    if sites.is_empty() {
        return None;
    }
    if let Some(profile) = Profile::scaled_in(settings) {
        let name = player.language.part(rows!("profile"), profile.real().id, 0);
        return Some(text!(
            player.language,
            "compare-scaled",
            profile = name,
            slower = profile.time_scale
        ));
    }

    let round_trip = sites.longest_round_trip();
    let is_short = settings.election_timeout.min.0 < 5 * round_trip.0;
    is_short.then(|| text!(player.language, "site-short-timeout", time = round_trip))
}
