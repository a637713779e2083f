//! The exhaustive search in the What if panel.

#![allow(clippy::float_arithmetic, reason = "the page measures time in floats")]

use crate::manual::{open, server};
use explore::internal::Goal;
use scenario::Language;
use sim::{BranchId, Time};
use view::choice::Theme;
use view::finder::Finder;
use view::intent::Intent;
use view::internal::Toolbox;
use view::internal::{Edit, Effect, Offer, Page, SearchMsg, SearchTask, SearchView};
use view::msg::{DrawerMsg, Msg};
use view::store::{Request, Store};

const ANY: Goal = Goal::Violation(None);

fn task(effects: Vec<Effect>) -> Option<Option<Box<SearchTask>>> {
    effects
        .into_iter()
        .find_map(|it| if let Effect::Exhaustive(task) = it { Some(task) } else { None })
}

/// Sends the intent and does the thread's work, in which each message takes `ms` milliseconds.
fn search(store: &mut Store, msg: SearchMsg, ms: f64) {
    let work = task(store.dispatch(Intent::Exhaustive(msg))).flatten().expect("a search");
    let mut clock = (1..).map(|count| ms * f64::from(count));
    work.run(&mut |news| {
        let hear = SearchMsg::Progress(Box::new(news), clock.next().expect("endless"));
        task(store.dispatch(Intent::Exhaustive(hear))).is_none()
    });
}

fn views(store: &mut Store) -> Vec<SearchView> {
    Page::of(store, false).asked.expect("the panel").searches.clone()
}

fn safety(store: &mut Store) -> SearchView {
    views(store).pop().expect("the question about safety")
}

#[test]
fn a_counterexample_plays_and_its_link_shows_the_same_violation() {
    let mut store = open("raft-scenario 1\nservers 3\nrules off has-entries\n");
    store.dispatch(Msg::Seek(Time::ms(400)));
    search(&mut store, SearchMsg::Start(ANY), 1.0);
    let view = safety(&mut store);
    assert_eq!((view.verdict.expect("an answer").0, view.offer), ("Yes", Some(Offer::Play)));
    assert!(view.steps.iter().any(|it| it.contains("has-entries")) && view.steps.len() <= 5);
    store.dispatch(Intent::Exhaustive(SearchMsg::Play(ANY)));
    assert_eq!(store.timeline().now(), Time::ms(400));
    assert!(store.timeline().world().broken().is_empty());
    (0..9).for_each(|_| _ = store.dispatch(Msg::NextNote));
    (0..2_000).for_each(|_| _ = store.dispatch(Msg::Tick(100.0)));
    let reader =
        Store::open("", store.shared_link().expect("a link"), Language::ENGLISH, Theme::default());
    assert!(!store.timeline().world().broken().is_empty());
    assert_eq!(reader.timeline().world().broken(), store.timeline().world().broken());
}

#[test]
fn no_comes_with_its_bounds_and_holds_for_one_moment() {
    let mut store = open("raft-scenario 1\nservers 3\n");
    search(&mut store, SearchMsg::Start(ANY), 1_500.0);
    let first = safety(&mut store);
    let (word, scope) = first.verdict.clone().expect("an answer");
    assert!(
        word == "No" && scope.contains("more terms") && scope.contains("no heartbeats"),
        "{scope}"
    );
    assert!(first.assumes && first.offer == Some(Offer::Further));
    assert!(store.shared_link().expect("a link").ends_with(";search"));
    search(&mut store, SearchMsg::Start(ANY), 1_000.0);
    assert_ne!(safety(&mut store).verdict, first.verdict);
    store.dispatch(Intent::Exhaustive(SearchMsg::Start(ANY)));
    assert_eq!(task(store.dispatch(Msg::Seek(Time::ms(500)))), Some(None));
    assert_eq!(safety(&mut store).verdict, None);
}

#[test]
fn a_search_that_is_stopped_early_says_neither_yes_nor_no() {
    let mut store = open("raft-scenario 1\nservers 9\n");
    search(&mut store, SearchMsg::Start(ANY), 5_000.0);
    let view = safety(&mut store);
    assert_eq!((view.verdict.expect("an answer").0, view.assumes), ("Not finished", false));
}

