//! The part of a run that the figure of a step plays.

use crate::Outcome;
use crate::article::Span;
use crate::lesson::Step;
use sim::{Script, Time};
use std::ops::Range;

/// The time for which the cluster is shown before something happens to it.
const LEAD_IN: sim::Duration = sim::Duration::ms(20);

/// The author's span, completed by the way from the previous figure to the step. It is empty if no time passes.
pub(super) fn of(
    script: &Script,
    step: &Step,
    previous: Time,
    duration: Span,
) -> Outcome<Range<Time>> {
    let from = duration.from.unwrap_or_else(|| start(script, step, previous));
    let to = duration.to.unwrap_or(step.time);

    if from > step.time || to < step.time {
        return Err(format!(
            "expected a span that includes the step's picture at {}, found {from} to {to}",
            step.time
        ));
    }
    Ok(from..to)
}

/// The previous figure's time; or an earlier one, if that figure ends with an event whose effect is still to come.
fn start(script: &Script, step: &Step, previous: Time) -> Time {
    // The first figure skips the first election, unless nothing else has happened.
    if previous == Time::ZERO && opening(script) + LEAD_IN <= step.time {
        return opening(script);
    }

    let recent = step.events.iter().filter(|event| (before(previous)..=previous).contains(event));
    recent.max().map_or(previous, |event| before(*event))
}

/// The moment just before a run's first action. Those at the very start only set it up.
pub(super) fn opening(script: &Script) -> Time {
    let first = script.actions.iter().find(|action| action.at > Time::ZERO);
    first.map_or(Time::ZERO, |action| before(action.at))
}

/// The moment from which an event is watched.
const fn before(event: Time) -> Time {
    Time(event.0.saturating_sub(LEAD_IN.0))
}
