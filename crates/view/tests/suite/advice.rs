//! The course has no dead end: a task's advice wins, and each answer gets its verdict.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::open;
use scenario::{Attempt, Language, lessons};
use view::msg::Msg;
use view_player::PlayerMsg;
use view_player::panel::LessonPanel;

const TASKS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/lessons/tasks");

/// The words with which a sentence gives advice.
const ADVISING: [&str; 5] = ["must", "Try ", "It needs", "tie needs", "Allow "];
/// Each task that gives advice, with the buttons that a reader then clicks.
const ADVICE: [(&str, &[&str]); 8] = [
    ("copies", &["Add S2", "Add S3", "Crash S1"]),
    ("log-check", &["Time out S2"]),
    ("old-leader", &["Never step down", "Reconnect S1"]),
    ("pre-vote", &["Use pre-vote", "Unplug S3", "Plug it in"]),
    ("short-log", &["Vote for shorter logs", "Time out S5"]),
    ("tie", &["Time out everyone"]),
    ("unchecked-log", &["Ignore prevLogTerm", "Reconnect S1"]),
    ("vote-twice", &["Allow a second vote", "Time out S2 and S4"]),
];

fn follow(mut attempt: Attempt, labels: &[&str]) -> bool {
    for label in labels {
        let mut buttons = attempt.goal.buttons.iter();
        let position = buttons.position(|it| it.label.read(Language::ENGLISH) == *label).unwrap();
        attempt.click(position);
    }
    attempt.won_after.is_some()
}

#[test]
fn following_the_advice_of_a_task_reaches_its_goal() {
    let mut followed = 0;
    let mut failures = Vec::new();
    for file in std::fs::read_dir(TASKS).unwrap().map(|it| it.unwrap().path()) {
        if file.extension().is_none_or(|it| it != "raft") {
            continue;
        }
        let name = file.file_stem().unwrap().to_str().unwrap();
        let scenario = scenario::parse(&std::fs::read_to_string(&file).unwrap()).unwrap();
        let start = Attempt::start(&scenario).unwrap();
        assert!(!start.is_dead_end(), "{name}");

        for attempt in start.continuations(3) {
            let Some(choice) = attempt.wrong_choice() else { continue };
            let sentence = choice.text.read(Language::ENGLISH);
            // At a dead end the figure itself says to start again.
            assert!(!sentence.to_lowercase().contains("start again"), "{name}: {sentence}");
            if !ADVISING.iter().any(|words| sentence.contains(words)) {
                continue;
            }

            let (_, labels) = ADVICE.iter().find(|(task, _)| *task == name).expect(sentence);
            let from = if attempt.is_dead_end() { &start } else { &attempt };
            followed += 1;
            if !follow(from.clone(), labels) {
                failures.push(format!("{name} after {:?}: {sentence}", attempt.clicks));
            }
        }
    }
    assert!(followed > 20 && failures.is_empty(), "{failures:#?}");
}

/// Three questions in a row, which no built-in lesson has.
const QUIZ: &str = "raft-scenario 1
servers 3
at 0us timeout S1
note S1 times out.
ask Does it win?
right yes
wrong no
at 100ms note S1 leads.
ask Does S2 lead?
wrong yes
right no
at 200ms note S2 follows.
ask Does S3 follow?
right yes
wrong no
at 300ms note It does.";

#[test]
fn every_answer_gets_its_verdict_and_a_lesson_ends_with_its_score() {
    let mut in_a_row = 0;
    let built_in = lessons::ALL.iter().map(|it| (format!("lesson/{}", it.name), it.scenario()));
    for (name, scenario) in built_in.chain([(QUIZ.to_owned(), scenario::parse(QUIZ).unwrap())]) {
        let mut store = open(&name);
        let mut right = 0;

        for note in &scenario.notes {
            // The reader takes the first answer, and skips the run to the next note.
            let question = scenario.lesson.question_at(note.moment);
            store.dispatch(if question.is_some() {
                Msg::Player(PlayerMsg::Answer(0))
            } else {
                Msg::Player(PlayerMsg::NextNote)
            });
            if LessonPanel::of(store.player()).unwrap().is_advancing {
                store.dispatch(PlayerMsg::NextNote);
            }
            while store.player().is_seeking() {
                store.dispatch(PlayerMsg::Tick(0.0));
            }

            let Some(question) = question else { continue };
            let is_right = question.answers[0].is_right;
            right += usize::from(is_right);

            let panel = LessonPanel::of(store.player()).unwrap();
            if let Some(verdict) = panel.verdict {
                in_a_row += 1;
                assert_eq!(verdict.starts_with('✓'), is_right, "{name}: {verdict}");
            } else {
                let yours = &panel.question.expect(&name).answers[0];
                assert!(yours.is_yours && yours.is_right == is_right, "{name}");
            }
        }

        let count = scenario.lesson.questions.len();
        let expected =
            if count > 0 { Some(format!("Right answers: {right} of {count}")) } else { None };
        assert_eq!(LessonPanel::of(store.player()).unwrap().score, expected, "{name}");
    }
    assert_eq!(in_a_row, 2);
}
