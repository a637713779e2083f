//! The saved runs: one row for each run, and no text lost to another.

use crate::support::{open, server};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use view::msg::Msg;
use view::saved::{Backup, Key, RunKeeper, SavedRuns, Storage, Version};
use view::tools::{ScenarioMsg, TableMsg};
use view::{DialogKind, Effect, HistoryStep, Lab, Visit};
use view_player::PlayerMsg;
use view_player::words::Language;

/// A browser: the storage of all its tabs, and its clock.
#[derive(Clone, Default)]
struct Browser {
    versions: Rc<RefCell<BTreeMap<Key, Version>>>,
    /// The number of versions that were read or written, and of the keys that were listed.
    accesses: Rc<Cell<usize>>,
    capacity: Rc<Cell<Option<usize>>>,
    clock: Rc<Cell<u64>>,
}

impl Storage for Browser {
    fn keys(&self) -> Vec<Key> {
        self.accesses.update(|count| count + self.versions.borrow().len());
        self.versions.borrow().keys().copied().collect()
    }

    fn read(&self, key: Key) -> Option<Version> {
        self.accesses.update(|count| count + 1);
        self.versions.borrow().get(&key).cloned()
    }

    fn write(&mut self, key: Key, version: &Version) -> bool {
        self.accesses.update(|count| count + 1);
        let mut versions = self.versions.borrow_mut();
        if !versions.contains_key(&key) && self.capacity.get() == Some(versions.len()) {
            return false;
        }
        versions.insert(key, version.clone());
        true
    }

    fn remove(&mut self, key: Key) {
        self.versions.borrow_mut().remove(&key);
    }
}

impl Browser {
    fn now(&self) -> u64 {
        self.clock.update(|time| time + 10);
        self.clock.get()
    }

    fn tab(&self) -> Tab {
        self.tab_at(None)
    }

    fn tab_at(&self, visit: Option<Visit>) -> Tab {
        let mut lab = open("servers=3&at=1s").with_run_ids(self.now() << 20);
        if let Some(visit) = visit {
            lab.dispatch(Msg::Reload(Box::new(visit)));
        }
        let mut tab = Tab {
            browser: self.clone(),
            lab,
            keeper: RunKeeper::default(),
            runs: SavedRuns::new(self.clone()),
            earlier: Vec::new(),
        };
        tab.keeper.follow(&mut tab.lab, &mut tab.runs, self.now());
        tab
    }

    fn list(&self) -> Vec<Vec<Version>> {
        SavedRuns::new(self.clone()).list()
    }

    /// The texts of each row's versions, without their first line.
    fn texts(&self) -> Vec<Vec<String>> {
        let text = |it: &Version| it.text().unwrap_or_default().replace(HEADER, "");
        self.list().iter().map(|versions| versions.iter().map(text).collect()).collect()
    }

    fn names(&self) -> Vec<String> {
        self.list().iter().map(|versions| versions[0].describe(Language::ENGLISH).0).collect()
    }
}

struct Tab {
    browser: Browser,
    lab: Lab,
    keeper: RunKeeper,
    runs: SavedRuns<Browser>,
    /// The entries that Back returns to.
    earlier: Vec<Visit>,
}

const HEADER: &str = "raft-scenario 1\n";

impl Tab {
    fn send(&mut self, msg: Msg) {
        if self.lab.dispatch(msg).contains(&Effect::History(HistoryStep::Push)) {
            self.earlier.extend(self.lab.take_previous_visit());
        }
        self.keeper.follow(&mut self.lab, &mut self.runs, self.browser.now());
    }

    fn edit(&mut self, msg: ScenarioMsg) {
        self.send(Msg::Scenario(msg));
    }

    fn enter(&mut self, how: fn(String) -> ScenarioMsg, lines: &str) {
        self.edit(how(format!("{HEADER}{lines}")));
        self.edit(ScenarioMsg::SeekToLine(2));
    }

    fn run(&mut self, how: fn(String) -> ScenarioMsg, lines: &str) {
        self.enter(how, lines);
        self.edit(ScenarioMsg::Run);
    }

    fn crash(&mut self, number: u8) {
        self.send(Msg::Player(PlayerMsg::Act(sim::ServerAction::Crash(server(number)).into())));
    }

