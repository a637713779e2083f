//! Of a property that was violated it can be told how that came about, by records that the run has.

use crate::common::{does, on};
use raft::{NodeId, Rule};
use sim::{
    Action, CausalChain, ClientAction, Command, Duration, DurationRange, LinkAction, LinkSelector,
    Property, Script, ServerAction, Settings, Step, Target, Time, Timeline,
};

/// The server, what was done to it or else the most telling of its rules, and which rule was missed.
fn told(chain: &CausalChain) -> Vec<String> {
    let step = |step: &Step| {
        let server = step.server.map_or("-".to_owned(), |server| server.to_string());
        let rule = step.record.consequences.rules.iter().map(|fired| fired.rule().id());
        let telling = ["wins-election", "commits", "grants-vote", "appends-entries"];
        let rules: Vec<&str> = rule.collect();
        let text = telling.iter().find(|id| rules.contains(id)).or(rules.first());
        let action = step
            .record
            .action()
            .or(step.record.injected_fault.as_ref())
            .filter(|_| step.is_fault());
        let verb = action.and_then(Action::verb_and_operands).map(|(verb, _)| verb.name);
        let what = verb.or(text.copied()).unwrap_or_default();
        let off = step
            .skipped_rule
            .as_ref()
            .map_or(String::new(), |it| format!(" without {}", it.rule.id()));
        format!("{server} {what}{off}")
    };
    chain.steps.iter().map(step).collect()
}

fn causal_chain_of(timeline: &Timeline, property: Property) -> CausalChain {
    let violations = timeline.world().violations();
    let (record, _) = violations.iter().find(|(_, it)| it.property == property).expect("it broke");
    timeline.causal_chain(*record).expect("it is known how")
}

/// The followers say that they have what their slow disks do not have yet, and one of them crashes.
fn lost() -> Timeline {
    let disk_sync = DurationRange::ms(60, 90);
    let mut settings = Settings { servers: 3, disk_sync, ..Settings::default() };
    settings.raft.off = [Rule::EntriesOnDisk].into_iter().collect();
    let mut timeline = Timeline::new(Script { settings, seed: 7, actions: vec![] });
    timeline.seek(Time::ms(1_500));
    let servers = timeline.world().settings().all_servers();
    let mut ids = servers.iter();
    let [leader, forgets, other] = [(); 3].map(|()| ids.next().expect("there are three"));
    assert_eq!(timeline.world().leader(), Some(leader));
    does(&mut timeline, LinkAction::Cut(LinkSelector::between(leader, other)));
    let command = Command::Put { key: "x".into(), value: "7".into() };
    does(&mut timeline, ClientAction::from_operation(Target::Leader, command));
    on(&mut timeline, 40);
    does(&mut timeline, ServerAction::Crash(forgets));
    on(&mut timeline, 60);
    does(&mut timeline, LinkAction::Cut(LinkSelector::between(leader, forgets)));
    does(&mut timeline, ServerAction::Restart(forgets));
    on(&mut timeline, 3_000);
    timeline
}

#[test]
fn that_a_leader_lacks_what_was_committed_is_reported_by_entry_acknowledgement_faults_and_votes() {
    let chain = causal_chain_of(&lost(), Property::LeaderCompleteness);
    let steps = [
        "S1 wins-election",
        "- cut",
        "S1 appends-command",
        "S2 appends-entries without entries-on-disk",
        "S2 crash",
        "S1 commits",
        "- cut",
        "S2 restart",
        "S3 votes-for-itself",
        "S2 grants-vote",
        "S3 wins-election",
    ];
    assert_eq!(told(&chain), steps);
    assert_eq!(chain.steps.last().map(|step| step.record.number), Some(chain.record));
}

#[test]
fn that_a_committed_entry_is_on_too_few_disks_is_reported_from_its_making_on() {
    let timeline = lost();
    let (record, _) = timeline.world().violations()[1];
    let chain = timeline.causal_chain(record).expect("it is known how");
    assert_eq!(chain.violation.property, Property::CommitDurability);
    let steps = [
        "S1 appends-command",
        "S2 appends-entries without entries-on-disk",
        "S2 crash",
        "S1 commits",
    ];
    assert_eq!(told(&chain), steps);
}

/// A voter's disk does not have its vote yet when it crashes, so it votes a second time.
#[test]
fn that_a_term_has_two_leaders_is_reported_by_who_voted_for_whom() {
    let disk_sync = DurationRange::ms(30, 30);
    let mut settings = Settings { servers: 3, disk_sync, ..Settings::default() };
    settings.raft.off = [Rule::VoteOnDisk].into_iter().collect();
    let mut timeline = Timeline::new(Script { settings, seed: 3, actions: vec![] });
    let servers = timeline.world().settings().all_servers();
    let mut ids = servers.iter();
    let [one, voter, other] = [(); 3].map(|()| ids.next().expect("there are three"));
    does(&mut timeline, LinkAction::Cut(LinkSelector::between(one, other)));
    does(&mut timeline, ServerAction::ElectionTimeout(one));
    on(&mut timeline, 15);
    does(&mut timeline, ServerAction::ElectionTimeout(other));
    on(&mut timeline, 35);
    does(&mut timeline, ServerAction::Crash(voter));
    does(&mut timeline, ServerAction::Restart(voter));
    on(&mut timeline, 100);
    let vote = causal_chain_of(&timeline, Property::OneVotePerTerm);
    let steps = ["S2 grants-vote without vote-on-disk", "S2 crash", "S2 restart", "S2 grants-vote"];
    assert_eq!(told(&vote), steps);
    let chain = causal_chain_of(&timeline, Property::ElectionSafety);
    let steps = [
        "S1 votes-for-itself",
        "S3 votes-for-itself",
        "S2 grants-vote without vote-on-disk",
        "S2 crash",
        "S2 restart",
        "S1 wins-election",
        "S2 grants-vote",
        "S3 wins-election",
    ];
    assert_eq!(told(&chain), steps);
}

