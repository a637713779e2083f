//! The figure that Share makes: its defaults, its choices, and the players that its forms give.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{act, at_rest, framed, open, pasted, put, seek, server, sharing};
use sim::{Digest, ServerAction, Target, Time};
use view::msg::Msg;
use view::tools::{Destination, FigureKind, ScenarioMsg, ShareMsg};
use view::{DialogKind, Lab, Page};
use view_figure::{Figure, FigurePage};
use view_player::choice::{Panel, Tab, Theme};
use view_player::stage::Screen;
use view_player::words::Language;
use view_player::{Player, PlayerMsg};

const LOGS: Panel = Panel::Tab(Tab::Logs);
const ROLES: Panel = Panel::Tab(Tab::Roles);
const TASK: &str = "raft-scenario 1\nseed 7\nat 300ms\ngoal Write.\nbutton Write\ndo put x 1\nwhen leader has x = 1\nend 1s";

/// A run in which the author has crashed the leader at 600 ms, and watched until this time.
fn failover(until_ms: u64) -> Lab {
    let mut lab = open("servers=5&seed=7&at=600ms");
    act(&mut lab, ServerAction::Crash(server(1)));
    seek(&mut lab, until_ms);
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    lab
}

fn choose(lab: &mut Lab, msg: ShareMsg) {
    lab.dispatch(Msg::Share(msg));
}

fn digest(player: &Player) -> Digest {
    player.timeline().world().digest()
}

/// The title, the panels, the range in milliseconds and the digest of a player.
fn shown(player: &Figure) -> (String, Vec<Panel>, [u64; 2], Digest) {
    let FigurePage { header, frame: embed, notice, .. } = FigurePage::of(player);
    assert_eq!(notice, None);
    (
        header.title.clone(),
        embed.panels.clone(),
        [embed.from.0 / 1_000, embed.to.0 / 1_000],
        digest(player.player()),
    )
}

/// Clicks Play, and returns the time at which it starts and the milliseconds until it stops.
fn play(player: &mut Figure) -> (Time, u32) {
    player.dispatch(PlayerMsg::PlayOrPause);
    let start = player.player().timeline().now();
    let mut ms = 0;
    while player.player().is_moving() && ms < 60_000 {
        player.dispatch(PlayerMsg::Tick(20.0));
        ms += 20;
    }
    (start, ms)
}

#[test]
fn the_default_shows_what_the_author_saw_and_plays_what_they_did_in_seconds() {
    for until in [610, 1_200, 40_000] {
        let lab = failover(until);
        let view = sharing(&lab);
        assert!(view.figure.title.starts_with("S1 crashes"), "{}", view.figure.title);

        let expected = (
            view.figure.title.clone(),
            vec![Panel::Cluster, LOGS],
            [550, until],
            digest(lab.player()),
        );
        let preview = view.figure.open(&lab, &view.figure.panels);
        for mut player in pasted(&view.exports).into_iter().chain([preview]) {
            assert_eq!(shown(&player), expected);
            let (start, ms) = play(&mut player);
            assert_eq!((start, shown(&player)), (Time::ms(550), expected.clone()));
            assert!((2_000..=12_000).contains(&ms), "{ms} ms until {until} ms");
        }
    }
}

#[test]
fn a_figure_ends_between_two_events_of_the_same_time() {
    let mut lab = open("servers=5&seed=11&at=600ms");
    act(&mut lab, ServerAction::Crash(server(1)));
    act(&mut lab, ServerAction::Crash(server(3)));
    lab.dispatch(PlayerMsg::StepBack);

    for mut player in pasted(&sharing(&lab).exports) {
        assert_eq!(digest(player.player()), digest(lab.player()));
        play(&mut player);
        assert_eq!(digest(player.player()), digest(lab.player()));
    }
}

#[test]
fn a_run_without_actions_plays_from_its_start() {
    let lab = open("servers=5&seed=7&at=300ms");
    let (title, _, range, _) = shown(&pasted(&sharing(&lab).exports)[0]);
    assert_eq!((title.as_str(), range), ("S1 is leader in term 1", [0, 300]));
}

#[test]
fn the_heading_of_many_events_leaves_the_requests_out() {
    let mut lab = open(
        "raft-scenario 1\nseed 7\nat 300ms put a 1\nat 310ms put b 1\nat 320ms put c 1\nat 400ms crash S2\n",
    );
    for (until, title) in [(350, "put a=1 → put b=1 → put c=1"), (450, "S2 crashes")] {
        seek(&mut lab, until);
        assert_eq!(sharing(&lab).figure.title, title);
    }
}

