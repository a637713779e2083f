//! The built-in puzzles, and their screen.

use crate::support::{WithRun, open};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use scenario::{Language, MAX_MOVES, SolvedLevel};
use view::Page;
use view_figure::puzzle::{
    Address, DecisiveStep, Hint, LEVELS, Phase, PuzzleMsg, PuzzleView, Session, puzzle_fragment,
};
use view_player::LineState;

/// A link to each level's solution, its struck line, and the digest of its run. Links promise these for good.
const SOLVED: [(&str, &str, &str); 10] = [
    ("own-copy/stall.S1,crash.S3,write.S1", "append-reply.self", "f513a65e65502604"),
    ("stale-read/isolate.S1,timeout.S2,write.S2,read.S1", "read.confirm", "cdec9ddcd031dc9f"),
    (
        "two-leaders/stall.S2,timeout.S1,reboot.S2,timeout.S3",
        "request-vote.grant",
        "7de207b6a7e54fdf",
    ),
    (
        "two-changes/isolate.S1,remove.S2,remove.S3,timeout.S2",
        "change-members.pending",
        "bc208993b4d9cdc3",
    ),
    (
        "longer-log/isolate.S1,write.S1,timeout.S2,isolate.S2,timeout.S1",
        "request-vote.older",
        "70dade24468dbe31",
    ),
    (
        "late-message/isolate.S3,write.S1,button.1,isolate.S1,timeout.S3",
        "append-entries.conflict",
        "a20263fa307c1d6c",
    ),
    (
        "early-ack/stall.S1,stall.S2,stall.S3,write.S1,button.1",
        "append-entries.ack",
        "9b2a83c9ed063b2e",
    ),
    (
        "figure-8/timeout.S3,isolate.S3,write.S3,timeout.S1,isolate.S1,timeout.S3",
        "append-reply.own-term",
        "af29b352433e9d3d",
    ),
    ("half-the-votes/isolate.S2,timeout.S2,timeout.S1", "vote-reply.won", "677544aabd3d1d6f"),
    (
        "unchecked-entry/write.S1,timeout.S2,reconnect.S1",
        "append-entries.check",
        "d890a53b36cb0dc9",
    ),
];

fn at(path: &str) -> Session {
    let address = Address::parse(&format!("puzzle/{path}")).expect("an address");
    Session::open(&address, Language::ENGLISH).expect("a level")
}

fn rest(session: &mut Session) -> PuzzleView {
    while session.is_busy() {
        session.update(PuzzleMsg::Tick(16.0));
    }
    PuzzleView::of(session)
}

#[test]
fn each_link_wins_with_its_digest_and_its_struck_line_saves_correct_raft() {
    for (path, line, digest) in SOLVED {
        let mut session = at(path);
        assert_eq!(session.game().world().digest().to_string(), digest, "{path}");

        let won = rest(&mut session);
        let lines = won.listing.unwrap().lines;
        assert!(won.phase == Phase::Won && won.violation.is_some(), "{path}");
        assert_eq!(
            lines.iter().find(|it| it.state == LineState::Disabled).unwrap().id.to_string(),
            line
        );

        session.update(PuzzleMsg::ShowCorrect);
        let lines = rest(&mut session).listing.unwrap().lines;
        // A candidate counts its own vote once that is on disk, by the same line.
        let line = if line == "vote-reply.won" { "disk-done.won" } else { line };
        assert_eq!(lines.iter().find(|it| it.is_highlighted).unwrap().id.to_string(), line);

        let world = session.player().timeline().world();
        assert_eq!(world.record().number, DecisiveStep::of(session.game()).unwrap().record.number);
        assert!(world.violations().is_empty(), "{path}");
    }
}

