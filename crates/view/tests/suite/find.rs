//! The search for a run that breaks, as the page shows it.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{WithRun, open_any};
use raft::Rule;
use sim::{Property, Time};
use view::finder::{Fault, FaultMix, FindTask, Finder, Frequency, SearchOptions, WorkerProgress};
use view::msg::Msg;
use view::tools::{Content, FindMsg, FindView, FoundView};
use view::{Effect, Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Tool;
use view_player::words::Language;

fn open_greeting() -> Lab {
    open_any("")
}

fn view(lab: &Lab) -> FindView {
    match Page::of(lab, false).drawer.expect("a drawer").content.as_ref().clone() {
        Content::Find(view, _) => view,
        Content::Settings(..)
        | Content::Network(_)
        | Content::Rules(_)
        | Content::Scenario(_)
        | Content::Status(_)
        | Content::Compare(..)
        | Content::Import(_) => panic!("another tool"),
    }
}

/// The task that the threads of a search get.
fn asked(effects: Vec<Effect>) -> Option<Option<FindTask>> {
    effects.into_iter().find_map(|effect| {
        let Effect::Find(task) = effect else { return None };
        Some(task)
    })
}

/// Searches as a thread does, until there is a run.
fn search(lab: &mut Lab, task: FindTask) -> FoundView {
    let mut finder = Finder::new(&FindTask { seed: 1, ..task }).expect("it can be read");
    for _ in 0..200 {
        lab.dispatch(Msg::Find(FindMsg::Progress(finder.advance(), 100.0)));
        if let Some(found) = view(lab).found {
            return found;
        }
    }
    panic!("no run breaks")
}

#[test]
fn a_rule_that_is_off_is_searched_for_and_the_run_opens_at_the_violation() {
    let mut lab = open_greeting();
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "commits");
    let task = asked(lab.dispatch(Msg::Find(FindMsg::Start(rule)))).flatten().expect("a task");
    assert_eq!(view(&lab).off.len(), 1);
    let found = search(&mut lab, task);
    assert!(found.violation.ends_with("is violated") && found.after.ends_with('s'), "{found:?}");
    let reached = view(&lab).coverage;
    let rules = reached.split(' ').find_map(|word| word.parse::<u32>().ok());
    assert!(rules.is_some_and(|rules| 20 < rules), "{reached}");
    let stops = asked(lab.dispatch(Msg::Find(FindMsg::OpenFound)));
    assert_eq!(stops, Some(None), "the threads end");
    let frame = Page::of(&lab, false);
    assert!(
        frame.run().why.panel.violation.is_some() && !lab.player().is_moving(),
        "it stands where it breaks"
    );
    assert!(frame.chrome.header.raft.contains("commits"), "{}", frame.chrome.header.raft);
    // The search is still there, with its run.
    lab.dispatch(Msg::OpenTool(Tool::Find));
    assert_eq!(view(&lab).found, Some(found));
}

