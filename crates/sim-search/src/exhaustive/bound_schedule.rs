//! The order in which a search tries bounds.
//!
//! One term with one fault of each kind comes first, and then ever larger bounds. The number of states cannot be
//! predicted, so a round abandons bounds that have too many, and the next round tries them again with a higher limit.
//! A heartbeat or a command multiplies the states by far more than a term does, so a disabled rule moves the events
//! that it needs forward.

use crate::exhaustive::bounds::Bound::{
    Commands, Crashes, Duplicates, Heartbeats, Stalls, Terms, Timeouts,
};
use crate::exhaustive::bounds::{Bound, Bounds};
use alloc::vec::Vec;
use core::iter::successors;
use raft::{Rule, RuleSet};
use sim::Settings;

/// A setting without which a disabled rule does no harm within small bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// With three servers, the leader and one follower are a majority.
    FiveServers,
    /// With larger batches, the leader's no-op arrives together with the older entries.
    SingleEntries,
    /// The rule concerns pre-votes.
    PreVote,
}

impl Requirement {
    /// The scenario line that meets it.
    #[must_use]
    pub const fn line(self) -> &'static str {
        match self {
            Self::FiveServers => "servers 5",
            Self::SingleEntries => "raft batch 1",
            Self::PreVote => "raft pre-vote on",
        }
    }

    /// True if these settings meet it.
    #[must_use]
    pub const fn is_met(self, settings: &Settings) -> bool {
        match self {
            Self::FiveServers => settings.servers >= 4,
            Self::SingleEntries => settings.raft.batch == 1 || !settings.raft.leader_noop,
            Self::PreVote => settings.raft.pre_vote,
        }
    }

    /// Changes the settings so that they meet it.
    const fn meet(self, settings: &mut Settings) {
        match self {
            Self::FiveServers => settings.servers = 5,
            Self::SingleEntries => settings.raft.batch = 1,
            Self::PreVote => settings.raft.pre_vote = true,
        }
    }
}

/// Bounds in the order in which they are raised, each by one.
type BoundSteps = &'static [Bound];

/// The rules whose absence the model can show, with the rungs that lead there from a new cluster.
const RULES: [(&str, BoundSteps, Option<Requirement>); 17] = [
    ("one-vote-per-term", &[], None),
    ("wins-election", &[], None),
    ("grants-vote", &[Commands, Terms], None),
    ("conflict-deleted", &[Terms], None),
    ("consistency-check", &[Terms, Commands], None),
    ("keeps-vote", &[], None),
    ("commits", &[], Some(Requirement::FiveServers)),
    ("pre-vote-is-no-vote", &[], Some(Requirement::PreVote)),
    ("entries-on-disk", &[Stalls], None),
    ("counts-itself", &[Stalls], None),
    ("vote-on-disk", &[Stalls, Crashes], None),
    ("has-entries", &[Commands], None),
    ("up-to-date-log", &[Commands, Terms, Terms], None),
    ("current-term-only", &[Terms, Terms, Terms], Some(Requirement::SingleEntries)),
    ("refusal-matches-nothing", &[Terms, Commands, Heartbeats], None),
    ("acknowledges", &[Terms, Commands, Heartbeats], None),
    ("learns-commit", &[Terms, Commands, Heartbeats], None),
];

/// The rungs after the first term, if all rules are on.
const DEFAULT_STEPS: BoundSteps =
    &[Crashes, Terms, Commands, Terms, Heartbeats, Duplicates, Stalls];

/// The faults that are each tried alone, the cheapest first.
const FAULTS: [Bound; 5] = [Crashes, Commands, Heartbeats, Duplicates, Stalls];

/// The limit of states in the first round, and its factor from one round to the next.
const FIRST_MAX_STATES: usize = 20_000;
const GROWTH: usize = 6;

/// Ever larger bounds, from `first` until no bound can be raised.
fn growing(first: Bounds, settings: &Settings) -> impl Iterator<Item = Bounds> {
    successors(Some(first), |bounds| {
        let next = raised(*bounds, settings);
        if next == *bounds { None } else { Some(next) }
    })
}

/// The bounds that a search has tried.
#[derive(Clone, Debug)]
pub(super) struct BoundSchedule {
    /// The bounds that were abandoned in this round.
    abandoned: Vec<Bounds>,
    /// The number of states above which a search abandons its bounds in this round.
    pub(super) max_states: usize,
}

impl BoundSchedule {
    pub(super) const fn new() -> Self {
        Self { abandoned: Vec::new(), max_states: FIRST_MAX_STATES }
    }

