//! The output of a server's step.

use crate::program::{Annotation, Deviation, ProgramError, ProgramOut};
use alloc::vec::Vec;
use raft::{Effect, Fired, JointCount, Message, Out, Rule, RuleSet};

/// The output of a server's step.
#[derive(Clone, Debug, Default)]
pub(crate) struct StepOutput {
    pub(crate) effects: Vec<Effect>,
    pub(crate) rules: Vec<Fired>,
    pub(crate) skipped: RuleSet,
    pub(crate) quorum_counts: Vec<(Rule, JointCount)>,
    /// The messages of a user server, with their notes.
    pub(crate) annotated_messages: Vec<(Message, Annotation)>,
    pub(crate) printed: Vec<Annotation>,
    pub(crate) program_error: Option<ProgramError>,
    pub(crate) deviation: Option<Deviation>,
}

impl StepOutput {
    /// The disabled rules that the core reports as skipped, with or without an effect.
    pub(crate) fn skipped_rules(&self) -> RuleSet {
        skipped_among(&self.rules).union(self.skipped)
    }
}

/// The disabled rules that these fired rules report as skipped.
pub(crate) fn skipped_among(rules: &[Fired]) -> RuleSet {
    let mut skipped = RuleSet::NONE;
    for fired in rules {
        if let Fired::SkipsDisabledRule { rule } = fired {
            skipped = skipped.with(*rule);
        }
    }
    skipped
}

impl Out for StepOutput {
    fn effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    fn fired(&mut self, rule: Fired) {
        self.rules.push(rule);
    }

    fn skipped(&mut self, rule: Rule) {
        self.skipped = self.skipped.with(rule);
    }

    fn counted(&mut self, rule: Rule, counts: JointCount) {
        self.quorum_counts.push((rule, counts));
    }
}

impl ProgramOut for StepOutput {
    fn send(&mut self, message: Message, note: Annotation) {
        self.annotated_messages.push((message, note));
    }

    fn print(&mut self, text: Annotation) {
        self.printed.push(text);
    }

    fn fail(&mut self, fault: ProgramError) {
        self.program_error = Some(fault);
    }

    fn deviate(&mut self, deviation: Deviation) {
        self.deviation = Some(deviation);
    }
}
