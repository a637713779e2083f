//! The form of the summary's rows.

use sim::{Action, SiteAction, World};
use std::fmt::Display;

/// The width of the summary's first column.
pub(super) const NAME_WIDTH: usize = 14;

/// A line of the summary.
pub(super) fn row(name: &str, value: impl Display) -> String {
    format!("{name:<NAME_WIDTH$} {value}\n")
}

/// Actions as the lines of a scenario. Those on a whole site share one.
pub(super) fn scenario_lines(actions: &[Action], world: &World) -> Vec<String> {
    let sites = world.settings().sites.among(world.all_servers());
    let actions: Vec<&Action> = actions.iter().collect();
    let mut rest = &actions[..];
    let mut lines = Vec::new();
    while let Some(first) = rest.first() {
        let (line, count) = match SiteAction::fold(rest, &sites).filter(|fold| fold.is_complete) {
            Some(fold) => (fold.action.to_string(), fold.count),
            None => (scenario::action_text(first), 1),
        };
        lines.push(line);
        rest = &rest[count..];
    }
    lines
}
