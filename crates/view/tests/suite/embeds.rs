//! An embed: its start, its end, its options and its link to the lab.

use sim::{ServerAction, Time};
use view_figure::embed::EmbedOptions;
use view_figure::queries::{HostCommand, HostRequest};
use view_figure::{Figure, FigureMsg, FigurePage};
use view_player::choice::Tool;
use view_player::words::Language;
use view_player::{PlayerMsg, Window};

fn embedded(query: &str, fragment: &str) -> Figure {
    let embed = EmbedOptions::of(query).expect("an embed");
    Figure::open("https://a.example/raft/?embed", fragment, embed, Language::ENGLISH)
}

fn play(figure: &mut Figure, ms: u32) {
    for _ in 0..ms / 16 {
        figure.dispatch(PlayerMsg::Tick(16.0));
    }
}

#[test]
fn the_automatic_speed_hurries_only_through_heartbeats() {
    let run = "raft-scenario 1\nservers 3\nat 700ms crash follower\nat 900ms put x 1\nend 1.2s";
    // The frames that playing takes from one time to the next.
    let frames = |speed: &str| {
        let mut figure = embedded(&format!("?embed&autoplay&speed={speed}"), run);
        [700, 900, 930, 1_200, 1_300].map(|ms| {
            let mut count = 0;
            while figure.player().timeline().now() < Time::ms(ms) {
                figure.dispatch(PlayerMsg::Tick(16.0));
                count += 1;
            }
            count
        })
    };

    let [start, crash, write, _, after_end] = frames("auto");
    let usual = frames("1/20");
    assert!(start * 3 < usual[0] && crash * 3 < usual[1], "{start} {crash} {usual:?}");
    assert!(write >= usual[2] - 1 && after_end >= usual[4] - 1, "{write} {after_end} {usual:?}");
}

#[test]
fn it_pauses_at_its_start_unless_it_is_to_play() {
    let figure = embedded("?embed&start=900ms", "");
    assert!(!figure.player().is_moving());
    assert_eq!(figure.player().timeline().now(), Time::ms(900));
    assert!(embedded("?embed&autoplay", "").player().is_moving());
}

#[test]
fn it_pauses_at_its_end_and_plays_again_from_its_start() {
    let mut figure = embedded("?embed&start=500ms&end=600ms&speed=1&autoplay", "");
    play(&mut figure, 500);
    assert!(!figure.player().is_moving());
    assert_eq!(figure.player().timeline().now(), Time::ms(600));
    figure.dispatch(PlayerMsg::PlayOrPause);
    assert!(figure.player().is_moving());
    assert_eq!(figure.player().timeline().now(), Time::ms(500));
}

#[test]
fn an_outcome_plays_from_the_beginning_unless_the_reader_has_acted() {
    let run = "raft-scenario 1\nat 400ms put x 1\nend 2s";
    for (actions, expected) in [(false, Time::ZERO), (true, Time::ms(2_000))] {
        let mut figure = embedded("?embed&start=end", run);
        assert_eq!(figure.player().timeline().now(), Time::ms(2_000));
        if actions {
            let id = figure.player().timeline().world().servers()[0].node().id();
            figure.dispatch(PlayerMsg::Act(ServerAction::Crash(id).into()));
        }
        figure.dispatch(PlayerMsg::PlayOrPause);
        assert!(figure.player().is_moving());
        assert_eq!(figure.player().timeline().now(), expected);
    }
}

#[test]
fn a_loop_begins_again_and_never_shows_what_lies_beyond() {
    let mut figure = embedded("?embed&start=500ms&end=600ms&speed=1&autoplay&loop", "");
    let mut turns = 0;
    for _ in 0..60 {
        let before = figure.player().timeline().now();
        figure.dispatch(PlayerMsg::Tick(16.0));
        let now = figure.player().timeline().now();
        assert!(Time::ms(500) <= now && now <= Time::ms(600), "{now:?}");
        turns += u32::from(now < before);
    }
    assert!(5 < turns, "{turns}");
    assert!(figure.player().is_moving());
}

#[test]
fn a_loop_without_an_end_ends_with_its_scenario() {
    let mut figure = embedded("?embed&autoplay&loop&speed=10", "lesson/clean-election");
    let end = figure.player().scenario().end;
    assert_eq!(figure.player().clip_window().map(Window::to), Some(end));
    play(&mut figure, 2_000);
    assert!(figure.player().timeline().now() <= end);
}

#[test]
fn where_one_may_only_look_nothing_is_done_to_the_run() {
    let mut figure = embedded("?embed&readonly&start=1s", "");
    let digest = figure.player().timeline().world().digest();
    let id = figure.player().timeline().world().servers()[0].node().id();
    figure.dispatch(PlayerMsg::Act(ServerAction::Crash(id).into()));
    figure.dispatch(PlayerMsg::Drag(id, None));
    figure.dispatch(PlayerMsg::SendRequest);
    assert_eq!(figure.player().timeline().world().digest(), digest);
    assert!(figure.player().timeline().branch().script().actions.is_empty());
    // One may look.
    figure.dispatch(PlayerMsg::Select(id));
    assert!(FigurePage::of(&figure).card.inspector.is_some());
    let mut open = embedded("?embed&start=1s", "");
    open.dispatch(PlayerMsg::Act(ServerAction::Crash(id).into()));
    assert_eq!(open.player().timeline().branch().script().actions.len(), 1);
}