    /// Records that these bounds have too many states for this round.
    pub(super) fn abandon(&mut self, bounds: Bounds) {
        self.abandoned.push(bounds);
    }

    /// The next bounds, which none of `finished` includes; none if no bound can be raised.
    pub(super) fn next(&mut self, finished: &[Bounds], settings: &Settings) -> Option<Bounds> {
        let smallest = raised(Bounds::default(), settings);
        let single_faults = [smallest]
            .into_iter()
            .chain(FAULTS.map(|fault| smallest.with(fault, 1)))
            .filter(|bounds| self.may_fit(*bounds));

        // A short counterexample is found early even within bounds that are too large to finish.
        let rung_count: usize = disabled(settings).map(|steps| steps.len()).sum();
        let for_disabled_rules = growing(smallest, settings)
            .skip(1)
            .take(rung_count)
            .filter(|bounds| !self.abandoned.contains(bounds));
        let larger = growing(smallest, settings).take_while(|bounds| self.may_fit(*bounds));

        let next = single_faults
            .chain(for_disabled_rules)
            .chain(larger)
            .find(|bounds| !finished.iter().any(|done| done.includes(*bounds)));
        if next.is_some() || self.abandoned.is_empty() {
            return next;
        }

        // The next round tries the abandoned bounds again, with a higher limit.
        *self = Self { max_states: self.max_states.saturating_mul(GROWTH), ..Self::new() };
        self.next(finished, settings)
    }

    /// True if these bounds include none that were abandoned as too large.
    fn may_fit(&self, bounds: Bounds) -> bool {
        !self.abandoned.iter().any(|large| bounds.includes(*large))
    }
}

/// The rungs of each rule that is off.
fn disabled(settings: &Settings) -> impl Iterator<Item = BoundSteps> {
    let is_off = |id: &str| settings.raft.off.iter().any(|rule| rule.id() == id);
    RULES.iter().filter(move |(id, ..)| is_off(id)).map(|(_, steps, _)| *steps)
}

/// True if the model has the events that this rule decides.
pub(super) fn is_modelled(rule: Rule) -> bool {
    RULES.iter().any(|(id, ..)| *id == rule.id())
}

/// The setting that a disabled rule needs to do harm.
#[must_use]
pub fn requirement(rule: Rule) -> Option<Requirement> {
    RULES.iter().find(|(id, ..)| *id == rule.id())?.2
}

/// A new cluster in manual mode in which these disabled rules can do harm, with three servers if those are enough.
#[must_use]
pub fn small_cluster(off: RuleSet) -> Settings {
    let mut settings = Settings { servers: 3, manual: true, ..Settings::default() };
    settings.raft.off = off;
    for needed in off.iter().filter_map(requirement) {
        needed.meet(&mut settings);
    }
    settings
}

/// The bounds after these; the first ones after [`Bounds::default`].
fn raised(bounds: Bounds, settings: &Settings) -> Bounds {
    let bound = if bounds[Terms] == 0 { Terms } else { bound_to_raise(bounds, settings) };
    let count = bounds[bound].saturating_add(1);
    with_timeouts(bounds.with(bound, count), settings)
}

/// The next rung for a disabled rule, or else the next usual one. After all of them, the lowest bound is next.
fn bound_to_raise(bounds: Bounds, settings: &Settings) -> Bound {
    for steps in disabled(settings).chain([DEFAULT_STEPS]) {
        let mut needed = Bounds::default().with(Terms, 1);
        for &bound in steps {
            needed[bound] += 1;
            if bounds[bound] < needed[bound] {
                return bound;
            }
        }
    }

    DEFAULT_STEPS.iter().copied().min_by_key(|bound| bounds[*bound]).unwrap_or(Terms)
}

/// Allows a pre-vote or a quorum check for each term, and one for a second candidate. Without those settings, the
/// bound is 0 and does not apply.
pub(super) fn with_timeouts(bounds: Bounds, settings: &Settings) -> Bounds {
    let count = bounds[Timeouts].max(bounds[Terms].saturating_add(1));
    bounds.with(Timeouts, if repeats_timeouts(settings) { count } else { 0 })
}

/// True if a server can time out again and again in one term. Any other timeout that starts no term, such as the
/// one that aborts a leadership transfer, has an effect only once and needs no bound.
pub(super) const fn repeats_timeouts(settings: &Settings) -> bool {
    settings.raft.pre_vote || settings.raft.check_quorum
}
