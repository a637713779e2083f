//! The explanation of a violated property, as plain values: the violation, the affected entries, and the
//! steps that led to it.

use raft::{NodeId, Rule, Term};

/// A property that was violated.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationSummary {
    /// `Broken at 0.718 s: Leader Completeness`.
    pub title: String,
    /// The consequence in one sentence.
    pub text: String,
    /// The statement of the property.
    pub sentence: &'static str,
    /// The section of the paper that states it.
    pub section: &'static str,
    /// The entries that the affected servers hold there.
    pub entries: Vec<String>,
    /// `How it came about, in 7 of 112 records`.
    pub summary: String,
    /// The records that decided it.
    pub steps: Vec<StepView>,
    /// True if rules are or were off, so that the run can be repeated with all of them on.
    pub can_replay: bool,
    /// In a log: a mistake that often has this effect, and its section.
    pub cause: Option<(&'static str, &'static str)>,
    /// In a log: the place and the name of the property that was violated next.
    pub next: Option<(usize, &'static str)>,
}

/// A line of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineView {
    /// `line 1204`.
    pub number: String,
    /// The text before, within and after the part that states it.
    pub text: [String; 3],
}

/// One record that decided.
#[derive(Clone, Debug, PartialEq)]
pub struct StepView {
    /// From 1.
    pub number: usize,
    /// The record to go to.
    pub record: u64,
    /// The time.
    pub at: sim::Time,
    /// The same, to be read.
    pub time: String,
    /// The server that acted or was affected.
    pub server: Option<NodeId>,
    /// In which term.
    pub term: Term,
    /// The kind of step, which decides its shape.
    pub kind: StepKind,
    /// The event.
    pub headline: String,
    /// The section of the paper.
    pub section: &'static str,
    /// The disabled rule that caused the violation here.
    pub skipped_rule: Option<SkippedRuleView>,
    /// In a log: the line that states it.
    pub line: Option<LineView>,
    /// True if the run is at this step.
    pub is_here: bool,
}

/// A step at which a disabled rule caused a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedRuleView {
    /// The rule.
    pub rule: Rule,
    /// The server's step.
    pub sentence: String,
    /// True if that sentence names the mistake, as in `S1 counted S3's vote from an older term`.
    pub(crate) names_mistake: bool,
    /// `Without the rule one-vote-per-term, a server votes again for another candidate.`
    pub without: String,
    /// `With the rule: S4 denied S3 its vote`; empty if the step then only lacks the mistake.
    pub with: String,
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// A rule decided.
    Rule,
    /// Something was done to the cluster.
    Fault,
    /// The step that violates the property.
    Violation,
}

/// The mark beside an affected server or entry: the last step that concerns it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViolationMark {
    /// The number of the step, or 0 for the one that is selected.
    pub number: usize,
    /// The kind of the step, which decides its shape.
    pub kind: StepKind,
    /// The term, which decides the colour.
    pub term: Term,
}
