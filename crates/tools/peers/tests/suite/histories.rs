//! Histories of clients, judged by our search and by another checker, `stateright`.

use sim::Time;
use sim_search::history::{Answer, Effect, Operation, Verdict, check_key};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

/// The value of one key, for the other checker.
#[derive(Clone, Debug, PartialEq)]
struct Register(Option<String>);

impl SequentialSpec for Register {
    type Op = Effect;
    type Ret = Option<Answer>;

    fn invoke(&mut self, effect: &Effect) -> Option<Answer> {
        match effect {
            Effect::Put(value) => {
                self.0 = Some(value.clone());
                None
            }
            Effect::Append(more) => {
                self.0 = Some(format!("{}{more}", self.0.clone().unwrap_or_default()));
                None
            }
            Effect::CompareAndSet(expected, value) => {
                let was = self.0.as_ref() == Some(expected);
                if was {
                    self.0 = Some(value.clone());
                }
                Some(Answer::Previous(was))
            }
            Effect::Delete => Some(Answer::Previous(self.0.take().is_some())),
            Effect::Read => Some(Answer::Value(self.0.clone())),
        }
    }
}

/// True if the other checker says that it is linearizable. Each operation has its own client.
fn theirs(operations: &[Operation]) -> bool {
    // An operation that begins when another ends may come before it.
    let begins = operations.iter().map(|it| (it.begin, 0, it));
    let ends = operations.iter().filter_map(|it| Some((it.end?, 1, it)));
    let mut events: Vec<_> = begins.chain(ends).collect();
    events.sort_by_key(|(at, is_end, it)| (*at, *is_end, it.request));
    let mut tester = LinearizabilityTester::new(Register(None));
    for (_, is_end, it) in events {
        let told = if is_end == 1 {
            tester.on_return(it.request, it.answer.clone())
        } else {
            tester.on_invoke(it.request, it.effect.clone())
        };
        told.expect("each begins once, and ends once");
    }
    tester.is_consistent()
}

/// Random numbers (Knuth's constants).
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: u64) -> u64 {
        let word = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = word.wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }

    fn value(&mut self) -> String {
        ["a", "b", "ab"][self.below(3) as usize].to_owned()
    }

    fn operation(&mut self, request: u64) -> Operation {
        let begin = self.below(40);
        let end = begin + self.below(25);
        let (effect, answer) = match self.below(8) {
            0..=2 => (Effect::Put(self.value()), None),
            3 => (Effect::Append(self.value()), None),
            4 => {
                let effect = Effect::CompareAndSet(self.value(), self.value());
                (effect, Some(Answer::Previous(self.below(2) == 0)))
            }
            5 => (Effect::Delete, Some(Answer::Previous(self.below(2) == 0))),
            6 => (Effect::Read, Some(Answer::Value(None))),
            _ => (Effect::Read, Some(Answer::Value(Some(self.value())))),
        };
        // The answers of some writes are lost.
        let is_lost = self.below(6) == 0;
        let (end, answer) = if is_lost { (None, None) } else { (Some(Time(end)), answer) };
        Operation { request, begin: Time(begin), end, effect, answer, index: None }
    }
}

/// Ten thousand small histories of all kinds of operations, about as many possible as not.
#[test]
fn two_checkers_say_the_same_of_every_history() {
    let (mut dice, mut possible) = (Dice(11), 0);
    for _ in 0..10_000 {
        let count = 2 + dice.below(5);
        let operations: Vec<Operation> = (1..=count).map(|it| dice.operation(it)).collect();
        let (ours, theirs) = (check_key(&operations, 100_000), theirs(&operations));
        assert_eq!(ours == Verdict::Linearizable, theirs, "{operations:?}");
        assert_ne!(ours, Verdict::Undecided);
        possible += u32::from(theirs);
    }
    assert!((2_000..8_000).contains(&possible), "{possible}");
}