    fn note(&mut self, text: &str) {
        self.send(Msg::TypeNote(Some(text.into())));
        self.send(Msg::SaveNote);
    }

    /// The user's text in the scenario editor.
    fn text(&self) -> Option<String> {
        let visit = self.lab.visit();
        visit.draft.or(visit.text)
    }
}

#[test]
fn another_text_is_another_run_however_similar_it_is() {
    for how in [ScenarioMsg::PasteOver, ScenarioMsg::File, ScenarioMsg::TypeOver] {
        for [first, second] in [
            ["title Lab report\nat 1s crash S1", "title Lab report\nat 1s put x 1"],
            ["at 1s crash S1", "at 2s heal"],
            ["at 1s crash S1", "at 1s crash S2"],
        ] {
            let browser = Browser::default();
            let mut tab = browser.tab();
            tab.run(ScenarioMsg::Edit, first);
            tab.run(how, second);
            assert_eq!(browser.texts(), [[second], [first]]);
            assert_eq!(browser.list()[1][0].visit.draft, None, "it opens with its own text");
        }
    }
}

#[test]
fn each_run_of_an_edited_text_is_a_version_in_one_row() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    for text in ["seed 1", "seed 2", "title Other\nservers 7"] {
        tab.run(ScenarioMsg::Edit, text);
    }
    assert_eq!(browser.texts(), [["title Other\nservers 7", "seed 2", "seed 1"]]);

    tab.send(Msg::Undo);
    tab.send(Msg::Undo);
    assert_eq!(browser.texts(), [["seed 2", "title Other\nservers 7", "seed 1"]]);
}

#[test]
fn typing_overwrites_only_the_draft() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.note("Clicked together.");
    let text = "title Regions\nsite a S1 S2\nsite b S3\nat 1s crash b\nnote ko 과반수가 없습니다.";
    for (end, _) in text.char_indices() {
        tab.enter(ScenarioMsg::Edit, &text[..end]);
        assert_eq!(browser.texts(), [[&text[..end], ""]]);
    }
    assert_eq!(browser.list()[0][1].describe(Language::ENGLISH).0, "Clicked together.");
}

#[test]
fn a_text_that_the_editor_brings_back_returns_to_its_run() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.run(ScenarioMsg::Edit, "seed 1");
    tab.enter(ScenarioMsg::PasteOver, "seed 2");
    tab.enter(ScenarioMsg::PasteOver, "seed 1");
    assert_eq!(browser.texts(), [["seed 1"], ["seed 2"]]);
    tab.send(Msg::Undo);
    tab.send(Msg::Redo);
    assert_eq!(browser.texts(), [["seed 1"], ["seed 2"]]);
    tab.enter(ScenarioMsg::Edit, "seed 1");

    tab.edit(ScenarioMsg::Run);
    tab.enter(ScenarioMsg::PasteOver, "a mistake");
    tab.edit(ScenarioMsg::DiscardDraft);
    tab.crash(1);
    assert_eq!(browser.names(), ["S1 crashes", "a mistake", "Untitled run"]);
    assert_eq!(browser.texts()[0][0], "seed 1");
}

#[test]
fn starting_over_in_the_same_way_again_keeps_the_draft() {
    for start in [ScenarioMsg::NewLesson, ScenarioMsg::TypeOver("r".into())] {
        let browser = Browser::default();
        let mut tab = browser.tab();
        tab.edit(start.clone());
        tab.edit(start.clone());
        tab.edit(ScenarioMsg::Edit("my draft".into()));
        tab.edit(start.clone());
        assert!(browser.texts().concat().contains(&"my draft".to_owned()), "{start:?}");
    }
}

#[test]
fn an_undone_note_and_a_replaced_table_stay() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.note("Taken back");
    tab.send(Msg::Undo);
    assert_eq!(browser.names(), ["Taken back"]);

    for edit in [TableMsg::Open, TableMsg::Key("4".into()), TableMsg::Preset(1), TableMsg::Run] {
        tab.send(Msg::Table(edit));
    }
    let versions = browser.list().concat();
    let sizes: Vec<String> = versions.iter().map(|it| it.describe(Language::ENGLISH).1).collect();
    assert_eq!(
        sizes.iter().map(|size| &size[..10]).collect::<Vec<_>>(),
        ["servers: 7", "servers: 3", "servers: 3"]
    );
    assert!(versions[1].visit.table.is_some());
}

