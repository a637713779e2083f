//! Every client operation that promises linearizability, in clusters with all rules on.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use proptest::prelude::*;
use proptest::test_runner::TestRunner;
use raft::{Index, NodeId, RequestId};
use sim::{
    Action, CallerAction, ClientAction, ClientId, Duration, LinkAction, LinkSelector, ReadMethod,
    Run, Script, ServerAction, Target, Time, TimedAction,
};
use sim_search::history::{Answer, Effect, Operation, Verdict, check_all, check_key};
use std::cell::Cell;

const STEPS: usize = 200_000;

fn server() -> impl Strategy<Value = NodeId> {
    (1..=3_u8).prop_map(|number| NodeId::new(number).unwrap())
}

fn request() -> impl Strategy<Value = ClientAction> {
    let target = prop_oneof![3 => Just(Target::Leader), 1 => server().prop_map(Target::Server)];
    ("[xy]", "[12]", "[12]", target).prop_flat_map(|(key, value, other, to)| {
        prop::sample::select(vec![
            ClientAction::Put(key.clone(), value.clone(), to),
            ClientAction::Append(key.clone(), value.clone(), to),
            ClientAction::CompareAndSet(key.clone(), other, value.clone(), to),
            ClientAction::Get(key.clone(), to),
            ClientAction::Delete(key.clone(), to),
            ClientAction::Read(key.clone(), ReadMethod::ReadIndex, to),
            ClientAction::Read(key, ReadMethod::Lease, to),
            ClientAction::Push(value, to),
            ClientAction::Query(Index(1), Index(3), to),
        ])
    })
}

fn action() -> impl Strategy<Value = Action> {
    prop_oneof![
        8 => request().prop_map(Action::from),
        4 => request().prop_map(|it| CallerAction::AsClient(ClientId::new(2).unwrap(), it).into()),
        2 => (1..10_u64).prop_map(|id| CallerAction::Retry(RequestId(id), Target::Leader).into()),
        1 => server().prop_map(|id| ServerAction::Crash(id).into()),
        2 => server().prop_map(|id| ServerAction::Restart(id).into()),
        1 => server().prop_map(|id| LinkAction::Cut(LinkSelector::around(id)).into()),
        2 => Just(LinkAction::Heal().into()),
    ]
}

#[test]
fn every_history_of_a_correct_cluster_is_linearizable() {
    let actions = prop::collection::vec((0..120_u64, action()), 1..30);
    let acknowledged = Cell::new(0);
    let cases = (any::<u64>(), 0..3_u32, 0..3_u32, actions);
    let result = TestRunner::deterministic().run(&cases, |(seed, sessions, retries, actions)| {
        let mut script = Script { seed, ..Script::default() };
        let settings = &mut script.settings;
        (settings.servers, settings.raft.lease_reads, settings.raft.stickiness) = (3, true, true);
        (settings.clients.sessions, settings.clients.retries) = (sessions, retries);
        settings.clients.timeout = Duration::ms(150);
        let mut at = Time::ms(300);
        for (gap, action) in actions {
            at = at + Duration::ms(gap);
            script.actions.push(TimedAction { at, events_before: 0, action });
        }
        let mut run = Run::new(&script);
        while run.step(&script, at + Duration::ms(500)).is_some() {}
        acknowledged.set(acknowledged.get() + run.world().commands_acknowledged());
        prop_assert_eq!(check_all(run.world(), STEPS), Verdict::Linearizable);
        Ok(())
    });
    result.unwrap();
    assert!(500 < acknowledged.get(), "{acknowledged:?}");
}

#[test]
fn an_append_returns_the_value_after_it() {
    let append = |request: u64, seen: &str| Operation {
        request,
        begin: Time(10 * request),
        end: Some(Time(10 * request + 5)),
        effect: Effect::Append("a".into()),
        answer: Some(Answer::Value(Some(seen.into()))),
        index: None,
    };
    assert_eq!(check_key(&[append(1, "a"), append(2, "aa")], STEPS), Verdict::Linearizable);
    for wrong in ["a", "aaa"] {
        assert_eq!(check_key(&[append(1, "a"), append(2, wrong)], STEPS), Verdict::Impossible(2));
    }
}

/// With no steps to search, only the order of the log can explain a history.
#[test]
fn reads_that_overlap_writes_need_no_search() {
    for by in [ReadMethod::ReadIndex, ReadMethod::Lease] {
        for (seed, values) in [(1, 400), (2, 2), (3, 7)] {
            let mut script = Script { seed, ..Script::default() };
            script.settings.raft.lease_reads = true;
            script.settings.raft.stickiness = true;
            for round in 0..400 {
                let at = Time::ms(1_000 + 5 * round);
                let put =
                    ClientAction::Put("x".into(), (round % values).to_string(), Target::Leader);
                let read = ClientAction::Read("x".into(), by, Target::Leader);
                script.actions.push(TimedAction { at, events_before: 0, action: put.into() });
                script.actions.push(TimedAction {
                    at: at + Duration::ms(2),
                    events_before: 0,
                    action: read.into(),
                });
            }

            let mut run = Run::new(&script);
            while run.step(&script, Time::ms(4_000)).is_some() {}
            assert_eq!(run.world().commands_acknowledged(), 400);
            assert_eq!(check_all(run.world(), 0), Verdict::Linearizable, "{by:?} {seed}");
        }
    }
}
