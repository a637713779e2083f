//! The violations that `check` does not judge: those after a task's losing clicks.

use super::solutions::Solutions;
use crate::format::parse::{Parsed, parse_for_warnings};
use crate::language::Language;
use crate::model::expect::Claim;
use crate::model::moment::Moment;
use crate::model::scenario::Scenario;
use crate::syntax::verb::action_text;
use crate::text;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use sim::{Property, World};

/// The warning about them, with its line. This plays every sequence of clicks.
#[must_use]
pub fn blind_spot(text: &str, language: Language) -> Option<(u32, String)> {
    let Parsed { scenario, .. } = parse_for_warnings(text)?;
    violation_without_win(&scenario, &Solutions::of(&scenario)?, language)
}

/// The warning about the shortest sequence of clicks that would fail the scenario, if it won.
fn violation_without_win(
    scenario: &Scenario,
    solutions: &Solutions,
    language: Language,
) -> Option<(u32, String)> {
    let judged: Vec<Property> =
        solutions.wins().flat_map(|(_, win)| violated(win.world())).collect();
    for (clicks, attempt) in solutions.others() {
        let Some(last_click) = attempt.clicks.last() else { continue };
        let found = violated(attempt.world()).find(|property| {
            let must_hold =
                has_all_rules(attempt.world()) || has_expectation_for(scenario, *property);
            must_hold && !judged.contains(property)
        });
        let Some(property) = found else { continue };

        let mut lines = Vec::new();
        for timed in &attempt.script.actions[scenario.script.actions.len()..] {
            lines.push(format!("at {} {}", Moment::from(timed), action_text(&timed.action)));
        }
        let warning = text!(
            language,
            "warn-losing-clicks",
            clicks = clicks,
            property = property.id(),
            lines = lines.join("; ")
        );
        return Some((attempt.goal.buttons[*last_click].line.0, warning));
    }
    None
}

fn has_all_rules(world: &World) -> bool {
    world.settings().raft.off.is_empty()
}

/// The safety properties that a run has violated after its start.
fn violated(world: &World) -> impl Iterator<Item = Property> {
    let later = world.violations().iter().filter(|(record, _)| *record > 0);
    later.map(|(_, violation)| violation.property).filter(|property| !property.is_liveness())
}

/// True if an expectation is about this property.
#[must_use]
pub fn has_expectation_for(scenario: &Scenario, property: Property) -> bool {
    scenario.expectations.iter().any(|expect| match expect.claim {
        Claim::Violates(_, named) => named == property,
        Claim::Always(named) => named.is_none_or(|named| named == property),
        Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) => false,
    })
}