#[test]
fn every_form_follows_the_title_the_panels_and_the_range() {
    let title = "A \"failover\" <b> & 장애 # 1";
    let mut lab = failover(1_200);
    choose(&mut lab, ShareMsg::Title(format!(" {title} ")));
    for panel in [ROLES, Panel::Cluster] {
        choose(&mut lab, ShareMsg::TogglePanel(panel));
    }
    choose(&mut lab, ShareMsg::From(Time::ms(100)));
    choose(&mut lab, ShareMsg::Until(Time::ms(900)));
    assert_eq!(Page::of(&lab, false).chrome.header.title, title);

    let mut at_end = failover(900);
    at_end.dispatch(Msg::CloseDialog);
    let expected = (title.to_owned(), vec![ROLES, LOGS], [100, 900], digest(at_end.player()));
    for player in pasted(&sharing(&lab).exports) {
        assert_eq!(shown(&player), expected);
    }
}

#[test]
fn the_ends_of_a_range_never_cross_and_one_panel_stays() {
    let mut lab = failover(1_200);
    choose(&mut lab, ShareMsg::Until(Time::ms(100)));
    assert_eq!(lab.player().timeline().now(), Time::ms(550));
    choose(&mut lab, ShareMsg::From(Time::ms(900)));
    assert_eq!(sharing(&lab).figure.range(), None);
    assert!(
        pasted(&sharing(&lab).exports).iter().all(|it| digest(it.player()) == digest(lab.player()))
    );

    for panel in [Panel::Stage, LOGS, Panel::Stage] {
        choose(&mut lab, ShareMsg::TogglePanel(panel));
    }
    assert_eq!(sharing(&lab).figure.panels, [Panel::Stage]);
}

#[test]
fn the_next_figure_has_the_last_panels_and_destination_but_its_own_range() {
    let mut lab = failover(1_200);
    choose(&mut lab, ShareMsg::TogglePanel(ROLES));
    choose(&mut lab, ShareMsg::Destination(Destination::Readme));
    choose(&mut lab, ShareMsg::From(Time::ms(100)));
    lab.dispatch(Msg::CloseDialog);
    lab.dispatch(Msg::Restart(9));
    seek(&mut lab, 400);

    let view = sharing(&lab);
    assert_eq!(view.figure.panels, [Panel::Cluster, ROLES, LOGS]);
    assert_eq!(
        (view.destination, view.figure.range().unwrap().0),
        (Destination::Readme, Time::ZERO)
    );
}

#[test]
fn a_typed_title_is_one_change_that_survives_a_reload_and_later_actions() {
    let mut lab = failover(1_200);
    for typed in ["M", "My ", "My run"] {
        choose(&mut lab, ShareMsg::Title(typed.to_owned()));
        assert_eq!(sharing(&lab).typed_title.as_deref(), Some(typed));
    }
    lab.dispatch(Msg::CloseDialog);
    assert!(lab.has_work());

    let mut later = open("");
    later.dispatch(Msg::Reload(Box::new(lab.visit())));
    seek(&mut later, 9_000);
    act(&mut later, put(Target::Leader, "x"));
    seek(&mut later, 9_100);
    let view = sharing(&later);
    assert_eq!(scenario::parse(&view.text).unwrap().script.actions.len(), 2);
    for player in pasted(&view.exports) {
        assert_eq!(
            (shown(&player).0.as_str(), digest(player.player())),
            ("My run", digest(later.player()))
        );
    }

    lab.dispatch(Msg::Undo);
    assert_eq!(Page::of(&lab, false).chrome.header.title, "");
    assert_eq!(lab.player().timeline().branch().script().actions.len(), 1);
}

#[test]
fn a_step_keeps_its_note_and_plays_from_its_own_action() {
    let lab = at_rest(open("lesson/real-systems;step.2"));
    let view = sharing(&lab);
    assert_eq!(view.typed_title, None);

    let sentence = Page::of(&lab, false).stage.unwrap().narration.main_text;
    for player in pasted(&view.exports) {
        assert_eq!(
            (shown(&player).2, digest(player.player())),
            ([3_950, 5_300], digest(lab.player()))
        );
        assert_eq!(FigurePage::of(&player).stage.unwrap().narration.main_text, sentence);
    }
}

#[test]
fn the_second_run_of_a_lesson_and_the_pins_are_in_every_form() {
    let mut left = at_rest(open("lesson/cut-off-leader;step.2;pin.votedFor"));
    act(&mut left, ServerAction::Crash(server(2)));

    for lab in [at_rest(open("lesson/lossy-link;step.6")), left] {
        let view = sharing(&lab);
        for player in
            pasted(&view.exports).into_iter().chain([view.figure.open(&lab, &view.figure.panels)])
        {
            assert_eq!(
                (digest(player.player()), player.player().playback.pins()),
                (digest(lab.player()), lab.player().playback.pins())
            );
        }
    }
}

