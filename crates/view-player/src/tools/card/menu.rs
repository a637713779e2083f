//! The menu of a server, message or link: the possible actions, and the reason for each that is not
//! possible.

use crate::panel::menu::{Item, MenuView, Row, Section};
use crate::state::choice::{ComposeKind, MenuTarget};
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::state::user_code::needs_reference_server;
use playback::{ServerState, removed_servers};
use raft::{Index, NodeId, Role, Timer};
use scenario::{print_value, rows, text};
use sim::{
    Action, Clock, ClockAction, DiskAction, DiskState, Duration, LinkAction, LinkSelector,
    MemberAction, Recovery, RecoveryStyle, RoleKind, ServerAction, SettingValue,
};

impl MenuView {
    pub(crate) fn of(player: &Player) -> Option<Self> {
        if !player.selected.is_menu_open {
            return None;
        }
        let world = player.timeline().world();
        let offer = MenuBuilder { player };
        let Some(selection) = player.selected.selection else { return Some(offer.cluster()) };
        Some(match selection {
            Selection::Server(id) if player.selected.is_recovery_open => {
                super::recovery::menu(world, id, player.language)
            }
            Selection::Server(id) => offer.server(world.server(id)?),
            Selection::Message(id) => offer.message(world.message(id)?),
            Selection::Link(one, other) => offer.link(one, other),
            Selection::Site(_) => return None,
        })
    }
}

/// The distance by which a clock can be made to jump.
const JUMP: Duration = Duration::ms(100);
/// The steps of a clock's rate, in millionths.
const RATES: [u32; 8] =
    [100_000, 500_000, 800_000, Clock::NORMAL_RATE, 1_200_000, 1_500_000, 2_000_000, 10_000_000];

/// The factors by which a link can be made slower.
pub(super) const SLOWDOWN: [u64; 3] = [1, 4, 10];

/// Makes the rows.
pub(crate) struct MenuBuilder<'a> {
    pub(crate) player: &'a Player,
}

/// The row that starts a selection of several servers.
fn compose(key: &'static str, label: &str, hint: String, composed: ComposeKind) -> Row {
    let label = label.to_owned();
    let message = PlayerMsg::Compose(composed);
    let item = Item { label, key, message, refusal: None, is_harmful: false, is_on: false };
    Row { name: String::new(), hint, items: vec![item] }
}

