//! The part that each action of a found run has in its failure: the first event leading to it that does
//! not happen without the action.

use crate::judge::{MAX_RECORDS, MAX_WAITING};
use crate::shrink::influence::Influence;
use crate::shrink::without;
use alloc::vec::Vec;
use raft::{Fired, NodeId, NodeSet};
use sim::{Property, Record, Run, Script, Time, Timeline};

/// The part of an action in a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Without the action a server does not decide so, which leads to the failure.
    LeadsTo {
        /// The time.
        at: Time,
        /// The server.
        server: NodeId,
        /// The rules that decide in that record with the action only.
        rules: Vec<Fired>,
        /// True if a server acted and this came of it; false if something could no longer happen.
        directly: bool,
    },
    /// Without the action the same happens before, and it does not fail there.
    Decides,
    /// The run fails without it in the same way, or was too long to be tried.
    Nothing,
}

/// The most records that are played to judge the actions of a run. The last actions come first.
const MAX_PLAYED: u64 = 600_000;

/// The part of each action in the failure of this run at that time. None as its property means that the
/// servers never agree.
#[must_use]
pub fn effects(script: &Script, property: Option<Property>, at: Time) -> Vec<Effect> {
    let whole = Played::of(script, at);
    let influence = Influence::of(script, at);
    let way = property.and_then(|property| path_to(script, property, at));
    let mut played = 0;
    let mut effect = |act: usize| {
        if MAX_PLAYED < played {
            return Effect::Nothing;
        }
        let other = Played::of(&without(script, act, act + 1), at);
        played += other.records;
        let begin = script.acts.get(act).map_or(Time::ZERO, |timed| timed.at);
        let is_new = |made: &&Decision| begin <= made.at && !other.makes(made);
        let follows = |made: &&Decision| influence.may_cause(act, made.record);
        let missing = match &way {
            Some(way) => way.iter().filter(is_new).find(follows),
            None => whole.first_not_in(&other, follows),
        };
        match missing {
            Some(first) => {
                let beside = |made: &&Decision| made.record == first.record && is_new(made);
                let mut rules: Vec<Fired> =
                    whole.made.iter().filter(beside).map(|made| made.fired).collect();
                if rules.is_empty() {
                    rules.push(first.fired);
                }
                let directly = influence.is_decision(act);
                Effect::LeadsTo { at: first.at, server: first.server, rules, directly }
            }
            None if property.is_none_or(|it| other.broken.contains(&it)) => Effect::Nothing,
            None => Effect::Decides,
        }
    };
    let mut effects: Vec<Effect> = (0..script.acts.len()).rev().map(&mut effect).collect();
    effects.reverse();
    effects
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
    /// None for what says no more than the action: what a server does in its very record, and that a
    /// candidate votes for itself.
    fn of(record: &Record, server: Option<NodeId>, fired: Option<Fired>) -> Option<Self> {
        let says_more = |(_, fired): &(NodeId, Fired)| {
            record.act().is_none() && !matches!(fired, Fired::VotesForItself { .. })
        };
        let (server, fired) = server.zip(fired).filter(says_more)?;
        Some(Self { record: record.number, at: record.time, server, fired })
    }
}

/// The decisions that explain why this property broke.
fn path_to(script: &Script, property: Property, at: Time) -> Option<Vec<Decision>> {
    let mut timeline = Timeline::new(script.clone());
    timeline.seek(at);
    let mut broken = timeline.world().broken().iter();
    let (record, violation) = broken.find(|(_, violation)| violation.property == property)?;
    let steps = timeline.account_of(*record, *violation)?.steps;
    let decisions = steps.iter().filter_map(|it| Decision::of(&it.record, it.server, it.told));
    Some(decisions.collect())
}

/// All that the servers decided in a run.
struct Played {
    records: u64,
    made: Vec<Decision>,
    broken: Vec<Property>,
}

impl Played {
    fn of(script: &Script, until: Time) -> Self {
        let mut run = Run::new(script);
        let mut made = Vec::new();
        for _ in 0..MAX_RECORDS + MAX_WAITING {
            let Some(record) = run.step(script, until) else { break };
            if record.is_notable() {
                let rules = record.followed.rules.iter();
                let server = record.followed.server;
                made.extend(rules.filter_map(|it| Decision::of(record, server, Some(*it))));
            }
        }
        let broken = run.world().broken().iter().map(|(_, violation)| violation.property);
        Self { records: run.world().record().number, broken: broken.collect(), made }
    }

    /// True if the same server decides the same, at any time.
    fn makes(&self, decision: &Decision) -> bool {
        self.made.iter().any(|it| it.server == decision.server && it.fired == decision.fired)
    }

    /// The first decision at which a server leaves the course that it takes in the other run.
    fn first_not_in(
        &self,
        other: &Self,
        follows: impl Fn(&&Decision) -> bool,
    ) -> Option<&Decision> {
        let parts = NodeSet::first(NodeId::MAX).iter().filter_map(|server| {
            let is_its = |it: &&Decision| it.server == server;
            let mut there = other.made.iter().filter(is_its).map(|it| it.fired);
            self.made.iter().filter(is_its).find(|here| there.next() != Some(here.fired))
        });
        parts.filter(follows).min_by_key(|decision| decision.at)
    }
}