#[test]
fn each_level_is_translated_has_a_lesson_and_survives_printing() {
    for level in &LEVELS {
        let scenario = scenario::parse(level.text).unwrap();
        assert_eq!(scenario::parse(&scenario::print(&scenario)).unwrap(), scenario);
        assert!(scenario::lessons::find(level.lesson).is_some());

        let session = at(level.name);
        let game = session.game();
        let mut texts = vec![
            &scenario.title,
            &scenario.notes[0].text,
            &game.attempt.goal.text,
            &game.attempt.goal.explanation,
        ];
        texts.extend(&game.level.lines.hints);
        texts.extend(game.attempt.goal.buttons.iter().map(|button| &button.label));
        for language in Language::ALL {
            assert!(texts.iter().all(|text| text.get(*language).is_some()), "{}", level.name);
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_level_has_a_solution_below_its_par() {
    for level in &LEVELS {
        let proof = SolvedLevel::of(&scenario::parse(level.text).unwrap(), MAX_MOVES).unwrap();
        assert_eq!(proof.searched + 1, proof.solved.level.par(), "{}", level.name);
    }
}

/// The oracle plays the printed scenario, and looks for the property that the level's text names.
#[test]
#[ignore = "slow"]
fn a_game_with_detours_is_won_exactly_if_its_plain_run_violates_the_property() {
    let mut outcomes = [0; 2];
    for seed in 0..test_scale::count(400).max(40) {
        let level = &LEVELS[seed as usize % LEVELS.len()];
        let mut session = at(level.name);
        let mut random = seed;
        for planned in session.game().level.lines.solution.clone() {
            random = random
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            if let Some(detour) = session.game().offered().get((random >> 33) as usize % 20) {
                session.update(PuzzleMsg::Play(*detour));
            }
            session.update(PuzzleMsg::Tick((random >> 56) as f64));
            session.update(PuzzleMsg::Play(planned));
        }

        let view = rest(&mut session);
        let game = session.game();
        let address = session.address();
        let plain =
            scenario::play(&scenario::parse(&scenario::print(&game.scenario())).unwrap()).world;
        let is_violated = plain
            .violations()
            .iter()
            .any(|(_, it)| level.text.contains(&format!("when {} broken", it.property.id())));
        assert_eq!(plain.digest(), game.world().digest(), "{address}");
        assert_eq!(
            [view.phase == Phase::Won, DecisiveStep::of(game).is_some()],
            [is_violated; 2],
            "{address}"
        );
        assert_eq!(
            open(&view.lab_link).player().timeline().world().digest(),
            session.player().timeline().world().digest()
        );
        outcomes[usize::from(is_violated)] += 1;
    }
    assert!(outcomes.iter().all(|count| *count >= 5), "{outcomes:?}");
}

#[test]
fn another_violation_is_reported_and_does_not_win() {
    let view = rest(&mut at("early-ack/stall.S1,stall.S2,stall.S3,write.S1"));
    assert_eq!(view.phase, Phase::Playing);
    assert!(view.moves[3].1.contains("another guarantee of Raft, but does not win"));
}

fn last_story(session: &mut Session) -> String {
    rest(session).moves.pop().expect("a move").1
}

#[test]
fn a_lost_election_names_the_servers_that_denied_their_votes() {
    let denied = last_story(&mut at("two-leaders/timeout.S1,reboot.S2,timeout.S3"));
    assert!(denied.starts_with("S3 started an election for term 1. S2 denied"), "{denied}");

    let unheard = last_story(&mut at("stale-read/isolate.S3,timeout.S3"));
    assert_eq!(unheard, "S3 started an election for term 2.");
}

#[test]
fn an_entry_that_nothing_replaces_is_deleted_and_not_overwritten() {
    for (path, expected) in [
        ("late-message/isolate.S3,write.S1,button.1", "x = 2 was deleted on S2."),
        ("late-message/isolate.S3,write.S1,write.S1,button.1", "2 entries were deleted on S2"),
        ("stale-read/isolate.S1,write.S1,timeout.S2,reconnect.S1", "x = 2 was overwritten on S1."),
    ] {
        let story = last_story(&mut at(path));
        assert!(story.contains(expected), "{story}");
    }
}

#[test]
fn every_move_of_a_replay_has_a_sentence() {
    for (path, ..) in SOLVED {
        let mut session = at(path);
        session.update(PuzzleMsg::ShowCorrect);
        let moves = rest(&mut session).moves;
        assert!(moves.iter().all(|(_, story)| !story.is_empty()), "{moves:?}");
    }
}

#[test]
fn the_saving_step_is_the_first_vote_although_the_runs_converge_again() {
    let session = at("two-leaders/stall.S2,timeout.S1,reboot.S2,reboot.S1,unstall.S2,timeout.S3");
    assert_eq!(DecisiveStep::of(session.game()).unwrap().move_number, 2);
}

#[test]
fn undo_takes_back_a_win_and_start_again() {
    let mut session = at(SOLVED[0].0);
    for msg in [
        PuzzleMsg::ShowCorrect,
        PuzzleMsg::Undo,
        PuzzleMsg::StartAgain,
        PuzzleMsg::StartAgain,
        PuzzleMsg::Undo,
    ] {
        session.update(msg);
    }
    assert_eq!(session.address().to_string(), "puzzle/own-copy/stall.S1,crash.S3");
    assert_eq!(rest(&mut session).phase, Phase::Playing);
}

#[test]
fn a_bad_move_a_dead_end_and_the_limit_are_explained() {
    let long = format!("own-copy/{}", "write.S1,".repeat(MAX_MOVES));
    for (path, count, words) in [
        ("longer-log/isolate.S1,write.S2,timeout.S2", 1, "move 2: expected one of write S1"),
        ("late-message/isolate.S2", 1, "“Deliver the late copy” no longer works"),
        ("late-message/isolate.S2", 1, "not in flight. Undo"),
        ("early-ack/stall.S2,stall.S3,write.S1,button.1", 4, "still on a disk"),
        ("figure-8/reconnect.S1", 1, "in its own term"),
        ("figure-8/timeout.S2,write.S2,reconnect.S1", 3, "No log has y = 1"),
        ("own-copy/crash.S1", 1, "No server leads"),
        ("own-copy/crash.S1,restart.S1", 2, "No server leads"),
        (&long, MAX_MOVES, "at most 100 moves"),
    ] {
        let view = rest(&mut at(path));
        assert!(
            view.moves.len() == count && view.notice.as_ref().unwrap().contains(words),
            "{:?}",
            view.notice
        );
    }
}

#[test]
fn a_link_survives_what_chats_do_to_it() {
    for path in [
        "Longer-Log/ISOLATE.s1%2Cwrite.S1",
        "longer-log/isolate.S1,write.S1).",
        "longer-log/isolate.S1,write.S1?utm=1",
    ] {
        assert_eq!(at(path).address().to_string(), "puzzle/longer-log/isolate.S1,write.S1");
    }
}

#[test]
fn the_share_link_of_a_level_opens_as_a_puzzle_and_that_of_its_run_in_the_lab() {
    for (path, _, digest) in SOLVED {
        let (name, moves) = path.split_once('/').unwrap();
        let link =
            open(LEVELS.iter().find(|level| level.name == name).unwrap().text).link().unwrap();
        assert_eq!(puzzle_fragment(&link), Some(format!("puzzle/{link}")));

        let mut session = at(&format!("{link}/{moves}"));
        assert_eq!(session.game().world().digest().to_string(), digest);

        let lab_link = rest(&mut session).lab_link;
        assert_eq!(puzzle_fragment(&lab_link), None);
        assert!(Page::of(&open(&lab_link), false).run().timeline.to < sim::Time::ms(5_000));
    }
}

#[test]
fn unsynced_state_and_changed_members_are_reported_while_they_last() {
    for (path, expected) in [
        ("two-leaders/stall.S2,timeout.S1", "S2’s vote for S1 is only in memory."),
        ("two-leaders/stall.S2,timeout.S1,unstall.S2", ""),
        ("two-leaders/timeout.S1,stall.S2", ""),
        ("own-copy/stall.S1,write.S1", "S1’s log from index 3 on is only in memory."),
        (
            "two-changes/isolate.S1,remove.S2",
            "Members for S1: S1 S3. Members for S2: S1 S2 S3. Members for S3: S1 S2 S3.",
        ),
    ] {
        assert_eq!(rest(&mut at(path)).hidden_state, expected);
    }
}

fn ask(session: &mut Session) -> Hint {
    session.update(PuzzleMsg::Hint);
    rest(session);
    session.hint().expect("advice")
}

#[test]
#[ignore = "slow"]
fn following_the_hints_wins_from_any_position() {
    let mut undone = 0;
    let games = test_scale::count(200).max(40);
    for seed in 0..games {
        let mut session = at(LEVELS[seed as usize % LEVELS.len()].name);
        let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed.to_le_bytes(); 4].concat());
        for _ in 0..=seed % 7 {
            let offered = session.game().offered();
            if let Some(next) = offered.get(rng.random_range(0..offered.len().max(1))) {
                session.update(PuzzleMsg::Play(*next));
            }
        }

        let start = session.address();
        for hints in 0.. {
            if session.game().is_won() {
                break;
            }
            assert!(hints < 15, "{start}");
            match ask(&mut session) {
                Hint::Next(next) => {
                    assert!(session.game().offered().contains(&next), "{start}");
                    session.update(PuzzleMsg::Play(next));
                }
                Hint::Undo(count) => {
                    assert_eq!(hints, 0, "a known win is kept: {start}");
                    (0..count).for_each(|_| session.update(PuzzleMsg::Undo));
                    undone += 1;
                }
            }
        }
    }
    assert!(0 < undone && undone < games / 2, "{undone} of {games}");
}

#[test]
fn a_hint_is_about_the_present_position() {
    for (path, expected) in [
        ("stale-read/isolate.S1,timeout.S3", "Next move: Write to S3."),
        ("half-the-votes/timeout.S1,isolate.S3", "Next move: Time out S2."),
        ("own-copy/crash.S1,stall.S2", "No win was found from here. Moves to undo: 2."),
        ("figure-8/timeout.S2,write.S2,reconnect.S1", "No win was found from here. Moves to undo"),
    ] {
        let mut session = at(path);
        assert_eq!(rest(&mut session).hints, [""; 0], "{path}");
        ask(&mut session);
        let hints = rest(&mut session).hints;
        assert!(hints.len() == 1 && hints[0].starts_with(expected), "{path}: {hints:?}");
    }
}

#[test]
fn the_hints_return_to_the_solution_after_a_detour_is_undone() {
    let mut session = at("half-the-votes/timeout.S1,timeout.S2");
    ask(&mut session);
    assert_eq!(rest(&mut session).hints, ["Next move: Isolate S3."]);

    session.update(PuzzleMsg::Undo);
    session.update(PuzzleMsg::Undo);
    while rest(&mut session).has_next_hint {
        ask(&mut session);
    }
    assert_eq!(rest(&mut session).hints.last().unwrap(), "Next move: Isolate S2.");
}

#[test]
fn the_own_hints_of_a_level_come_first_and_last_until_a_move() {
    let mut session = at("own-copy");
    for count in 1..=3 {
        assert!(rest(&mut session).has_next_hint);
        ask(&mut session);
        assert_eq!(rest(&mut session).hints.len(), count);
    }
    let view = rest(&mut session);
    assert!(!view.has_next_hint && view.hints[2].starts_with("Next move: Stall S1"));

    session.update(PuzzleMsg::Play(session.game().offered()[0]));
    assert_eq!(rest(&mut session).hints, [""; 0]);
}

#[test]
fn a_button_that_was_used_too_early_is_reported_unasked() {
    let hints = rest(&mut at("late-message/button.1")).hints;
    assert_eq!(hints, ["No win was found from here. Moves to undo: 1."]);
    assert_eq!(rest(&mut at("late-message/isolate.S3,write.S1,button.1")).hints, [""; 0]);
}

#[test]
fn a_read_is_reported_without_its_method() {
    assert!(last_story(&mut at("stale-read/read.S1")).contains("answered “read x” with 1"));
}