#[test]
fn an_unsupported_feature_is_named_and_starts_no_search() {
    let mut store = open("raft-scenario 1\nservers 3\nraft paxos on\n");
    assert_eq!(task(store.dispatch(Intent::Exhaustive(SearchMsg::Start(ANY)))), None);
    let view = safety(&mut store);
    assert!(view.sentences[0].contains("Paxos") && view.offer == Some(Offer::Random));
}

#[test]
fn the_search_answers_what_the_logs_leave_open() {
    let mut store = open(
        "raft-scenario 1\nservers 3\nmanual on\nrules off up-to-date-log\nlog S1 1 3\nlog S2 1 3\nlog S3 1 2\n",
    );
    store.dispatch(Intent::Edit(Edit::Select(server(3), 1)));
    let [loss, election, _] = views(&mut store).try_into().expect("three questions");
    search(&mut store, SearchMsg::Start(election.goal), 1.0);
    search(&mut store, SearchMsg::Start(loss.goal), 2_500.0);
    let words: Vec<_> = views(&mut store).into_iter().map(|it| it.verdict.map(|it| it.0)).collect();
    assert_eq!(words, [Some("No"), Some("Yes"), None]);
}

#[test]
fn figure_8_can_lose_its_entry_at_c_but_not_at_e() {
    let lesson = || Store::open("", "lesson/old-entry", Language::ENGLISH, Theme::default());
    let mut store = lesson();
    assert!(Page::of(&mut store, false).asks_figure_8);
    store.dispatch(Intent::Exhaustive(SearchMsg::Figure8(false)));
    let fate = Page::of(&mut store, false).asked.expect("the panel").fate.clone();
    assert!(fate.is_some_and(|(text, has_run)| has_run && text.contains("can still be lost")));
    let mut store = lesson();
    search(&mut store, SearchMsg::Figure8(true), 150.0);
    let loss = views(&mut store).remove(0);
    assert!(matches!(loss.goal, Goal::Loss(_)));
    assert_eq!(loss.verdict.map(|it| it.0), Some("No"));
    let link = store.shared_link().expect("a link");
    let mut reloaded = lesson();
    for effects in [
        open(&link).dispatch(Msg::Columns(9)),
        reloaded.dispatch(Msg::Reload(Box::new(store.visit()))),
    ] {
        assert!(task(effects).flatten().is_some() && link.ends_with(";search.loss"), "{link}");
    }
}

#[test]
fn find_hands_its_rule_to_the_exhaustive_search() {
    let mut store = open("raft-scenario 1\nservers 5\n");
    store.dispatch(Msg::Drawer(DrawerMsg::Find(raft::Rule::from_id("vote-on-disk"))));
    search(&mut store, SearchMsg::FromFind, 1.0);
    assert_eq!(safety(&mut store).verdict, Some(("Yes", "in 7 steps.".to_owned())));
}

#[test]
fn a_vote_in_flight_can_elect_a_server_that_the_logs_would_not() {
    let steps = "step timeout S1\nstep deliver S1->S2\nstep timeout S3\nstep timeout S3\n\
        step deliver S3->S2 #2\nstep deliver S2->S3\nstep deliver S3->S2 #3\n";
    let mut store = open(&format!(
        "raft-scenario 1\nservers 3\nmanual on\nlog S1 1\nlog S2 1\nlog S3 1\n{steps}"
    ));
    store.dispatch(Msg::Seek(Time::ms(7)));
    store.dispatch(Intent::Edit(Edit::Select(server(1), 1)));
    let answers = Page::of(&mut store, false).asked.expect("the panel");
    assert!(
        answers
            .election
            .as_ref()
            .is_some_and(|it| it.0.contains("cannot be elected in a new term"))
    );
    let goal = Goal::Election(server(1));
    assert!(answers.searches.iter().any(|it| it.goal == goal));
    search(&mut store, SearchMsg::Start(goal), 1.0);
    assert_eq!(
        views(&mut store).into_iter().find(|it| it.goal == goal).and_then(|it| it.offer),
        Some(Offer::Play)
    );
}

