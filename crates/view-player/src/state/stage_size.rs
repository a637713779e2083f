//! The size of the stage for a whole run, and which runs it can show.

use super::details;
use raft::{Index, NodeId, Payload};
use scenario::{Attempt, Condition, Scenario};
use sim::{Action, RoleKind, Run, Script, Server, Timeline, World, WorldInput};

/// The size of the stage. It is counted ahead, so that the picture never jumps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageSize {
    /// The number of servers, with those that join later.
    pub columns: usize,
    /// The number of entries that are shown of each log.
    pub rows: usize,
    /// True if all entries are shown, with index and term; otherwise only those of clients.
    pub has_indexes: bool,
    /// True if room is kept for the two lists of members of a joint consensus.
    pub has_joint: bool,
}

impl StageSize {
    /// The most servers.
    pub const MAX_COLUMNS: usize = 9;
    const MIN_ROWS: usize = 3;
    const MAX_ROWS: usize = 8;
    /// A run that starts from given logs is about those, so they get more room: enough for Figure 7.
    const MAX_INITIAL_ROWS: usize = 12;
    /// The most records that are played ahead.
    const MAX_RECORDS: u64 = 50_000;

    /// The smallest stage for so many servers.
    #[must_use]
    pub const fn small(columns: usize) -> Self {
        Self { columns, rows: Self::MIN_ROWS, has_indexes: false, has_joint: false }
    }

    /// The same with rows up to this index, if that is possible.
    pub(crate) fn with_index(self, index: Index) -> Self {
        Self { rows: self.rows.max((index.0 as usize).min(Self::MAX_ROWS)), ..self }
    }

    /// The stage for this run; none if it has too many servers.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Self> {
        StageNeeds::of(scenario, &scenario.script).map(|needs| needs.size)
    }
}

/// The needs of a run, found by playing it ahead.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StageNeeds {
    pub(crate) size: StageSize,
    /// True if the stage shows everything that the run's actions do.
    shows_all: bool,
    /// True if candidates get a lane. Otherwise they pass between the other two.
    pub(crate) has_candidate_lane: bool,
}

impl StageNeeds {
    /// The needs of a lesson and its second run; none if it is about something that only the lab shows.
    pub(crate) fn of_lesson(lesson: &Scenario) -> Option<Self> {
        let teaching = &lesson.lesson;
        let mut conditions = teaching.goals.iter().flat_map(scenario::Goal::conditions);
        let has_tools = conditions
            .all(|condition| matches!(condition, Condition::Down(_) | Condition::Committed { .. }));
        // In manual mode, a goal needs the lab's list of pending messages.
        let has_goals = !teaching.goals.is_empty();
        let has_manual_goal = has_goals && has_manual_steps(&lesson.script);
        if lesson.notes.is_empty() || !has_tools || has_manual_goal {
            return None;
        }

        let mut needs = Self::of(lesson, &lesson.script)?;
        if let Some(comparison) = teaching.comparison {
            let mut timeline = Timeline::new(lesson.script.clone());
            comparison.begin(&mut timeline).ok()?;
            timeline.swap_compared();
            needs.include(Self::of(lesson, timeline.branch().script())?);
        }
        needs.has_candidate_lane |= has_goals || details::has_candidate_lane(lesson);
        if needs.shows_all { Some(needs) } else { None }
    }

    /// The needs of this script with the scenario's notes; none if it has too many servers.
    fn of(scenario: &Scenario, script: &Script) -> Option<Self> {
        let mut run = Run::new(script);
        let mut shows_all = shows(run.world());
        let mut has_joint = false;
        let mut has_candidate_lane = false;
        let stops = scenario.notes.iter().map(|note| Some(note.moment.at)).chain([None]);
        'run: for note in stops {
            let until = note.unwrap_or(scenario.end).min(scenario.end);
            while let Some(record) = run.step(script, until) {
                if StageSize::MAX_RECORDS < record.number {
                    shows_all = false;
                    break 'run;
                }
                if let WorldInput::Action(action) = &record.input {
                    shows_all &= !is_of_clocks(action) && shows(run.world());
                }
                has_joint |= run.world().configuration().0.is_joint();
            }
            has_candidate_lane |= note.is_some() && run.world().servers().iter().any(is_candidate);
        }