#[test]
fn undo_in_a_table_adds_one_version_and_loses_no_note() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.crash(1);
    tab.send(Msg::Table(TableMsg::Open));
    tab.send(Msg::Table(TableMsg::Note("About the logs".into())));
    for edit in [TableMsg::Close, TableMsg::Open] {
        tab.send(Msg::Table(edit));
    }
    tab.send(Msg::Undo);
    assert_eq!(tab.lab.scenario().notes.len(), 1);

    tab.send(Msg::Table(TableMsg::Note("Typed last".into())));
    tab.send(Msg::Undo);
    assert_eq!(browser.names(), ["Typed last"]);

    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.send(Msg::Table(TableMsg::Open));
    for key in "4 4 5 5 6 6".chars() {
        tab.send(Msg::Table(TableMsg::Key(key.into())));
    }
    tab.send(Msg::Table(TableMsg::Run));
    (0..5).for_each(|_| tab.send(Msg::Undo));
    assert_eq!(browser.versions.borrow().len(), 2);
}

#[test]
fn a_run_that_outgrows_a_link_keeps_its_last_version() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.run(ScenarioMsg::Edit, "servers 3");
    tab.note("Clicked later");
    let stored = browser.list();

    let restart = [sim::ServerAction::Crash(server(1)), sim::ServerAction::Restart(server(1))];
    let actions = restart.into_iter().cycle().take(scenario::limits::MAX_ACTIONS + 1);
    tab.send(Msg::Player(PlayerMsg::ActAll(actions.map(Into::into).collect())));
    assert!(tab.keeper.is_too_long());
    assert_eq!(browser.list(), stored);
}

#[test]
fn what_is_only_opened_is_not_listed() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    for msg in [
        Msg::OpenLesson("figure-7"),
        Msg::OpenDialog(DialogKind::Share),
        Msg::OpenFragment("servers=5&at=1s".into()),
        Msg::Scenario(ScenarioMsg::NewLesson),
        Msg::Scenario(ScenarioMsg::SeekToLine(2)),
        Msg::Restart(4),
        Msg::TypeNote(Some("Not this".into())),
        Msg::TypeNote(None),
        Msg::Table(TableMsg::Open),
        Msg::Table(TableMsg::Key("4".into())),
        Msg::Undo,
        Msg::Table(TableMsg::Close),
        Msg::Player(PlayerMsg::Act(sim::ServerAction::Crash(server(1)).into())),
        Msg::Undo,
    ] {
        tab.send(msg);
    }
    assert_eq!(browser.names(), [""; 0]);
}

#[test]
fn of_the_runs_that_consist_of_clicks_the_last_five_stay() {
    let browser = Browser::default();
    for seed in 1..=20 {
        let mut tab = browser.tab();
        tab.send(Msg::OpenFragment(format!("seed={seed}&at=1s")));
        match seed {
            1 => tab.run(ScenarioMsg::Edit, "at 100ms crash S1"),
            2 => tab.run(ScenarioMsg::Edit, "# Only a comment"),
            3 => tab.enter(ScenarioMsg::Edit, "at 1s crush"),
            4 => tab.send(Msg::TypeNote(Some("Half a note".into()))),
            5 => tab.note("A note"),
            6 => {
                tab.send(Msg::Table(TableMsg::Open));
                tab.send(Msg::Table(TableMsg::Key("4".into())));
            }
            7 => {
                tab.crash(2);
                tab.crash(3);
                tab.send(Msg::RenameBranch(sim::BranchId(0), "A name".into()));
            }
            _ => tab.crash(seed % 5 + 1),
        }
    }

    let clicks = ["S1 crashes", "S5 crashes", "S4 crashes", "S3 crashes", "S2 crashes"];
    let written = [
        "S2 crashes → S3 crashes",
        "Table of logs",
        "A note",
        "Half a note",
        "at 1s crush",
        "Only a comment",
        "S1 crashes",
    ];
    assert_eq!(browser.names(), [&clicks[..], &written].concat());
    assert_eq!(browser.versions.borrow().len(), 13);
}

