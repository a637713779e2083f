//! The stage with its words, and with what can be clicked on it.

use super::clients::Clients;
use super::cluster::{RingKind, Stage, StageServer};
use super::clusters::Cluster;
use super::columns::Order;
use super::faults::ListedFaults;
use super::lane::Lane;
use super::links::{Links, legend_side};
use super::measures::{LONG_COMMAND, WIDE_COMMAND};
use super::members::Members;
use super::runs::RunTab;
use crate::geometry::shapes::TERM_COLOURS;
use crate::state::stage_size::{StageSize, cuts};
use crate::text::words::Language;
use playback::messages::entry::short;
use playback::messages::fault_label;
use playback::{Playback, ServerState, removed_servers};
use raft::{Index, NodeId, NodeSet};
use scenario::text;
use scenario::typography::colon;
use sim::quorum::can_send;
use sim::{Command, EditTarget, RoleKind, ServerFault, World};

/// Everything that the component of the stage draws.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The language.
    pub language: Language,
    /// The cluster.
    pub stage: Stage,
    /// The one thing to do.
    pub button: Option<Button>,
    /// The request in the Leader lane to press a server; may be empty.
    pub hint: String,
    /// The old and the new members during joint consensus, each with the copies of that entry.
    pub members: Vec<Members>,
    /// The indexes that answer the open question, each with its place among the answers.
    pub answers: Vec<(Index, usize)>,
    /// True if the size of a majority is not shown, because it may answer the open question.
    pub hides_majority: bool,
    /// True if a click on a server crashes it or brings it back.
    pub is_free: bool,
    /// True if the network can be cut between two servers.
    pub can_cut: bool,
    /// The commit index that each server knows, in the order of their numbers. Without them, an entry is filled once it is committed.
    pub commit_indexes: Vec<Index>,
    /// True if a log has more entries than are shown.
    pub is_shortened: bool,
    /// The faults of the network that a partition line cannot show.
    pub links: Links,
    /// The faults that are listed below the stage.
    pub faults: Vec<ListedFaults>,
    /// The sites, or the separate clusters after a forced recovery. None unless the run has either, so that their room is planned.
    pub clusters: Option<Vec<Cluster>>,
    /// True if the lesson has no use for the Candidate lane.
    pub hides_candidate_lane: bool,
    /// The former members.
    pub removed: NodeSet,
    /// The servers that the step of a walkthrough is about.
    pub involved: NodeSet,
    /// The requests of this step, if the lesson has a row for them.
    pub clients: Option<Clients>,
    /// The two runs of a lesson with a comparison.
    pub runs: Option<[RunTab; 2]>,
    /// The violation of this step: its title and its sentence.
    pub violation: Option<[String; 2]>,
    /// The label of the button that replays a violation without its edits.
    pub replay: Option<&'static str>,
}

/// The one button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    /// The text.
    pub text: String,
    /// The look.
    pub kind: ButtonKind,
    /// The place.
    pub place: ButtonPosition,
    /// The address to which it leads, if that is in the lab.
    pub address: Option<String>,
}

/// The look of the button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonKind {
    /// Something breaks.
    Fault,
    /// Something is repaired, or continues.
    Repair,
    /// The reader gives up.
    Quiet,
}

/// The place of the button: at what it changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonPosition {
    /// Beside this server.
    Beside(NodeId),
    /// The empty place of a leader.
    LeaderSlot,
    /// On the cut, right of so many columns.
    Cut(usize),
}

impl Scene {
    /// A stage on which nothing can be clicked.
    #[must_use]
    pub fn plain(stage: Stage, language: Language) -> Self {
        Self {
            language,
            stage,
            button: None,
            hint: String::new(),
            members: Vec::new(),
            answers: Vec::new(),
            hides_majority: false,
            is_free: false,
            can_cut: false,
            commit_indexes: Vec::new(),
            is_shortened: false,
            links: Links::default(),
            faults: Vec::new(),
            clusters: None,
            hides_candidate_lane: false,
            removed: NodeSet::EMPTY,
            involved: NodeSet::EMPTY,
            clients: None,
            runs: None,
            violation: None,
            replay: None,
        }
    }

    /// The same for any run, with words for what has no place of its own.
    #[must_use]
    pub fn of(playback: &Playback, plan: StageSize, language: Language) -> Self {
        Self::ordered(playback, plan, Order::ByNumber, language)
    }

