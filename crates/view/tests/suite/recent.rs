//! The recent runs: one for each text, and none lost to another.

use crate::support::open;
use view::intent::Intent;
use view::internal::{RecentRun, RunKeeper};
use view::msg::{DrawerMsg, Msg};
use view::store::Store;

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

    fn send(&mut self, intent: impl Into<Intent>) {
        let intent = intent.into();
        let is_undo = matches!(intent, Intent::Msg(Msg::Undo));
        self.store.dispatch(intent);
        let now = self.runs.iter().map(|run| run.changed_at).max().unwrap_or(0) + 1;
        self.keeper.follow(&self.store, is_undo, &mut self.runs, now);
    }

    fn write(&mut self, lines: &str) {
        let text = format!("raft-scenario 1\n{lines}\n");
        self.send(Msg::Drawer(DrawerMsg::Write(text, String::new())));
        self.send(Intent::SeekToLine(2));
    }

    fn run(&mut self, lines: &str) {
        self.write(lines);
        self.send(Msg::Drawer(DrawerMsg::Run));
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
    tab.send(Intent::Redo);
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
fn a_full_list_drops_the_oldest_other_run_without_notes() {
    let stored = |noted: &[u64]| {
        let mut runs = Vec::new();
        for seed in 1..=8 {
            let mut tab = Tab::new(runs);
            let note = if noted.contains(&seed) { "note Mine" } else { "" };
            tab.run(&format!("seed {seed}\nat 100ms crash S1\n{note}"));
            runs = tab.runs;
        }
        runs
    };
    assert_eq!(seeds(&stored(&[1, 3])), [8, 7, 6, 5, 3, 1]);
    assert_eq!(seeds(&stored(&[1, 2, 3, 4, 5, 6, 7])), [8, 7, 6, 5, 4, 3]);
}
