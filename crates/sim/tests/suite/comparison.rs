//! Two runs with one difference, at one moment.

use raft::{NodeId, Rule};
use sim::{
    Action, ActionError, ClientAction, DivergenceSearch, LinkAction, LinkSelector, Refusal, Run,
    Script, ServerAction, Setting, SettingValue, Target, Time, TimedAction, Timeline,
};

fn setting(name: &str) -> &'static Setting {
    Setting::ALL.iter().find(|setting| setting.name == name).expect("it is there")
}

fn id(number: u8) -> NodeId {
    NodeId::new(number).expect("a server")
}

/// S5 is cut off from 600 ms to 1 s.
fn script() -> Script {
    let links = |from: u8, to: u8| {
        [LinkSelector::one(id(from), id(to)), LinkSelector::one(id(to), id(from))]
    };
    let all = || (1..5).flat_map(move |other| links(5, other));
    let at = |ms: u64, action: Action| TimedAction { at: Time::ms(ms), events_before: 0, action };
    let mut actions: Vec<TimedAction> =
        all().map(|links| at(600, LinkAction::Cut(links).into())).collect();
    actions.extend(all().map(|links| at(1_000, LinkAction::Restore(links).into())));
    Script { seed: 7, actions, ..Script::default() }
}

/// The run of the current branch, played from its beginning to now.
fn assert_is_its_script(timeline: &Timeline) {
    let mut run = Run::new(timeline.branch().script());
    while run.step(timeline.branch().script(), timeline.now()).is_some() {}
    assert_eq!(run.world().digest(), timeline.world().digest());
}

#[test]
fn the_first_difference_is_what_a_server_decided_and_both_runs_go_on() {
    let mut timeline = Timeline::new(script());
    timeline.seek(Time::ms(300));
    timeline.compare(&[(setting("raft pre-vote"), SettingValue::Switch(true))], false).unwrap();
    let (other, _) = timeline.compared().unwrap();
    let mut parting = DivergenceSearch::new(&timeline, [timeline.current(), other]).unwrap();
    for ms in 301..1_500 {
        timeline.seek(Time::ms(ms));
        assert!(timeline.advance_compared(usize::MAX));
        parting.advance(&timeline, timeline.now(), usize::MAX);
    }
    let found = parting.found().expect("they differ");
    let [here, there] =
        found.records.each_ref().map(|record| record.clone().expect("both decided"));
    assert_eq!((found.server, here.time, there.time), (id(5), found.at, found.at));
    let is = |rule: Rule| move |fired: &raft::Fired| fired.rule() == rule;
    assert!(here.consequences.rules.iter().any(is(Rule::ElectionTimeout)), "{here:?}");
    assert!(there.consequences.rules.iter().any(is(Rule::RequestsPreVotes)), "{there:?}");

    assert_is_its_script(&timeline);
    timeline.swap_compared();
    assert!(timeline.world().settings().raft.pre_vote);
    // Actions that were to come when the setting changed have come here too.
    assert_eq!(timeline.branch().script().actions.len(), script().actions.len() + 1);
    assert_is_its_script(&timeline);
    timeline.seek(Time::ms(100));
    assert!(timeline.advance_compared(usize::MAX));
    assert_eq!(timeline.compared().unwrap().1.now(), Time::ms(100));
    assert_is_its_script(&timeline);
}

#[test]
fn a_slower_network_alone_is_no_difference_until_a_server_decides_otherwise() {
    let mut timeline = Timeline::new(Script { seed: 7, ..Script::default() });
    let slowdown = SettingValue::Range(sim::DurationRange::ms(12, 22));
    timeline.compare(&[(setting("network latency"), slowdown)], true).unwrap();
    timeline.seek(Time::ms(1_000));
    timeline.advance_compared(usize::MAX);
    let (other, world) = timeline.compared().unwrap();
    assert_ne!(world.digest(), timeline.world().digest());
    let mut parting = DivergenceSearch::new(&timeline, [timeline.current(), other]).unwrap();
    parting.advance(&timeline, Time::ms(1_000), usize::MAX);
    assert_eq!(parting.found(), None);
}