#[test]
fn the_way_out_leads_to_what_is_shown() {
    let mut figure = embedded("?embed&start=1s", "");
    let id = figure.player().timeline().world().servers()[0].node().id();
    figure.dispatch(PlayerMsg::Act(ServerAction::Crash(id).into()));
    let link = FigurePage::of(&figure).frame.link.clone();
    let (address, fragment) = link.split_once('#').unwrap();
    let other = embedded("?embed", fragment);
    assert_eq!(
        other.player().timeline().world().digest(),
        figure.player().timeline().world().digest()
    );
    assert_eq!(address, "https://a.example/raft/");
}

#[test]
fn a_wrong_option_is_reported_beside_what_could_be_shown() {
    let figure = embedded("?embed&panels=clutser&start=1s", "");
    assert_eq!(figure.player().timeline().now(), Time::ms(1_000));
    let notice = FigurePage::of(&figure).notice.unwrap();
    assert!(notice.text.starts_with("panels=\"clutser\": expected cluster,"), "{}", notice.text);
}

#[test]
fn an_invalid_run_shows_only_its_error() {
    let mut figure =
        embedded("?embed&autoplay&start=1s&speed=0", "scenario/raft-scenario%201%0Aservers%20x");
    for msg in [
        PlayerMsg::DismissNotice.into(),
        PlayerMsg::PlayOrPause.into(),
        FigureMsg::SetOption("theme".into(), Some("dark".into())),
    ] {
        figure.dispatch(msg);
    }
    let page = FigurePage::of(&figure);
    let text = &page.notice.as_ref().unwrap().text;
    assert!(page.frame.has_no_run && text.contains("\"x\"") && !text.contains("instead"), "{text}");
    assert!(!figure.player().is_moving());
    for ask in [HostCommand::State, HostCommand::Play] {
        assert_eq!(
            HostRequest { id: 1, command: ask, argument: String::new() }
                .messages(figure.frame(), figure.player()),
            Err(text.clone())
        );
    }
    figure.dispatch(FigureMsg::Open("lesson/cut-off-leader".to_owned()));
    assert!(!FigurePage::of(&figure).frame.has_no_run);
}

#[test]
fn another_run_can_be_shown_in_the_same_frame() {
    let mut figure = embedded("?embed&start=1s&end=2s&autoplay", "");
    figure.dispatch(FigureMsg::Open("lesson/cut-off-leader".to_owned()));
    assert!(!figure.player().is_moving());
    assert_eq!(FigurePage::of(&figure).header.title, "A cut-off leader");
}

#[test]
fn the_note_is_that_of_the_moment_at_the_start_and_while_playing() {
    let run = "raft-scenario 1\nat 400ms\nnote First.\nat 1.5s\nnote Second.\nend 3s";
    let note = |figure: &Figure| FigurePage::of(figure).lesson.unwrap().note.clone();
    assert_eq!(note(&embedded("?embed&panels=lesson&start=1s", run)), "First.");
    assert_eq!(note(&embedded("?embed&panels=lesson&start=1.5s", run)), "Second.");
    let mut playing = embedded("?embed&panels=lesson&autoplay&speed=1", run);
    play(&mut playing, 2_000);
    assert_eq!(note(&playing), "Second.");
}

#[test]
fn options_that_change_later_are_followed_and_undo_nothing_of_the_readers() {
    let option =
        |name: &str, value: &str| FigureMsg::SetOption(name.to_owned(), Some(value.to_owned()));
    let mut figure = embedded("?embed&speed=1", "lesson/clean-election");
    figure.dispatch(PlayerMsg::SetSpeed(5));
    figure.dispatch(option("theme", "dark"));
    assert_eq!(figure.player().pace.speed(), 5);
    figure.dispatch(option("speed", "2"));
    assert_eq!(figure.player().pace.speed(), 33);
    figure.dispatch(option("loop", ""));
    let end = figure.player().scenario().end;
    assert_eq!(figure.player().clip_window().map(Window::to), Some(end));
    figure.dispatch(option("panels", "cluster,rules"));
    assert_eq!(figure.frame().tool(), Some(Tool::Rules));
    figure.dispatch(option("panels", "cluster"));
    assert_eq!(figure.frame().tool(), None);
}

#[test]
fn what_cannot_be_opened_changes_nothing() {
    let mut figure = embedded("?embed&start=1s", "");
    let id = figure.player().timeline().world().servers()[0].node().id();
    figure.dispatch(PlayerMsg::Act(ServerAction::Crash(id).into()));
    for with in ["lesson/none", "raft-scenario 1\nservers many", "servers=many", "Ag7-nothing"] {
        let content = HostRequest { id: 1, command: HostCommand::Open, argument: with.to_owned() };
        assert!(content.messages(figure.frame(), figure.player()).is_err(), "{with}");
    }
    assert_eq!(figure.player().timeline().branch().script().actions.len(), 1);
    let content = HostRequest {
        id: 1,
        command: HostCommand::Open,
        argument: "lesson/stale-read;S9".to_owned(),
    };
    assert!(matches!(
        content.messages(figure.frame(), figure.player()).as_deref(),
        Ok([FigureMsg::Open(_)])
    ));
}

#[test]
fn a_far_start_is_reached_whatever_the_page_around_it_sets_and_pauses_on_request() {
    const BUSY: &str =
        "servers=25&seed=7&election.timeout=1ms..2ms&heartbeat=200us&network.latency=1ms..9ms";
    let mut figure = embedded("?embed&autoplay&start=3s", BUSY);
    figure.dispatch(FigureMsg::SetOption("theme".to_owned(), Some("dark".to_owned())));
    assert!(figure.player().is_seeking());
    figure.dispatch(PlayerMsg::PlayOrPause);
    assert!(!figure.player().is_moving());
}
