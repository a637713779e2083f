//! The size of the stage for a whole run, and which runs it can show.

use raft::{Index, Payload};
use scenario::{Aim, Language, Marked, Scenario, Word};
use sim::internal::ActKind;
use sim::{Act, Action, Run, Server, World};

/// The size of the stage. It is counted ahead, so that the picture never jumps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The number of servers, with those that join later.
    pub columns: usize,
    /// The number of entries that are shown of each log.
    pub rows: usize,
    /// True if all entries are shown, with index and term; otherwise only those of clients.
    pub has_indexes: bool,
    /// True if room is kept for the two lists of members of a joint consensus.
    pub has_joint: bool,
}

impl Plan {
    /// The most servers.
    pub const MAX_COLUMNS: usize = 9;
    const FEWEST_ROWS: usize = 3;
    const MAX_ROWS: usize = 8;
    /// The longest log of a lesson on the stage: at least half of it is in sight.
    const LONGEST_LOG: usize = 2 * Self::MAX_ROWS;
    /// The most records that are played ahead.
    const MAX_RECORDS: u64 = 50_000;

    /// The smallest stage for so many servers.
    #[must_use]
    pub const fn small(columns: usize) -> Self {
        Self { columns, rows: Self::FEWEST_ROWS, has_indexes: false, has_joint: false }
    }

    /// The stage for this run; none if it has too many servers.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Self> {
        Self::look_ahead(scenario).map(|(plan, _)| plan)
    }

    /// The stage for this lesson; none if it is about something that only the lab shows.
    #[must_use]
    pub fn of_lesson(lesson: &Scenario) -> Option<Self> {
        let teaching = &lesson.teaching;
        let mut aims = teaching.goals.iter().flat_map(|goal| &goal.aims);
        let has_tools = aims.all(|aim| matches!(aim, Aim::Down(_) | Aim::Committed { .. }));
        if lesson.notes.is_empty() || teaching.comparison.is_some() || !has_tools {
            return None;
        }
        Self::look_ahead(lesson).and_then(|(plan, shows_all)| shows_all.then_some(plan))
    }

    /// The plan, and true if the stage shows everything that the run's actions do.
    fn look_ahead(scenario: &Scenario) -> Option<(Self, bool)> {
        let script = &scenario.script;
        let has_indexes = speaks_of_indexes(scenario);
        let mut run = Run::new(script);
        let mut shows_all = shows(run.world());
        let mut has_joint = false;
        while let Some(record) = run.step(script, scenario.end) {
            if Self::MAX_RECORDS < record.number {
                shows_all = false;
                break;
            }
            if let Action::Act(act) = &record.action {
                shows_all &= !is_of_clocks(act) && shows(run.world());
            }
            has_joint |= run.world().configuration().0.is_joint();
        }
        let length = |server: &Server| {
            let log = server.node().log();
            let commands =
                log.iter_from(Index(1)).filter(|(_, it)| matches!(it.payload, Payload::Command(_)));
            if has_indexes { log.last_index().0 as usize } else { commands.count() }
        };
        let servers = run.world().servers();
        let longest = servers.iter().map(length).max().unwrap_or_default();
        let rows = longest.clamp(Self::FEWEST_ROWS, Self::MAX_ROWS);
        let plan = Self { columns: servers.len(), rows, has_indexes, has_joint };
        (plan.columns <= Self::MAX_COLUMNS)
            .then_some((plan, shows_all && longest <= Self::LONGEST_LOG))
    }
}

fn is_of_clocks(act: &Act) -> bool {
    matches!(ActKind::of(act), ActKind::Clock(_))
        && act.said().is_some_and(|(verb, _)| verb.name != "align")
}

/// True if a note or a mark names something that only a log with indexes shows.
fn speaks_of_indexes(scenario: &Scenario) -> bool {
    let mut words = ["index", "noop", "joint", "snapshot"].into_iter().filter_map(Word::named);
    let mut marks = scenario.teaching.marks.iter();
    !scenario.script.settings.start.is_empty()
        || marks.any(|(_, it)| matches!(it, Marked::Indexes | Marked::Entry(..) | Marked::Next(_)))
        || words.any(|word| {
            let is_used = |language: &Language| {
                scenario
                    .notes
                    .iter()
                    .any(|note| word.find(note.text.read(*language), *language).is_some())
            };
            Language::ALL.iter().any(is_used)
        })
}

/// True if the stage shows every fault of this world.
pub(crate) fn shows(world: &World) -> bool {
    let all = world.all();
    let is_frozen = |server: &Server| server.running().is_some_and(|it| it.frozen().is_some());
    all.len() <= Plan::MAX_COLUMNS
        && world.settings().raft.off.is_empty()
        && !world.settings().manual
        && cuts(world).is_some()
        && !world.servers().iter().any(is_frozen)
        && all.iter().all(|from| all.iter().all(|to| world.dials(from, to).is_empty()))
}

/// The borders of the network, each by the number of columns left of it. None if the groups are not
/// neighbours, or if a link is cut in one direction.
pub(crate) fn cuts(world: &World) -> Option<Vec<usize>> {
    let ids: Vec<_> = world.all().iter().collect();
    let connects = |from: usize, to: usize| from == to || world.connects(ids[from], ids[to]);
    let cuts: Vec<usize> = (1..ids.len()).filter(|place| !connects(place - 1, *place)).collect();
    let side = |place: usize| cuts.iter().filter(|cut| **cut <= place).count();
    let fits = |from| (0..ids.len()).all(|to| connects(from, to) == (side(from) == side(to)));
    (0..ids.len()).all(fits).then_some(cuts)
}
