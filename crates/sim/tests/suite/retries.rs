//! The attempts at a write, against the clients' replies and the state machines.

use crate::common::Dice;
use raft::NodeId;
use sim::story::{Step, WriteState};
use sim::{
    Action, ClientAction, ClientOperation, ClockAction, Command, DiskAction, DiskState, Duration,
    LinkAction, MemberAction, Outcome, RequestStatus, Script, ServerAction, Settings, Target,
    Timeline,
};

/// A run in which each write appends one letter to a key of its own, among faults under which Raft is safe.
fn random_run(seed: u64) -> Timeline {
    let dice = &mut Dice::new(seed);
    let mut settings = Settings { servers: dice.one_of(&[3, 5]), ..Settings::default() };
    settings.clients.timeout = Duration::ms(dice.one_of(&[25, 100, 300]));
    settings.clients.retries = 4;
    settings.clients.sessions = dice.one_of(&[0, 5]);
    settings.link.loss_ppm = dice.one_of(&[0, 100_000]);
    settings.raft.paxos = seed % 8 == 1;
    settings.raft.check_quorum = seed % 3 == 1;

    let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
    let servers: Vec<NodeId> = timeline.world().all_servers().iter().collect();
    for count in 0..80 {
        timeline.seek(timeline.now() + Duration::ms(dice.one_of(&[1, 15, 25, 200])));
        let any = dice.one_of(&servers);
        let leader = timeline.world().leader().unwrap_or(any);
        let write = Command::Append { key: format!("k{count}"), value: "a".into() };
        let action: Action =
            match dice.one_of(&[0, 1, 2, 3, 3, 4, 4, 4, 5, 5, 6, 7, 7, 8, 8, 8, 8, 8, 8]) {
                0 => ServerAction::Crash(leader).into(),
                1 => ServerAction::Pause(leader).into(),
                2 => LinkAction::Partition(vec![[leader].into_iter().collect()]).into(),
                3 => LinkAction::Heal().into(),
                4 => ServerAction::Restart(any).into(),
                5 => ServerAction::Resume(any).into(),
                6 => ServerAction::Compact(any).into(),
                7 => rare_fault(leader, any, dice),
                _ => ClientAction::from_operation(Target::Leader, write).into(),
            };
        timeline.act(action).ok();
    }

    timeline.act(LinkAction::Heal()).ok();
    for id in servers {
        timeline.act(ServerAction::Restart(id)).ok();
        timeline.act(ServerAction::Resume(id)).ok();
        timeline.act(DiskAction::SetState(id, DiskState::Healthy)).ok();
    }
    timeline.seek(timeline.now() + Duration::ms(3_000));
    timeline
}

fn rare_fault(leader: NodeId, any: NodeId, dice: &mut Dice) -> Action {
    match dice.below(10) {
        0 => DiskAction::SetState(any, dice.one_of(&DiskState::ALL)).into(),
        1 => ClockAction::Jump(any, Duration::ms(200)).into(),
        2 => ClockAction::JumpBack(any, Duration::ms(200)).into(),
        3 => MemberAction::Remove(any).into(),
        4 | 5 => MemberAction::Add(any).into(),
        6 => ServerAction::Transfer(any).into(),
        7 => ServerAction::CrashTorn(leader).into(),
        _ => DiskAction::SetState(any, DiskState::Healthy).into(),
    }
}

#[test]
#[ignore = "slow"]
fn a_write_has_as_many_effects_as_the_state_machine_shows() {
    let [mut lost, mut saved_by_retry, mut repeated, mut skipped] = [0; 4];
    for seed in 0..test_scale::count(600).max(150) {
        let timeline = random_run(seed);
        let world = timeline.world();
        let story = timeline.branch().history().story(timeline.record());
        let furthest = world.servers().iter().max_by_key(|it| it.node().last_applied()).unwrap();
        let store = furthest.running().unwrap().store();

        for request in world.completed_from(0) {
            let ClientOperation::Command(command @ Command::Append { key, .. }) =
                &request.operation
            else {
                continue;
            };
            let letters =
                store.iter().find(|(it, _)| it == key).map_or(0, |(_, value)| value.len());
            let attempts = story.attempts(request.id);
            assert_eq!(attempts.applied_commits().count(), letters, "seed {seed}: {key}");

            let has_reply = world.completed_from(0).filter(|it| it.operation == request.operation).any(|it| {
                matches!(&it.status, RequestStatus::Completed { outcome: Outcome::Acknowledged { response, .. }, .. }
                    if !response.is_failure())
            });
            assert_eq!(attempts.acknowledged.is_some(), has_reply, "seed {seed}: {key}");

            let has_row = (0..).map_while(|position| story.event(position)).any(|event| {
                matches!(event.step(), Some(Step::AppliedAgain(it)) if it.content.command().as_ref() == Some(command))
            });
            assert_eq!(has_row, letters > 1, "seed {seed}: {key}");

            let is_lost =
                attempts.decisive().is_some_and(|it| matches!(it.state(), WriteState::Lost(_)));
            assert!(!is_lost || letters == 0, "seed {seed}: {key}");
            lost += usize::from(is_lost);
            saved_by_retry +=
                usize::from(letters > 0 && attempts.entries.iter().any(|it| it.lost.is_some()));
            repeated += usize::from(letters > 1);
            skipped += usize::from(attempts.entries.iter().any(|it| it.is_skipped));
        }
    }
    let counts = [lost, saved_by_retry, repeated, skipped];
    assert!(counts.iter().all(|count| *count > 20), "{counts:?}");
}
