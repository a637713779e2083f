//! The inspector: the fields of the selection by the paper's names, and actions on it.

use super::site::sites;
use crate::panel::clock::clock;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::text::fields::message_field_list;
use log_reader::Field;
use playback::messages::{is_named_by_number, with_and};
use playback::{ObservedServer, OpenLog, ServerState, Source};
use raft::{Index, NodeId, Role, Term};
use scenario::{Language, rows, text};
use sim::{InFlight, RoleKind, Server, Site};

/// The inspector.
#[derive(Clone, Debug, PartialEq)]
pub struct Inspector {
    /// `S1`, or `AppendEntriesRequest S1 → S2`.
    pub title: String,
    /// The server that it is.
    pub server: Option<NodeId>,
    /// The term, which decides the colour.
    pub term: Term,
    /// The role, of a server.
    pub state: String,
    /// The fields by the paper's names: `currentTerm`, `votedFor`, …
    pub fields: Vec<(&'static str, String)>,
    /// A leader's knowledge of each other server.
    pub peers: Vec<PeerView>,
}

/// A leader's knowledge of one other server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerView {
    /// The server.
    pub id: NodeId,
    /// `nextIndex`.
    pub next_index: Index,
    /// `matchIndex`.
    pub match_index: Index,
}

impl Inspector {
    pub(super) fn of_log(player: &Player<OpenLog>) -> Option<Self> {
        let id = player.selected.server()?;
        let shown = player.playback.observed();
        let server = shown.servers.iter().find(|server| server.id == id)?;
        Some(of_log(&player.playback, server, player.language))
    }

    pub(super) fn of(player: &Player) -> Option<Self> {
        let world = player.timeline().world();
        match player.selected.selection? {
            Selection::Link(one, other) => Some(link(player, one, other)),
            Selection::Site(position) => Some(site(sites(player).get(position)?, player.language)),
            Selection::Server(id) => Some(server(player, world.server(id)?)),
            Selection::Message(id) => {
                let flight = world.message(id)?;
                Some(message(player, flight))
            }
        }
    }
}

/// A server, as far as a log tells of it.
fn of_log(log: &OpenLog, server: &ObservedServer, language: Language) -> Inspector {
    let state = log.trace.state(server.id, log.record).map(|it| it.state.role);
    let is_unknown = server.role == RoleKind::Down && state != Some(RoleKind::Down);
    let stated = |field, value: String| {
        if log.trace.is_stated(server.id, field, log.record) { value } else { NONE.to_owned() }
    };
    let mut fields = vec![
        ("currentTerm", stated(Field::Term, server.term.to_string())),
        ("commitIndex", stated(Field::Commit, server.commit.to_string())),
        ("votedFor", stated(Field::Vote, list(server.voted_for))),
        ("lastApplied", stated(Field::Applied, server.applied.to_string())),
        ("lastLogIndex", stated(Field::Log, server.last.to_string())),
    ];
    if let Some(moment) = log.trace.state(server.id, log.record) {
        fields.push((text!(language, "log-last-line"), (moment.line + 1).to_string()));
    }
    let mut names = log.trace.servers().iter().filter(|(id, name)| !is_named_by_number(*id, name));
    if let Some((_, name)) = names.find(|(id, _)| *id == server.id) {
        fields.push((text!(language, "log-name"), name.clone()));
    }
    Inspector {
        title: server.id.to_string(),
        server: Some(server.id),
        term: server.term,
        state: language
            .part(rows!("role"), if is_unknown { "unknown" } else { server.role.id() }, 0)
            .to_owned(),
        fields,
        peers: Vec::new(),
    }
}

