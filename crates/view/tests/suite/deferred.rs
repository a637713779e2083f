//! A store that defers its work says only true things meanwhile, and ends up like one that does not.

use crate::support::clusters::random_cluster;
use crate::support::{at_end, headline};
use raft::NodeId;
use sim::{ServerAct, Time};
use view::intent::Intent;
use view::internal::{Edit, Page};
use view::msg::Msg;
use view::store::Store;

const HEALTHY: &str = "at 0s timeout S1; end 1s";
const WORKS: &str = "S1 leads term 1, and writes can commit.";

/// Computes the page and the deferred work, as a browser does. Returns the number of slices.
fn settle(store: &mut Store) -> usize {
    let _ = Page::of(store, false);
    let mut slices = 0;
    while store.has_deferred_work() {
        store.resume_work();
        slices += 1;
    }
    let _ = Page::of(store, false);
    slices
}

fn deferring(lines: &str) -> Store {
    let mut store = at_end(lines);
    store.defer_work(true);
    settle(&mut store);
    store
}

fn crash(number: u8) -> Msg {
    Msg::Act(ServerAct::Crash(NodeId::new(number).expect("a server")).into())
}

#[test]
fn deferred_work_ends_in_the_same_page() {
    let mut sliced = 0;
    for seed in 0..scale::count(200).max(3) {
        let lines = random_cluster(seed);
        let mut immediate = at_end(&lines);
        let mut deferred = deferring(&lines);

        for msg in [crash(2), Msg::StepForward, Msg::Seek(Time::ms(700)), Msg::ToEnd, Msg::Undo] {
            // The forecast of the previous moment is abandoned half done.
            for store in [&mut immediate, &mut deferred] {
                store.dispatch(Msg::StepBack);
                let _ = Page::of(store, false);
                store.resume_work();
                store.dispatch(msg.clone());
            }
            sliced += usize::from(settle(&mut deferred) > 1);
            assert_eq!(headline(&mut deferred), headline(&mut immediate), "{msg:?} in {lines}");
        }
    }
    assert!(sliced > 5, "{sliced}");
}

#[test]
fn the_facts_come_before_the_forecast_and_offer_no_earlier_remedy() {
    let mut store = deferring("at 0s timeout S1; at 1s set network loss 100%; end 2s");
    let remedies = headline(&mut store).repairs;
    assert!(!remedies.is_empty());

    store.dispatch(Msg::Seek(Time::ms(900)));
    let interim = headline(&mut store);
    assert!(interim.is_interim && interim.repairs.is_empty(), "{interim:?}");
    assert_eq!(interim.sentence, "S1 leads term 1, and 5 of 5 servers are up.");

    settle(&mut store);
    assert_eq!(headline(&mut store).sentence, WORKS);
    store.dispatch(crash(1));
    assert!(headline(&mut store).sentence.starts_with("No server leads."));

    store.dispatch(crash(2));
    store.dispatch(crash(3));
    assert_eq!(headline(&mut store).repairs, []);
}

#[test]
fn a_fault_that_the_facts_do_not_count_withdraws_the_promise() {
    for fault in
        ["set network loss 100%", "link all loss 100%", "link all latency 2s", "clock S2 900%"]
    {
        let mut store = deferring(&format!(
            "at 0s timeout S1; at 0s link S1->S2 latency 30ms; at 1s {fault}; end 1001ms"
        ));
        store.dispatch(Msg::Seek(Time::ms(900)));
        settle(&mut store);
        assert_eq!(headline(&mut store).sentence, WORKS);

        store.dispatch(Msg::ToEnd);
        assert!(!headline(&mut store).sentence.contains("commit"), "{fault}");
    }
}

#[test]
fn a_sentence_that_stays_true_does_not_flicker() {
    let mut store = deferring(HEALTHY);
    let mut forecasts = 0;
    for msg in [crash(3), Msg::Undo].into_iter().chain(std::iter::repeat_n(Msg::StepForward, 60)) {
        store.dispatch(msg);
        assert_eq!(headline(&mut store).sentence, WORKS);
        forecasts += usize::from(settle(&mut store) > 0);
    }
    assert!(forecasts > 3, "{forecasts}");
}

#[test]
fn a_run_that_plays_faster_than_its_forecasts_still_gets_them() {
    let mut store = deferring(HEALTHY);
    store.dispatch(Msg::Speed(u8::MAX));
    store.dispatch(Msg::PlayOrPause);
    for number in [2, 3, 4] {
        store.dispatch(crash(number));
    }
    assert!(store.is_moving() && headline(&mut store).is_interim);

    for _ in 0..60 {
        store.resume_work();
        store.dispatch(Msg::Tick(100.0));
    }
    let shown = headline(&mut store);
    assert!(shown.has_forecast() && shown.sentence.contains("o write commits"), "{shown:?}");
}

#[test]
fn a_key_in_the_log_editor_shows_before_its_answers() {
    let mut immediate = at_end(HEALTHY);
    let mut deferred = deferring(HEALTHY);
    let editor = |store: &mut Store| Page::of(store, false).editor.expect("the editor");

    let keys = ["ArrowRight", "7", "ArrowDown", "End", "2", "Backspace", "?"];
    let keys = keys.map(|key| Edit::Key(key.to_owned()));
    for edit in [Edit::Open, Edit::Preset(1)].into_iter().chain(keys).chain([Edit::Servers(3)]) {
        immediate.dispatch(Intent::EditTable(edit.clone()));
        deferred.dispatch(Intent::EditTable(edit.clone()));

        let expected = editor(&mut immediate);
        let first = editor(&mut deferred);
        assert_eq!(first.is_interim, matches!(edit, Edit::Key(_)), "{edit:?}");
        assert_eq!(first.cursor, expected.cursor);
        assert!(
            first.rows.iter().map(|it| &it.stated).eq(expected.rows.iter().map(|it| &it.stated))
        );

        settle(&mut deferred);
        assert_eq!(editor(&mut deferred), expected, "{edit:?}");
    }
}