/// The report says that a follower received the entry, and omits its acknowledgement and that it
/// later learned of the commit.
#[test]
fn of_servers_that_a_property_does_not_name_what_they_acknowledged_and_committed_is_reported() {
    let settings = Settings { servers: 3, ..Settings::default() };
    let mut timeline = Timeline::new(Script { settings, seed: 7, actions: vec![] });
    timeline.seek(Time::ms(600));
    let command = Command::Put { key: "x".into(), value: "7".into() };
    does(&mut timeline, ClientAction::from_operation(Target::Leader, command));
    on(&mut timeline, 200);
    for id in timeline.world().settings().all_servers().iter().skip(1) {
        does(&mut timeline, ServerAction::Crash(id));
        does(&mut timeline, ServerAction::Wipe(id));
    }
    let chain = causal_chain_of(&timeline, Property::CommitDurability);
    let steps = [
        "S1 appends-command",
        "S3 acknowledges",
        "S2 appends-entries",
        "S2 acknowledges",
        "S1 commits",
        "S2 learns-commit",
        "S2 crash",
        "S2 wipe",
        "S3 crash",
        "S3 wipe",
    ];
    assert_eq!(chain.violation.server.number(), 2);
    assert_eq!(told(&chain), steps);
    let concerned: Vec<u8> = chain.involved_servers().iter().map(NodeId::number).collect();
    assert_eq!(concerned, [1, 2, 3], "all that said they have it");
}

/// A read is not current because the user else committed.
#[test]
fn of_a_stale_read_the_commit_elsewhere_is_reported() {
    let mut settings = Settings { servers: 3, ..Settings::default() };
    settings.raft.off = [Rule::ConfirmsLeadership].into_iter().collect();
    let mut timeline = Timeline::new(Script { settings, seed: 7, actions: vec![] });
    timeline.seek(Time::ms(1_000));
    let old = timeline.world().leader().expect("somebody leads");
    does(&mut timeline, LinkAction::Cut(LinkSelector::around(old)));
    on(&mut timeline, 1_500);
    let command = Command::Put { key: "x".into(), value: "7".into() };
    does(&mut timeline, ClientAction::from_operation(Target::Leader, command));
    on(&mut timeline, 300);
    let by = sim::ReadMethod::ReadIndex;
    does(&mut timeline, ClientAction::Read("x".into(), by, Target::Server(old)));
    on(&mut timeline, 200);
    let Some((record, violation)) = timeline.world().violations().first().copied() else {
        panic!("it answered")
    };
    assert_eq!(violation.property, Property::LinearizableReads);
    let chain = timeline.causal_chain(record).expect("it is known how");
    let commits = told(&chain).iter().position(|step| step.ends_with(" commits"));
    let commits = &chain.steps[commits.expect("somebody committed it")];
    assert_ne!(commits.server, Some(old));
    assert!(chain.involved_servers().contains(old) && 2 <= chain.involved_servers().len());
}

/// The moment may be later, and the run longer than what is looked at.
#[test]
fn a_causal_chain_is_the_same_whenever_it_is_asked_for() {
    let mut timeline = lost();
    let chain = causal_chain_of(&timeline, Property::LeaderCompleteness);
    on(&mut timeline, 60_000);
    assert_eq!(causal_chain_of(&timeline, Property::LeaderCompleteness), chain);
    assert_eq!(timeline.causal_chain(chain.record + 1), None);
    timeline.seek_record(chain.record - 1);
    assert_eq!(timeline.causal_chain(chain.record), None, "it has not broken yet");
}

/// Steps ascend, none is told twice, and there are not more than can be read.
#[test]
#[ignore = "slow"]
fn every_violation_has_a_readable_causal_chain() {
    let off: Vec<Rule> = Rule::ALL.iter().copied().filter(|rule| rule.can_be_off()).collect();
    let mut accounts = 0;
    for (seed, rule) in (0..).zip(off.iter().cycle().take(400)) {
        let disk_sync = DurationRange::ms(1, 60);
        let mut settings = Settings { servers: 3, disk_sync, ..Settings::default() };
        settings.raft.off = [*rule].into_iter().collect();
        let mut timeline = Timeline::new(Script { settings, seed, actions: vec![] });
        does(
            &mut timeline,
            sim::RandomFaultsAction::Start(Duration::ms(80), sim::FaultKinds::DEFAULT),
        );
        for value in 0..40 {
            let command = Command::Put { key: "x".into(), value: value.to_string() };
            if timeline.world().leader().is_some() {
                does(&mut timeline, ClientAction::from_operation(Target::Leader, command));
            }
            on(&mut timeline, 100);
        }
        let known: Vec<NodeId> = timeline.world().settings().all_servers().iter().collect();
        for (record, violation) in timeline.world().violations() {
            let chain = timeline.causal_chain(*record).expect("it broke there");
            let numbers: Vec<u64> = chain.steps.iter().map(|it| it.record.number).collect();
            assert!(numbers.is_sorted_by(|one, next| one < next), "{numbers:?}");
            assert!(numbers.len() <= CausalChain::MAX_STEPS);
            assert_eq!(numbers.last(), Some(record));
            assert!(chain.steps.iter().all(|it| it.server.is_none_or(|id| known.contains(&id))));
            assert!(known.contains(&violation.server));
            accounts += 1;
        }
    }
    assert!(100 < accounts, "only {accounts} broke");
}
