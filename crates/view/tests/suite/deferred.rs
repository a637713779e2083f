//! A lab that defers its work says only true things meanwhile, and ends up like one that does not.

use crate::support::clusters::random_cluster;
use crate::support::{at_end, headline};
use playback::Health;
use playback::messages::StateReport;
use raft::NodeId;
use sim::{ServerAction, Time};
use view::msg::Msg;
use view::tools::{Answers, EditorRow, EditorView, TableMsg};
use view::{Lab, Page};
use view_player::PlayerMsg;

const HEALTHY: &str = "at 0s timeout S1; end 1s";
const WORKS: &str = "Writes can commit.";

/// Runs the deferred work, as a browser does. Returns the number of slices.
fn settle(lab: &mut Lab) -> usize {
    let mut slices = 0;
    while lab.has_deferred_work() {
        lab.resume_work();
        slices += 1;
    }
    slices
}

fn deferring(lines: &str) -> Lab {
    let mut lab = at_end(lines);
    lab.defer_work(true);
    settle(&mut lab);
    lab
}

fn crash(number: u8) -> Msg {
    Msg::Player(PlayerMsg::Act(ServerAction::Crash(NodeId::new(number).expect("a server")).into()))
}

#[test]
fn deferred_work_ends_in_the_same_page() {
    let mut sliced = 0;
    for seed in 0..test_scale::count(200).max(3) {
        let lines = random_cluster(seed);
        let mut immediate = at_end(&lines);
        let mut deferred = deferring(&lines);

        for msg in [
            crash(2),
            Msg::Player(PlayerMsg::StepForward),
            Msg::Player(PlayerMsg::Seek(Time::ms(700))),
            Msg::Player(PlayerMsg::ToEnd),
            Msg::Undo,
        ] {
            // The forecast of the previous moment is abandoned half done.
            for lab in [&mut immediate, &mut deferred] {
                lab.dispatch(PlayerMsg::StepBack);
                lab.resume_work();
                lab.dispatch(msg.clone());
            }
            sliced += usize::from(settle(&mut deferred) > 1);
            assert_eq!(headline(&mut deferred), headline(&mut immediate), "{msg:?} in {lines}");
        }
    }
    assert!(sliced > 5, "{sliced}");
}

#[test]
fn the_facts_come_before_the_forecast_and_offer_no_earlier_remedy() {
    let mut lab = deferring("at 0s timeout S1; at 1s set network loss 100%; end 2s");
    let remedies = headline(&mut lab).repairs;
    assert!(!remedies.is_empty());

    lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
    let interim = headline(&mut lab);
    assert!(interim.is_interim && interim.repairs.is_empty(), "{interim:?}");
    assert_eq!(interim.sentence, "S1 leads term 1, and 5 of 5 servers are up.");

    settle(&mut lab);
    assert!(headline(&mut lab).detail.contains(WORKS));
    lab.dispatch(crash(1));
    assert!(headline(&mut lab).sentence.starts_with("No server leads."));

    lab.dispatch(crash(2));
    lab.dispatch(crash(3));
    assert_eq!(headline(&mut lab).repairs, []);
}

#[test]
fn a_forecast_adds_to_the_facts_and_replaces_none() {
    let mut added = 0;
    for seed in 0..test_scale::count(400).max(60) {
        let lines = crate::support::clusters::random_cluster(seed);
        let mut lab = deferring(&lines);
        let facts = Health::of(lab.player().timeline().world());
        let facts = StateReport::of_facts(&facts, lab.player().language);

        let shown = headline(&mut lab);
        if shown.definition.is_none() {
            assert_eq!(shown.sentence, facts.sentence, "{lines}");
            assert!(shown.detail.starts_with(&facts.second_fact), "{lines}: {shown:?}");
            added +=
                usize::from(shown.has_forecast() && shown.detail.len() > facts.second_fact.len());
        }
    }
    assert!(added > 40, "{added}");
}

#[test]
fn a_fault_that_the_facts_do_not_count_withdraws_the_promise() {
    for fault in
        ["set network loss 100%", "link all loss 100%", "link all latency 2s", "clock S2 900%"]
    {
        let mut lab = deferring(&format!(
            "at 0s timeout S1; at 0s link S1->S2 latency 30ms; at 1s {fault}; end 1001ms"
        ));
        lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
        settle(&mut lab);
        assert!(headline(&mut lab).detail.contains(WORKS));

        lab.dispatch(PlayerMsg::ToEnd);
        assert!(!headline(&mut lab).detail.contains("commit"), "{fault}");
    }
}

#[test]
fn a_sentence_that_stays_true_does_not_flicker() {
    let mut lab = deferring(HEALTHY);
    let mut forecasts = 0;
    for msg in [crash(3), Msg::Undo]
        .into_iter()
        .chain(std::iter::repeat_n(Msg::Player(PlayerMsg::StepForward), 60))
    {
        lab.dispatch(msg);
        assert!(headline(&mut lab).detail.contains(WORKS));
        forecasts += usize::from(settle(&mut lab) > 0);
    }
    assert!(forecasts > 3, "{forecasts}");
}

