//! Acts of a scenario that did nothing, with the reason and what helps.

use crate::language::Language;
use crate::model::moment::Moment;
use crate::model::scenario::Scenario;
use crate::play::Play;
use crate::syntax::limits::MAX_RECORDS;
use crate::syntax::verb::written;
use crate::{say, why_not};
use alloc::string::String;
use alloc::vec::Vec;
use raft::Rule;
use sim::{Act, Action, MemberAct, World};

/// An act without effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Idle {
    /// The moment.
    pub moment: Moment,
    /// The act, as a scenario writes it.
    pub act: String,
    /// The reason, without a full stop.
    pub why: String,
}

/// The acts of a scenario that did nothing, in their order.
#[must_use]
pub fn idle(scenario: &Scenario, language: Language) -> Vec<Idle> {
    let mut play = Play::new(&scenario.script, MAX_RECORDS);
    let mut idle = Vec::new();
    while let Some(record) = play.step(scenario.end) {
        let Action::Act(act) = &record.action else { continue };
        let (moment, act) = (Moment::new(record.time), act.clone());
        let why = match &record.refused {
            Some(refusal) => Some(why_not(refusal, language)),
            None => stays_silent(&act, play.world(), language),
        };
        idle.extend(why.map(|why| Idle { moment, act: written(&act), why }));
    }
    idle
}

/// The reason why an act will come to nothing, though it was done: a server with a new disk has lost its
/// promises, and stays silent under its old name.
#[must_use]
pub fn stays_silent(act: &Act, world: &World, language: Language) -> Option<String> {
    let (Act::Member(MemberAct::Add(id)) | Act::Member(MemberAct::AddLearner(id))) = act else {
        return None;
    };
    let is_replaced = world.server(*id)?.disk().durable().replaced;
    let is_silent = is_replaced && !world.settings().raft.off.contains(Rule::LostItsIdentity);
    let next = world.next_server().filter(|_| is_silent)?;
    Some(say!(language, "stays-silent", server = id, next = next))
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn acts_that_do_nothing_are_named_with_the_reason_and_what_helps() {
        let text = "raft-scenario 1\nservers 3\nseed 7\nat 500ms wipe S1\nat 600ms restart S2\n\
            at 700ms crash S3\nat 750ms wipe S3\nat 800ms restart S3\nat 1s remove S3\nat 1.5s add S3\n";
        let scenario = crate::parse(text).expect("a scenario");
        let idle = idle(&scenario, Language::ENGLISH);
        let acts: Vec<&str> = idle.iter().map(|idle| idle.act.as_str()).collect();
        assert_eq!(acts, vec!["wipe S1", "restart S2", "add S3"]);
        assert!(idle.iter().all(|idle| !idle.why.is_empty()));
        assert!(idle[2].why.contains("add S4"), "{}", idle[2].why);
    }
}
