//! Every link and export is the run on screen: its branch, its moment, and that branch's notes.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{act, at_rest, open, pasted, put, seek, server, sharing};
use sim::{BranchId, ServerAction, Target, Time, TimedAction};
use view::msg::Msg;
use view::tools::{ScenarioMsg, ShareMsg};
use view::{DialogKind, Lab};
use view_player::words::Language;
use view_player::{Player, PlayerMsg};

fn add_note(lab: &mut Lab, text: &str) {
    lab.dispatch(Msg::TypeNote(Some(text.to_owned())));
    lab.dispatch(Msg::SaveNote);
}

fn notes(player: &Player) -> Vec<String> {
    let notes = player.playback.lesson().map_or(&[][..], |lesson| &lesson.scenario.notes);
    notes.iter().map(|note| note.text.read(Language::ENGLISH).to_owned()).collect()
}

/// The runs that others see: from the offline file, the link, and each live form of the figure.
fn received(lab: &Lab) -> Vec<Player> {
    let exports = sharing(lab).exports;
    let mut all: Vec<_> = pasted(&exports).iter().map(|figure| figure.player().clone()).collect();
    for link in [&exports.url, &exports.page.run] {
        all.insert(0, at_rest(open(link)).player().clone());
    }
    all
}

fn digest(player: &Player) -> sim::Digest {
    player.timeline().world().digest()
}

/// A note as it was written.
struct Written {
    text: String,
    branch: BranchId,
    time: Time,
    past: Vec<TimedAction>,
}

fn actions_before(lab: &Lab, time: Time) -> Vec<TimedAction> {
    lab.player()
        .timeline()
        .branch()
        .script()
        .actions
        .iter()
        .filter(|timed| timed.at < time)
        .cloned()
        .collect()
}

#[test]
#[ignore = "slow"]
fn what_is_shared_is_on_screen_after_any_actions_rewinds_branches_and_notes() {
    let mut with_other_notes = 0;
    for seed in 0..test_scale::count(150) as u64 {
        let mut state = seed;
        let mut random = |bound: u64| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % bound
        };

        let mut lab = open(&format!("servers=3&seed={seed}&at=400ms"));
        let mut written: Vec<Written> = Vec::new();
        for step in 0..14 {
            let id = server(1 + random(3) as u8);
            match random(11) {
                0 => act(&mut lab, ServerAction::Crash(id)),
                1 => act(&mut lab, ServerAction::Restart(id)),
                2 => act(&mut lab, ServerAction::timeout(id, raft::Timer::Election)),
                3 => act(&mut lab, put(Target::Leader, "x")),
                4 | 5 => seek(&mut lab, 50 * random(30)),
                6 => _ = lab.dispatch(PlayerMsg::StepBack),
                7 => {
                    let branch = random(lab.player().timeline().branches().len() as u64);
                    lab.dispatch(PlayerMsg::SwitchBranch(BranchId(branch as usize)));
                }
                8 => {
                    let visit = Box::new(lab.visit());
                    lab = open("");
                    lab.dispatch(Msg::Reload(visit));
                }
                _ => {
                    let text = format!("Note {step}.");
                    add_note(&mut lab, &text);

                    let branch = lab.player().timeline().current();
                    let time = lab.player().timeline().now();
                    written.retain(|note| (note.branch, note.time) != (branch, time));
                    written.push(Written { text, branch, time, past: actions_before(&lab, time) });
                }
            }

            let location = format!("seed {seed}, step {step}");
            let all = received(&lab);
            let shared = notes(&all[0]);
            for other in &all {
                assert_eq!(
                    (digest(other), notes(other)),
                    (digest(lab.player()), shared.clone()),
                    "{location}"
                );
            }
            if !lab.player().playback.lesson_is_left() {
                assert_eq!(shared, notes(lab.player()), "{location}");
            }

            for note in &written {
                let is_shared = shared.contains(&note.text);
                assert!(
                    is_shared || note.branch != lab.player().timeline().current(),
                    "{location}: {}",
                    note.text
                );

                let is_about_other_run = note.past != actions_before(&lab, note.time);
                assert!(!is_shared || !is_about_other_run, "{location}: {}", note.text);
                with_other_notes += u32::from(is_about_other_run);
            }
        }
    }
    assert!(with_other_notes > 0);
}

#[test]
fn a_branch_inherits_only_the_notes_from_before_it_began() {
    let mut lab = open("raft-scenario 1\nat 300ms\nnote Early.\nat 1s crash S1\nnote Late.\n");
    seek(&mut lab, 500);
    act(&mut lab, ServerAction::Crash(server(3)));
    assert_eq!(notes(&received(&lab)[0]), ["Early."]);

    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    lab.dispatch(Msg::Share(ShareMsg::FromStart(true)));
    for other in received(&lab) {
        assert_eq!(other.timeline().now(), Time::ms(300));
        assert_eq!(other.timeline().branch().script(), lab.player().timeline().branch().script());
    }
}

#[test]
fn a_lesson_of_the_course_is_shared_with_the_readers_actions() {
    for name in ["cut-off-leader", "cut-off-leader;step.3"] {
        let mut lab = open(&format!("lesson/{name}"));
        act(&mut lab, ServerAction::Crash(server(2)));
        assert!(received(&lab).iter().all(|other| digest(other) == digest(lab.player())), "{name}");
    }
}

#[test]
fn the_shown_run_of_a_comparison_is_shared() {
    let mut lab = open("raft-scenario 1\ncompare raft pre-vote on\nat 400ms isolate S2\n");
    seek(&mut lab, 1_500);
    lab.dispatch(PlayerMsg::SwapPair);
    assert!(received(&lab).iter().all(|other| digest(other) == digest(lab.player())));
}

#[test]
fn share_includes_a_note_that_is_typed_but_not_saved() {
    let mut lab = open("servers=3&at=1s");
    lab.dispatch(Msg::TypeNote(Some("Typed.".to_owned())));
    assert!(received(&lab).iter().all(|other| notes(other) == ["Typed."]));
}

#[test]
fn a_typed_text_that_the_run_has_followed_gets_the_next_action() {
    let mut lab = open("");
    let text = "raft-scenario 1\n# Mine\nservers 3\nat 600ms crash S3\n";
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.to_owned())));
    lab.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(4)));
    seek(&mut lab, 700);
    act(&mut lab, ServerAction::Crash(server(2)));

    let effects = lab.dispatch(Msg::Scenario(ScenarioMsg::Save));
    let saved = format!("{effects:?}");
    assert!(saved.contains("# Mine") && saved.contains("crash S2"), "{saved}");
    assert!(!sharing(&lab).has_draft);
    assert!(view::Page::of(&lab, false).chrome.notice.is_none());
}
