//! The story in words, and what a link tells its reader.

use crate::support::{WithRun, act, open, server};
use playback::messages::Narrator;
use sim::{Action, ServerAction, Time, Timeline};
use view::tools::ImportMsg;
use view_player::PlayerMsg;

use view::msg::Msg;
use view::{Lab, Page};
use view_player::stage::Screen;
use view_player::tools::{StoryMsg, StoryView};
use view_player::words::Language;

fn played(lines: &str, ms: u64) -> Lab {
    let mut lab = open(&format!("raft-scenario 1\n{lines}"));
    lab.dispatch(PlayerMsg::Seek(Time::ms(ms)));
    lab
}

/// The sentences, the oldest first.
fn sentences(lab: &Lab) -> Vec<String> {
    StoryView::of(lab.on_screen())
        .expect("the story")
        .rows
        .into_iter()
        .rev()
        .map(|row| row.sentence)
        .collect()
}

#[test]
fn a_crash_and_the_election_after_it_are_still_reported_much_later() {
    let told = sentences(&played("seed 7\nat 400ms crash S1\n", 10_000));
    assert_eq!(told[..2], ["S1 won term 1 with S3 and S4.", "S1 crashed."]);
    assert!(told.len() == 3 && told[2].contains("won term 2 with"), "{told:?}");
}

#[test]
fn different_outcomes_do_not_share_a_row() {
    let reads: Vec<String> = (1..=5).map(|n| format!("at 1300ms read x local to S{n}\n")).collect();
    let run = "seed 72\nat 400ms put x 1\nat 700ms partition S1 S2 | S3 S4 S5\nat 1100ms put x 9\n";
    let told = sentences(&played(&(run.to_owned() + &reads.concat().repeat(2)), 1_400));
    assert_eq!(told.iter().filter(|it| it.contains("” with 1")).count(), 4, "{told:?}");
    assert!(
        told.last().is_some_and(|it| it.starts_with("Together, S3, S4 and S5 answered 6 reads."))
    );

    let failures = "servers 3\nat 0ms timeout S1\nat 400ms restart S2\nat 410ms cas x 5 6\n\
        at 500ms put y 1 to S2\nat 510ms wipe S3\nat 520ms edit S2 role leader\nat 600ms put z 1 to S3";
    let told = sentences(&played(failures, 1_000));
    assert!(told.iter().all(|it| !it.contains("more like it")), "{told:?}");
}

#[test]
fn a_joint_membership_commits_before_the_new_one_is_appended() {
    let told = sentences(&played("at 0ms timeout S1\nat 300ms members S1 S4 S5", 400));
    let joint = told.iter().position(|it| it.contains("committed the joint"));
    let new = told.iter().position(|it| it.contains("the membership S1 S4 S5"));
    assert!(joint.is_some() && joint < new, "{told:?}");
}

#[test]
fn a_recovery_names_the_writes_that_its_cost_has_predicted() {
    use sim::{Recovery, RecoveryStyle};

    let mut totals = [0, 0];
    for case in 0..48_u64 {
        let survivor = server(1 + (case % 3) as u8);
        let style = [RecoveryStyle::Etcd, RecoveryStyle::Hashicorp][(case % 2) as usize];
        let snapshots = if case % 5 == 0 { "raft snapshot-every 2" } else { "" };
        let mut actions = [
            (0, "timeout S1"),
            (200, "put stock 15"),
            (240, "put stock 14"),
            (280, "put owner kim"),
            (320, "put stock 13"),
            (190 + 2 * case, "crash S3"),
            (390 - 3 * case, "crash S2"),
            (400, "crash S1"),
        ];
        actions.sort_unstable();
        let actions = actions.map(|(ms, action)| format!("at {ms}ms {action}")).join("\n");
        let lines = format!("servers 3\nseed {case}\n{snapshots}\n{actions}");
        let mut lab = played(&lines, 500);
        let recovery = Recovery { server: survivor, style };
        let cost = recovery.cost(lab.player().timeline().world()).expect("a cost");
        lab.dispatch(PlayerMsg::Act(Action::Recovery(recovery)));

        let told = sentences(&lab);
        let kinds = [(cost.lost, " was acknowledged at 0."), (cost.forced, "The recovery of")];
        for ((writes, words), total) in kinds.into_iter().zip(&mut totals) {
            let rows: Vec<&String> = told.iter().filter(|row| row.contains(words)).collect();
            assert_eq!(rows.len(), writes.len(), "case {case}: {told:?}");
            for (row, write) in rows.into_iter().zip(writes) {
                let sim::Command::Put { key, value } = write.command else { panic!("no put") };
                assert!(row.contains(&format!("{key} = {value}")), "{row}");
                *total += 1;
            }
        }
    }
    assert!(totals[0] > 5 && totals[1] > 5, "{totals:?}");
}

