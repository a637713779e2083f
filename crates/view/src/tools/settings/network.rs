//! The network tool: the reachability of servers, and the properties of each link.

use crate::state::msg::Msg;
use crate::tools::settings::state::{SettingsMsg, SettingsState};
use raft::NodeId;
use scenario::{print_value, rows, text};
use sim::{
    Duration, FaultKinds, LinkAction, LinkSelector, RandomFaults, RandomFaultsAction, Section,
    Setting, SettingValue, Settings,
};
use view_player::panel::FaultMark;
use view_player::{Player, PlayerMsg};

/// The network tool.
#[derive(Clone, Debug, PartialEq)]
pub struct NetworkView {
    /// The servers, ascending.
    pub servers: Vec<NodeId>,
    /// A row for each sender and a cell for each receiver; none for the server itself.
    pub rows: Vec<Vec<Option<LinkCell>>>,
    /// The selected link; none with a single server.
    pub selected: Option<LinkSettingsView>,
    /// The number of links that differ or are cut: `3 links differ, 1 is cut`.
    pub summary: String,
    /// True if there is anything to heal.
    pub can_heal: bool,
    /// The faults that happen by themselves.
    pub random_faults: RandomFaultsView,
}

/// The faults that happen by themselves.
#[derive(Clone, Debug, PartialEq)]
pub struct RandomFaultsView {
    /// True if random faults are on.
    pub is_on: bool,
    /// The number of random faults so far, if there were any.
    pub count: Option<String>,
    /// The average time between them, as text.
    pub every: String,
    /// The message that switches them on or off.
    pub switch: Msg,
    /// The kinds of faults, each with its switch and its state.
    pub kinds: Vec<(&'static str, Msg, bool)>,
}

/// A link in the matrix.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkCell {
    /// The sender and the receiver.
    pub link: (NodeId, NodeId),
    /// The most important difference from the default.
    pub mark: Option<FaultMark>,
    /// True if no message passes.
    pub is_cut: bool,
    /// The first figure that is its own.
    pub value: String,
    /// The name for screen readers.
    pub name: String,
    /// True if it is selected.
    pub is_chosen: bool,
}

/// The selected link with its settings.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkSettingsView {
    /// `S1 → S4`.
    pub title: String,
    /// True if it is cut.
    pub is_cut: bool,
    /// The messages that select it and cut it.
    pub open: Msg,
    /// See there.
    pub cut: Msg,
    /// The properties that can be changed.
    pub settings: Vec<LinkSettingView>,
    /// The other links that can be set to the same values.
    pub copy_targets: Vec<(String, Msg)>,
}

/// A setting of the selected link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkSettingView {
    /// The setting.
    pub setting: &'static Setting,
    /// The link.
    pub links: LinkSelector,
    /// The name.
    pub name: &'static str,
    /// The explanation.
    pub description: &'static str,
    /// The value as text, or the invalid text that was typed.
    pub text: String,
    /// The value.
    pub value: SettingValue,
    /// The allowed values, if the typed text is invalid.
    pub error: Option<String>,
    /// True if the link has a value of its own.
    pub is_overridden: bool,
}

/// The rows that a single link can override.
pub(crate) fn link_setting_rows() -> impl Iterator<Item = &'static Setting> {
    Setting::ALL.iter().filter(|row| row.section == Section::Network)
}

impl NetworkView {
    pub(crate) fn of(state: &SettingsState, player: &Player) -> Self {
        let world = player.timeline().world();
        let language = player.language;
        let servers: Vec<NodeId> = world.all_servers().iter().collect();
        let chosen = selected_link(state, player);
        let row = |from: &NodeId| {
            servers
                .iter()
                .map(|to| (from != to).then(|| cell(player, *from, *to, chosen)))
                .collect()
        };
        let rows: Vec<Vec<Option<LinkCell>>> = servers.iter().map(row).collect();
        let all = || rows.iter().flatten().flatten();
        let differ = all().filter(|cell| !cell.value.is_empty()).count();
        let cut = all().filter(|cell| cell.is_cut).count();
        Self {
            selected: chosen.map(|(from, to)| link_settings(state, player, from, to)),
            summary: text!(language, "network-tally", differ = differ, cut = cut),
            can_heal: world.allows(&LinkAction::Heal().into()).is_ok(),
            random_faults: random_faults_view(state, player),
            servers,
            rows,
        }
    }
}