    pub(super) fn ordered(
        playback: &Playback,
        plan: StageSize,
        order: Order,
        language: Language,
    ) -> Self {
        let mut stage = Stage::ordered(playback, plan, order);
        let world = playback.timeline().world();
        let has_borders = !stage.cuts.is_empty() || cuts(world).is_some();
        let led = stage.leader().map(|leader| leader.term);
        let initial_rows = world.settings().start.rows(world.settings().servers);
        let terms: Vec<u64> = stage.servers.iter().map(|it| it.term.0).collect();

        for server in &mut stage.servers {
            let faults = world.server(server.id).map(ServerFault::of).unwrap_or_default();
            let mut notes: Vec<String> =
                faults.into_iter().filter_map(|fault| fault_label(fault, language)).collect();
            notes.extend(server_note(world, server, has_borders, language).map(str::to_owned));
            notes.extend(lease(world, server, language));
            notes.extend(
                initial_rows
                    .get(server.column())
                    .map(|row| row.label.clone())
                    .filter(|label| !label.is_empty()),
            );

            let is_ahead = led.is_some_and(|led| server.term > led);
            let has_ambiguous_colour = terms.iter().any(|term| {
                *term != server.term.0 && *term % TERM_COLOURS == server.term.0 % TERM_COLOURS
            });
            if server.lane == Lane::Candidate
                || server.lane == Lane::Follower && (is_ahead || has_ambiguous_colour)
            {
                notes.push(text!(language, "scene.term", term = server.term.0));
            }
            server.notes = notes;
        }

        for flight in &mut stage.flights {
            if world.edits_of(EditTarget::Message(flight.id)).next().is_some() {
                text!(language, "edited").clone_into(&mut flight.label);
            }
        }
        Self { members: Members::of_joint(world, language), ..Self::plain(stage, language) }
    }

    /// Adds the one button, beside the leader or in its empty place.
    pub fn add_button(&mut self, text: String, kind: ButtonKind) {
        let place = self
            .stage
            .leader()
            .map_or(ButtonPosition::LeaderSlot, |leader| ButtonPosition::Beside(leader.id));
        let cut = if 1 < self.stage.leaders().count() { self.stage.cuts.first() } else { None };
        let place = cut.map_or(place, |cut| ButtonPosition::Cut(*cut));
        self.button = Some(Button { text, kind, place, address: None });
    }

    /// The lines below the stage: the faults that have no room on it.
    #[must_use]
    pub fn footnotes(&self) -> Vec<String> {
        let mut lines: Vec<String> = self.faults.iter().map(|it| it.text.clone()).collect();
        lines.extend(self.links.listed.clone());
        if let Some(legend) = &self.links.legend
            && legend_side(&self.stage).is_none()
        {
            lines.push(legend.join(colon(self.language)));
        }
        lines
    }

    /// True if a click on this server does something.
    #[must_use]
    pub fn is_clickable(&self, server: &StageServer) -> bool {
        self.is_free || server.ring == Some(RingKind::Clickable)
    }

    /// `term 2`.
    #[must_use]
    pub fn term(&self, term: raft::Term) -> String {
        text!(self.language, "scene.term", term = term.0)
    }

    /// The servers in a lane, for a screen reader.
    #[must_use]
    pub fn names_in(&self, lane: Lane) -> String {
        let there = self.stage.servers.iter().filter(|it| it.lane == lane);
        let names: Vec<String> = there.map(|it| it.id.to_string()).collect();
        if names.is_empty() {
            text!(self.language, "scene.no-server").to_owned()
        } else {
            names.join(", ")
        }
    }

    /// The text of an entry or a snapshot.
    #[must_use]
    pub fn entry(&self, saved: &super::logs::EntryView) -> String {
        if 0 < saved.covers {
            text!(self.language, "scene.snapshot").to_owned()
        } else if saved.text.is_empty() {
            saved.term.0.to_string()
        } else if let Some(put @ Command::Put { .. }) = &saved.command
            && saved.text_width() > LONG_COMMAND
        {
            short(put)
        } else {
            saved.text.clone()
        }
    }

    /// True if a command is so long that the entries take their whole columns.
    #[must_use]
    pub fn has_wide_entries(&self) -> bool {
        let mut entries = self.stage.servers.iter().flat_map(|server| &server.log);
        entries.any(|entry| entry.text_width() > WIDE_COMMAND)
    }
}

/// The rest of a leader's lease, by its own clock.
fn lease(world: &World, stage_server: &StageServer, language: Language) -> Option<String> {
    let server = world.server(stage_server.id)?;
    server.running()?;
    let left = raft::simulation::lease_left(server.node(), server.clock().read(world.now()))?;
    Some(text!(language, "stage-lease", time = sim::Duration::ms(left.0 / 1_000)))
}

/// The most important fact about a running server that is no fault of its own, and that its lane omits.
fn server_note(
    world: &World,
    server: &StageServer,
    has_borders: bool,
    language: Language,
) -> Option<&'static str> {
    let id = server.id;
    let state = ServerState::of(world, world.server(id)?);
    let is_alone = !world.all_servers().iter().any(|to| to != id && can_send(world, id, to));

    if server.lane == Lane::Down {
        None
    } else if removed_servers(world).contains(id) {
        Some(ServerState::Removed.name(language))
    } else if !world.members().contains(id) && world.recoveries().is_empty() {
        Some(ServerState::NotMember.name(language))
    } else if matches!(server.role, RoleKind::Learner | RoleKind::PreCandidate) {
        Some(state.name(language))
    } else if !has_borders && is_alone {
        Some(text!(language, "stage-cut-off"))
    } else if world.edits_of(EditTarget::Server(id)).next().is_some() {
        Some(text!(language, "edited"))
    } else {
        None
    }
}