#[test]
fn a_task_from_its_beginning_does_not_give_the_attempt_away() {
    let mut lab = open(TASK);
    act(&mut lab, put(Target::Leader, "x"));
    seek(&mut lab, 500);
    assert!(
        pasted(&sharing(&lab).exports).iter().all(|it| digest(it.player()) == digest(lab.player()))
    );

    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    choose(&mut lab, ShareMsg::FromStart(true));
    let view = sharing(&lab);
    assert_eq!(view.figure.kind, FigureKind::Task);
    assert_eq!(scenario::parse(&view.figure.text()).unwrap().script.actions, []);
}

#[test]
fn a_title_does_not_shorten_the_scenario_or_join_the_typing_before_it() {
    let mut lab = open("");
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(
        "raft-scenario 1\nat 600ms crash S3\n".to_owned(),
    )));
    lab.dispatch(Msg::Scenario(ScenarioMsg::SeekToLine(2)));
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    choose(&mut lab, ShareMsg::Title("Late".to_owned()));
    lab.dispatch(Msg::Undo);
    assert_eq!(lab.player().timeline().branch().script().actions.len(), 1);

    let mut lab = failover(10_000);
    choose(&mut lab, ShareMsg::Title("Late".to_owned()));
    assert_eq!(scenario::parse(&sharing(&lab).text).unwrap().end, Time::ms(10_000));
}

#[test]
fn a_link_with_notes_keeps_them_in_a_small_frame() {
    let link = |settings: &str| {
        open(&format!("raft-scenario 1\n{settings}\nat 300ms\nnote First.\n")).link().unwrap()
    };
    assert!(framed(&link("servers 3"), 360.0, 480.0).is_none());
    assert_eq!(open(&link("servers 3")).screen(), Screen::Stage);

    // The stage has no room for so many servers.
    let embed = FigurePage::of(&framed(&link("servers 11"), 360.0, 480.0).unwrap()).frame;
    assert_eq!(embed.panels, [Panel::Cluster, Panel::Tab(Tab::Lesson)]);
}

#[test]
fn an_address_opens_share_with_its_figure() {
    let lab =
        at_rest(open("lesson/cut-off-leader;step.3;panels.roles.logs;range.200000.1500000;share"));
    assert!(Page::of(&lab, false).dialog.is_some());
    let (_, panels, range, _) = shown(&pasted(&sharing(&lab).exports)[0]);
    assert_eq!((panels, range), (vec![ROLES, LOGS], [200, 1_500]));

    for word in ["panels.log", "range.1s", "range.5.x"] {
        let notice = Page::of(&crate::support::open_any(&format!("lab;{word}")), false)
            .chrome
            .notice
            .unwrap();
        assert!(notice.text.contains(word), "{}", notice.text);
    }
}

#[test]
fn a_task_and_a_plot_hide_the_choices_that_do_not_apply() {
    for (run, kind, destinations) in
        [(TASK, FigureKind::Task, 6), ("servers=3&seed=7;compare;seeds.100", FigureKind::Plot, 3)]
    {
        let view = sharing(&open(run));
        assert_eq!((view.figure.kind, view.destinations.len()), (kind, destinations));
        assert_eq!((view.panels, view.range), (Vec::new(), None));
    }
}

#[test]
fn a_page_that_is_not_public_starts_with_pictures() {
    for (address, destination) in
        [("https://a.example/", Destination::Web), ("http://localhost:8080/", Destination::Slides)]
    {
        let view =
            sharing(&Lab::open(address, "servers=3&at=1s", Language::ENGLISH, Theme::System));
        assert_eq!(view.destination, destination);
        assert_eq!(view.exports.markdown.contains(address), destination == Destination::Web);
    }
}

#[test]
fn a_share_link_becomes_a_player_only_in_a_frame_that_is_too_small_for_the_lab() {
    let lab = failover(1_200);
    let link = lab.link().unwrap();
    let panels = |address: &str, width, height| {
        let figure = framed(address, width, height)?;
        Some((FigurePage::of(&figure).frame.panels.clone(), digest(figure.player())))
    };

    assert_eq!(panels(&link, 761.0, 585.0), None);
    for (width, height) in [(760.0, 585.0), (761.0, 584.0), (708.0, 400.0), (360.0, 480.0)] {
        assert_eq!(
            panels(&link, width, height),
            Some((vec![Panel::Cluster], digest(lab.player())))
        );
    }
    assert_eq!(
        panels(&link, 700.0, 800.0),
        Some((vec![Panel::Cluster, LOGS], digest(lab.player())))
    );

    for address in ["lab".to_owned(), format!("{link};lab"), format!("{link};rules")] {
        assert_eq!(panels(&address, 708.0, 400.0), None, "{address}");
    }
}
