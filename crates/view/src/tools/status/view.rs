//! A server's full status.

use crate::tools::status::metrics::MetricsView;
use playback::ServerState;
use playback::clock::duration_text;
use playback::messages::{entry, fault_label, network_labels};
use raft::{NodeId, NodeSet, Role, Rule, Term};
use scenario::counts::count_of;
use scenario::typography::{comma, parenthesized};
use scenario::{Language, Metric, cost_of_one, described, rows, text};
use sim::quorum::{VoterCount, is_running, reached_by, servers_where};
use sim::{Edge, MessageKind, RoleKind, Server, ServerFault, Time, World};
use view_player::panel::{Header, waiting_for};
use view_player::{Player, Selection};

/// The status of one server.
#[derive(Clone, Debug, PartialEq)]
pub struct StatusView {
    /// All servers, to choose one.
    pub servers: Vec<(NodeId, RoleKind, Term)>,
    /// The server.
    pub chosen: NodeId,
    /// True if it has no fault.
    pub is_healthy: bool,
    /// The server's state, knowledge and counters.
    pub facts: Vec<(&'static str, String)>,
    /// Of each kind of message that there was: its name, how many it sent and received.
    pub messages: Vec<(&'static str, u32, u32)>,
    /// A leader's knowledge of the others: identity, next index, match index, and the time since it
    /// last heard from them.
    pub peers: Vec<(NodeId, u64, u64, String)>,
    /// The last appended entries: index, term, content and time.
    pub entries: Vec<(u64, u64, String, String)>,
    /// The rare events, with their number in the whole cluster: the rule that decided, and its
    /// section.
    pub rare: Vec<(&'static str, &'static str, u32)>,
    /// The cost of one acknowledged command for the whole cluster, by kind.
    pub costs: Vec<(&'static str, String)>,
    /// The whole cluster over time.
    pub metrics: MetricsView,
    /// The version of the engine, and the digest of the run up to this moment.
    pub engine: String,
}

/// The text in place of a missing value.
const NONE: &str = "–";

/// The sentences that decide now and then.
const RARE: [Rule; 12] = [
    Rule::SplitVote,
    Rule::VotedForAnother,
    Rule::LogNotUpToDate,
    Rule::RevertsToFollower,
    Rule::RejectsEntries,
    Rule::DeletesConflict,
    Rule::OldTermNotCounted,
    Rule::StaleRequest,
    Rule::StaleResponse,
    Rule::HasEntries,
    Rule::LosesQuorum,
    Rule::DiskReplaced,
];

fn rare(world: &World) -> Vec<(&'static str, &'static str, u32)> {
    RARE.iter().map(|rule| (rule.id(), rule.section(), world.fired(*rule))).collect()
}

/// Nothing before a command was acknowledged.
fn costs(world: &World, language: Language) -> Vec<(&'static str, String)> {
    let costs = cost_of_one(world).unwrap_or_default().into_iter();
    let describe = |(metric, hundredths): (Metric, u64)| {
        let each = format!("{}.{:02}", hundredths / 100, hundredths % 100);
        (language.part(rows!("metric"), metric.id(), 0), each)
    };
    costs.map(describe).collect()
}

impl StatusView {
    /// Of the server that was clicked, or the leader, or the first.
    pub(crate) fn of(player: &Player) -> Option<Self> {
        let world = player.timeline().world();
        let chosen = match player.selected.selection {
            Some(Selection::Server(id)) => Some(id),
            Some(Selection::Message(_) | Selection::Link(..) | Selection::Site(_)) | None => {
                world.leader()
            }
        };
        let server = chosen.and_then(|id| world.server(id)).or(world.servers().first())?;
        let node = server.node();
        Some(Self {
            servers: world.servers().iter().map(server_status).collect(),
            chosen: node.id(),
            is_healthy: fault(world, server, player.language).is_none(),
            facts: facts(player, server),
            messages: messages(player, server),
            peers: peers(player, server),
            entries: entries(server),
            rare: rare(world),
            costs: costs(world, player.language),
            metrics: MetricsView::of(player),
            engine: Header::of(player).engine,
        })
    }

    /// The same as text.
    pub(crate) fn text(&self) -> String {
        let mut text = format!("{}\n", self.chosen);
        for (name, value) in &self.facts {
            text += &format!("{name}: {value}\n");
        }
        for (name, sent, received) in &self.messages {
            text += &format!("{name}: {sent} / {received}\n");
        }
        for (id, next, matching, sentence) in &self.peers {
            text += &format!("{id}: nextIndex {next}, matchIndex {matching}, {sentence}\n");
        }
        for (index, term, what, at) in &self.entries {
            text += &format!("[{index}] {term} {what} @ {at}\n");
        }
        for (name, each) in &self.costs {
            text += &format!("{name}: {each}\n");
        }
        let [bar, from, to] = &self.metrics.labels;
        text += &format!("{from}–{to} ({bar})\n");
        for plot in &self.metrics.plots {
            text += &format!("{}: {}\n", plot.name, plot.total);
        }
        text
    }
}

fn server_status(server: &Server) -> (NodeId, RoleKind, Term) {
    (server.node().id(), server.role(), server.node().current_term())
}

/// The server's symptom and its faults; none if it is healthy.
fn fault(world: &World, server: &Server, language: Language) -> Option<String> {
    // The symptom of a frozen server says that it is.
    let faults = ServerFault::of(server)
        .into_iter()
        .filter(|fault| !matches!(fault, ServerFault::Frozen | ServerFault::Blocked));
    let labels: Vec<String> = faults.filter_map(|fault| fault_label(fault, language)).collect();
    let symptom = symptom(world, server, language);
    if labels.is_empty() {
        return symptom;
    }

    let faults = labels.join(comma(language));
    Some(match symptom {
        Some(symptom) => parenthesized(&symptom, &faults, language),
        None => text!(language, "ill.faults", faults = faults),
    })
}

/// The reason why a server does not take part. None if it heard from its leader, or as a leader from a
/// majority, within one election timeout.
fn symptom(world: &World, server: &Server, language: Language) -> Option<String> {
    let node = server.node();
    let within = world.settings().election_timeout.min;
    let heard = servers_where(world, |other| {
        let id = other.node().id();
        id == node.id()
            || server.stats().last_contact(id).is_some_and(|at| world.now().since(at) <= within)
    });

    if server.role() == RoleKind::Down {
        return Some(text!(language, "ill.down").to_owned());
    }
    if server.is_frozen() && !server.is_paused() {
        return Some(text!(language, "blocked").to_owned());
    }
    if let Some(count) = waiting_for(world, server) {
        return Some(text!(language, "ill.frozen", count = count));
    }
    match node.role() {
        Role::Follower(follower) if follower.leader().is_some_and(|id| heard.contains(id)) => None,
        Role::Leader(_) => leader_fault(world, server, heard, language),
        Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {
            Some(text!(language, "ill.leader").to_owned())
        }
    }
}

/// The reason why a leader cannot commit. `heard` has the servers from which it heard recently.
fn leader_fault(
    world: &World,
    server: &Server,
    heard: NodeSet,
    language: Language,
) -> Option<String> {
    let configuration = server.node().configuration().0;
    let reach = VoterCount::of(world, configuration, reached_by(world, server.node().id()));
    if !reach.is_majority() {
        let count = count_of(reach, language);
        return Some(text!(language, "ill.majority", count = count, needed = reach.needed()));
    }

    let contact = VoterCount::of(world, configuration, heard);
    if !contact.is_majority() {
        let count = count_of(contact, language);
        return Some(text!(language, "ill.silent", count = count, needed = contact.needed()));
    }

    if ServerFault::of(server).into_iter().any(ServerFault::blocks_disk) {
        return Some(text!(language, "ill.disk").to_owned());
    }
    None
}

fn facts(player: &Player, server: &Server) -> Vec<(&'static str, String)> {
    let language = player.language;
    let world = player.timeline().world();
    let node = server.node();
    let tally = server.stats();
    let id = node.id();
    let summary = described::summary(server);
    let name = |id: Option<String>| id.unwrap_or_else(|| NONE.to_owned());
    let leader = match node.role() {
        _ if server.role() == RoleKind::Down => None,
        Role::Follower(follower) => follower.leader(),
        Role::Leader(_) => Some(id),
        Role::PreCandidate(_) | Role::Candidate(_) => None,
    };
    let last_contact =
        leader.filter(|leader| *leader != id).and_then(|leader| tally.last_contact(leader));
    let taken = |edges: &[Edge]| edges.iter().map(|edge| tally.edge_count(*edge)).sum::<u32>();
    let reachable = if is_running(server) { reached_by(world, id).len() - 1 } else { 0 };
    let well = fault(world, server, language);
    let well = well.unwrap_or_else(|| text!(language, "healthy").to_owned());
    let network = network_labels(world, Some(id), language);
    let network = if network.is_empty() { NONE.to_owned() } else { network.join(comma(language)) };
    vec![
        (text!(language, "status-health"), well),
        (text!(language, "status-role"), ServerState::of(world, server).name(language).to_owned()),
        ("currentTerm", summary.term.to_string()),
        ("votedFor", name(summary.voted_for)),
        (text!(language, "status-leader"), name(leader.map(|id| id.to_string()))),
        ("commitIndex", summary.commit_index.to_string()),
        ("lastApplied", node.last_applied().to_string()),
        (text!(language, "status-log"), summary.last_index.to_string()),
        (text!(language, "status-heard"), ago(player, last_contact)),
        (
            text!(language, "status-stood"),
            taken(&[Edge::StartsElection, Edge::NewElection, Edge::WinsPreVote]).to_string(),
        ),
        (text!(language, "status-won"), taken(&[Edge::WinsElection]).to_string()),
        (text!(language, "status-syncs"), server.disk().syncs().to_string()),
        (
            text!(language, "status-round"),
            tally.mean_round_trip().map_or(NONE.to_owned(), duration_text),
        ),
        (
            text!(language, "status-reach"),
            text!(language, "note-of", place = reachable, of = world.servers().len() - 1),
        ),
        (text!(language, "status-network"), network),
    ]
}

fn messages(player: &Player, server: &Server) -> Vec<(&'static str, u32, u32)> {
    let kinds = MessageKind::ALL.into_iter().map(|kind| {
        let (sent, received) = server.stats().messages(kind);
        (player.language.part(rows!("message"), kind.id(), 0), sent, received)
    });
    kinds.filter(|(_, sent, received)| 0 < sent + received).collect()
}

/// The time since something was heard, as text.
fn ago(player: &Player, last_contact: Option<Time>) -> String {
    let now = player.timeline().now();
    let text = |at| text!(player.language, "ago", span = duration_text(now.since(at)));
    last_contact.map_or(NONE.to_owned(), text)
}

fn peers(player: &Player, server: &Server) -> Vec<(NodeId, u64, u64, String)> {
    let Role::Leader(leader) = server.node().role() else { return Vec::new() };
    if server.role() == RoleKind::Down {
        return Vec::new();
    }
    let peer = |peer: &raft::Progress| {
        let text = ago(player, server.stats().last_contact(peer.id));
        (peer.id, peer.next_index.0, peer.match_index.0, text)
    };
    leader.peers.iter().map(peer).collect()
}

fn entries(server: &Server) -> Vec<(u64, u64, String, String)> {
    let log = server.node().log();
    let entry = |(index, at): (raft::Index, sim::Time)| {
        let entry = log.entry(index)?;
        let what = entry::label(server.node(), index, &entry.payload, ToString::to_string);
        Some((index.0, entry.term.0, what, at.to_string()))
    };
    server.stats().appended().rev().filter_map(entry).collect()
}