#[test]
fn a_deleted_run_returns_only_if_it_is_changed() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.run(ScenarioMsg::Edit, "seed 1");
    browser.versions.borrow_mut().clear();
    tab.send(Msg::Player(PlayerMsg::StepForward));
    tab.send(Msg::Player(PlayerMsg::TypeRequest("put x".into())));
    assert_eq!(browser.list().len(), 0);

    tab.crash(3);
    assert_eq!(browser.list().len(), 1);
}

#[test]
fn a_tab_does_not_type_over_a_draft_that_another_has_shared() {
    let browser = Browser::default();
    let mut author = browser.tab();
    author.enter(ScenarioMsg::Edit, "seed 1");
    browser.tab_at(Some(browser.list()[0][0].visit.clone())).send(Msg::CopyLink);
    author.enter(ScenarioMsg::Edit, "seed 12");
    assert_eq!(browser.texts(), [["seed 12", "seed 1"]]);
}

#[test]
fn a_key_costs_the_same_with_many_saved_runs_as_with_none() {
    let cost = |others: usize| {
        let browser = Browser::default();
        let mut tab = browser.tab();
        for seed in 0..others {
            tab.edit(ScenarioMsg::PasteOver(format!("{HEADER}seed {seed}")));
        }
        tab.run(ScenarioMsg::PasteOver, "title Mine");
        tab.edit(ScenarioMsg::Edit("the first key starts a version".into()));

        browser.accesses.set(0);
        tab.send(Msg::Player(PlayerMsg::TypeRequest("put x".into())));
        tab.edit(ScenarioMsg::Edit("the second does not".into()));
        browser.accesses.get()
    };
    assert_eq!(cost(200), cost(0));
}

#[test]
fn in_a_full_storage_clicks_make_room_and_texts_wait() {
    let browser = Browser::default();
    browser.capacity.set(Some(2));
    browser.tab().crash(1);
    let mut tab = browser.tab();
    for text in ["seed 1", "seed 2", "seed 3"] {
        tab.run(ScenarioMsg::PasteOver, text);
    }
    assert_eq!(browser.texts(), [["seed 2"], ["seed 1"]]);
    assert_eq!(tab.runs.list().len(), 3);

    tab.runs.remove(&browser.list()[1][0]);
    tab.runs.retry();
    assert_eq!(browser.texts(), [["seed 3"], ["seed 2"]]);
    assert_eq!(tab.runs.unsaved(), []);
}

#[test]
fn a_backup_adds_its_runs_once_and_replaces_no_later_work() {
    let browser = Browser::default();
    let mut tab = browser.tab();
    tab.enter(ScenarioMsg::Edit, "seed 1");
    let backup = Backup::new(&tab.runs, Vec::new());
    tab.enter(ScenarioMsg::Edit, "seed 12");

    assert_eq!(backup.add_runs(&mut tab.runs), Ok(1));
    assert_eq!(backup.add_runs(&mut tab.runs), Ok(0));
    assert_eq!(browser.texts(), [["seed 12", "seed 1"]]);
}

/// Something that a user does.
#[derive(Clone, Copy, Debug)]
enum Gesture {
    Type,
    TypeMistake,
    Paste,
    TypeOver,
    OpenFile,
    NewLesson,
    Follow,
    Run,
    Share,
    Discard,
    RestoreDraft,
    Crash,
    Note,
    EditTable,
    RunTable,
    OpenLink,
    NewCluster,
    Undo,
    Redo,
    Back,
    Reload,
    Continue,
    OtherTab,
}

#[rustfmt::skip]
const GESTURES: &[Gesture] = {
    use Gesture::*;
    &[
        Type, Type, Type, Type, TypeMistake, Paste, Paste, TypeOver, OpenFile, NewLesson, Follow, Follow, Follow,
        Run, Run, Run, Share, Share, Discard, RestoreDraft, Crash, Note, EditTable, RunTable, OpenLink, NewCluster,
        Undo, Undo, Undo, Redo, Back, Reload, Continue, OtherTab,
    ]
};

