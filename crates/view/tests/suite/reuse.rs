//! A page has only the panels on screen, and shares the unchanged ones with the page before it.

use crate::support::{WithRun, open, server};
use sim::{Action, LinkAction, ServerAction, Time};
use view::msg::Msg;
use view::tools::ImportMsg;
use view::tools::{TableMsg, ToolSet};
use view::{DialogKind, Lab, Page};
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, FigureMsg, FigurePage};
use view_player::choice::Tab;
use view_player::choice::{MenuTarget, Theme, Tool};
use view_player::stage::Screen;
use view_player::tools::{AlgorithmMsg, StoryMsg};
use view_player::words::Language;
use view_player::{CardSection, Player, PlayerMsg};

const RUNS: [&str; 6] = [
    "servers=3&seed=7&at=1s",
    "servers=5&seed=2&at=500ms;algorithm",
    "servers=3&manual=on",
    "lesson/lossy-link;lab",
    "lesson/old-entry;lab",
    "raft-scenario 1\nservers 3\nat 400ms put x 1\nat 500ms crash leader\nend 2s",
];

/// A sequence of numbers that a seed decides.
struct Dice(u64);

impl Dice {
    fn below(&mut self, count: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % count
    }
}

fn player_msg(dice: &mut Dice, player: &Player) -> PlayerMsg {
    let id = server(1 + dice.below(3) as u8);
    let world = player.timeline().world();
    let message = world.messages().next().map(|flight| flight.id);

    match dice.below(36) {
        0 | 1 => PlayerMsg::PlayOrPause,
        2 => PlayerMsg::StepForward,
        3 => PlayerMsg::StepBack,
        4 => PlayerMsg::Seek(Time::ms(dice.below(2_000))),
        5 => PlayerMsg::SetSpeed(dice.below(33) as u8),
        6 => PlayerMsg::Zoom(0.5),
        7 => PlayerMsg::Pan(0.2),
        8 => PlayerMsg::Select(id),
        9 => PlayerMsg::Deselect,
        10 => PlayerMsg::OpenMenu(MenuTarget::Server(id)),
        11 => PlayerMsg::ToggleClusterMenu,
        12 => PlayerMsg::ToggleCardSection(CardSection::Disk),
        13 => PlayerMsg::ToggleCardValues,
        14 => PlayerMsg::HoverMessage(dice.below(2) == 0),
        15 => PlayerMsg::TypeRequest(format!("get k{}", dice.below(3))),
        16 => PlayerMsg::SetTarget(Some(id)),
        17 => PlayerMsg::Write(None),
        18 => PlayerMsg::Act(ServerAction::Crash(id).into()),
        19 => PlayerMsg::Act(ServerAction::Restart(id).into()),
        20 => PlayerMsg::Act(Action::from(LinkAction::Heal())),
        21 => PlayerMsg::DismissNotice,
        22 => PlayerMsg::Story(StoryMsg::ShowRecords(dice.below(2) == 0)),
        23 => PlayerMsg::Algorithm(AlgorithmMsg::Choose("append-entries".to_owned())),
        24 => PlayerMsg::NextNote,
        25 => PlayerMsg::SwapPair,
        26 => message.map_or(PlayerMsg::Fit, PlayerMsg::SelectMessage),
        27 => world
            .pending()
            .next()
            .map_or(PlayerMsg::Fit, |request| PlayerMsg::OpenRequest(request.id)),
        28 => PlayerMsg::ClickLink(server(1), server(2)),
        _ => PlayerMsg::Tick((1 + dice.below(60)) as f64),
    }
}

fn lab_msg(dice: &mut Dice, lab: &Lab) -> Msg {
    match dice.below(50) {
        0 => Msg::Undo,
        1 => Msg::CloseDrawer,
        2 => Msg::OpenTool(Tool::Find),
        3 => Msg::Table(TableMsg::Select(server(1), 1)),
        4 => Msg::OpenDialog(DialogKind::Help),
        5 => Msg::CloseDialog,
        6 => Msg::SetTheme(Theme::Dark),
        7 => Msg::TypeNote(Some("A".to_owned())),
        8 => Msg::SetScreen(if dice.below(3) == 0 { Screen::Stage } else { Screen::Lab }),
        _ => player_msg(dice, lab.player()).into(),
    }
}

#[test]
fn a_page_that_follows_another_equals_one_that_is_computed_afresh() {
    let viewers = ToolSet::all().viewers;
    for (seed, run) in (0..).zip(RUNS.repeat(2)) {
        let mut dice = Dice(seed);
        let mut lab = open(run);
        lab.defer_work(true);
        let mut page = Page::of(&lab, true);

        for _ in 0..120 {
            let msg = lab_msg(&mut dice, &lab);
            lab.dispatch(msg.clone());
            if dice.below(4) == 0 {
                lab.resume_work();
            }

            page = Page::next(&lab, &viewers, true, Some(&page));
            assert!(page == Page::of(&lab, true), "seed {seed}, {run}, after {msg:?}");
        }
    }
}