/// One rule for each kind of actions that a search begins with. The page and the terminal read what a
/// thread says; what they cannot read is lost.
#[test]
#[ignore = "slow"]
fn a_found_run_is_read_as_it_was_written_and_its_notes_name_each_action() {
    for rule in ["confirms-leadership", "lease-ends-with-transfer", "has-entries", "steps-back"] {
        let mut lab = open_greeting();
        let rule = Rule::ALL.iter().copied().find(|it| it.id() == rule);
        let task = asked(lab.dispatch(Msg::Find(FindMsg::Start(rule)))).flatten().expect("a task");
        let mut finder = Finder::new(&FindTask { seed: 1, ..task }).expect("it can be read");
        let mut progress = (0..200).map(|_| finder.advance());
        let text = progress.find_map(|progress| progress.found).expect("a run breaks");
        let found = scenario::parse(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
        assert_eq!(scenario::print(&found), text);
        let told = view::found::with_notes(found.clone(), Language::ENGLISH);
        let notes: Vec<&str> =
            told.notes.iter().map(|it| it.text.read(Language::ENGLISH)).collect();
        assert!(notes[0].contains("is disabled: a server "), "{notes:?}");
        let effects = notes.iter().flat_map(|note| note.match_indices(" this, ")).count();
        assert!(0 < effects && effects <= found.script.actions.len(), "{notes:#?}");
        assert_eq!(scenario::check(&told), [], "the notes change nothing of the run");
    }
}

#[test]
fn a_search_ends_and_progress_of_an_old_one_changes_nothing() {
    let mut lab = open_greeting();
    lab.dispatch(Msg::Find(FindMsg::Start(None)));
    assert!(view(&lab).off.is_empty(), "all rules are on: there is nothing to search for");
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "commits");
    lab.dispatch(Msg::Find(FindMsg::Start(rule)));
    let run = "raft-scenario 1\nrules off commits\nat 1s crash S1\n".to_owned();
    let of_another =
        WorkerProgress { search: 7, clusters: 5, found: Some(run), ..WorkerProgress::default() };
    lab.dispatch(Msg::Find(FindMsg::Progress(of_another, 10.0)));
    assert_eq!(view(&lab).found, None);
    let late = WorkerProgress { search: 1, clusters: 5, ..WorkerProgress::default() };
    let stops = asked(lab.dispatch(Msg::Find(FindMsg::Progress(late.clone(), 31_000.0))));
    assert_eq!((stops, view(&lab).is_running), (Some(None), false), "after half a minute");
    let before = view(&lab);
    lab.dispatch(Msg::Find(FindMsg::Progress(late, 32_000.0)));
    assert_eq!(view(&lab), before);
}

#[test]
fn after_a_violation_the_search_goes_on_only_for_another_property() {
    let run = "seed 19; servers 3; disk sync 20ms..60ms; rules off entries-on-disk; end 400ms";
    let mut lab = crate::support::open(&crate::support::text_of(run));
    lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
    lab.dispatch(Msg::Find(FindMsg::Start(
        Rule::ALL.iter().copied().find(|it| it.id() == "entries-on-disk"),
    )));

    for (property, goes_on) in [
        (None, false),
        (Some(Property::CommitDurability), false),
        (Some(Property::WriteDurability), true),
    ] {
        let options = SearchOptions { property, is_from_now: true, ..SearchOptions::default() };
        let task = asked(lab.dispatch(Msg::Find(FindMsg::SetOptions(options)))).flatten();
        assert_eq!(task.expect("a task").begin.is_some(), goes_on, "{property:?}");
    }
}

#[test]
fn the_choices_of_a_search_begin_it_again_and_it_goes_on_from_the_shown_moment() {
    let mut lab = open_greeting();
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "up-to-date-log");
    let first = asked(lab.dispatch(Msg::Find(FindMsg::Start(rule)))).flatten().expect("a task");
    lab.dispatch(PlayerMsg::Seek(Time::ms(500)));
    let mix = FaultMix::default().with(Fault::Crashes, Frequency::Never);
    let options =
        SearchOptions { mix, property: Some(Property::LeaderCompleteness), is_from_now: true };
    let task =
        asked(lab.dispatch(Msg::Find(FindMsg::SetOptions(options)))).flatten().expect("a task");
    assert_eq!((first.search, task.search), (1, 2));
    let found = search(&mut lab, task);
    assert!(found.violation.starts_with("“Leader Completeness”"), "{found:?}");
    assert!(found.actions.iter().all(|(_, text)| !text.starts_with("crash")), "{found:?}");
    assert!(found.actions.iter().any(|(_, text)| text.contains("up-to-date-log")), "{found:?}");
    let copied = lab.dispatch(Msg::Find(FindMsg::CopyLink));
    let link = copied
        .into_iter()
        .find_map(|request| if let Effect::Copy(text) = request { Some(text) } else { None });
    let link = link.expect("a link");
    let (_, fragment) = link.split_once('#').expect("a fragment");
    let mut shared = open_any(fragment);
    shared.dispatch(Msg::OpenTool(Tool::Find));
    assert!(
        Page::of(&shared, false).run().why.panel.violation.is_some(),
        "it opens where it breaks"
    );
}
