//! The questions about a moment, and the searches that answer them.

#![allow(clippy::float_arithmetic, reason = "the page measures time in floats")]

use crate::support::{WithRun, open, server};
use scenario::Language;
use sim::{BranchId, Time};
use sim_search::Goal;
use view::msg::Msg;
use view::tools::{SearchButton, SearchMsg, SearchTask, SearchView, TableMsg, ToolSet};
use view::{Effect, Lab, Page, Toolboxes};
use view_player::PlayerMsg;
use view_player::choice::Theme;

const ANY: Goal = Goal::Violation(None);

fn task(effects: Vec<Effect>) -> Option<Option<Box<SearchTask>>> {
    effects.into_iter().find_map(|it| if let Effect::Search(task) = it { Some(task) } else { None })
}

/// Sends the message and does the thread's work, in which each message takes `ms` milliseconds.
fn search(lab: &mut Lab, msg: SearchMsg, ms: f64) {
    let work = task(lab.dispatch(Msg::Search(msg))).flatten().expect("a search");
    let mut clock = (1..).map(|count| ms * f64::from(count));
    work.run(&mut |progress| {
        let hear = SearchMsg::Progress(Box::new(progress), clock.next().expect("endless"));
        task(lab.dispatch(Msg::Search(hear))).is_none()
    });
}

fn views(lab: &mut Lab) -> Vec<SearchView> {
    Page::of(lab, false)
        .drawer
        .and_then(crate::support::answers)
        .expect("the panel")
        .searches
        .clone()
}

fn safety(lab: &mut Lab) -> SearchView {
    views(lab).pop().expect("the question about safety")
}

fn word(view: &SearchView) -> &str {
    view.verdict.as_ref().map_or("", |it| &it.0)
}

#[test]
fn a_counterexample_plays_and_its_link_shows_the_same_violation() {
    let mut lab = open("raft-scenario 1\nservers 3\nrules off has-entries\n");
    lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
    search(&mut lab, SearchMsg::Start(ANY), 1.0);
    let view = safety(&mut lab);
    assert_eq!((word(&view), view.button), ("Yes.", Some(SearchButton::Play)));
    assert!(view.verdict.is_some_and(|it| it.1.contains("” can be violated.")));
    assert!(view.steps.iter().any(|it| it.contains("has-entries")) && view.steps.len() <= 6);
    lab.dispatch(Msg::Search(SearchMsg::Play(ANY)));
    assert_eq!(lab.player().timeline().now(), Time::ms(400));
    assert!(lab.player().timeline().world().violations().is_empty());
    (0..9).for_each(|_| _ = lab.dispatch(PlayerMsg::NextNote));
    (0..2_000).for_each(|_| _ = lab.dispatch(PlayerMsg::Tick(100.0)));
    let reader =
        Lab::open("", lab.shared_link().expect("a link"), Language::ENGLISH, Theme::default());
    assert!(!lab.player().timeline().world().violations().is_empty());
    assert_eq!(
        reader.player().timeline().world().violations(),
        lab.player().timeline().world().violations()
    );
}

#[test]
#[ignore = "slow"]
fn no_comes_with_its_bounds_and_holds_for_one_moment() {
    let mut lab = open("raft-scenario 1\nservers 3\n");
    search(&mut lab, SearchMsg::Start(ANY), 230.0);
    let first = safety(&mut lab);
    assert!(
        word(&first) == "No."
            && first.verdict.as_ref().is_some_and(|it| it.1.ends_with("random runs.")),
        "{first:?}"
    );
    assert!(
        first.details.iter().any(|it| it.contains("1 disk stall"))
            && first.button == Some(SearchButton::Continue)
    );
    assert!(lab.shared_link().expect("a link").ends_with(";search"));
    search(&mut lab, SearchMsg::Start(ANY), 2_500.0);
    assert_ne!(safety(&mut lab).verdict, first.verdict);
    lab.dispatch(Msg::Search(SearchMsg::Start(ANY)));
    assert_eq!(task(lab.dispatch(PlayerMsg::Seek(Time::ms(500)))), Some(None));
    assert_eq!(safety(&mut lab).verdict, None);
}

#[test]
fn a_search_that_is_stopped_early_says_neither_yes_nor_no() {
    let mut lab = open("raft-scenario 1\nservers 9\n");
    search(&mut lab, SearchMsg::Start(ANY), 5_000.0);
    let view = safety(&mut lab);
    assert_eq!(word(&view), "Not finished.");
}

