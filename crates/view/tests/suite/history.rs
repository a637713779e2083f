//! The three laws of Undo, Back and reload, over seeded random sequences with all tools.

use crate::support::{open, server};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use scenario::{Pin, Variable};
use sim::{LinkAction, Script, ServerAction, Time};
use view::msg::Msg;
use view::tools::{CompareMsg, ScenarioMsg, SearchMsg, TableMsg};
use view::{DialogKind, Effect, HistoryStep, Lab, Page, Visit};
use view_player::choice::Tool;
use view_player::tools::{AlgorithmMsg, ToolSet};
use view_player::{PlayerMsg, RunView};

/// A browser's tab: the page and its history.
#[derive(Clone)]
struct Tab {
    lab: Lab,
    earlier: Vec<Visit>,
}

impl Tab {
    fn send(&mut self, msg: Msg) {
        let before = self.lab.visit();
        for effect in self.lab.dispatch(msg) {
            if matches!(effect, Effect::History(HistoryStep::Push)) {
                self.earlier.push(before.clone());
            } else if matches!(effect, Effect::History(HistoryStep::Back)) {
                self.back();
            }
        }
    }

    fn back(&mut self) {
        if let Some(visit) = self.earlier.pop() {
            self.send(Msg::Navigate(Box::new(visit)));
        }
    }

    /// The part of the state that a change changes.
    fn run(&self) -> (Script, usize, Option<usize>, bool) {
        let (playback, timeline) = (&self.lab.player().playback, self.lab.player().timeline());
        let notes = playback.lesson().map(|it| it.scenario.notes.len());
        let (script, branches) = (timeline.branch().script(), timeline.branches().len());
        (script.clone(), branches, notes, playback.pair().is_some())
    }

    fn page(&mut self) -> Page {
        Page::of(&self.lab, false)
    }

    fn moment(&mut self) -> (String, Time) {
        (self.page().chrome.header.engine.clone(), self.lab.player().timeline().now())
    }

    /// The dialog, the drawer and the log editor.
    fn views(&mut self) -> [bool; 3] {
        let Page { dialog, drawer, editor, .. } = self.page();
        [dialog.is_some(), drawer.is_some(), editor.is_some()]
    }
}

/// Everything that a user can do in one go. Only the last message of each changes the run or opens a view.
fn gestures() -> Vec<Vec<Msg>> {
    let write = |text: &str| Msg::Scenario(ScenarioMsg::Edit(text.into()));
    let single = [
        Msg::Player(PlayerMsg::Act(ServerAction::Crash(server(1)).into())),
        Msg::Player(PlayerMsg::Act(ServerAction::Crash(server(2)).into())),
        Msg::Player(PlayerMsg::Act(ServerAction::Restart(server(1)).into())),
        Msg::Player(PlayerMsg::Act(LinkAction::Heal().into())),
        Msg::Player(PlayerMsg::Act(sim::Action::set_manual(true).expect("a setting"))),
        Msg::Player(PlayerMsg::Seek(Time(300_000))),
        Msg::Player(PlayerMsg::Seek(Time(1_200_000))),
        Msg::Player(PlayerMsg::StepForward),
        Msg::Player(PlayerMsg::Select(server(3))),
        Msg::Restart(5),
        Msg::Player(PlayerMsg::Algorithm(AlgorithmMsg::Choose("append-entries.limit".into()))),
        Msg::Player(PlayerMsg::Algorithm(AlgorithmMsg::Switch(raft::Rule::LearnsCommit))),
        Msg::Undo,
        Msg::Redo,
        Msg::OpenDialog(DialogKind::Share),
        Msg::OpenDialog(DialogKind::Branches),
        Msg::CloseDrawer,
        Msg::Player(PlayerMsg::TogglePin(Pin::Variable(Variable::ALL[0]))),
        Msg::Table(TableMsg::Open),
        Msg::Search(SearchMsg::Open),
    ];
    let tools = Tool::IN_BAR.iter().map(|it| Msg::OpenTool(*it));
    let several = [
        vec![
            Msg::Player(PlayerMsg::TypeRequest("put x 1".into())),
            Msg::Player(PlayerMsg::SendRequest),
        ],
        vec![Msg::BeginNote, Msg::TypeNote(Some("Look".into())), Msg::SaveNote],
        vec![Msg::OpenTool(Tool::Compare), Msg::Compare(CompareMsg::Start)],
        vec![
            write("raft-scenario 1\nservers 3\nat 500ms crash S2\n"),
            Msg::Scenario(ScenarioMsg::Run),
        ],
    ];
    single.into_iter().chain(tools).map(|it| vec![it]).chain(several).collect()
}