fn random_faults_view(state: &SettingsState, player: &Player) -> RandomFaultsView {
    let world = player.timeline().world();
    let language = player.language;
    let (made, count) = world.random_faults();
    let operation = random_faults(state, player);
    let kind = |(position, id): (usize, &&'static str)| {
        let faults = operation.kinds.toggled(position);
        let msg = Msg::Settings(SettingsMsg::SetRandomFaults(RandomFaults {
            kinds: faults,
            ..operation
        }));
        (language.part(rows!("choice"), id, 0), msg, operation.kinds.contains(position))
    };
    let make = RandomFaultsAction::Start(operation.interval, operation.kinds);
    RandomFaultsView {
        is_on: made.is_some(),
        count: (0 < count).then(|| text!(language, "troubles", count = count)),
        every: operation.interval.to_string(),
        switch: Msg::Player(PlayerMsg::Act(
            if made.is_some() { RandomFaultsAction::Stop() } else { make }.into(),
        )),
        kinds: FaultKinds::IDS.iter().enumerate().map(kind).collect(),
    }
}

fn cell(player: &Player, from: NodeId, to: NodeId, chosen: Option<(NodeId, NodeId)>) -> LinkCell {
    let world = player.timeline().world();
    let language = player.language;
    let is_cut = !world.connects(from, to);
    let own = world.link_settings(from, to);
    let figure = own.first().map(|(_, value)| match value {
        // The table has no room for both ends.
        SettingValue::Range(range) => print_value(SettingValue::Duration(range.max)),
        SettingValue::Number(_)
        | SettingValue::Fraction(_)
        | SettingValue::Duration(_)
        | SettingValue::Switch(_)
        | SettingValue::Rules(_) => print_value(*value),
    });
    let figure = figure.unwrap_or_default();
    let mark = view_player::panel::link_fault(world.link(from, to), world.settings());
    let mut name = format!("{from} → {to}: ");
    name += language.part(rows!("menu"), if is_cut { "cut" } else { "open" }, 0);
    for (setting, value) in own {
        name += &format!(
            ", {} {}",
            language.part(rows!("setting"), &setting.id(), 0),
            print_value(*value)
        );
    }
    LinkCell {
        link: (from, to),
        mark,
        is_cut,
        value: figure,
        name,
        is_chosen: chosen == Some((from, to)),
    }
}

fn link_settings(
    state: &SettingsState,
    player: &Player,
    from: NodeId,
    to: NodeId,
) -> LinkSettingsView {
    let world = player.timeline().world();
    let language = player.language;
    let links = LinkSelector::one(from, to);
    let settings = Settings { link: *world.link(from, to), ..*world.settings() };
    let wrong = state.invalid.as_ref();
    let setting = |setting: &'static Setting| {
        let value = setting.get(&settings);
        let wrong = wrong.filter(|(which, _)| *which == Some(setting));
        LinkSettingView {
            setting,
            links,
            name: language.part(rows!("setting"), &setting.id(), 0),
            description: language.part(rows!("setting"), &setting.id(), 1),
            text: wrong.map_or_else(|| print_value(value), |(_, typed)| typed.clone()),
            value,
            error: wrong.map(|_| scenario::bounds(setting.bounds, true, language)),
            is_overridden: world.link_settings(from, to).iter().any(|(own, _)| *own == setting),
        }
    };
    let same = [
        LinkSelector::one(to, from),
        LinkSelector { from: Some(from), to: None, is_bidirectional: false },
        LinkSelector { from: None, to: Some(to), is_bidirectional: false },
        LinkSelector::ALL,
    ];
    LinkSettingsView {
        title: format!("{from} → {to}"),
        is_cut: world.is_cut(from, to),
        open: Msg::Player(PlayerMsg::Act(LinkAction::Restore(links).into())),
        cut: Msg::Player(PlayerMsg::Act(LinkAction::Cut(links).into())),
        settings: link_setting_rows().map(setting).collect(),
        copy_targets: same
            .map(|same| {
                (
                    scenario::links_text(same, language),
                    Msg::Settings(SettingsMsg::CopyLinkSettings(same)),
                )
            })
            .into(),
    }
}

/// The selected link, or the first one.
pub(super) fn selected_link(state: &SettingsState, player: &Player) -> Option<(NodeId, NodeId)> {
    let servers = player.timeline().world().all_servers();
    let is_there = |link: &(NodeId, NodeId)| servers.contains(link.0) && servers.contains(link.1);
    let mut first = servers.iter();
    state.link.filter(is_there).or_else(|| first.next().zip(first.next()))
}

/// The faults that happen by themselves, or would.
pub(super) fn random_faults(state: &SettingsState, player: &Player) -> RandomFaults {
    let default_faults = RandomFaults { interval: Duration::ms(500), kinds: FaultKinds::DEFAULT };
    let (made, _) = player.timeline().world().random_faults();
    made.or(state.faults).unwrap_or(default_faults)
}
