//! An embed with one of the drawer's tools: the lab behind it keeps the figure's run and its options.

use crate::support::server;
use sim::{ServerAction, Time};
use view::msg::Msg;
use view::tools::{Content, ScenarioMsg, SettingsMsg, ToolSet};
use view::{DialogKind, FramedLab};
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, FigureMsg};
use view_player::PlayerMsg;
use view_player::choice::Tool;
use view_player::words::Language;

fn figure(options: &str) -> Figure {
    let options = EmbedOptions::of(&format!("embed&{options}")).expect("an embed");
    Figure::open("", "servers=3&seed=7", options, Language::ENGLISH)
}

fn framed(options: &str) -> FramedLab {
    FramedLab::around(figure(options), ToolSet::all().toolbox)
}

fn tool(framed: &FramedLab) -> Option<Tool> {
    framed.tool_views(&ToolSet::all().viewers).0.map(|drawer| drawer.tool)
}

fn panels(value: &str) -> FigureMsg {
    FigureMsg::SetOption("panels".to_owned(), Some(value.to_owned()))
}

#[test]
fn a_tool_that_is_named_later_gets_the_readers_run() {
    let mut figure = figure("start=1s");
    figure.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    figure.dispatch(panels("cluster,text"));
    let digest = figure.player().timeline().world().digest();

    let mut framed = FramedLab::around(figure, ToolSet::all().toolbox);
    assert_eq!(framed.lab().player().timeline().world().digest(), digest);
    let drawer = framed.tool_views(&ToolSet::all().viewers).0.expect("a drawer");
    let Content::Scenario(view) = &*drawer.content else { panic!("{drawer:?}") };
    assert!(view.text.contains("crash S2"), "{}", view.text);

    framed.dispatch(panels("cluster,rules"));
    assert_eq!(tool(&framed), Some(Tool::Rules));
    framed.dispatch(panels("cluster"));
    assert_eq!(tool(&framed), None);
}

#[test]
fn a_tool_changes_the_run_within_the_frames_end_unless_that_is_read_only() {
    for (options, seed) in
        [("panels=settings&end=600ms&speed=10", 9), ("panels=settings&readonly", 7)]
    {
        let mut framed = framed(options);
        framed.dispatch_to_tool(Msg::Settings(SettingsMsg::SetSeed(9)));
        framed.dispatch_to_tool(Msg::Settings(SettingsMsg::Start));
        for _ in 0..100 {
            framed.dispatch(PlayerMsg::Tick(16.0).into());
        }

        let player = framed.lab().player();
        assert_eq!(player.timeline().branch().script().seed, seed, "{options}");
        assert_eq!(player.timeline().now(), if seed == 9 { Time::ms(600) } else { Time::ZERO });
        assert_eq!(tool(&framed), Some(Tool::Settings));
    }
}

#[test]
fn the_rest_of_the_lab_stays_closed() {
    let mut framed = framed("panels=text");
    framed.dispatch_to_tool(Msg::OpenTool(Tool::Rules));
    framed.dispatch_to_tool(Msg::OpenDialog(DialogKind::Share));
    framed.dispatch(PlayerMsg::Lab(view_player::LabRequest::OpenSettings).into());

    assert_eq!(tool(&framed), Some(Tool::Scenario));
    assert_eq!(framed.tool_views(&ToolSet::all().viewers).1, None);
}

#[test]
fn another_run_from_the_host_drops_the_draft() {
    let mut framed = framed("panels=text");
    framed.dispatch_to_tool(Msg::Scenario(ScenarioMsg::Edit("half a".to_owned())));
    framed.dispatch(FigureMsg::Open("servers=4".to_owned()));

    let drawer = framed.tool_views(&ToolSet::all().viewers).0.expect("a drawer");
    let Content::Scenario(view) = &*drawer.content else { panic!("{drawer:?}") };
    assert!(view.text.contains("servers 4"), "{}", view.text);
}