/// Performs a gesture, and returns the texts that must stay because of it. All new texts have the same title, and
/// differ only in the number.
fn perform(tab: &mut Tab, gesture: Gesture, number: usize) -> Vec<String> {
    let text = format!("{HEADER}title Lab report\nservers 3\nat {}ms crash S1\n", 100 + number);
    let shown: Vec<String> = tab.text().into_iter().collect();
    let shown_and_new = [shown.clone(), vec![text.clone()]].concat();

    let (msg, must_stay) = match gesture {
        Gesture::Type => (Msg::Scenario(ScenarioMsg::Edit(text)), Vec::new()),
        Gesture::TypeMistake => (Msg::Scenario(ScenarioMsg::Edit(text + "crush")), Vec::new()),
        Gesture::Paste => (Msg::Scenario(ScenarioMsg::PasteOver(text)), shown_and_new),
        Gesture::TypeOver => (Msg::Scenario(ScenarioMsg::TypeOver(text)), shown),
        Gesture::OpenFile => (Msg::Scenario(ScenarioMsg::File(text)), shown_and_new),
        Gesture::NewLesson => (Msg::Scenario(ScenarioMsg::NewLesson), shown),
        Gesture::Follow => (Msg::Scenario(ScenarioMsg::SeekToLine(2)), Vec::new()),
        Gesture::Run => {
            let is_valid = shown.iter().all(|text| scenario::parse(text).is_ok());
            (Msg::Scenario(ScenarioMsg::Run), if is_valid { shown } else { Vec::new() })
        }
        Gesture::Share => (Msg::CopyLink, shown),
        Gesture::Discard => (Msg::Scenario(ScenarioMsg::DiscardDraft), Vec::new()),
        Gesture::RestoreDraft => (Msg::Scenario(ScenarioMsg::RestoreDraft), Vec::new()),
        Gesture::Crash => {
            (Msg::Player(PlayerMsg::Act(sim::ServerAction::Crash(server(2)).into())), Vec::new())
        }
        Gesture::Note => {
            tab.send(Msg::TypeNote(Some("Look".into())));
            (Msg::SaveNote, Vec::new())
        }
        Gesture::EditTable => {
            tab.send(Msg::Table(TableMsg::Open));
            (Msg::Table(TableMsg::Key("1".into())), Vec::new())
        }
        Gesture::RunTable => (Msg::Table(TableMsg::Run), Vec::new()),
        Gesture::OpenLink => (Msg::OpenFragment("servers=3&at=300ms".into()), Vec::new()),
        Gesture::NewCluster => (Msg::Restart(number as u64), Vec::new()),
        Gesture::Undo => (Msg::Undo, Vec::new()),
        Gesture::Redo => (Msg::Redo, Vec::new()),
        Gesture::Back => {
            let Some(visit) = tab.earlier.pop() else { return Vec::new() };
            (Msg::Navigate(Box::new(visit)), Vec::new())
        }
        Gesture::Continue => {
            let versions = tab.browser.list().concat();
            let Some(version) = versions.get(number % versions.len().max(1)) else {
                return Vec::new();
            };
            (Msg::Reload(Box::new(version.visit.clone())), Vec::new())
        }
        Gesture::Reload => {
            let reloaded = tab.browser.tab_at(Some(tab.lab.visit()));
            assert_eq!(reloaded.text(), tab.text());
            *tab = Tab { earlier: tab.earlier.clone(), ..reloaded };
            return Vec::new();
        }
        Gesture::OtherTab => return Vec::new(),
    };
    tab.send(msg);
    must_stay
}

proptest! {
    #![proptest_config(Config { cases: test_scale::count(1_500) as u32, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn every_text_that_was_run_shared_opened_or_replaced_stays(
        gestures in prop::collection::vec(prop::sample::select(GESTURES), 1..30),
    ) {
        let browser = Browser::default();
        let mut tabs = [browser.tab(), browser.tab()];
        let mut expected = Vec::new();
        for (number, gesture) in gestures.into_iter().enumerate() {
            if matches!(gesture, Gesture::OtherTab) {
                tabs.swap(0, 1);
            }
            expected.extend(perform(&mut tabs[0], gesture, number));
            // The template is ours.
            expected.retain(|text| text.contains("Lab report"));

            let versions = browser.list().concat();
            for text in &expected {
                let is_there = versions.iter().any(|version| version.text() == Some(text));
                prop_assert!(is_there, "after gesture {number}: {text}");
            }
        }
    }
}
