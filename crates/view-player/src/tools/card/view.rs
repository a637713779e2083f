//! The card: the state of one server, message or link, its main actions, and the others inside it.

use super::edit::{Editable, Editing};
use super::groups::CardRow;
use super::inspector::{Inspector, PeerView};
use super::menu::MenuBuilder;
use super::state::CardSection;
use super::{edit, inspector, site};
use crate::panel::clock::duration_text;
use crate::panel::entries::{CarriedEntry, carried};
use crate::panel::menu::{Item, MenuView, Row};
use crate::state::choice::ComposeKind;
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::state::writes::NextWrite;
use crate::tools::card::state::CardPlace;
use raft::{NodeId, Term};
use scenario::typography::colon;
use scenario::{Language, print_value, rows, text};
use sim::{
    Action, ClockAction, Delivery, Field, InFlight, LinkAction, MessageKind, RoleKind, Server,
    SettingValue,
};

/// The subject of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The leader, while nothing is selected.
    Leader,
    /// The selected server.
    Server,
    /// The selected message.
    Message,
    /// The selected link.
    Link,
    /// The selected site.
    Site,
    /// The whole cluster.
    Cluster,
}

/// The card.
#[derive(Clone, Debug, PartialEq)]
pub struct CardView {
    /// The kind of thing that it is about.
    pub subject: Subject,
    /// `S3`, `S1 → S2` or `S1 – S3`.
    pub title: String,
    /// The term, which decides the title's colour.
    pub term: Term,
    /// The role of a server, or the kind of a message.
    pub state: String,
    /// The most useful actions, at most four.
    pub actions: Vec<Item>,
    /// The fields, by the paper's names.
    pub fields: Vec<(&'static str, String)>,
    /// A leader's knowledge of each other server.
    pub peers: Vec<PeerView>,
    /// The entries of a message.
    pub entries: Vec<CarriedEntry>,
    /// The groups of further actions, each with its label.
    pub sections: Vec<(CardSection, String)>,
    /// The group that is open.
    pub open: Option<CardSection>,
    /// True if a phone shows the fields; none if it always does. A server's would cover part of Logs.
    pub shows_values: Option<bool>,
    /// The further actions that are shown. They take the place of the fields.
    pub rows: Vec<CardRow>,
    /// The fields that follow those actions.
    pub section_fields: Vec<(&'static str, String)>,
    /// The fields that a click edits.
    pub editable: Vec<Editable>,
    /// The open field.
    pub editing: Option<Editing>,
    /// True if it leads to the failover times of its site.
    pub offers_failover: bool,
    /// True if the run plays. A phone's card covers Play, and so has its own.
    pub is_playing: bool,
    /// The offer of Write, and the selected leader. A phone has no room for a second Write elsewhere.
    pub next_write: Option<(NextWrite, NodeId)>,
}

impl CardView {
    /// The card of the selection, with this state and this open menu; without one, the leader's.
    pub(super) fn of(
        player: &Player,
        state: Option<&Inspector>,
        menu: Option<&MenuView>,
        place: CardPlace,
    ) -> Option<Self> {
        let selected = player.selected.server().and_then(|id| player.timeline().world().server(id));
        let is_leader = selected.is_some_and(|server| server.role() == RoleKind::Leader);
        let next_write = if is_leader && place == CardPlace::Dock {
            player.next_write().zip(player.selected.server())
        } else {
            None
        };
        Some(Self {
            is_playing: player.is_moving(),
            next_write,
            ..Self::of_selection(player, state, menu, place)?
        })
    }

    /// The card of a server of an imported log.
    pub(super) fn of_log(state: Inspector, is_playing: bool) -> Self {
        Self { is_playing, ..Self::of_state(Subject::Server, state) }
    }

    fn of_selection(
        player: &Player,
        state: Option<&Inspector>,
        menu: Option<&MenuView>,
        place: CardPlace,
    ) -> Option<Self> {
        let world = player.timeline().world();
        let mut card = match (player.selected.selection, menu) {
            (Some(Selection::Server(id)), _) => {
                Self::of_server(player, world.server(id)?, Subject::Server)
            }
            (Some(Selection::Message(id)), _) => {
                Self::of_message(player, world.message(id)?, state?)
            }
            (Some(Selection::Link(one, other)), _) => {
                return Some(Self::of_link(player, one, other));
            }
            (Some(Selection::Site(position)), _) => {
                return Some(Self {
                    actions: site::actions(player, position),
                    rows: site::round_trips(player, position, place)
                        .into_iter()
                        .map(CardRow::of_choice)
                        .collect(),
                    offers_failover: place == CardPlace::Dock,
                    ..Self::of_state(Subject::Site, state?.clone())
                });
            }
            (None, Some(menu)) => return Some(Self::of_cluster(player, menu)),
            (None, None) if place == CardPlace::Overlay || player.group_draft.is_some() => {
                return None;
            }
            (None, None) => {
                Self::of_server(player, world.server(world.leader()?)?, Subject::Leader)
            }
        };
        if let Some(menu) = menu
            && !player.selected.is_recovery_open
        {
            card.open(player, menu);
        }

        card.editable = edit::editable(player);
        card.editing = edit::editing(player);
        card.place_editable_fields();
        Some(card)
    }

    /// Adds the editable fields that the card does not list. A server's list is full, so they join its sections.
    fn place_editable_fields(&mut self) {
        for Editable { field, value, .. } in &self.editable {
            let named = (field.name(), value.clone());
            if matches!(field, Field::Members | Field::Role) {
                self.section_fields
                    .extend((self.open == Some(CardSection::Members)).then_some(named));
            } else if self.fields.iter().all(|(name, _)| *name != field.name()) {
                self.fields.push(named);
            }
        }
    }

    const fn new(subject: Subject, title: String) -> Self {
        Self {
            subject,
            title,
            term: Term(0),
            state: String::new(),
            actions: Vec::new(),
            fields: Vec::new(),
            peers: Vec::new(),
            entries: Vec::new(),
            sections: Vec::new(),
            open: None,
            shows_values: None,
            rows: Vec::new(),
            section_fields: Vec::new(),
            editable: Vec::new(),
            editing: None,
            offers_failover: false,
            is_playing: false,
            next_write: None,
        }
    }

    fn of_state(subject: Subject, state: Inspector) -> Self {
        let Inspector { title, term, state, fields, peers, .. } = state;
        Self { term, state, fields, peers, ..Self::new(subject, title) }
    }

    /// A card whose rows show its state, so that all are open.
    fn of_menu(subject: Subject, menu: &MenuView, is_shown: &dyn Fn(&Row) -> bool) -> Self {
        let rows = menu.sections.iter().flat_map(|it| CardRow::of_section(it, is_shown)).collect();
        Self { rows, ..Self::new(subject, menu.title.clone()) }
    }

    /// The ring has one button for Heal and Partition. The card has the other one, if it is possible.
    fn of_cluster(player: &Player, menu: &MenuView) -> Self {
        let can_heal = player.timeline().world().allows(&LinkAction::Heal().into()).is_ok();
        let is_copy = |item: &Item| {
            item.message == PlayerMsg::Act(LinkAction::Heal().into())
                || item.message == PlayerMsg::Compose(ComposeKind::Partition) && !can_heal
        };
        Self::of_menu(Subject::Cluster, menu, &|row| !row.items.iter().any(is_copy))
    }

    fn of_server(player: &Player, server: &Server, subject: Subject) -> Self {
        let language = player.language;
        let disk = language.part(rows!("choice"), server.disk().state().id(), 0);
        let clock = print_value(SettingValue::Fraction(server.clock().rate_ppm()));
        let mut sections = Vec::new();
        for (section, state) in [(CardSection::Disk, disk), (CardSection::Clock, &clock)] {
            sections
                .push((section, format!("{}{}{state}", name(section, language), colon(language))));
        }

        // User servers have no membership changes.
        if player.code().is_none() {
            sections.push((CardSection::Members, name(CardSection::Members, language).to_owned()));
        }
        sections.push((CardSection::More, name(CardSection::More, language).to_owned()));

        let actions = MenuBuilder { player }.main_server_actions(server);
        let shows_values = Some(player.layout.shows_values);
        Self {
            actions,
            sections,
            shows_values,
            ..Self::of_state(subject, inspector::server(player, server))
        }
    }

    fn of_message(player: &Player, flight: &InFlight, state: &Inspector) -> Self {
        let language = player.language;
        let world = player.timeline().world();
        let mut kind = language
            .part(rows!("message"), MessageKind::from(&flight.message.body).id(), 1)
            .to_owned();
        if flight.delivery == Delivery::Arrives && !player.playback.is_manual() {
            let left = duration_text(flight.arrives_at.since(world.now()));
            kind = format!("{kind} · {}", text!(language, "card-arrives", span = left));
        }

        let mut fields = vec![("RPC", flight.message.body.name().to_owned())];
        fields.extend(state.fields.iter().cloned());
        Self {
            fields,
            title: format!("{} → {}", flight.id.from, flight.id.to),
            state: kind,
            actions: MenuBuilder { player }.main_message_actions(flight.id),
            entries: carried(world, &flight.message),
            sections: vec![(CardSection::More, name(CardSection::More, language).to_owned())],
            ..Self::of_state(Subject::Message, state.clone())
        }
    }

    fn of_link(player: &Player, one: NodeId, other: NodeId) -> Self {
        let offer = MenuBuilder { player };
        let groups = player.timeline().world().groups();
        let is_partitioned =
            groups.iter().any(|group| group.contains(one) != group.contains(other));
        let state = if is_partitioned {
            text!(player.language, "cut-off").to_owned()
        } else {
            crate::panel::cluster::faults::link(player, one, other)
                .map(|link| link.label)
                .unwrap_or_default()
        };

        let actions = offer.main_link_actions(one, other);

        // The main actions cut and restore each direction.
        let is_shown = |row: &Row| !row.items.iter().any(is_cut);
        Self { state, actions, ..Self::of_menu(Subject::Link, &offer.link(one, other), &is_shown) }
    }

    /// Shows the rows of the open section. The main actions and those of the cluster keep only their keys there.
    fn open(&mut self, player: &Player, menu: &MenuView) {
        let section = player.selected.section;
        let is_main = |item: &Item| self.actions.iter().any(|it| it.message == item.message);
        let is_shown =
            |row: &Row| !row.items.iter().all(|item| is_main(item) || is_of_cluster(item, player));

        for part in &menu.sections {
            let mut sections = self.sections.iter().map(|(section, _)| *section);
            let owner = sections.find(|it| name(*it, player.language) == part.name);
            if owner.unwrap_or_default() == section {
                self.rows.extend(CardRow::of_section(part, &is_shown));
            }
        }
        self.open = Some(section);
    }
}

/// True for an action on all timers, on several servers or on a new one.
fn is_of_cluster(item: &Item, player: &Player) -> bool {
    let PlayerMsg::Act(action) = &item.message else {
        return item.message == PlayerMsg::Compose(ComposeKind::Servers);
    };
    let adds_server =
        action.joining_server().is_some_and(|id| player.timeline().world().server(id).is_none());
    adds_server || matches!(action, Action::Clock(ClockAction::Align() | ClockAction::Spread()))
}

/// The name of a section, which is also that of its part of the menu.
fn name(section: CardSection, language: Language) -> &'static str {
    match section {
        CardSection::Disk => text!(language, "menu.disk"),
        CardSection::Clock => text!(language, "menu.clock"),
        CardSection::Members => text!(language, "menu.members"),
        CardSection::More => text!(language, "more"),
    }
}

fn is_cut(item: &Item) -> bool {
    let PlayerMsg::Act(action) = &item.message else { return false };
    matches!(action, Action::Link(LinkAction::Cut(_)))
}