impl MenuBuilder<'_> {
    pub(super) fn part(&self, group: &scenario::Rows, id: &str, part: usize) -> String {
        self.player.language.part(group, id, part).to_owned()
    }

    pub(super) fn item(&self, label: String, key: &'static str, action: impl Into<Action>) -> Item {
        let action = action.into();
        let refusal = self.player.timeline().world().allows(&action).err();
        let refusal = refusal.map(|error| scenario::refusal_text(&error, self.player.language));
        let message = PlayerMsg::Act(action);
        Item { label, key, message, refusal, is_harmful: false, is_on: false }
    }

    /// A row with one action and its consequence.
    pub(super) fn row(&self, key: &'static str, action: impl Into<Action>) -> Row {
        let action = action.into();
        let id = action.verb_and_operands().map(|(verb, _)| verb.id()).unwrap_or_default();
        let label = scenario::button_label(&action, self.player.language);
        Row {
            name: String::new(),
            hint: self.part(rows!("action"), &id, 3),
            items: vec![self.item(label, key, action)],
        }
    }

    pub(super) fn destructive_row(&self, key: &'static str, action: impl Into<Action>) -> Row {
        let mut row = self.row(key, action);
        for item in &mut row.items {
            item.is_harmful = true;
        }
        row
    }

    pub(super) fn section(&self, id: &str, rows: Vec<Row>) -> Section {
        Section { name: self.part(rows!("menu"), id, 0), rows }
    }

    pub(super) fn choice(&self, id: &str, hint: String, items: Vec<Item>) -> Row {
        Row { name: self.part(rows!("menu"), id, 0), hint, items }
    }

    /// The actions that need no selection, and the way to each server's menu.
    fn cluster(&self) -> MenuView {
        let world = self.player.timeline().world();
        let language = self.player.language;
        let plain = |label: String, message| Item {
            label,
            key: "",
            message,
            refusal: None,
            is_harmful: false,
            is_on: false,
        };
        let menus = world
            .all_servers()
            .iter()
            .map(|id| plain(id.to_string(), PlayerMsg::OpenMenu(MenuTarget::Server(id))));
        let mut servers = vec![self.choice("one-server", String::new(), menus.collect())];
        let down = world.servers().iter().filter(|it| it.role() == RoleKind::Down);
        let restarts: Vec<Action> =
            down.map(|it| ServerAction::Restart(it.node().id()).into()).collect();
        if !restarts.is_empty() {
            let items = vec![plain(
                self.part(rows!("menu"), "restart-all", 0),
                PlayerMsg::ActAll(restarts),
            )];
            servers.push(Row { name: String::new(), hint: String::new(), items });
        }
        servers.push(compose(
            "g",
            text!(language, "select-servers"),
            text!(language, "selection-description").into(),
            ComposeKind::Servers,
        ));
        servers.push(self.all_timers());
        let partition = compose(
            "",
            language.part(rows!("action"), "partition", 0),
            String::new(),
            ComposeKind::Partition,
        );
        let network = world.leader().map(|id| {
            let mut row = self.isolate(id);
            for it in &mut row.items {
                it.label = text!(language, "menu-on-server", action = it.label, server = id)
            }
            row
        });
        let network =
            [partition, self.row("", LinkAction::Heal())].into_iter().chain(network).collect();
        let mut sections = vec![self.section("server", servers), self.section("network", network)];
        if self.player.code().is_none() {
            let change = compose(
                "",
                text!(language, "members"),
                self.part(rows!("action"), "members", 3),
                ComposeKind::Members,
            );
            let mut rows: Vec<Row> = self.new_server().into_iter().chain([change]).collect();
            let survivor = world.servers().iter().max_by_key(|it| it.running().is_some());
            rows.extend(survivor.map(|it| self.recovery(it.node().id())));
            sections.push(self.section("members", rows));
        }
        MenuView {
            title: text!(language, "panel.cluster").into(),
            state: String::new(),
            term: None,
            fields: Vec::new(),
            sections,
        }
    }

    fn server(&self, server: &sim::Server) -> MenuView {
        let node = server.node();
        let language = self.player.language;
        let id = node.id();
        let role = server.role();
        let is_down = role == RoleKind::Down;
        let mut rows = if is_down {
            vec![self.row("r", ServerAction::Restart(id))]
        } else {
            vec![
                self.destructive_row("c", ServerAction::Crash(id)),
                self.destructive_row("C", ServerAction::CrashTorn(id)),
            ]
        };
        rows.push(if server.is_paused() {
            self.row("z", ServerAction::Resume(id))
        } else {
            self.row("z", ServerAction::Pause(id))
        });
        rows.push(self.isolate(id));
        rows.push(self.destructive_row("W", ServerAction::Wipe(id)));
        let hint = text!(language, "selection-description").to_owned();
        rows.push(compose("g", text!(language, "select-servers"), hint, ComposeKind::Servers));
        let state = ServerState::of(self.player.timeline().world(), server).name(language);
        let mut menu = MenuView {
            title: id.to_string(),
            state: format!("{state} · {}", text!(language, "term", term = node.current_term().0)),
            term: Some(node.current_term()),
            fields: Vec::new(),
            sections: vec![
                self.section("server", rows),
                self.section("timer", self.timers(server)),
                self.section("disk", self.disk(server)),
                self.section("clock", self.clocks(server)),
                self.section(
                    "raft",
                    vec![
                        self.row("T", ServerAction::Transfer(id)),
                        self.row("S", ServerAction::Compact(id)),
                    ],
                ),
                self.section("members", self.members(id)),
                self.section("messages", self.all_messages_to(id)),
            ],
        };
        if self.player.code().is_some() {
            let is_ours = |item: &Item| matches!(&item.message, PlayerMsg::Act(action) if needs_reference_server(action));
            menu.sections.retain(|it| !it.rows.iter().flat_map(|row| &row.items).any(is_ours));
        }
        menu
    }

    /// The server's membership, and the servers that can join.
    fn members(&self, id: NodeId) -> Vec<Row> {
        let world = self.player.timeline().world();
        let language = self.player.language;
        let (configuration, _) = world.configuration();
        let votes = configuration.voters.contains(id);
        let listens = configuration.learners.contains(id);
        let state = |is_on: bool, label: &str, key, action: MemberAction| {
            let item = self.item(label.to_owned(), key, action);
            let refusal = if is_on { None } else { item.refusal };
            Item { is_on, refusal, key: if is_on { "" } else { key }, ..item }
        };

        // The last choice is an action while the server is a member, and its state afterwards.
        let is_member = votes || listens;
        let label = if is_member {
            text!(language, "menu-remove", server = id)
        } else if removed_servers(world).contains(id) {
            ServerState::Removed.name(language).to_owned()
        } else {
            ServerState::NotMember.name(language).to_owned()
        };
        let out =
            Item { is_harmful: true, ..state(!is_member, &label, "R", MemberAction::Remove(id)) };
        let now = vec![
            state(votes, text!(language, "votes"), "V", MemberAction::Add(id)),
            state(listens, text!(language, "listens"), "O", MemberAction::AddLearner(id)),
            out,
        ];
        let hint = self.part(rows!("action"), "members", 3);
        let more = compose("a", text!(language, "members"), hint, ComposeKind::Members);

        let member = self.choice("member", String::new(), now);
        [member].into_iter().chain(self.new_server()).chain([more, self.recovery(id)]).collect()
    }

    /// The ways in which the next server can join, if there is room for one.
    fn new_server(&self) -> Option<Row> {
        let language = self.player.language;
        let next = self.player.timeline().world().next_server()?;
        let items = vec![
            self.item(
                text!(language, "menu-add-voter", server = next),
                "*",
                MemberAction::Add(next),
            ),
            self.item(
                text!(language, "menu-add-learner").to_owned(),
                "",
                MemberAction::AddLearner(next),
            ),
        ];
        Some(self.choice("new-server", String::new(), items))
    }

    /// The row that opens the list of recoveries, which gives the reason for each one that is not possible.
    fn recovery(&self, server: NodeId) -> Row {
        let mut row = self
            .destructive_row("", Action::Recovery(Recovery { server, style: RecoveryStyle::Etcd }));
        for it in &mut row.items {
            it.refusal = None;
        }
        row
    }

    /// Cut off from all, or back among them.
    pub(super) fn isolate(&self, id: NodeId) -> Row {
        let links = LinkSelector::around(id);
        let world = self.player.timeline().world();
        let cut = world.allows(&LinkAction::Cut(links).into()).is_ok();
        let (action, label) = if cut {
            (LinkAction::Cut(links), "isolate")
        } else {
            (LinkAction::Restore(links), "rejoin")
        };
        let item = self.item(self.part(rows!("menu"), label, 0), "I", action);
        Row { name: String::new(), hint: self.part(rows!("menu"), label, 1), items: vec![item] }
    }

    fn timers(&self, server: &sim::Server) -> Vec<Row> {
        let id = server.node().id();
        let leads = matches!(server.node().role(), Role::Leader(_));
        let timer = if leads { Timer::Heartbeat } else { Timer::Election };
        let mut fire = self.row("t", ServerAction::timeout(id, timer));
        if let Some((_, ends)) = server.running().and_then(|running| running.deadline(timer)) {
            let left = ends.since(self.player.timeline().now());
            fire.hint =
                text!(self.player.language, "menu-in", span = Duration(left.0 / 1_000 * 1_000));
        }
        vec![fire, self.all_timers()]
    }

    fn all_timers(&self) -> Row {
        let all = vec![
            self.item(self.part(rows!("menu"), "align", 0), "y", ClockAction::Align()),
            self.item(self.part(rows!("menu"), "spread", 0), "Y", ClockAction::Spread()),
        ];
        self.choice("all-timers", String::new(), all)
    }

    fn disk(&self, server: &sim::Server) -> Vec<Row> {
        let id = server.node().id();
        let now = server.disk().state();
        let next = DiskState::ALL[(now as usize + 1) % DiskState::ALL.len()];
        let state = |state: DiskState| Item {
            is_on: state == now,
            refusal: None,
            key: if state == next { "H" } else { "" },
            ..self.item(
                self.part(rows!("choice"), state.id(), 0),
                "",
                DiskAction::SetState(id, state),
            )
        };
        let states = DiskState::ALL.into_iter().map(state).collect();
        let last = server.disk().durable().log.last_index().max(Index(1));
        let mut corrupt = self.destructive_row("X", DiskAction::Corrupt(id, last));
        corrupt.hint = text!(self.player.language, "menu-index", index = last);
        vec![self.choice("state", String::new(), states), corrupt]
    }

    fn clocks(&self, server: &sim::Server) -> Vec<Row> {
        let id = server.node().id();
        let clock = server.clock();
        let now = clock.rate_ppm();
        let slowdown = RATES.iter().rev().find(|rate| **rate < now).copied().unwrap_or(now);
        let faster = RATES.iter().find(|rate| now < **rate).copied().unwrap_or(now);
        let rates = vec![
            self.item(self.part(rows!("menu"), "slower", 0), "[", ClockAction::Rate(id, slowdown)),
            self.item(self.part(rows!("menu"), "faster", 0), "]", ClockAction::Rate(id, faster)),
            self.item(
                self.part(rows!("menu"), "usual-rate", 0),
                "",
                ClockAction::Rate(id, Clock::NORMAL_RATE),
            ),
        ];
        let jumped = Duration(clock.jumped().unsigned_abs());
        let sign = if clock.jumped() < 0 { "−" } else { "+" };
        let jumps = vec![
            self.item(format!("−{JUMP}"), "J", ClockAction::JumpBack(id, JUMP)),
            self.item(format!("+{JUMP}"), "j", ClockAction::Jump(id, JUMP)),
        ];
        let jumped =
            if jumped == Duration::ZERO { String::new() } else { format!("{sign}{jumped}") };
        vec![
            self.choice("rate", print_value(SettingValue::Fraction(now)), rates),
            self.choice("jump", jumped, jumps),
        ]
    }
}