#[test]
fn a_run_that_plays_faster_than_its_forecasts_still_gets_them() {
    let mut lab = deferring(HEALTHY);
    lab.dispatch(PlayerMsg::SetSpeed(u8::MAX));
    lab.dispatch(PlayerMsg::PlayOrPause);
    for number in [2, 3, 4] {
        lab.dispatch(crash(number));
    }
    assert!(lab.player().is_moving() && headline(&mut lab).is_interim);

    for _ in 0..60 {
        lab.resume_work();
        lab.dispatch(PlayerMsg::Tick(100.0));
    }
    let shown = headline(&mut lab);
    assert!(shown.has_forecast() && shown.detail.contains("No write commits"), "{shown:?}");
}

fn editor(lab: &mut Lab) -> EditorView {
    Page::of(lab, false).editor.expect("the editor").as_ref().clone()
}

/// Opens the editor with five logs of this length.
fn edit_logs(lab: &mut Lab, length: usize) {
    let rows: Vec<String> = (1..=5).map(|id| format!("S{id}:{}", " 1".repeat(length))).collect();
    lab.dispatch(Msg::Table(TableMsg::Open));
    lab.dispatch(Msg::Table(TableMsg::Paste(rows.join("\n"))));
    settle(lab);
}

const KEYS: [&str; 8] = ["ArrowRight", "7", "ArrowDown", "Backspace", "End", "2", "ArrowUp", "?"];

#[test]
fn a_key_in_a_large_table_shows_before_its_answers_and_without_outdated_ones() {
    let mut immediate = at_end(HEALTHY);
    let mut deferred = deferring(HEALTHY);
    edit_logs(&mut immediate, 30);
    edit_logs(&mut deferred, 30);

    for key in KEYS {
        immediate.dispatch(Msg::Table(TableMsg::Key(key.to_owned())));
        deferred.dispatch(Msg::Table(TableMsg::Key(key.to_owned())));

        let expected = editor(&mut immediate);
        let first = editor(&mut deferred);
        assert!(first.is_interim && first.cursor == expected.cursor, "{key}");
        for (row, expected) in first.rows.iter().zip(&expected.rows) {
            let unanswered =
                EditorRow { safe: None, voters: None, can_be_elected: None, ..expected.clone() };
            assert!(row == expected || *row == unanswered, "{key}: {row:?}");
        }
        let is_checking = first.is_possible.is_none() && first.verdict.starts_with("Checking");
        assert!(is_checking || first.verdict == expected.verdict, "{key}: {}", first.verdict);
        assert!(first.election.is_none() || first.election == expected.election, "{key}");
        assert!([&Answers::default(), &expected.answers].contains(&&first.answers), "{key}");

        settle(&mut deferred);
        assert_eq!(editor(&mut deferred), expected, "{key}");
    }
}

#[test]
fn a_small_table_has_its_answers_at_once() {
    let mut immediate = at_end(HEALTHY);
    let mut deferred = deferring(HEALTHY);
    edit_logs(&mut immediate, 8);
    edit_logs(&mut deferred, 8);

    for key in KEYS {
        immediate.dispatch(Msg::Table(TableMsg::Key(key.to_owned())));
        deferred.dispatch(Msg::Table(TableMsg::Key(key.to_owned())));
        assert_eq!(editor(&mut deferred), editor(&mut immediate), "{key}");
    }
}

#[test]
fn no_fix_is_offered_while_no_earlier_forecast_has_been_shown() {
    let mut lab = deferring("at 0s timeout S1; at 1s crash S2 S3; end 2s");
    lab.dispatch(crash(4));
    headline(&mut lab);
    while lab.has_deferred_work() {
        lab.resume_work();
    }

    lab.dispatch(crash(5));
    let interim = headline(&mut lab);
    assert!(interim.is_interim && interim.repairs.is_empty(), "{interim:?}");

    settle(&mut lab);
    assert!(!headline(&mut lab).repairs.is_empty());
}

#[test]
fn computing_a_page_changes_nothing() {
    let mut lab = deferring("at 0s timeout S1; at 500ms put x 1; end 1s");
    let keys = KEYS.map(|key| Msg::Table(TableMsg::Key(key.to_owned())));
    let msgs = [
        crash(2),
        Msg::Player(PlayerMsg::Seek(Time::ms(700))),
        Msg::Player(PlayerMsg::PlayOrPause),
        Msg::Player(PlayerMsg::Tick(16.0)),
        Msg::Player(PlayerMsg::PlayOrPause),
    ];

    for (position, msg) in msgs.iter().chain(&keys).enumerate() {
        if position == msgs.len() {
            edit_logs(&mut lab, 30);
        }
        lab.dispatch(msg.clone());

        let before = format!("{lab:?}");
        let _ = Page::of(&lab, true);
        assert!(format!("{lab:?}") == before, "after {msg:?}");
    }
}

#[test]
fn a_message_requests_the_deferred_work_without_a_page() {
    let mut lab = deferring(HEALTHY);
    lab.dispatch(crash(1));
    assert!(lab.has_deferred_work());

    edit_logs(&mut lab, 30);
    lab.dispatch(Msg::Table(TableMsg::Key("7".to_owned())));
    assert!(lab.has_deferred_work());
}