#[test]
fn a_write_is_called_lost_only_if_no_running_server_has_it() {
    let mut lesson = open("lesson/forced-recovery");
    lesson.dispatch(PlayerMsg::Seek(Time::ms(710)));
    let lost = "y = 2 was acknowledged at 0.501, and lost when S4 was recovered without it.";
    assert_eq!(sentences(&lesson).last().map(String::as_str), Some(lost));

    let split = "servers 3\nat 0ms timeout S1\nat 200ms crash S3\nat 300ms put y 2\nat 500ms force-recovery S3 etcd";
    let told = sentences(&played(split, 510));
    assert!(told.last().is_some_and(|it| it.ends_with("which remains on S1 and S2.")), "{told:?}");
}

#[test]
fn heal_says_when_it_resets_link_settings() {
    for (fault, resets) in [("link all network latency 50ms", true), ("partition S1", false)] {
        let told = sentences(&played(&format!("at 1ms {fault}\nat 2ms heal"), 3));
        assert_eq!(told[1].contains("reset the settings"), resets, "{told:?}");
    }
}

#[test]
fn every_row_and_reason_of_every_lesson_is_worded_in_every_language() {
    let mut count = 0;
    for lesson in scenario::lessons::ALL {
        let scenario = scenario::parse(lesson.text).expect("a lesson");
        let mut timeline = Timeline::new(scenario.script);
        timeline.seek(scenario.end);
        for language in Language::ALL {
            let narrator = Narrator::of_run(&timeline, *language);
            for row in narrator.story.rows(usize::MAX) {
                let reason = narrator.reason(&row, row.position);
                let mut texts = vec![narrator.sentence(&row)];
                texts.extend(reason.paragraphs.into_iter().map(|it| it.0));
                texts.extend(reason.steps.into_iter().map(|it| it.sentence));
                for text in texts {
                    let is_whole = !text.is_empty() && !text.contains('{') && !text.contains("  ");
                    assert!(is_whole, "{}: {text:?}", lesson.name);
                    count += 1;
                }
            }
        }
    }
    assert!(count > 1_000, "{count}");
}

#[test]
fn manual_mode_shows_the_records_until_the_story_is_chosen() {
    let mut lab = open("servers=3&manual=on");
    act(&mut lab, ServerAction::ElectionTimeout(server(2)));
    assert_eq!(StoryView::of(lab.on_screen()), None);
    lab.dispatch(PlayerMsg::Story(StoryMsg::ShowRecords(false)));
    assert_eq!(sentences(&lab), ["S2 started an election for term 1."]);
}

#[test]
fn an_imported_log_gets_the_rows_that_its_lines_prove() {
    let log = r#"{"time":1,"node":"oak","role":"leader","term":1,"commit":0,"log":[{"term":1,"command":"put x 1"}]}
{"time":2,"node":"elm","role":"candidate","term":2,"commit":0,"log":[]}
{"time":3,"node":"elm","role":"leader","term":2,"commit":0,"log":[{"term":2,"command":"put x 2"}]}
{"time":4,"node":"oak","role":"follower","term":2,"commit":0,"log":[{"term":2,"command":"put x 2"}]}
{"time":5,"node":"elm","role":"leader","term":2,"commit":1,"log":[{"term":2,"command":"put x 2"}]}
"#;
    let mut lab = open("");
    lab.dispatch(Msg::Import(ImportMsg::Open("a.log".into(), log.into())));
    lab.dispatch(PlayerMsg::ToEnd);
    let expected = [
        "oak won term 1.",
        "elm won term 2.",
        "oak stepped down.",
        "“x=1” was overwritten on oak.",
        "elm committed “x=2”.",
    ];
    assert_eq!(sentences(&lab), expected);
}

