//! Actions of a scenario that did nothing, with the reason and what helps.

use super::warnings::warnings;
use crate::language::Language;
use crate::model::moment::Moment;
use crate::model::scenario::Scenario;
use crate::syntax::verb::written;
use alloc::string::String;
use alloc::vec::Vec;

/// An action without effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Idle {
    /// The moment.
    pub moment: Moment,
    /// The action, as a scenario writes it.
    pub act: String,
    /// The reason, without a full stop.
    pub why: String,
}

/// The actions of a scenario that did nothing, in their order.
#[must_use]
pub fn idle(scenario: &Scenario, language: Language) -> Vec<Idle> {
    let idle = warnings(scenario, language).into_iter().filter(|it| it.is_idle);
    let moment = |position: usize| Moment::new(scenario.script.acts[position].at);
    idle.map(|it| Idle { moment: moment(it.position), act: written(&it.act), why: it.why })
        .collect()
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