pub(super) fn server(player: &Player, server: &Server) -> Inspector {
    let language = player.language;
    let node = server.node();
    let id = node.id();
    let is_down = server.role() == RoleKind::Down;

    // Memory is lost in a crash: what a server that is down still knows is on its disk.
    let volatile = |value: String| if is_down { NONE.to_owned() } else { value };
    let disk = server.disk();
    let mut fields = vec![
        ("currentTerm", node.current_term().to_string()),
        ("commitIndex", volatile(node.commit_index().to_string())),
        ("votedFor", list(node.voted_for())),
        ("lastApplied", volatile(node.last_applied().to_string())),
        ("lastLogIndex", node.log().last_index().to_string()),
        (text!(language, "field-on-disk"), on_disk(node.durable_index(), disk.waiting(), language)),
    ];

    let mut peers = Vec::new();
    match node.role() {
        _ if is_down => {}
        Role::Follower(follower) => {
            fields.push((text!(language, "status-leader"), list(follower.leader())))
        }
        Role::PreCandidate(candidate) => {
            fields.push((text!(language, "field-votes"), list(candidate.tally.votes.iter())))
        }
        Role::Candidate(candidate) => {
            fields.push((text!(language, "field-votes"), list(candidate.tally.votes.iter())))
        }
        Role::Leader(leader) => peers.extend(leader.peers.iter().map(|peer| PeerView {
            id: peer.id,
            next_index: peer.next_index,
            match_index: peer.match_index,
        })),
    }

    Inspector {
        title: id.to_string(),
        server: Some(id),
        term: node.current_term(),
        state: ServerState::of(player.timeline().world(), server).name(language).to_owned(),
        fields,
        peers,
    }
}

fn message(player: &Player, flight: &InFlight) -> Inspector {
    let message = &flight.message;
    let mut fields = message_field_list(message);
    if !player.playback.is_manual() {
        fields.push(("sent", clock(flight.sent_at)));
        fields.push(("arrives", clock(flight.arrives_at)));
    }
    let name = message.body.name();
    Inspector {
        title: format!("{name} {} → {}", message.from, message.to),
        server: None,
        term: message.term,
        state: String::new(),
        fields,
        peers: Vec::new(),
    }
}

fn site(site: &Site, language: Language) -> Inspector {
    let names = site.servers().iter().map(|id| id.to_string()).collect();
    Inspector {
        title: site.to_string(),
        server: None,
        term: Term(0),
        state: text!(language, "site-with", servers = with_and(names, language)),
        fields: Vec::new(),
        peers: Vec::new(),
    }
}

/// The traffic between two servers, in each direction.
fn link(player: &Player, one: NodeId, other: NodeId) -> Inspector {
    let language = player.language;
    let world = player.timeline().world();
    let mut fields = Vec::new();
    for (arrow, from, to) in [("→", one, other), ("←", other, one)] {
        let state = if world.is_cut(from, to) {
            text!(language, "menu.cut").to_owned()
        } else if world.connects(from, to) {
            text!(language, "menu.open").to_owned()
        } else {
            text!(language, "cut-off").to_owned()
        };
        fields.push((arrow, state));
        let settings = world.link_settings(from, to).iter();
        let name = |setting: &sim::Setting| language.part(rows!("setting"), &setting.id(), 0);
        fields.extend(
            settings.map(|(setting, value)| (name(setting), scenario::print_value(*value))),
        );
    }
    Inspector {
        title: format!("{one} – {other}"),
        server: None,
        term: Term(0),
        state: String::new(),
        fields,
        peers: Vec::new(),
    }
}

/// The text in place of a missing value.
const NONE: &str = "–";

/// The indexes on disk, and the number of waiting writes: `1–6`, `1–6 +2`. Kept short, so that the
/// table below does not move.
fn on_disk(index: Index, waiting: usize, language: Language) -> String {
    match (index.0, waiting) {
        (0, 0) => NONE.to_owned(),
        (0, _) => text!(language, "field-waiting", count = waiting),
        (_, 0) => format!("1–{index}"),
        (_, _) => format!("1–{index} +{waiting}"),
    }
}

/// `S1 S2`.
fn list(ids: impl IntoIterator<Item = NodeId>) -> String {
    let names: Vec<String> = ids.into_iter().map(|id| id.to_string()).collect();
    if names.is_empty() { NONE.to_owned() } else { names.join(" ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A longer value takes two columns, and pushes what a leader knows out of sight.
    #[test]
    fn what_is_on_the_disk_is_reported_in_one_column() {
        let on_disk = |index, waiting| on_disk(index, waiting, Language::default());
        assert_eq!(on_disk(Index(0), 0), "–");
        assert_eq!(on_disk(Index(0), 1), "1 waiting");
        assert_eq!(on_disk(Index(6), 0), "1–6");
        assert_eq!(on_disk(Index(6), 2), "1–6 +2");
        assert!(on_disk(Index(99_999), 99).chars().count() <= 13);
    }
}
