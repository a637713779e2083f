//! Everything that a renderer must draw of a scene, as closed lists.
//!
//! The page and the SVG export match these enums in full, so a new mark does not compile until both draw it.
//! Controls, such as the button, are not marks: only the page has them.

use super::cluster::{RingKind, StageServer};
use super::clusters::Cluster;
use super::flights::Flight;
use super::lane::Lane;
use super::links::{LinkLine, legend_side};
use super::logs::EntryView;
use super::measures::LONG_COMMAND;
use super::members::Members;
use super::scene::{ButtonPosition, Scene};
use crate::geometry::code_width;
use crate::text::words::parts;
use raft::Index;
use scenario::{Line, key, text};
use sim::{Edge, RoleKind};

/// A part of the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum StageMark<'a> {
    /// A lane with its name and its description; none for the logs.
    Lane(Option<Lane>, [String; 2]),
    /// The light around a leader, between two borders in percent from the left.
    Light(&'a StageServer, [f32; 2]),
    /// A role transition with its condition, and true if a server has just taken it.
    Arrow(Arrow, String, bool),
    /// A message.
    Flight(&'a Flight, Vec<FlightMark<'a>>),
    /// A partition, right of so many columns.
    Cut(usize),
    /// The place where the button would partition the network.
    PlannedCut(usize),
    /// The indexes beside the logs, each with its position among the answers if it is one.
    Indexes(Vec<(Index, Option<usize>)>),
    /// A server and its log.
    Server(&'a StageServer, Vec<ServerMark<'a>>),
    /// The text in the Leader lane, and true if it asks the reader to choose a server.
    LeaderPlaceholder(&'a str, bool),
    /// One configuration during joint consensus.
    Members(&'a Members),
    /// A link between two servers.
    Link(&'a LinkLine),
    /// The text about the faults of the network that have no line, and true if it stands on the right.
    LinkLegend(&'a [String; 2], bool),
    /// A bracket below the logs of one cluster.
    Cluster(&'a Cluster),
}

/// A role transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrow {
    /// From candidate to leader.
    Wins,
    /// From follower to candidate.
    Campaigns,
    /// Back to follower.
    StepsDown,
}

/// A detail of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightMark<'a> {
    /// A cross where the message is lost.
    Lost,
    /// The colour of a reply that violates a rule.
    ViolatesRule,
    /// A word beside the message.
    Label(&'a str),
}

/// A part of a server's column.
#[derive(Clone, Debug, PartialEq)]
pub enum ServerMark<'a> {
    /// The place in the Leader lane from which a former leader sent what is still in flight.
    FormerPlace,
    /// The share of the election timeout that has passed.
    Timer(f32),
    /// The body, which is square for a learner and dotted for a pre-candidate.
    Body(RoleKind),
    /// The crown of a leader.
    Crown,
    /// The server's name.
    Name,
    /// The term of a leader.
    Term(String),
    /// The cross of a crashed server, with its label.
    Down(String),
    /// The votes that a candidate has, and the number of boxes for them.
    Votes(usize, usize),
    /// A ring around the server.
    Ring(RingKind),
    /// A few words below the server.
    Note(String),
    /// An entry or a snapshot.
    Entry(&'a EntryView, Vec<EntryMark>),
    /// A row without an entry.
    EmptyRow,
    /// The row of the leader's `nextIndex` for this server, its label, and true if the row has an entry.
    NextIndex(usize, &'static str, bool),
}

/// A detail of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryMark {
    /// A dashed border: the entry is not committed, or its server does not know that.
    Uncommitted,
    /// The term's colour even with a dashed border: the entry shows nothing but its term.
    OnlyTerm,
    /// Stripes: the entry is not on disk yet.
    Unsynced,
    /// A line through the text: the leader has another entry at this index.
    Conflicting,
    /// A frame: the text refers to the entry.
    Highlighted,
    /// Smaller type, and then an ellipsis, if a command of so many em does not fit.
    Long(usize),
    /// The entry's term: above its command as in Figure 6 of the paper, or in a low row as a badge before it.
    Term,
}

/// The marks of a scene, from the back to the front.
#[must_use]
pub fn marks(scene: &Scene) -> Vec<StageMark<'_>> {
    let stage = &scene.stage;
    let language = scene.language;
    let text = |line| language.format(line, &[("needed", &stage.needed), ("all", &stage.voters)]);
    let clusters = scene.clusters.as_deref().unwrap_or_default();
    let mut all = Vec::new();
    for (lane, line) in [
        (Lane::Leader, key!("scene.role-leader")),
        (Lane::Candidate, key!("scene.role-candidate")),
        (Lane::Follower, key!("scene.role-follower")),
    ] {
        if lane != Lane::Candidate || !scene.hides_candidate_lane {
            all.push(StageMark::Lane(Some(lane), parts(&text(line))));
        }
    }
    all.push(StageMark::Lane(None, log_heading(scene)));
    for leader in stage.leaders() {
        let border = |cut: usize| cut as f32 * 100.0 / stage.size.columns as f32;
        let column = stage.column_of(leader.id);
        let starts = clusters.iter().skip(1).filter(|it| !it.is_site).map(|it| it.columns.start);
        let borders = stage.cuts.iter().copied().chain(starts);
        let left = borders.clone().filter(|cut| *cut <= column).max().map_or(-50.0, border);
        let right = borders.filter(|cut| *cut > column).min().map_or(100.0, border);
        all.push(StageMark::Light(leader, [left, right]));
    }
    if !scene.hides_candidate_lane {
        for (arrow, line) in [
            (Arrow::Wins, wins(scene)),
            (Arrow::Campaigns, key!("scene.edge-campaigns")),
            (Arrow::StepsDown, key!("scene.edge-falls")),
        ] {
            all.push(StageMark::Arrow(
                arrow,
                text(line),
                stage.last_transition.is_some_and(|it| arrow.is(it)),
            ));
        }
    }
    for link in &scene.links.lines {
        all.push(StageMark::Link(link));
    }
    for it in &stage.flights {
        all.push(StageMark::Flight(it, flight(it)));
    }
    for cut in &stage.cuts {
        all.push(StageMark::Cut(*cut));
    }
    if let (Some(ButtonPosition::Cut(cut)), []) =
        (scene.button.as_ref().map(|it| it.place), &stage.cuts[..])
    {
        all.push(StageMark::PlannedCut(cut));
    }
    if let Some(first) = stage.first {
        all.push(indexes(scene, first));
    }
    for it in &stage.servers {
        all.push(StageMark::Server(it, server(scene, it)));
    }
    if !scene.hint.is_empty() {
        all.push(StageMark::LeaderPlaceholder(&scene.hint, true));
    } else if stage.leader().is_none() {
        all.push(StageMark::LeaderPlaceholder(text!(language, "scene.nobody"), false));
    }
    for it in &scene.members {
        all.push(StageMark::Members(it));
    }
    if let Some(legend) = &scene.links.legend
        && let Some(is_right) = legend_side(stage)
    {
        all.push(StageMark::LinkLegend(legend, is_right));
    }
    for cluster in clusters {
        all.push(StageMark::Cluster(cluster));
    }
    all
}

/// The name of the logs, which says if they are shortened, and the line below it.
fn log_heading(scene: &Scene) -> [String; 2] {
    let [mut name, mut caption] = parts(text!(scene.language, "scene.logs"));
    if scene.is_shortened {
        name = text!(scene.language, "scene.logs-last", count = scene.stage.size.rows);
    } else if scene.stage.first.is_some() {
        text!(scene.language, "scene.logs-terms").clone_into(&mut name);
    }
    let mut entries = scene.stage.servers.iter().flat_map(|server| &server.log);
    if !scene.involved.is_empty() && entries.any(|entry| entry.is_writing) {
        text!(scene.language, "scene.logs-hatched").clone_into(&mut caption);
    } else if !scene.commit_indexes.is_empty() {
        text!(scene.language, "scene.logs-dashed").clone_into(&mut caption);
    }
    [name, caption]
}

impl Arrow {
    fn is(self, edge: Edge) -> bool {
        match self {
            Self::Wins => edge == Edge::WinsElection,
            Self::Campaigns => matches!(edge, Edge::StartsElection | Edge::NewElection),
            Self::StepsDown => matches!(edge, Edge::LeaderStepsDown | Edge::CandidateStepsDown),
        }
    }
}

/// The condition for winning an election.
const fn wins(scene: &Scene) -> Line {
    match (scene.hides_majority, scene.members.is_empty()) {
        (true, _) => key!("scene.edge-wins-enough"),
        (false, true) => key!("scene.edge-wins"),
        (false, false) => key!("scene.edge-wins-both"),
    }
}

#[inline(never)]
fn indexes(scene: &Scene, first: Index) -> StageMark<'_> {
    let answer =
        |index| scene.answers.iter().find(|(it, _)| *it == index).map(|(_, position)| *position);
    let rows = (first.0..).take(scene.stage.size.rows).map(Index);
    StageMark::Indexes(rows.map(|index| (index, answer(index))).collect())
}

fn flight(flight: &Flight) -> Vec<FlightMark<'_>> {
    let mut all = Vec::new();
    if flight.will_be_lost {
        all.push(FlightMark::Lost);
    }
    if flight.violates_rule {
        all.push(FlightMark::ViolatesRule);
    }
    if !flight.label.is_empty() {
        all.push(FlightMark::Label(&flight.label));
    }
    all
}

pub(super) fn server<'a>(scene: &'a Scene, server: &'a StageServer) -> Vec<ServerMark<'a>> {
    let stage = &scene.stage;
    let language = scene.language;
    let mut all = Vec::new();
    let is_from_leader =
        |it: &Flight| it.id.from == server.id && it.ends[0].1 <= Lane::Leader.height();
    if server.lane != Lane::Leader && stage.flights.iter().any(is_from_leader) {
        all.push(ServerMark::FormerPlace);
    }
    if let Some(fraction) = server.timeout_progress {
        all.push(ServerMark::Timer(fraction));
    }
    all.push(ServerMark::Body(server.role));
    match server.lane {
        Lane::Leader => {
            all.push(ServerMark::Crown);
            all.push(ServerMark::Name);

            // The word and three digits are wider than the server.
            let term = server.term;
            all.push(ServerMark::Term(if term.0 < 100 {
                scene.term(term)
            } else {
                term.0.to_string()
            }));
        }
        Lane::Candidate => {
            let boxes = if scene.hides_majority { server.votes } else { stage.needed };
            all.push(ServerMark::Name);
            all.push(ServerMark::Votes(server.votes, boxes));
        }
        Lane::Follower => all.push(ServerMark::Name),
        Lane::Down => {
            let is_removed = scene.removed.contains(server.id);
            let state = if is_removed {
                text!(language, "stage-removed")
            } else {
                text!(language, "scene.down")
            };
            all.push(ServerMark::Down(format!("{} {state}", server.id)));
        }
    }
    if let Some(ring) = server.ring {
        all.push(ServerMark::Ring(ring));
    } else if scene.involved.contains(server.id) && server.lane != Lane::Down {
        // This ring says neither right nor wrong. Around a crashed server, it would take the place of its name.
        all.push(ServerMark::Ring(RingKind::Clickable));
    }

    let listed = scene.faults.iter().find(|it| it.server == server.id);
    let note = listed.map_or_else(|| server.note(), |it| it.label.clone());
    if !note.is_empty() {
        all.push(ServerMark::Note(note));
    }

    let commit_index = scene.commit_indexes.get(server.column());
    for it in &server.log {
        // A deleted entry stands in the row of its successor, which may be committed.
        let is_deleted = it.conflicts && scene.involved.contains(server.id);
        let is_committed =
            !is_deleted && commit_index.map_or(it.is_safe, |known| it.index <= *known);
        all.push(ServerMark::Entry(it, entry(scene, it, is_committed)));
    }
    let filled: usize = server.log.iter().map(|it| it.covers.max(1)).sum();
    for _ in filled..stage.size.rows {
        all.push(ServerMark::EmptyRow);
    }
    if let Some(row) = server.next_row.filter(|row| *row < stage.size.rows) {
        all.push(ServerMark::NextIndex(row, text!(language, "stage-next"), row < filled));
    }
    all
}

fn entry(scene: &Scene, entry: &EntryView, is_committed: bool) -> Vec<EntryMark> {
    let is_only_term = entry.covers == 0 && entry.text.is_empty();
    let mut all = Vec::new();
    for (is_there, mark) in [
        (!is_committed, EntryMark::Uncommitted),
        (is_only_term, EntryMark::OnlyTerm),
        (entry.is_writing, EntryMark::Unsynced),
        (entry.conflicts, EntryMark::Conflicting),
        (entry.is_highlighted, EntryMark::Highlighted),
    ] {
        if is_there {
            all.push(mark);
        }
    }

    let is_long = entry.text_width() > LONG_COMMAND;
    if is_long {
        all.push(EntryMark::Long(code_width(&scene.entry(entry), 1.0).ceil() as usize));
    }
    if scene.stage.first.is_some() && entry.covers == 0 && !is_only_term {
        all.push(EntryMark::Term);
    }
    all
}
