//! The recent runs: one for each text, and none lost to another.

use crate::support::{open, server};
use view::msg::Msg;
use view::store::Store;
use view::tools::ScenarioMsg;
use view::words::Language;
use view::{RecentRun, RunKeeper};

struct Tab {
    store: Store,
    keeper: RunKeeper,
    runs: Vec<RecentRun>,
}

impl Tab {
    fn new(runs: Vec<RecentRun>) -> Self {
        let mut tab = Self { store: open("servers=3"), keeper: RunKeeper::default(), runs };
        tab.keeper.follow(&tab.store, false, &mut tab.runs, 0);
        tab
    }

    fn send(&mut self, msg: Msg) {
        let is_undo = matches!(msg, Msg::Undo);
        self.store.dispatch(msg);
        let now = self.runs.iter().map(|run| run.changed_at).max().unwrap_or(0) + 1;
        self.keeper.follow(&self.store, is_undo, &mut self.runs, now);
    }

    fn write(&mut self, lines: &str) {
        let text = format!("raft-scenario 1\n{lines}\n");
        self.send(Msg::Scenario(ScenarioMsg::Edit(text)));
        self.send(Msg::Scenario(ScenarioMsg::SeekToLine(2)));
    }

    fn crash(&mut self) {
        self.send(Msg::Act(sim::ServerAction::Crash(server(3)).into()));
    }

    fn run(&mut self, lines: &str) {
        self.write(lines);
        self.send(Msg::Scenario(ScenarioMsg::Run));
    }
}

fn seeds<'a>(runs: impl IntoIterator<Item = &'a RecentRun>) -> Vec<u64> {
    runs.into_iter().map(|run| run.visit.scenario().expect("a run").script.seed).collect()
}

const REGIONS: &str = "seed 1\nsite east S1 S2\nsite west S3\nrtt all 12ms\n\
    at 0us timeout S1\nat 300ms crash east\nnote The majority is gone.";

#[test]
fn editing_one_text_keeps_one_run() {
    let mut tab = Tab::new(Vec::new());
    let mut text = REGIONS.to_owned();
    tab.run(&text);
    for (old, new) in [
        ("12ms", "13ms"),
        ("300ms", "400ms"),
        ("crash east", "crash west"),
        ("majority", "minority"),
        ("seed 1", "title Two regions\nseed 1"),
        ("Two", "Both"),
        ("seed 1", "seed 2"),
    ] {
        text = text.replace(old, new);
        tab.run(&text);
        assert_eq!(tab.runs.len(), 1, "{new}");
    }

    tab.send(Msg::Undo);
    tab.send(Msg::Undo);
    assert_eq!(seeds(&tab.runs), [1]);
    tab.send(Msg::Redo);
    assert_eq!(seeds(&tab.runs), [2]);
}

#[test]
fn typing_a_text_letter_by_letter_keeps_one_run() {
    let mut tab = Tab::new(Vec::new());
    let text = format!("title Regions\n{REGIONS}\nnote ko 과반수가 없습니다.");
    for (end, _) in text.char_indices() {
        tab.write(&text[..end]);
        assert_eq!(tab.runs.len(), 1, "{}", &text[..end]);
    }
}

#[test]
fn another_text_never_replaces_a_run_whose_notes_it_lacks() {
    for enter in [Tab::write, Tab::run] {
        for (first, second) in [
            ("title A\nseed 1\nnote 재고 15", "title A\nseed 2"),
            ("seed 1\nnote Week 1", "seed 2\nnote Week 2"),
            ("seed 1\nnote Same\nnote ko 번역", "seed 2\nnote Same"),
            ("seed 1\nat 100ms crash S1", "seed 2\nservers 7\nat 200ms put x 1"),
        ] {
            let mut tab = Tab::new(Vec::new());
            enter(&mut tab, first);
            enter(&mut tab, second);
            assert_eq!(seeds(&tab.runs), [2, 1], "{first}");
            assert_eq!(tab.runs[1].visit.draft, None, "it opens with its own text");
        }
    }
}

#[test]
fn only_runs_that_consist_of_clicks_make_room() {
    let mut runs = Vec::new();
    for seed in 1..=20 {
        let mut tab = Tab::new(runs);
        tab.send(Msg::OpenFragment(format!("seed={seed}&at=1s")));
        match seed {
            1 => tab.run("seed 1\nat 100ms crash S1"),
            2 => tab.run("seed 2\n# Only a comment"),
            3 => tab.write("at 1s crush"),
            4 => tab.send(Msg::TypeNote(Some("Half a note".into()))),
            5 => {
                tab.send(Msg::TypeNote(Some("A note".into())));
                tab.send(Msg::SaveNote);
            }
            6 => {
                tab.write("a replaced draft");
                tab.send(Msg::Scenario(ScenarioMsg::DiscardDraft));
                tab.crash();
            }
            7 => {
                tab.crash();
                tab.send(Msg::RenameBranch(sim::BranchId(0), "A name".into()));
            }
            _ => tab.crash(),
        }
        runs = tab.runs;
    }
    assert_eq!(seeds(&runs), [20, 19, 18, 17, 16, 15, 7, 6, 5, 4, 3, 2, 1]);
}

#[test]
fn a_text_with_other_comments_is_another_run_and_undo_removes_neither() {
    let mut tab = Tab::new(Vec::new());
    tab.run("# Monday\nseed 1\nat 1s crash S1");
    tab.run("# Tuesday\nseed 1\nat 2s crash S1");
    tab.run("# Tuesday, later\nseed 1\nat 3s crash S1");
    for _ in 0..6 {
        tab.send(Msg::Undo);
    }

    let names: Vec<String> = tab.runs.iter().map(|run| run.describe(Language::ENGLISH).0).collect();
    assert!(
        names.contains(&"Monday".into()) && names.contains(&"Tuesday, later".into()),
        "{names:?}"
    );
}

#[test]
fn a_deleted_run_returns_only_if_it_is_changed() {
    let mut tab = Tab::new(Vec::new());
    tab.run(REGIONS);
    tab.runs.clear();
    tab.send(Msg::StepForward);
    assert_eq!(tab.runs, []);

    tab.crash();
    assert_eq!(tab.runs.len(), 1);
}