#[test]
fn an_answer_does_not_outlive_a_change_of_the_run() {
    let mut store = open("raft-scenario 1\nservers 3\nmanual on\n");
    search(&mut store, SearchMsg::Start(ANY), 1_500.0);
    let quest = view::finder::SearchOptions { is_from_now: true, ..Default::default() };
    store.dispatch(Msg::Drawer(DrawerMsg::Quest(quest)));
    store.dispatch(Msg::Drawer(DrawerMsg::Find(raft::Rule::from_id("keeps-vote"))));
    store.dispatch(Intent::Exhaustive(SearchMsg::FromFind));
    assert_eq!(safety(&mut store).verdict, None);

    // Both runs are at their first record.
    let mut store = open("raft-scenario 1\nservers 3\nmanual on\nlog S1 1\n");
    store.dispatch(Msg::Drawer(DrawerMsg::Find(raft::Rule::from_id("keeps-vote"))));
    search(&mut store, SearchMsg::FromFind, 1.0);
    store.dispatch(Msg::Undo);
    store.dispatch(Intent::Exhaustive(SearchMsg::Open));
    assert!(store.timeline().world().settings().raft.off.is_empty());
    assert_eq!(safety(&mut store).verdict, None);
}

#[test]
fn a_counterexample_is_a_branch_whose_notes_stay_on_it() {
    for start in ["", "manual on\n", "title Mine\n"] {
        let mut store =
            open(&format!("raft-scenario 1\n{start}servers 3\nrules off has-entries\n"));
        store.dispatch(Msg::Seek(Time::ms(400)));
        let (before, title) = (store.shared_link(), |it: &mut Store| {
            it.playback().lesson().map(|it| it.scenario.title.clone())
        });
        let own_title = title(&mut store);
        search(&mut store, SearchMsg::Start(ANY), 1.0);
        store.dispatch(Intent::Exhaustive(SearchMsg::Play(ANY)));
        assert_eq!(
            (store.timeline().branches().len(), store.timeline().current()),
            (2, BranchId(1))
        );
        let found_title = title(&mut store);
        assert_ne!(found_title, own_title);
        let mut reloaded = open("raft-scenario 1\n");
        reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
        for mut store in [store, reloaded] {
            assert_eq!(
                store.timeline().branches()[1].keep_for_later().parent,
                Some((BranchId(0), 0))
            );
            assert!(
                store.playback().name_of(BranchId(1)).is_some_and(|it| it.contains("violated"))
            );
            store.dispatch(Msg::Branch(BranchId(0)));
            assert_eq!(
                (title(&mut store), store.shared_link()),
                (own_title.clone(), before.clone())
            );
            store.dispatch(Msg::Branch(BranchId(1)));
            assert_eq!(title(&mut store), found_title);
            (0..9).for_each(|_| _ = store.dispatch(Msg::NextNote));
            (0..2_000).for_each(|_| _ = store.dispatch(Msg::Tick(100.0)));
            assert!(!store.timeline().world().broken().is_empty());
        }
    }
}

#[test]
fn the_shortest_run_says_how_it_counts_a_restart() {
    let rest = |lines: &str| {
        let mut store = open(&format!("raft-scenario 1\nservers 3\nmanual on\n{lines}"));
        store.dispatch(Msg::Seek(Time::ms(9)));
        search(&mut store, SearchMsg::Start(ANY), 1.0);
        let view = safety(&mut store);
        format!("{} {}", view.verdict.expect("an answer").1, view.rest.expect("the bounds"))
    };
    assert!(rest("rules off keeps-vote\n").starts_with("in 5 steps. No run is shorter"));
    let restarted = rest("rules off keeps-vote\nstep crash S1\nstep crash S2\n");
    assert!(
        restarted.starts_with("in 7 steps. The search counts these actions as 5 steps"),
        "{restarted}"
    );
}

