//! The panel with the timeline.

use super::names::ServerNames;
use crate::frame::{BrokenView, TimelineView};
use crate::state::store::Store;
use playback::Observed;
use playback::internal::failover::{Period, bracket_label};
use sim::internal::{self, Stamped};
use sim::{Note, Time};
use std::rc::Rc;

/// The most lines of console output on the timeline.
const MAX_CONSOLE_LINES: usize = 300;

/// The timeline, with its marks.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelinePanel {
    /// The tracks, the overview and the state of the player.
    pub view: TimelineView,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The violation whose steps are marked.
    pub violation: Option<Rc<BrokenView>>,
    /// The recent console output of user servers, within the window.
    pub console: Vec<Stamped<Note>>,
    /// The period that an open trial has measured, with its label.
    pub measured: Option<(Period, String)>,
    /// The longest period without a leader, with its label. Only the lab has it.
    pub leaderless: Option<(Period, String)>,
    /// True if it has its overview, its jumps and its zoom buttons.
    pub has_overview: bool,
}

impl TimelinePanel {
    pub(crate) fn of(
        store: &Store,
        shown: &Observed<'_>,
        violation: Option<Rc<BrokenView>>,
        leaderless: Option<(Period, String)>,
    ) -> Self {
        let mut panel = Self {
            view: TimelineView::of(store, shown),
            names: ServerNames::of(store),
            violation,
            console: Vec::new(),
            measured: None,
            leaderless,
            has_overview: has_overview(store),
        };

        if shown.world.is_some() {
            let bracket = store.compare.trials.shown_bracket(store.timeline());
            panel.measured = bracket.map(|it| (it.period, bracket_label(it, store.language)));
            panel.console = console(store);
        }
        panel
    }
}

fn console(store: &Store) -> Vec<Stamped<Note>> {
    let lines = internal::console(store.timeline().world());
    let start = lines.partition_point(|line| line.time < store.window.from);
    let end = lines.partition_point(|line| line.time < store.window.to());
    lines[start.max(end.saturating_sub(MAX_CONSOLE_LINES))..end].to_vec()
}

/// True if the run has branches or notes, or is long enough for the tracks to scroll. The last does not depend on
/// where they have scrolled to, or a click on the overview could remove it.
fn has_overview(store: &Store) -> bool {
    let can_scroll =
        store.window.from > Time::ZERO || store.play.known_end().0 > store.window.length.0 / 10 * 9;
    let has_notes = store.play.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty());
    let has_branches = store.timeline().branches().len() > 1;
    can_scroll || has_notes || has_branches || store.play.log().is_some()
}