#[test]
fn an_action_is_done_in_both_and_left_out_where_it_is_impossible() {
    let mut timeline = Timeline::new(Script { seed: 7, ..Script::default() });
    timeline.compare(&[(setting("servers"), SettingValue::Number(3))], true).unwrap();
    timeline.seek(Time::ms(500));
    timeline.advance_compared(usize::MAX);
    let crash = ServerAction::Crash(id(5));
    timeline.act(crash.clone()).unwrap();
    timeline.repeat_in_compared().unwrap();
    let put = ClientAction::Put("x".into(), "1".into(), Target::Leader);
    timeline.act(put).unwrap();
    timeline.repeat_in_compared().unwrap();
    timeline.seek(Time::ms(800));
    timeline.advance_compared(usize::MAX);
    assert!(timeline.branch().history().skipped_actions().is_empty());
    timeline.swap_compared();
    let left_out = timeline.branch().history().skipped_actions();
    assert_eq!(left_out.len(), 1, "{left_out:?}");
    assert_eq!((&left_out[0].action, left_out[0].time), (&crash.into(), Time::ms(500)));
    assert_eq!(timeline.world().commands_acknowledged(), 1);
    assert_is_its_script(&timeline);
}

#[test]
fn what_takes_a_new_run_is_compared_from_the_beginning_only() {
    let mut timeline = Timeline::new(script());
    timeline.seek(Time::ms(300));
    let servers = setting("servers");
    assert_eq!(
        timeline.compare(&[(servers, SettingValue::Number(3))], false),
        Err(ActionError::Refused(Refusal::OnlyForANewRun(servers)))
    );
    assert!(timeline.compared().is_none());
    timeline.compare(&[(servers, SettingValue::Number(3))], true).unwrap();
    assert_eq!(timeline.compared().unwrap().1.servers().len(), 3);
    assert_eq!(timeline.branches().len(), 2);
    timeline.end_comparison();
    assert_eq!((timeline.branches().len(), timeline.compared().is_none()), (2, true));
}

/// The same actions in both, from a moment between two events too, so that a link brings both back.
#[test]
fn an_action_between_two_events_happens_between_them_in_both_runs() {
    let pre_vote = [(setting("raft pre-vote"), SettingValue::Switch(true))];
    // Everything happens on whole milliseconds, so much of it at once.
    let even = |name, ms| (setting(name), SettingValue::Range(sim::DurationRange::ms(ms, ms)));
    let mut script = Script { seed: 7, ..Script::default() };
    for (setting, value) in [even("network latency", 5), even("disk sync", 1)] {
        setting.set(&mut script.settings, value);
    }
    for steps in 0..40 {
        let mut timeline = Timeline::new(script.clone());
        timeline.seek(Time::ms(300));
        timeline.compare(&pre_vote, false).unwrap();
        (0..steps).for_each(|_| _ = timeline.step_forward());
        timeline.advance_compared(usize::MAX);
        for action in
            [ServerAction::Crash(id(2)), ServerAction::Crash(id(3)), ServerAction::Restart(id(2))]
        {
            timeline.act(action).unwrap();
            timeline.repeat_in_compared().unwrap();
        }
        assert_eq!(timeline.branches().len(), 2);
        let there = |timeline: &mut Timeline| {
            timeline.seek(Time::ms(900));
            timeline.advance_compared(usize::MAX);
            timeline.compared().unwrap().1.digest()
        };
        let mut again = Timeline::new(timeline.branch().script().clone());
        again.seek(Time::ms(300));
        again.compare(&pre_vote, false).unwrap();
        assert_eq!(there(&mut timeline), there(&mut again), "after {steps} steps");
        timeline.swap_compared();
        assert_is_its_script(&timeline);
    }
}