#[test]
fn so_does_the_page_of_an_imported_log() {
    const LOGS: [&str; 2] = [
        "{'t':1,'node':1,'role':'leader','term':1,'log':[1]}\n\
         {'t':300,'node':2,'role':'follower','term':1,'log':[1]}\n\
         {'t':900,'node':3,'role':'leader','term':1}",
        "{'t':5,'node':1,'role':'candidate','term':1}\n{'t':700,'node':2,'role':'leader','term':2}",
    ];

    let viewers = ToolSet::all().viewers;
    let mut dice = Dice(200);
    let mut lab = open(RUNS[0]);
    let mut page = Page::of(&lab, true);
    let mut log_pages = 0;
    for _ in 0..600 {
        let msg = match dice.below(30) {
            0 | 1 => {
                let log = LOGS[dice.below(2) as usize].to_owned();
                Msg::Import(ImportMsg::Open("a.log".to_owned(), log))
            }
            2 => Msg::CloseLog,
            3 => Msg::ShowPanel(Tab::Logs),
            4 => PlayerMsg::ShowViolation(0).into(),
            _ => lab_msg(&mut dice, &lab),
        };
        lab.dispatch(msg.clone());

        page = Page::next(&lab, &viewers, true, Some(&page));
        assert!(page == Page::of(&lab, true), "after {msg:?}");
        log_pages += usize::from(page.chrome.is_log);
    }
    assert!((100..550).contains(&log_pages), "{log_pages}");
}

#[test]
fn a_figures_page_that_follows_another_equals_one_that_is_computed_afresh() {
    const PANELS: [&str; 3] =
        ["cluster,logs,why,client,roles,timeline", "algorithm,logs", "stage,logs"];

    let viewers = view_player::tools::ToolSet::all().viewers;
    for (seed, run) in (100..).zip(RUNS) {
        let mut dice = Dice(seed);
        let options = EmbedOptions::of(&format!("embed&panels={}", PANELS[0])).expect("an embed");
        let mut figure = Figure::open("", run, options, Language::ENGLISH);
        figure.player_mut().defer_work(true);
        let mut page = FigurePage::of(&figure);

        for _ in 0..120 {
            let msg = match dice.below(25) {
                0 => FigureMsg::SetOption(
                    "panels".to_owned(),
                    Some(PANELS[dice.below(3) as usize].to_owned()),
                ),
                1 => FigureMsg::SetOption("readonly".to_owned(), Some(dice.below(2).to_string())),
                _ => player_msg(&mut dice, figure.player()).into(),
            };
            figure.dispatch(msg.clone());

            page = FigurePage::next(figure.frame(), figure.player(), &viewers, Some(&page));
            assert!(page == FigurePage::of(&figure), "seed {seed}, {run}, after {msg:?}");
        }
    }
}

#[test]
fn an_unchanged_panel_keeps_its_address() {
    let mut lab = open("servers=3&seed=7&at=1s");
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_000)));
    let viewers = ToolSet::all().viewers;

    let cases: [(Msg, [bool; 3]); 4] = [
        (PlayerMsg::HoverMessage(true).into(), [true, true, true]),
        (PlayerMsg::TypeRequest("get x".to_owned()).into(), [true, true, false]),
        (PlayerMsg::Zoom(0.5).into(), [true, false, true]),
        (PlayerMsg::Select(server(1)).into(), [false, true, true]),
    ];
    for (msg, expected) in cases {
        let before = Page::of(&lab, false);
        lab.dispatch(msg.clone());
        let after = Page::next(&lab, &viewers, false, Some(&before));

        let (old, new) = (before.run(), after.run());
        let is_shared = [
            old.cluster.is(&new.cluster),
            old.timeline.is(&new.timeline),
            old.client.is(&new.client),
        ];
        assert_eq!(is_shared, expected, "{msg:?}");
    }
}

#[test]
fn a_playing_stage_has_no_other_panel() {
    let mut lab = open("lesson/clean-election");
    lab.dispatch(PlayerMsg::NextNote);
    lab.dispatch(PlayerMsg::Tick(16.0));
    let page = Page::of(&lab, false);
    assert!(lab.player().is_moving() && page.stage.is_some());
    assert_eq!((page.run, page.headline), (None, None));

    let options = EmbedOptions::of("embed&panels=stage&autoplay").expect("an embed");
    let page =
        FigurePage::of(&Figure::open("", "lesson/clean-election", options, Language::ENGLISH));
    assert!(page.is_playing && page.stage.is_some());
    assert!(page.cluster.is_none() && page.logs.is_none() && page.roles.is_none());
    assert!(page.timeline.is_none() && page.why.is_none() && page.client.is_none());
}
