//! The steps at which a disabled rule caused a violation. The story may have no row for them.

use crate::messages::causal_chain::skipped_rule_view;
use raft::{NodeId, Rule};
use scenario::typography::join;
use scenario::{Language, rows, text};
use sim::story::{Event, Step};
use sim::{Time, Timeline};

/// A server's step against a rule.
pub(super) struct Mistake {
    rule: Rule,
    pub(super) time: Time,
    pub(super) server: NodeId,
    pub(super) text: String,
    /// `With the rule: …`, or nothing. It ends a step, because later sentences would seem to belong to it.
    pub(super) correction: String,
}

/// The first mistake against each rule on the way to the gravest violation.
pub(super) fn mistakes(timeline: &Timeline, language: Language) -> Vec<Mistake> {
    let Some((record, violation)) = timeline.world().gravest_violation() else { return Vec::new() };
    let Some(chain) = timeline.causal_chain_of(record, violation) else { return Vec::new() };

    let mut mistakes: Vec<Mistake> = Vec::new();
    for step in &chain.steps {
        let (Some(server), Some(view)) = (step.server, skipped_rule_view(step, language)) else {
            continue;
        };
        if mistakes.iter().any(|it| it.rule == view.rule) {
            continue;
        }

        let instead = language.part(rows!("off"), view.rule.id(), 0);
        let mut text = text!(language, "watch-mistake", server = server, instead = instead);
        // Otherwise the step's own sentence looks correct, or repeats the first.
        if view.names_mistake || !view.with.is_empty() {
            text = join([text, view.sentence]);
        }
        let time = step.record.time;
        mistakes.push(Mistake { rule: view.rule, time, server, text, correction: view.with });
    }
    mistakes
}

/// True for the row that says only that a server skipped a rule.
pub(super) fn is_skipped_rule(event: &Event) -> bool {
    matches!(event.step(), Some(Step::Decided(fired, _)) if fired.rule() == Rule::SkipsDisabledRule)
}