#[test]
fn the_random_search_starts_from_the_moment_with_all_rules_on() {
    let mut store = open("raft-scenario 1\nservers 3\nraft paxos on\n");
    store.dispatch(Msg::Seek(Time::ms(400)));
    for intent in [Intent::Exhaustive(SearchMsg::Random), Msg::Drawer(DrawerMsg::Find(None)).into()]
    {
        let task = store.dispatch(intent).into_iter().find_map(|it| {
            if let Effect::Request(Request::Search(task)) = it { task } else { None }
        });
        let task = task.expect("a random search");
        assert!(task.off.is_empty() && task.begin.as_ref().is_some_and(|it| it.contains("paxos")));
        assert!(0 < Finder::new(&task).expect("it starts").advance().worlds);
    }
}

#[test]
fn a_run_from_unfinished_writes_is_not_called_the_shortest() {
    let steps = "step disk S1 stalled\nstep timeout S1\n";
    let mut store =
        open(&format!("raft-scenario 1\nservers 3\nmanual on\nrules off keeps-vote\n{steps}"));
    for (at, says) in [(0, "No run is shorter"), (2, "Found within")] {
        store.dispatch(Msg::Seek(Time::ms(at)));
        search(&mut store, SearchMsg::Start(ANY), 1.0);
        let rest = safety(&mut store).rest;
        assert!(rest.as_ref().is_some_and(|it| it.starts_with(says)), "{rest:?}");
    }
}

#[test]
fn undo_returns_from_a_counterexample_to_its_question() {
    let mut store = open("raft-scenario 1\nservers 3\nrules off has-entries\n");
    let crash = |number| Msg::Act(sim::ServerAct::Crash(server(number)).into());
    store.dispatch(Msg::Seek(Time::ms(400)));
    store.dispatch(crash(2));
    let moment = |it: &Store| (it.timeline().record(), it.timeline().now(), it.scenario());
    let before = moment(&store);
    search(&mut store, SearchMsg::Start(ANY), 1.0);
    store.dispatch(Intent::Exhaustive(SearchMsg::Play(ANY)));
    store.dispatch(Msg::NextNote);
    (0..200).for_each(|_| _ = store.dispatch(Msg::Tick(100.0)));
    store.dispatch(crash(3));
    let mut reloaded = open("raft-scenario 1\n");
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    for mut store in [store, reloaded] {
        store.dispatch(Msg::Undo);
        assert_ne!(store.timeline().current(), BranchId(0));
        let effects = store.dispatch(Msg::Undo);
        assert_eq!(store.timeline().current(), BranchId(0));
        assert_eq!(moment(&store), before);
        assert_eq!(safety(&mut store).goal, ANY);
        assert!(effects.iter().any(|it| matches!(it, Effect::Exhaustive(Some(_)))));
        store.dispatch(Msg::Undo);
        assert!(store.timeline().branch().script().acts.is_empty());
        let branches = view::frame::Frame::of(&store).timeline.branches;
        assert_eq!(branches.iter().filter(|it| it.label == "Original run").count(), 1);
    }
}

#[test]
fn a_violation_without_a_step_is_not_counted_in_steps() {
    let mut store = open("servers=2&seed=1&rules.off=commits&at=192012us");
    search(&mut store, SearchMsg::Start(ANY), 1.0);
    let (word, rest) = safety(&mut store).verdict.expect("an answer");
    assert!(word == "Yes" && rest.starts_with("once"), "{word} {rest}");
    store.dispatch(Intent::Exhaustive(SearchMsg::Play(ANY)));
    (0..200).for_each(|_| _ = store.dispatch(Msg::Tick(100.0)));
    assert!(!store.timeline().world().broken().is_empty());
}

#[test]
fn a_page_that_is_created_from_a_reloaded_store_starts_its_search() {
    let mut store = open("servers=3&rules.off=keeps-vote");
    search(&mut store, SearchMsg::Start(ANY), 1.0);
    let mut reloaded =
        Store::open_with("", b"", Language::ENGLISH, Theme::System, Toolbox::default());
    reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
    let waiting = reloaded.install(Toolbox::tools());
    assert!(
        task(waiting.into_iter().flat_map(|it| reloaded.dispatch(it)).collect())
            .flatten()
            .is_some()
    );
}