const STALE_READ: &str = "servers 3\nat 0us timeout S1\nat 100ms put x 1\nat 200ms partition S1\n\
    at 210ms timeout S2\nat 300ms put x 2 to S2\nat 399ms set rules off confirms-leadership\n\
    at 400ms read x read-index to S1\nat 401ms set rules off none\n";

#[test]
fn a_run_is_modified_from_the_moment_at_which_a_rule_is_disabled() {
    let badge = |ms| Page::of(&played(STALE_READ, ms), false).chrome.header.raft.clone();
    assert_eq!(badge(398), "standard Raft");
    assert_eq!(badge(400), "modified Raft: confirms-leadership off");
    assert_eq!(badge(500), "modified Raft: confirms-leadership off (earlier)");

    let recovered = played("at 400ms crash S2\nat 500ms force-recovery S2 etcd\n", 600);
    assert_eq!(
        Page::of(&recovered, false).chrome.header.raft,
        "modified Raft: forced recovery of S2"
    );
}

#[test]
fn a_stale_read_names_the_write_that_it_missed() {
    let text = Page::of(&played(STALE_READ, 400), false)
        .run()
        .why
        .panel
        .violation
        .clone()
        .expect("a violation")
        .text
        .clone();
    assert!(text.ends_with("x = 2 was acknowledged at 0.325."), "{text}");
}

#[test]
fn a_link_shows_the_note_of_its_moment_and_the_state_after_it() {
    let lines =
        "at 400ms crash S1\nnote First.\nat 700ms crash S2\nnote Second.\nat 800ms crash S3\n";
    let mut reader = open(&played(lines, 900).link().expect("a link"));
    let stage = Page::of(&reader, false).stage.expect("the lesson view").narration;
    assert_eq!(stage.main_text, "Second.");
    assert!(stage.status.starts_with("No quorum"), "{}", stage.status);

    reader.dispatch(Msg::SetScreen(Screen::Lab));
    assert_eq!(Page::of(&reader, false).headline.expect("the state").sentence, stage.status);
    reader.dispatch(Msg::OpenLesson("cut-off-leader"));
    assert_eq!(reader.screen(), Screen::Stage);
}

#[test]
fn the_state_names_a_follower_whose_lost_entries_block_all_writes() {
    let lines = "servers 3\nrules off lost-its-identity\nat 0us timeout S1\nat 300ms crash S3\n\
        at 310ms wipe S3\nat 320ms restart S3\nat 500ms crash S2\n";
    for (setting, start) in
        [("", "S3 lost acknowledged entries"), ("raft repair-losses on\n", "S1 leads")]
    {
        let lab = played(&format!("{setting}{lines}"), 900);
        let headline = Page::of(&lab, false).headline.expect("the state");
        assert!(
            (headline.sentence.clone() + &headline.detail).contains(start),
            "{}",
            headline.sentence
        );
    }
}

#[test]
fn only_a_run_that_the_user_has_changed_is_kept_for_the_next_visit() {
    let mut lab = open("servers=3&at=1s");
    let others =
        [Msg::OpenLesson("cut-off-leader"), Msg::Restart(5), Msg::OpenFragment("servers=7".into())];
    for other in others {
        assert!(!lab.has_work());
        lab.dispatch(Msg::SetScreen(Screen::Lab));
        act(&mut lab, ServerAction::Crash(server(2)));
        assert!(lab.has_work());
        lab.dispatch(other);
    }
    assert!(!lab.has_work());
}

#[test]
fn a_leader_commits_its_removal_before_it_steps_down() {
    let told = sentences(&played("servers 3\nat 0us timeout S1\nat 300ms remove S1\n", 400));
    assert_eq!(told[3], "S1 committed the membership S2 S3.");
    assert!(told[4].starts_with("S1 stepped down"), "{told:?}");
}

#[test]
fn a_campaign_for_a_term_that_was_won_long_ago_has_its_own_row() {
    let lines = "servers 3\nat 0ms timeout S1\nat 200ms crash S3\nat 210ms timeout S2\n\
        at 500ms restart S3\nat 500ms timeout S3\n";
    assert_eq!(
        sentences(&played(lines, 900)).pop().expect("a row"),
        "S3 failed to win term 2. Another server was already the leader."
    );
}