/// The gesture that is possible now: a dialog and the log editor cover the rest of the page.
fn possible(tab: &mut Tab, chosen: Vec<Msg>) -> Vec<Msg> {
    match tab.views() {
        [true, ..] => vec![Msg::CloseDialog],
        [_, _, true] if chosen.len() == 1 => vec![Msg::Table(TableMsg::Close)],
        [_, _, true] => vec![Msg::Table(TableMsg::Run)],
        _ => chosen,
    }
}

fn check_reload(tab: &mut Tab) {
    let mut reloaded = Tab { lab: open(""), earlier: Vec::new() };
    reloaded.send(Msg::Reload(Box::new(tab.lab.visit())));
    assert_eq!(reloaded.run(), tab.run(), "reload");
    assert_eq!((reloaded.moment(), reloaded.views()), (tab.moment(), tab.views()), "reload");
    let (new, old) = (reloaded.page(), tab.page());
    // These also hold behind the log editor, whose page has no panels.
    let shown = |lab: &Lab| {
        let panels = RunView::of(lab.player(), &ToolSet::all().viewers, None, None);
        (panels.pinned.clone(), panels.card.inspector.clone())
    };
    assert_eq!(shown(&reloaded.lab), shown(&tab.lab), "reload");
    assert_eq!(new.chrome.undo.is_some(), old.chrome.undo.is_some(), "reload");
}

proptest! {
    #![proptest_config(Config { cases: test_scale::count(96) as u32, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    #[ignore = "slow"]
    fn undo_reverses_the_last_change_back_closes_the_last_view_and_reload_changes_nothing(
        chosen in prop::collection::vec(prop::sample::select(gestures()), 1..14),
    ) {
        let mut tab = Tab { lab: open("servers=3&seed=7&at=1s"), earlier: Vec::new() };
        for gesture in chosen {
            for msg in possible(&mut tab, gesture) {
                let mut before = tab.clone();
                tab.send(msg.clone());
                let opened = tab.views().into_iter().zip(before.views()).position(|(new, old)| new && !old);
                let mut after = tab.clone();
                if tab.run() != before.run() && msg != Msg::Undo {
                    after.send(Msg::Undo);
                    assert_eq!((after.run(), after.moment()), (before.run(), before.moment()), "Undo after {msg:?}");
                    after.send(Msg::Redo);
                    assert_eq!((after.run(), after.moment()), (tab.run(), tab.moment()), "Redo after {msg:?}");
                } else if opened.is_some() && matches!(msg, Msg::OpenDialog(_) | Msg::OpenTool(_) | Msg::Table(TableMsg::Open) | Msg::Search(_)) {
                    after.back();
                    assert_eq!((after.run(), after.moment()), (tab.run(), tab.moment()), "Back after {msg:?}");
                    // A view that the new one has replaced may stay closed.
                    let mut others = tab.views();
                    opened.into_iter().for_each(|it| others[it] = false);
                    assert!([before.views(), others].contains(&after.views()), "Back after {msg:?}");
                }
                check_reload(&mut tab);
            }
        }
    }
}

#[test]
fn typing_is_one_change_and_a_line_leads_to_its_moment() {
    let mut tab = Tab { lab: open("servers=5&at=1s"), earlier: Vec::new() };
    let before = tab.run();
    for text in [
        "raft-scenario 1\nservers 3\nat 500ms crash S2\n",
        "raft-scenario 1\nservers 3\nat 500ms crash S2\nat 2s restart S2\n",
    ] {
        tab.send(Msg::Scenario(ScenarioMsg::Edit(text.into())));
        tab.send(Msg::Scenario(ScenarioMsg::SeekToLine(4)));
    }
    assert_eq!((tab.page().chrome.header.servers, tab.moment().1), (3, Time(2_000_000)));
    tab.send(Msg::Scenario(ScenarioMsg::SeekToLine(3)));
    assert_eq!(tab.moment().1, Time(500_000));
    tab.send(Msg::Undo);
    assert_eq!(tab.run(), before);
}

#[test]
fn the_text_does_not_drop_an_action_that_came_after_it() {
    let mut tab = Tab { lab: open("servers=5&at=1s"), earlier: Vec::new() };
    let text = "raft-scenario 1\nservers 5\nat 2s crsh S2\n";
    tab.send(Msg::Scenario(ScenarioMsg::Edit(text.into())));
    tab.send(Msg::Player(PlayerMsg::Act(
        sim::ServerAction::Crash(raft::NodeId::new(1).unwrap()).into(),
    )));
    let crashed = tab.run();
    let mut reloaded = Tab { lab: open("lab"), earlier: Vec::new() };
    reloaded.send(Msg::Reload(Box::new(tab.lab.visit())));
    for mut tab in [tab, reloaded] {
        tab.send(Msg::Scenario(ScenarioMsg::Correct(0)));
        tab.send(Msg::Scenario(ScenarioMsg::SeekToLine(3)));
        assert_eq!(tab.run(), crashed);
        tab.send(Msg::Scenario(ScenarioMsg::Run));
        assert_ne!(tab.run(), crashed);
    }
}
