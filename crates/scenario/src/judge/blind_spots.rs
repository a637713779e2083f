//! Events that `check` does not judge, although the author of a scenario would expect it to.

use super::solutions::Solutions;
use crate::format::parse::{Parsed, outline, parse_for_warnings};
use crate::language::Language;
use crate::model::expect::Claim;
use crate::model::moment::Moment;
use crate::model::scenario::Scenario;
use crate::play::Play;
use crate::say;
use crate::syntax::limits::{LATEST, MAX_RECORDS};
use crate::syntax::verb::written;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use sim::internal::{ActKind, WorkingLeader};
use sim::{Action, Property, Span, Time, World};

/// The number of election timeouts for which a leader is awaited after the end.
const AWAITED_TIMEOUTS: u64 = 10;

/// The warnings about them, each with its line. This plays the run.
#[must_use]
pub fn blind_spots(text: &str, language: Language) -> Vec<(u32, String)> {
    let Some(Parsed { scenario, has_end, .. }) = parse_for_warnings(text) else {
        return Vec::new();
    };
    let lines = outline(text).acts;

    let mut all = Vec::new();
    if let Some((position, property)) = excused_violation(&scenario) {
        // A scenario that shows a later violation cannot expect all properties to hold.
        let shows_violation =
            scenario.expects.iter().any(|it| matches!(it.claim, Claim::Breaks(..)));
        let claim = if shows_violation { property.id() } else { "all" };
        let warning = say!(language, "warn-excused", property = property.id(), claim = claim);
        all.push((lines[position], warning));
    }

    // The end of a task is that of each turn, and `check` fails a task whose turns are too short.
    if let Some(solutions) = Solutions::of(&scenario) {
        all.extend(violation_without_win(&scenario, &solutions, language));
    } else if !has_end
        && !scenario.is_puzzle()
        && let Some(elected) = late_election(&scenario)
    {
        let second = Scenario::AFTERMATH.0;
        let later = Time((elected.0 + second).next_multiple_of(second)).min(LATEST);
        let warning = say!(language, "warn-early-end", end = scenario.end, later = later);
        all.push((lines.last().copied().unwrap_or(1), warning));
    }
    all
}

/// The time at which a cluster with long timeouts gets a leader, if it has none at the end.
fn late_election(scenario: &Scenario) -> Option<Time> {
    let is_long = |timeout: Span| 2 * timeout.0 > Scenario::AFTERMATH.0;
    if !is_long(scenario.script.settings.longest_timeout()) && !changes_settings(scenario) {
        return None;
    }

    let mut play = Play::new(&scenario.script, MAX_RECORDS);
    while play.step(scenario.end).is_some() {}
    let timeout = play.world().settings().longest_timeout();
    let mut leader = WorkingLeader::new(play.world());
    if !is_long(timeout) || leader.current().is_some() {
        return None;
    }

    while leader.current().is_none() {
        play.step(scenario.end + Span(AWAITED_TIMEOUTS * timeout.0))?;
        leader.update(play.world());
    }
    Some(play.world().now())
}

fn changes_settings(scenario: &Scenario) -> bool {
    scenario.script.acts.iter().any(|timed| matches!(ActKind::of(&timed.act), ActKind::Setting(_)))
}

/// The position of the first action that disables a rule, with an unexpected violation before it. `check` accepts
/// any violation in a run that ends with a rule off.
fn excused_violation(scenario: &Scenario) -> Option<(usize, Property)> {
    if !changes_settings(scenario) {
        return None;
    }

    let mut play = Play::new(&scenario.script, MAX_RECORDS);
    let mut performed: usize = 0;
    while has_all_rules(play.world()) {
        let record = play.step(scenario.end)?;
        performed += usize::from(matches!(record.action, Action::Act(_)));
    }
    let position = performed.checked_sub(1)?;
    let property = violated(play.world()).find(|it| !has_expectation_for(scenario, *it))?;

    while play.step(scenario.end).is_some() {}
    if has_all_rules(play.world()) { None } else { Some((position, property)) }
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
        for timed in &attempt.script.acts[scenario.script.acts.len()..] {
            lines.push(format!("at {} {}", Moment::from(timed), written(&timed.act)));
        }
        let warning = say!(
            language,
            "warn-losing-clicks",
            clicks = clicks,
            property = property.id(),
            lines = lines.join("; ")
        );
        return Some((attempt.buttons[*last_click].line.0, warning));
    }
    None
}

fn has_all_rules(world: &World) -> bool {
    world.settings().raft.off.is_empty()
}

/// The safety properties that a run has violated after its start.
fn violated(world: &World) -> impl Iterator<Item = Property> {
    let later = world.broken().iter().filter(|(record, _)| *record > 0);
    later.map(|(_, violation)| violation.property).filter(|property| !property.is_of_time())
}

/// True if an expectation is about this property.
#[must_use]
pub fn has_expectation_for(scenario: &Scenario, property: Property) -> bool {
    scenario.expects.iter().any(|expect| match expect.claim {
        Claim::Breaks(_, named) => named == property,
        Claim::Always(named) => named.is_none_or(|named| named == property),
        Claim::At(..) | Claim::Finally(_) | Claim::Costs(_) => false,
    })
}