#[test]
fn the_random_search_answers_alone_where_the_other_cannot_and_says_so() {
    for (setting, name) in [
        ("raft paxos on", "Paxos"),
        ("raft snapshot-every 2", "snapshots"),
        ("client sessions 2", "sessions"),
    ] {
        let mut lab = open(&format!("raft-scenario 1\nservers 3\n{setting}\n"));
        lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
        search(&mut lab, SearchMsg::Start(ANY), 2_500.0);
        let view = safety(&mut lab);
        assert!(
            word(&view).starts_with("Not found in ")
                && view.sentences[0].contains("alone")
                && view.sentences[0].contains(name),
            "{view:?}"
        );
    }
}

#[test]
fn a_random_run_answers_each_question_and_is_not_called_the_shortest() {
    let lines = "servers 3\nraft snapshot-every 50\nrules off up-to-date-log\nat 0ms timeout S1\nat 200ms cut S1<->all\nat 210ms put x 1 to S1\n";
    for (entry, place) in [((1, 2), 0), ((3, 1), 1), ((1, 2), 1)] {
        let mut lab = open(&format!("raft-scenario 1\n{lines}"));
        lab.dispatch(PlayerMsg::Seek(Time::ms(280)));
        lab.dispatch(Msg::Table(TableMsg::Select(server(entry.0), entry.1)));
        let goal = views(&mut lab)
            .into_iter()
            .map(|it| it.goal)
            .find(|it| (place == 0) == matches!(it, Goal::Loss(_)))
            .unwrap_or(ANY);
        search(&mut lab, SearchMsg::Start(goal), 10.0);
        let view = views(&mut lab).into_iter().find(|it| it.goal == goal).expect("its view");
        assert!(
            word(&view) == "Yes." && view.details[0].ends_with("A shorter run may exist."),
            "{view:?}"
        );
        lab.dispatch(Msg::Search(SearchMsg::Play(goal)));
        let notes = lab.scenario().notes;
        assert!(!notes[0].text.read(Language::ENGLISH).contains("shortest"));
        lab.dispatch(PlayerMsg::Seek(notes[notes.len() - 1].moment.at));
        let world = lab.player().timeline().world();
        assert!(
            match goal {
                Goal::Violation(_) => !world.violations().is_empty(),
                Goal::Loss(it) => world
                    .servers()
                    .iter()
                    .all(|server| !server.node().log().contains(it.index, it.term)),
                Goal::Election(id) => world.leader() == Some(id),
            },
            "{goal:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn no_search_restarts_a_server_that_stays_down() {
    for setting in ["", "raft snapshot-every 50"] {
        let answer = |down: &str| {
            let lines =
                "servers 3\nmanual on\nrules off up-to-date-log\nlog S1 2\nlog S2 2\nlog S3 1";
            let mut lab = open(&format!("raft-scenario 1\n{setting}\n{lines}\n{down}"));
            lab.dispatch(Msg::Table(TableMsg::Select(server(3), 1)));
            search(&mut lab, SearchMsg::Start(Goal::Election(server(3))), 200.0);
            views(&mut lab).iter().any(|it| word(it) == "Yes.")
        };
        assert!(
            answer("step crash S1\nstep crash S2") && answer("down S1") && !answer("down S1 S2"),
            "{setting}"
        );
    }
}

#[test]
fn the_editor_hands_an_open_question_to_the_searches() {
    let mut lab = open(
        "raft-scenario 1\nservers 3\nrules off up-to-date-log\nlog S1 5 6 7\nlog S2 5 8\nlog S3 5 8\n",
    );
    [TableMsg::OpenInitial, TableMsg::Select(server(2), 2)]
        .into_iter()
        .for_each(|it| _ = lab.dispatch(Msg::Table(it)));
    assert!(Page::of(&lab, false).editor.expect("the editor").answers.is_undecided);
    assert!(task(lab.dispatch(Msg::Table(TableMsg::Search))).flatten().is_some());
    assert!(lab.shared_link().expect("a link").ends_with(";entry.S2.2;search.loss"));
}

#[test]
fn a_search_that_a_visit_names_pauses_a_playing_run_and_starts() {
    let mut lab = open(
        "raft-scenario 1\nservers 3\nrules off up-to-date-log\nlog S1 5 6 7\nlog S2 5 8\nlog S3 5 8\n",
    );
    for msg in [TableMsg::OpenInitial, TableMsg::Select(server(2), 2), TableMsg::Search] {
        lab.dispatch(Msg::Table(msg));
    }
    let visit = lab.visit();
    lab.dispatch(Msg::CloseDrawer);
    lab.dispatch(PlayerMsg::PlayOrPause);
    assert!(lab.player().is_moving());

    assert!(task(lab.dispatch(Msg::Navigate(Box::new(visit)))).flatten().is_some());
    assert!(!lab.player().is_moving());
}

#[test]
fn every_note_of_every_lesson_gets_answers() {
    for lesson in scenario::lessons::ALL {
        let scenario = lesson.scenario();
        let mut timeline = sim::Timeline::new(scenario.script);
        for note in &scenario.notes {
            timeline.seek(note.moment.at);
            let entries = timeline
                .world()
                .servers()
                .iter()
                .map(|it| (it.node().id(), it.node().log().last_index().0 as usize));
            for entry in entries {
                let (answers, goals) =
                    view::tools::Answers::in_run(&timeline, entry, Language::ENGLISH);
                let is_asked = |goal: &Goal| {
                    let view = SearchView::unanswered(&timeline, *goal, Language::ENGLISH);
                    view.verdict.is_some() || view.button == Some(SearchButton::Start)
                };
                let has_fate = entry.1 == 0
                    || answers.loss_answer.is_some()
                    || matches!(goals[..], [Goal::Loss(_), ..]);
                let has_election =
                    answers.election.is_some() || goals.contains(&Goal::Election(entry.0));
                assert!(
                    has_fate && has_election && goals.iter().chain(&[ANY]).all(is_asked),
                    "{} at {}: {entry:?}",
                    lesson.name,
                    note.moment.at
                );
            }
        }
    }
}

#[test]
fn the_search_answers_what_the_logs_leave_open() {
    let mut lab = open(
        "raft-scenario 1\nservers 3\nmanual on\nrules off up-to-date-log\nlog S1 1 3\nlog S2 1 3\nlog S3 1 2\n",
    );
    lab.dispatch(Msg::Table(TableMsg::Select(server(3), 1)));
    let [loss, election, _] = views(&mut lab).try_into().expect("three questions");
    search(&mut lab, SearchMsg::Start(election.goal), 1.0);
    search(&mut lab, SearchMsg::Start(loss.goal), 2_500.0);
    assert_eq!(views(&mut lab).iter().map(word).collect::<Vec<_>>(), ["No.", "Yes.", ""]);
}

#[test]
#[ignore = "slow"]
fn figure_8_can_lose_its_entry_at_c_but_not_at_e() {
    let lesson = || Lab::open("", "lesson/old-entry", Language::ENGLISH, Theme::default());
    let mut lab = lesson();
    assert!(Page::of(&lab, false).lesson.unwrap().offers_figure_8);
    lab.dispatch(Msg::Search(SearchMsg::Figure8(false)));
    let fate = Page::of(&lab, false)
        .drawer
        .and_then(crate::support::answers)
        .expect("the panel")
        .loss_answer
        .clone();
    assert!(fate.is_some_and(|(text, has_run)| has_run && text.contains("can still be lost")));
    let mut lab = lesson();
    search(&mut lab, SearchMsg::Figure8(true), 150.0);
    let loss = views(&mut lab).remove(0);
    assert!(matches!(loss.goal, Goal::Loss(_)));
    assert_eq!(word(&loss), "No.");
    let link = lab.shared_link().expect("a link");
    let mut reloaded = lesson();
    for effects in [
        open(&link).dispatch(PlayerMsg::SetLogWidth(600)),
        reloaded.dispatch(Msg::Reload(Box::new(lab.visit()))),
    ] {
        assert!(task(effects).flatten().is_some() && link.ends_with(";search.loss"), "{link}");
    }
}

#[test]
fn a_vote_in_flight_can_elect_a_server_that_the_logs_would_not() {
    let steps = "step timeout S1\nstep deliver S1->S2\nstep timeout S3\nstep timeout S3\n\
        step deliver S3->S2 #2\nstep deliver S2->S3\nstep deliver S3->S2 #3\n";
    let mut lab = open(&format!(
        "raft-scenario 1\nservers 3\nmanual on\nlog S1 1\nlog S2 1\nlog S3 1\n{steps}"
    ));
    lab.dispatch(PlayerMsg::Seek(Time::ms(7)));
    lab.dispatch(Msg::Table(TableMsg::Select(server(1), 1)));
    let answers =
        Page::of(&lab, false).drawer.and_then(crate::support::answers).expect("the panel");
    assert!(
        answers
            .election
            .as_ref()
            .is_some_and(|it| it.0.contains("cannot be elected in a new term"))
    );
    let goal = Goal::Election(server(1));
    assert!(answers.searches.iter().any(|it| it.goal == goal));
    search(&mut lab, SearchMsg::Start(goal), 1.0);
    assert_eq!(
        views(&mut lab).into_iter().find(|it| it.goal == goal).and_then(|it| it.button),
        Some(SearchButton::Play)
    );
}

#[test]
fn an_answer_does_not_outlive_a_change_of_the_run() {
    let mut lab = open("raft-scenario 1\nservers 3\nmanual on\n");
    search(&mut lab, SearchMsg::Start(ANY), 1_500.0);
    assert!(safety(&mut lab).verdict.is_some());
    lab.dispatch(PlayerMsg::Act(sim::ServerAction::Crash(server(1)).into()));
    assert_eq!(safety(&mut lab).verdict, None);

    // Both runs are at their first record.
    let mut lab = open("raft-scenario 1\nservers 3\nmanual on\nrules off keeps-vote\n");
    search(&mut lab, SearchMsg::Start(ANY), 1.0);
    lab.dispatch(Msg::OpenFragment("servers=3&manual=on;find".into()));
    assert_eq!(safety(&mut lab).verdict, None);
}

#[test]
fn a_counterexample_is_a_branch_whose_notes_stay_on_it() {
    for start in ["", "manual on\n", "title Mine\n"] {
        let mut lab = open(&format!("raft-scenario 1\n{start}servers 3\nrules off has-entries\n"));
        lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
        let (before, title) = (lab.shared_link(), |it: &mut Lab| {
            it.player().playback.lesson().map(|it| it.scenario.title.clone())
        });
        let own_title = title(&mut lab);
        search(&mut lab, SearchMsg::Start(ANY), 1.0);
        lab.dispatch(Msg::Search(SearchMsg::Play(ANY)));
        assert_eq!(
            (lab.player().timeline().branches().len(), lab.player().timeline().current()),
            (2, BranchId(1))
        );
        let found_title = title(&mut lab);
        assert_ne!(found_title, own_title);
        let mut reloaded = open("raft-scenario 1\n");
        reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
        for mut lab in [lab, reloaded] {
            assert_eq!(lab.player().timeline().branches()[1].save().parent, Some((BranchId(0), 0)));
            assert!(
                lab.player()
                    .playback
                    .name_of(BranchId(1))
                    .is_some_and(|it| it.contains("violated"))
            );
            lab.dispatch(PlayerMsg::SwitchBranch(BranchId(0)));
            assert_eq!((title(&mut lab), lab.shared_link()), (own_title.clone(), before.clone()));
            lab.dispatch(PlayerMsg::SwitchBranch(BranchId(1)));
            assert_eq!(title(&mut lab), found_title);
            (0..9).for_each(|_| _ = lab.dispatch(PlayerMsg::NextNote));
            (0..2_000).for_each(|_| _ = lab.dispatch(PlayerMsg::Tick(100.0)));
            assert!(!lab.player().timeline().world().violations().is_empty());
        }
    }
}

#[test]
fn the_shortest_run_says_how_it_counts_a_restart() {
    let rest = |lines: &str| {
        let mut lab = open(&format!("raft-scenario 1\nservers 3\nmanual on\n{lines}"));
        lab.dispatch(PlayerMsg::Seek(Time::ms(9)));
        search(&mut lab, SearchMsg::Start(ANY), 1.0);
        let view = safety(&mut lab);
        format!("{} {}", view.verdict.expect("an answer").1, view.details[0])
    };
    assert!(rest("rules off keeps-vote\n").contains("takes 5 steps. No run is shorter"));
    let restarted = rest("rules off keeps-vote\nstep crash S1\nstep crash S2\n");
    assert!(
        restarted.contains("takes 7 steps. The search counts these actions as 5 steps"),
        "{restarted}"
    );
}

#[test]
fn a_run_from_unfinished_writes_is_not_called_the_shortest() {
    let steps = "step disk S1 stalled\nstep timeout S1\n";
    let mut lab =
        open(&format!("raft-scenario 1\nservers 3\nmanual on\nrules off keeps-vote\n{steps}"));
    for (at, text) in [(0, "No run is shorter"), (2, "Found within")] {
        lab.dispatch(PlayerMsg::Seek(Time::ms(at)));
        search(&mut lab, SearchMsg::Start(ANY), 1.0);
        let rest = safety(&mut lab).details.pop();
        assert!(rest.as_ref().is_some_and(|it| it.starts_with(text)), "{rest:?}");
    }
}

#[test]
fn undo_returns_from_a_counterexample_to_its_question() {
    let mut lab = open("raft-scenario 1\nservers 3\nrules off has-entries\n");
    let crash =
        |number| Msg::Player(PlayerMsg::Act(sim::ServerAction::Crash(server(number)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
    lab.dispatch(crash(2));
    let moment =
        |it: &Lab| (it.player().timeline().record(), it.player().timeline().now(), it.scenario());
    let before = moment(&lab);
    search(&mut lab, SearchMsg::Start(ANY), 1.0);
    lab.dispatch(Msg::Search(SearchMsg::Play(ANY)));
    lab.dispatch(PlayerMsg::NextNote);
    (0..200).for_each(|_| _ = lab.dispatch(PlayerMsg::Tick(100.0)));
    lab.dispatch(crash(3));
    let mut reloaded = open("raft-scenario 1\n");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    for mut lab in [lab, reloaded] {
        lab.dispatch(Msg::Undo);
        assert_ne!(lab.player().timeline().current(), BranchId(0));
        let effects = lab.dispatch(Msg::Undo);
        assert_eq!(lab.player().timeline().current(), BranchId(0));
        assert_eq!(moment(&lab), before);
        assert_eq!(safety(&mut lab).goal, ANY);
        assert!(effects.iter().any(|it| matches!(it, Effect::Search(Some(_)))));
        lab.dispatch(Msg::Undo);
        assert!(lab.player().timeline().branch().script().actions.is_empty());
        let branches = Page::of(&lab, false).run().timeline.branches.clone();
        assert_eq!(branches.iter().filter(|it| it.label == "Original run").count(), 1);
    }
}

#[test]
fn a_violation_without_a_step_is_not_counted_in_steps() {
    let mut lab = open("servers=2&seed=1&rules.off=commits&at=192012us");
    search(&mut lab, SearchMsg::Start(ANY), 1.0);
    let (word, rest) = safety(&mut lab).verdict.expect("an answer");
    assert!(word == "Yes." && rest.contains("happens once"), "{word} {rest}");
    lab.dispatch(Msg::Search(SearchMsg::Play(ANY)));
    (0..200).for_each(|_| _ = lab.dispatch(PlayerMsg::Tick(100.0)));
    assert!(!lab.player().timeline().world().violations().is_empty());
}

#[test]
fn a_page_that_is_created_from_a_reloaded_store_starts_its_search() {
    let mut lab = open("servers=3&rules.off=keeps-vote");
    search(&mut lab, SearchMsg::Start(ANY), 1.0);
    let mut reloaded =
        Lab::open_with("", "", Language::ENGLISH, Theme::System, Toolboxes::default());
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    let waiting = reloaded.install(ToolSet::tools().toolbox);
    assert!(
        task(waiting.into_iter().flat_map(|it| reloaded.dispatch(it)).collect())
            .flatten()
            .is_some()
    );
}

#[test]
fn q_asks_about_a_server_whose_log_is_empty() {
    let mut lab = open("raft-scenario 1\nservers 5\nlog S1 1\nlog S2 1\n");
    lab.dispatch(PlayerMsg::Select(server(3)));
    let effects = crate::support::press(&mut lab, "q");
    assert!(effects.contains(&view::Effect::Focus(view_player::choice::FocusTarget::Drawer)));
    let answers = Page::of(&lab, false).drawer.and_then(crate::support::answers).expect("the tool");
    assert!(answers.election.as_ref().is_some_and(|it| it.0.starts_with("S3 can be elected")));
}
