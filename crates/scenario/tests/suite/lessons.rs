//! The lessons come out as they say, and tell what they told when they were last read.

use crate::common::english;
use scenario::{Choice, Language, check, lessons, parse, print, trace};

#[test]
fn every_lesson_comes_out_as_it_says() {
    for lesson in lessons::ALL {
        let scenario =
            parse(lesson.text).unwrap_or_else(|error| panic!("{}: {error}", lesson.name));
        let failures: Vec<_> = check(&scenario).iter().map(ToString::to_string).collect();
        assert!(failures.is_empty(), "{}:\n{}", lesson.name, failures.join("\n"));
        assert!(!scenario.expectations.is_empty());
    }
}

/// `UPDATE=1` writes the traces anew; the difference is to be read.
#[test]
fn every_lesson_tells_what_was_read() {
    for lesson in lessons::ALL {
        let name = format!("{}/lessons/{}.trace", env!("CARGO_MANIFEST_DIR"), lesson.name);
        let text = trace(&parse(lesson.text).unwrap());
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&name, &text).unwrap();
        }
        let read = std::fs::read_to_string(&name).unwrap_or_default();
        let differs = read.lines().zip(text.lines()).zip(1..).find(|((old, new), _)| old != new);
        if let Some(((old, new), line)) = differs {
            panic!("{name}, line {line}:\n  was {old}\n  is  {new}\nUPDATE=1 rewrites it");
        }
        assert_eq!(read.lines().count(), text.lines().count(), "{name}: UPDATE=1 rewrites it");
    }
}

/// `UPDATE=1` breaks the lines of the lesson's file anew.
#[test]
fn every_lesson_is_written_as_it_is_printed() {
    for lesson in lessons::ALL {
        let printed = print(&parse(lesson.text).unwrap());
        if std::env::var_os("UPDATE").is_some() {
            let name = format!("{}/lessons/{}.raft", env!("CARGO_MANIFEST_DIR"), lesson.name);
            let source = parse(&std::fs::read_to_string(&name).unwrap()).unwrap();
            std::fs::write(name, print(&source)).unwrap();
            continue;
        }
        assert_eq!(english(&printed), english(lesson.text), "{}", lesson.name);
        assert_eq!(parse(&printed), parse(lesson.text), "{}", lesson.name);
    }
}

#[test]
fn every_lesson_has_a_few_notes_each_in_every_language() {
    for lesson in lessons::ALL {
        let scenario = parse(lesson.text).unwrap();
        assert!((5..=7).contains(&scenario.notes.len()), "{}", lesson.name);
        for language in Language::ALL.iter().copied() {
            assert!(scenario.title.get(language).is_some(), "{}", lesson.name);
            assert_eq!(lesson.title(language), scenario.title.read(language));
            let silent = scenario.notes.iter().find(|note| note.text.get(language).is_none());
            assert_eq!(silent, None, "{}", lesson.name);
            assert!(scenario.lesson.about.get(language).is_some(), "{}", lesson.name);
            let asked = scenario.lesson.questions.iter().flat_map(|question| {
                let phrases = question.answers.iter().filter_map(|answer| match &answer.choice {
                    Choice::Phrase(text) => Some(text),
                    Choice::Server(_) | Choice::Number(_) | Choice::Yes | Choice::No => None,
                });
                phrases.chain([&question.text])
            });
            let tasks =
                scenario.lesson.goals.iter().flat_map(|goal| [&goal.text, &goal.explanation]);
            let silent = asked.chain(tasks).find(|text| text.get(language).is_none());
            assert_eq!(silent, None, "{}", lesson.name);
        }
        assert!((1..=5).contains(&scenario.lesson.minutes), "{}", lesson.name);
        assert!(!scenario.lesson.further_reading.is_empty(), "{}", lesson.name);
        assert!(scenario.notes.iter().is_sorted_by(|a, b| a.moment.at < b.moment.at));
    }
}

