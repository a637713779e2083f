//! Histories of clients, judged by a search and by trying every order.

use raft::{NodeId, NodeSet, Rule, RuleSet};
use sim::{
    Action, ClientAction, LinkAction, ReadMethod, RequestStatus, Run, Script, Settings, Target,
    Time, TimedAction,
};
use sim_search::history::{
    Answer, Effect, Operation, Verdict, check_all, check_key, contradiction,
};

const STEPS: usize = 100_000;

fn operation(request: u64, begin: u64, end: u64, effect: Effect, seen: Option<&str>) -> Operation {
    let answer = (effect == Effect::Read).then(|| Answer::Value(seen.map(str::to_owned)));
    let (begin, end) = (Time(begin), Some(Time(end)));
    Operation { request, begin, end, effect, answer, index: None }
}

fn put(request: u64, begin: u64, end: u64, value: &str) -> Operation {
    operation(request, begin, end, Effect::Put(value.to_owned()), None)
}

fn read(request: u64, begin: u64, end: u64, seen: Option<&str>) -> Operation {
    operation(request, begin, end, Effect::Read, seen)
}

#[test]
fn a_read_sees_what_was_answered_before_it_began() {
    let old = [put(1, 0, 10, "a"), put(2, 20, 30, "b"), read(3, 40, 50, Some("a"))];
    assert_eq!(check_key(&old, STEPS), Verdict::Impossible(3));
    let meanwhile = [put(1, 0, 10, "a"), put(2, 20, 45, "b"), read(3, 40, 50, Some("a"))];
    assert_eq!(check_key(&meanwhile, STEPS), Verdict::Linearizable);
    let back = [
        put(1, 0, 10, "a"),
        put(2, 20, 90, "b"),
        read(3, 30, 40, Some("b")),
        read(4, 50, 60, Some("a")),
    ];
    assert_eq!(check_key(&back, STEPS), Verdict::Impossible(4), "it does not go back");
}

#[test]
fn a_request_without_an_answer_takes_effect_later_or_never() {
    let lost = Operation { end: None, ..put(1, 0, 0, "a") };
    for seen in [None, Some("a")] {
        assert_eq!(check_key(&[lost.clone(), read(2, 50, 60, seen)], STEPS), Verdict::Linearizable);
    }
    let gone = [lost, read(2, 50, 60, Some("a")), read(3, 70, 80, None)];
    assert_eq!(check_key(&gone, STEPS), Verdict::Impossible(3));
}

/// True if some order explains all answers. Operations without an answer may be left out.
fn by_trying(operations: &[Operation], value: Option<&str>, done: &mut Vec<bool>) -> bool {
    let open = |position: usize| !done[position];
    if (0..operations.len()).all(|position| !open(position) || operations[position].end.is_none()) {
        return true;
    }
    for position in 0..operations.len() {
        let one = &operations[position];
        let waits = (0..operations.len())
            .any(|other| !done[other] && operations[other].end.is_some_and(|end| end < one.begin));
        if done[position] || waits {
            continue;
        }
        let next = match &one.effect {
            Effect::Put(new) => Some(new.clone()),
            Effect::Append(_) | Effect::CompareAndSet(..) | Effect::Delete | Effect::Read => {
                value.map(str::to_owned)
            }
        };
        let fits = !matches!(&one.answer, Some(Answer::Value(seen)) if seen.as_deref() != value);
        done[position] = true;
        let explains = fits && by_trying(operations, next.as_deref(), done);
        done[position] = false;
        if explains {
            return true;
        }
    }
    false
}

/// Ten thousand small histories, about as many possible as not.
#[test]
fn the_search_says_what_trying_every_order_says() {
    let mut word = 7_u64;
    let mut below = |end: u64| {
        word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (word >> 33) % end
    };
    let mut possible = 0;
    for _ in 0..10_000 {
        let count = 2 + below(5);
        let operations: Vec<Operation> = (1..=count)
            .map(|request| {
                let (begin, value) = (below(40), ["a", "b"][below(2) as usize]);
                let end = begin + below(25);
                match below(5) {
                    0 | 1 => put(request, begin, end, value),
                    2 => Operation { end: None, ..put(request, begin, end, value) },
                    3 => read(request, begin, end, None),
                    _ => read(request, begin, end, Some(value)),
                }
            })
            .collect();
        let expected = by_trying(&operations, None, &mut vec![false; operations.len()]);
        let judged = check_key(&operations, STEPS);
        assert_eq!(judged == Verdict::Linearizable, expected, "{operations:?}");
        assert_ne!(judged, Verdict::Undecided);
        possible += u32::from(expected);
    }
    assert!((2_000..8_000).contains(&possible), "{possible}");
}

/// A cluster in which a client reads from a leader that was cut off.
fn stale_reader(off: RuleSet) -> Run {
    reader_at(off, (Time::ms(900), 0))
}

/// The same, and the client reads at this moment.
fn reader_at(off: RuleSet, (read, after): (Time, u32)) -> Run {
    let mut settings = Settings::default();
    settings.raft.off = off;
    let id = |number| NodeId::new(number).expect("a server's number");
    let group: NodeSet = [id(2), id(5)].into_iter().collect();
    let key = || "x".to_owned();
    let actions: [(u64, Action); 4] = [
        (350, ClientAction::Put(key(), "1".to_owned(), Target::Leader).into()),
        (450, LinkAction::Partition(vec![group]).into()),
        (800, ClientAction::Put(key(), "2".to_owned(), Target::Leader).into()),
        (900, ClientAction::Read(key(), ReadMethod::ReadIndex, Target::Server(id(5))).into()),
    ];
    let cue =
        |(ms, action): (u64, Action)| TimedAction { at: Time::ms(ms), events_before: 0, action };
    let mut actions = actions.map(cue);
    (actions[3].at, actions[3].events_before) = (read, after);
    let script = Script { seed: 4, settings, actions: actions.into() };
    let mut run = Run::new(&script);
    while run.step(&script, Time::ms(1_200)).is_some() {}
    run
}

/// Records have an order also within a microsecond.
#[test]
fn a_read_sees_what_was_answered_in_the_microsecond_in_which_it_is_asked() {
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "confirms-leadership");
    let off = RuleSet::NONE.with(rule.expect("a rule"));
    let run = stale_reader(off);
    let written =
        run.world().completed_from(0).find(|request| request.id.0 == 2).expect("it is answered");
    let RequestStatus::Completed { at, .. } = written.status else { panic!("it is answered") };
    let before = reader_at(off, (at, 0));
    assert_eq!(check_all(before.world(), STEPS), Verdict::Linearizable);
    let after = reader_at(off, (at, 1));
    assert_eq!(check_all(after.world(), STEPS), Verdict::Impossible(3));
}

#[test]
fn the_clients_of_a_cluster_see_a_linearizable_history_while_all_rules_are_on() {
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "confirms-leadership");
    let off = RuleSet::NONE.with(rule.expect("a rule"));
    assert_eq!(check_all(stale_reader(RuleSet::NONE).world(), STEPS), Verdict::Linearizable);
    assert_eq!(check_all(stale_reader(off).world(), STEPS), Verdict::Impossible(3));
    // The second write began after the answer to the first, whose value the read sees after both.
    assert_eq!(contradiction(stale_reader(off).world(), STEPS), [1, 2, 3]);
    assert_eq!(contradiction(stale_reader(RuleSet::NONE).world(), STEPS), [0; 0]);
}
