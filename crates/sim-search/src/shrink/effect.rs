//! Each action's part in a failure: the first event of the causal chain that needs the action.

use crate::judge::{MAX_RECORDS, MAX_WAITING};
use crate::shrink::influence::Influence;
use crate::shrink::without;
use alloc::vec::Vec;
use raft::{Fired, NodeId, NodeSet};
use sim::{Property, Record, Run, Script, Time, Timeline};

/// The contribution of an action to a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The action causes a server's decision, which leads to the failure.
    LeadsTo {
        /// The time.
        at: Time,
        /// The server.
        server: NodeId,
        /// The rules that fire in that record only with the action.
        rules: Vec<Fired>,
        /// True if the action triggered the decision, and false if it prevented something else.
        directly: bool,
    },
    /// Without the action the earlier events are the same, but the run does not fail.
    Decides,
    /// The run fails without it in the same way, or was too long to be tried.
    Nothing,
}

/// The most records that are played to judge the actions of a run. The last actions come first.
const MAX_PLAYED: u64 = 600_000;

/// Returns the contribution of each action to the failure at this time. A `property` of `None` means that the
/// servers never agree.
#[must_use]
pub fn effects(script: &Script, property: Option<Property>, at: Time) -> Vec<Effect> {
    let failure = FailedRun {
        script,
        property,
        decisions: Decisions::of(script, at),
        influence: Influence::of(script, at),
        causal_chain: property.and_then(|property| causal_chain(script, property, at)),
    };

    let mut effects = alloc::vec![Effect::Nothing; script.actions.len()];
    let mut played = 0;
    for (action, effect) in effects.iter_mut().enumerate().rev() {
        if played > MAX_PLAYED {
            break;
        }

        let without_action = Decisions::of(&without(script, action, action + 1), at);
        played += without_action.records;
        *effect = failure.effect_of(action, &without_action);
    }
    effects
}

/// A run that fails, against which the runs without one of its actions are compared.
struct FailedRun<'a> {
    script: &'a Script,
    property: Option<Property>,
    decisions: Decisions,
    influence: Influence,
    /// The decisions that led to the violation, if a property was violated.
    causal_chain: Option<Vec<Decision>>,
}

impl FailedRun<'_> {
    /// The contribution of the action at this position, by comparison with the run without it.
    fn effect_of(&self, action: usize, without_action: &Decisions) -> Effect {
        let begin = self.script.actions[action].at;
        let needs_action =
            |decision: &&Decision| decision.at >= begin && !without_action.contains(decision);
        let may_be_caused =
            |decision: &&Decision| self.influence.may_cause(action, decision.record);

        // A stuck run has no causal chain, so all decisions of the two runs are compared.
        let first_missing = match &self.causal_chain {
            Some(causal_chain) => causal_chain.iter().filter(needs_action).find(may_be_caused),
            None => self.decisions.first_not_in(without_action, may_be_caused),
        };
        let Some(first) = first_missing else {
            let still_fails =
                self.property.is_none_or(|expected| without_action.violations.contains(&expected));
            return if still_fails { Effect::Nothing } else { Effect::Decides };
        };

        let in_same_record =
            self.decisions.all.iter().filter(|decision| decision.record == first.record);
        let mut rules: Vec<Fired> =
            in_same_record.filter(needs_action).map(|decision| decision.fired).collect();
        if rules.is_empty() {
            rules.push(first.fired);
        }

        let directly = self.influence.is_decision(action);
        Effect::LeadsTo { at: first.at, server: first.server, rules, directly }
    }
}

/// A decision of a server.
#[derive(Clone, Copy)]
struct Decision {
    record: u64,
    at: Time,
    server: NodeId,
    fired: Fired,
}

impl Decision {
    /// Returns `None` for a decision that only repeats an action: one in the action's own record, or a
    /// candidate's vote for itself.
    fn of(record: &Record, server: Option<NodeId>, fired: Option<Fired>) -> Option<Self> {
        if record.action().is_some() || matches!(fired, Some(Fired::VotesForItself { .. })) {
            return None;
        }
        Some(Self { record: record.number, at: record.time, server: server?, fired: fired? })
    }
}

/// The decisions that led to the first violation of this property.
fn causal_chain(script: &Script, property: Property, at: Time) -> Option<Vec<Decision>> {
    let mut timeline = Timeline::new(script.clone());
    timeline.seek(at);

    let mut violations = timeline.world().violations().iter();
    let (record, violation) = violations.find(|(_, violation)| violation.property == property)?;
    let steps = timeline.causal_chain_of(*record, *violation)?.steps;
    let decisions =
        steps.iter().filter_map(|step| Decision::of(&step.record, step.server, step.rule));
    Some(decisions.collect())
}

/// The servers' decisions in a run, with its number of records and the properties that it violates.
struct Decisions {
    records: u64,
    all: Vec<Decision>,
    violations: Vec<Property>,
}

impl Decisions {
    /// Plays a script until a time, and collects the decisions.
    fn of(script: &Script, until: Time) -> Self {
        let mut run = Run::new(script);
        let mut all = Vec::new();
        for _ in 0..MAX_RECORDS + MAX_WAITING {
            let Some(record) = run.step(script, until) else { break };
            if record.is_notable() {
                let rules = record.consequences.rules.iter();
                let server = record.consequences.server;
                all.extend(rules.filter_map(|fired| Decision::of(record, server, Some(*fired))));
            }
        }

        let violations = run.world().violations().iter().map(|(_, violation)| violation.property);
        Self { records: run.world().record().number, violations: violations.collect(), all }
    }

    /// True if the same server decides the same, at any time.
    fn contains(&self, decision: &Decision) -> bool {
        self.all.iter().any(|own| own.server == decision.server && own.fired == decision.fired)
    }

    /// The first decision at which a server leaves the course that it takes in the other run.
    fn first_not_in(
        &self,
        other: &Self,
        follows: impl Fn(&&Decision) -> bool,
    ) -> Option<&Decision> {
        let servers = NodeSet::first(NodeId::MAX).iter();
        let departures = servers.filter_map(|server| self.first_departure(other, server));
        departures.filter(follows).min_by_key(|decision| decision.at)
    }

    /// The first decision of a server that differs from its corresponding one in the other run.
    fn first_departure(&self, other: &Self, server: NodeId) -> Option<&Decision> {
        let own = self.all.iter().filter(|decision| decision.server == server);
        let mut others = other.all.iter().filter(|decision| decision.server == server);
        for decision in own {
            let counterpart = others.next();
            if counterpart.is_none_or(|other| other.fired != decision.fired) {
                return Some(decision);
            }
        }
        None
    }
}