#[test]
fn a_lesson_is_found_by_its_name() {
    assert_eq!(lessons::find("cut-off-leader").map(|lesson| lesson.name), Some("cut-off-leader"));
    assert_eq!(lessons::find("no-such-lesson"), None);
}

/// A question whose answer the reader sees already teaches nothing.
#[test]
fn every_question_is_answered_by_a_later_note() {
    let mut questions = 0;
    for lesson in lessons::ALL {
        let scenario = parse(lesson.text).unwrap();
        let last = scenario.notes.last().map(|note| note.moment);
        for question in &scenario.lesson.questions {
            questions += 1;
            // The note after a question shows who was right, so it has no question of its own.
            let next = scenario.notes.iter().find(|note| question.moment < note.moment);
            let next = next.and_then(|note| scenario.lesson.question_at(note.moment));
            assert_eq!(next, None, "{}", lesson.name);
            assert!(Some(question.moment) < last, "{}", lesson.name);
        }
    }
    assert!(20 <= questions, "{questions}");
}

/// Figure 8 shows an entry on a majority that is still lost, so the definition must name the term.
#[test]
fn the_glossary_does_not_define_committed_by_a_majority_alone() {
    let committed = scenario::GlossaryTerm::named("committed").unwrap();
    assert!(committed.definition(Language::ENGLISH).contains("its own term"));
    assert!(committed.definition(Language::KOREAN).contains("자기 임기"));
}

#[test]
fn guessing_yes_or_no_is_right_about_half_of_the_time() {
    let questions = lessons::ALL.iter().flat_map(|lesson| lesson.scenario().lesson.questions);
    let right: Vec<_> = questions.flat_map(|it| it.answers).filter(|it| it.is_right).collect();
    let [yes, no] = [Choice::Yes, Choice::No]
        .map(|choice| right.iter().filter(|it| it.choice == choice).count());
    assert!(0 < yes && yes.abs_diff(no) <= 2, "{yes} yes, {no} no");
}

/// A lesson's `expect` lines are about its first run. These are the claims of notes and articles about the second.
#[test]
fn the_second_runs_come_out_as_their_texts_say() {
    let raft = ("raft paxos on", "");
    for (name, (old, new), claims) in [
        ("raft-and-paxos", raft, "finally S3 is leader; finally S3 has no x; finally S3 has no y"),
        ("short-log-leads", raft, "at 640ms no leader; at 1.3s S4 is leader; finally S5 has d = 4"),
        (
            "figure-8-in-paxos",
            raft,
            "at 290ms S3 is leader; at 315ms commit of S3 is 1; at 345ms S2 is leader; at 341.07ms leader-completeness breaks",
        ),
        (
            "entries-change-term",
            raft,
            "at 939ms S4 is leader in term 2; finally log of S4 is 1 1 1 2; finally S4 has x = 2",
        ),
        ("two-data-centres", ("servers 4", "servers 5"), "finally request 2 acknowledged"),
        ("lossy-link", ("seed 3", "seed 3\nraft pre-vote on"), "finally S3 is leader in term 1"),
        (
            "power-cut",
            ("rules off entries-on-disk", ""),
            "finally request 1 unknown; finally entry 2 of S1 is noop; always all",
        ),
        (
            "vote-during-lease",
            ("at 600ms", "at 500ms set raft early-vote off\nat 600ms"),
            "at 860ms request 2 failed; at 860ms request 3 returns 1; always all",
        ),
    ] {
        let text = lessons::find(name).unwrap().text.replace(old, new);
        let kept =
            text.lines().filter(|it| !it.starts_with("expect") && !it.starts_with("compare"));
        let claims = claims.split("; ").map(|claim| format!("expect {claim}"));
        let lines: Vec<String> = kept.map(String::from).chain(claims).collect();
        assert_eq!(scenario::check(&parse(&lines.join("\n")).unwrap()), [], "{name}");
    }
}
