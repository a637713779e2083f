//! The columns that fit into the log table.

use crate::state::store::Store;
use raft::Index;
use scenario::{Language, Pin, Variable, say};
use sim::World;

/// The layout of the log table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The number of indexes that are shown.
    pub columns: usize,
    /// True if whole entries do not fit.
    pub is_crowded: bool,
    /// True if cells show only their terms.
    pub is_compact: bool,
    /// True if the columns for `lastApplied` and the store are shown.
    pub has_store: bool,
    /// The width in pixels of each pinned variable. Such columns replace the usual ones.
    pub pinned: Vec<u32>,
    /// For each row, the number of entries before the first column and after the last.
    pub hidden: Vec<[u64; 2]>,
}

/// Widths in pixels, each with its gap.
const NAME: u32 = 48;
const CELL: u32 = 46;
const TERM: u32 = 19;
const COMMIT: u32 = 50;
const APPLIED_AND_STORE: u32 = 143;
const LETTER: u32 = 7;
/// The widths of pinned variables. The stylesheet has a class for each.
const PINNED: [u32; 3] = [60, 80, 108];
/// The most columns, and the fewest.
const MAX: usize = 64;
const FEWEST: usize = 3;

impl Table {
    /// The layout for logs that end at `last`, without the hidden entries.
    pub(super) fn fit(store: &Store, last: Index) -> Self {
        let layout = store.layout;
        let mut table = Self { columns: layout.columns, has_store: true, ..Self::default() };
        for pin in store.play.pins() {
            if let Pin::Variable(variable) = pin {
                let name = name(store.timeline().world(), variable, store.language);
                let needed = if variable == Variable::Store {
                    u32::MAX
                } else {
                    name.chars().map(|it| if it.is_ascii() { LETTER } else { 2 * LETTER }).sum()
                };
                table.pinned.push(PINNED.into_iter().find(|it| needed <= *it).unwrap_or(PINNED[2]));
            }
        }
        let Some(width) = layout.log_width else { return table };
        let beside = table.pinned.iter().sum::<u32>().max(COMMIT);
        let count = |beside: u32, cell: u32| {
            ((width.saturating_sub(NAME + beside) / cell) as usize).clamp(FEWEST, MAX)
        };
        if !table.pinned.is_empty() {
            table.columns = count(beside, CELL);
        }
        // The next index is shown too.
        let needed = usize::try_from(last.0).unwrap_or(MAX).saturating_add(1);
        // Initial entries have no commands to show.
        table.is_crowded =
            table.columns < needed || !store.timeline().world().settings().start.is_empty();
        if table.is_crowded && layout.shrinks_logs {
            table.is_compact = true;
            table.has_store = needed <= count(beside + APPLIED_AND_STORE, TERM);
            table.columns = count(beside, TERM).min(needed.max(table.columns));
        }
        table
    }
}

/// The heading of a variable.
pub(super) fn name(world: &World, variable: Variable, language: Language) -> String {
    let is_leaders = matches!(variable, Variable::NextIndex | Variable::MatchIndex);
    let leader = if is_leaders { world.leader() } else { None };
    match leader {
        Some(leader) => say!(language, "pin-of-leader", server = leader, name = variable.name()),
        None if variable == Variable::Store => say!(language, "store").to_owned(),
        None => variable.name().to_owned(),
    }
}
