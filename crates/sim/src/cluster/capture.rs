//! The steps of servers within one record. A run stores none: they are captured while a copy replays that record.

use crate::cluster::consequences::Consequences;
use crate::cluster::output::{StepOutput, skipped_among};
use alloc::vec::Vec;
use raft::simulation::set_disabled_rules;
use raft::{Effect, Fired, Input, LocalTime, Node, Rule, RuleSet};

/// Everything that one step of a server depends on.
#[derive(Clone, Debug)]
pub struct ServerStep {
    /// The server before the step.
    pub node: Node,
    /// The time on its clock.
    pub now: LocalTime,
    /// The input; none for a restart, before which the server has read its disk.
    pub input: Option<Input>,
}

/// The result of a step.
#[derive(Clone, Debug)]
pub struct StepResult {
    /// The server after the step.
    pub node: Node,
    /// Its effects.
    pub effects: Vec<Effect>,
    /// The rules that fired.
    pub rules: Vec<Fired>,
    /// The disabled rules that would have changed the result, apart from those in `rules`.
    pub skipped: RuleSet,
}

/// Steps a node, and returns its effects. Each kind of `raft::Out` would add a copy of the core to the page.
pub fn effects_of_step(node: &mut Node, now: LocalTime, input: Input) -> Vec<Effect> {
    let mut output = StepOutput::default();
    node.step(now, input, &mut output);
    output.effects
}

impl ServerStep {
    /// Performs the step again, on a copy of the server.
    #[must_use]
    pub fn result(&self) -> StepResult {
        self.clone().into_result()
    }

    fn into_result(self) -> StepResult {
        let Self { mut node, now, input } = self;
        let mut output = StepOutput::default();
        match input {
            Some(input) => node.step(now, input, &mut output),
            None => node.start(&mut output),
        }

        let StepOutput { effects, rules, skipped, .. } = output;
        StepResult { node, effects, rules, skipped }
    }

    /// True if the same input leads the same state to another state or to other effects once this rule is switched.
    #[must_use]
    pub fn depends_on(&self, rule: Rule) -> bool {
        let off = self.node.config().off;
        let switched = if off.contains(rule) { off.without(rule) } else { off.with(rule) };
        self.differs_with(switched, &self.result())
    }

    /// Adds the disabled rules on which the step depends to its consequences.
    pub(crate) fn test_disabled_rules(&self, consequences: &mut Consequences) {
        let off = self.node.config().off;
        let actual = self.result();
        let matters = |rule: &Rule| self.differs_with(off.without(*rule), &actual);

        // Most steps are those of correct Raft, which one comparison shows for all rules.
        if self.differs_with(RuleSet::NONE, &actual) {
            consequences.decisive_rules =
                consequences.decisive_rules.union(off.iter().filter(matters).collect());
        } else {
            let skipped = skipped_among(&actual.rules).union(actual.skipped);
            if !skipped.is_empty() {
                consequences.cancelled =
                    consequences.cancelled.union(off.iter().filter(matters).collect());
            }
        }
    }

    /// True if the step has another result than `actual` with just these rules disabled.
    fn differs_with(&self, off: RuleSet, actual: &StepResult) -> bool {
        let mut step = self.clone();
        set_disabled_rules(&mut step.node, off);

        let mut other = step.into_result();
        set_disabled_rules(&mut other.node, actual.node.config().off);
        other.effects != actual.effects || other.node != actual.node
    }
}

/// Adds a step that is about to happen.
#[cold]
pub(crate) fn capture(
    steps: &mut Vec<ServerStep>,
    node: &Node,
    now: LocalTime,
    input: Option<&Input>,
) {
    steps.push(ServerStep { node: node.clone(), now, input: input.cloned() });
}