        let has_indexes = details::has_indexes(scenario);
        let length = |server: &Server| {
            let log = server.node().log();
            let commands =
                log.iter_from(Index(1)).filter(|(_, it)| matches!(it.payload, Payload::Command(_)));
            if has_indexes { log.last_index().0 as usize } else { commands.count() }
        };

        // A task needs room for a click on each of its buttons.
        let attempts =
            Attempt::start(scenario).map(|start| start.continuations(start.goal.buttons.len()));
        let mut columns = 0;
        let mut longest = 0;
        for world in attempts.iter().flatten().map(Attempt::world).chain([run.world()]) {
            columns = world.servers().len().max(columns);
            longest = world.servers().iter().map(length).fold(longest, usize::max);
            has_joint |= world.configuration().0.is_joint();
        }
        if columns > StageSize::MAX_COLUMNS {
            return None;
        }

        let initial = |id| script.settings.start.log(id).len();
        let longest_initial =
            run.world().all_servers().iter().map(initial).max().unwrap_or_default();
        let rows = longest.clamp(StageSize::MIN_ROWS, StageSize::MAX_ROWS);
        let rows = rows.max(longest_initial.min(StageSize::MAX_INITIAL_ROWS));
        let plan = StageSize { columns, rows, has_indexes, has_joint };
        Some(Self { size: plan, shows_all, has_candidate_lane })
    }

    /// Makes room for another run of the same lesson.
    fn include(&mut self, other: Self) {
        self.size.columns = self.size.columns.max(other.size.columns);
        self.size.rows = self.size.rows.max(other.size.rows);
        self.size.has_joint |= other.size.has_joint;
        self.shows_all &= other.shows_all;
        self.has_candidate_lane |= other.has_candidate_lane;
    }
}

fn is_candidate(server: &Server) -> bool {
    matches!(server.role(), RoleKind::Candidate | RoleKind::PreCandidate)
}

fn has_manual_steps(script: &Script) -> bool {
    script.settings.manual
        || script.actions.iter().any(|it| it.action.switches_manual() == Some(true))
}

fn is_of_clocks(action: &Action) -> bool {
    matches!(action, Action::Clock(_))
        && action.verb_and_operands().is_some_and(|(verb, _)| verb.name != "align")
}

/// True if the stage shows every fault of this world.
pub fn shows(world: &World) -> bool {
    world.all_servers().len() <= StageSize::MAX_COLUMNS
        && !world.servers().iter().any(Server::is_frozen)
}

/// The borders of the network, each by the number of columns left of it. None if the groups of running servers
/// are not neighbours, or if a link between those is cut in one direction.
pub(crate) fn cuts(world: &World) -> Option<Vec<usize>> {
    let mut ids: Vec<NodeId> = world.all_servers().iter().collect();
    if let Some(cuts) = cuts_among(world, &ids) {
        return Some(cuts);
    }
    ids.retain(|id| world.server(*id).is_some_and(|it| it.running().is_some()));
    cuts_among(world, &ids)
}

fn cuts_among(world: &World, ids: &[NodeId]) -> Option<Vec<usize>> {
    let column = |id: NodeId| usize::from(id.number()) - 1;
    let mut cuts = Vec::new();
    for neighbours in ids.windows(2) {
        if !world.connects(neighbours[0], neighbours[1]) {
            cuts.push(column(neighbours[1]));
        }
    }
    let side = |id: NodeId| cuts.iter().filter(|cut| **cut <= column(id)).count();
    for &from in ids {
        for &to in ids {
            if from != to && world.connects(from, to) != (side(from) == side(to)) {
                return None;
            }
        }
    }
    Some(cuts)
}
