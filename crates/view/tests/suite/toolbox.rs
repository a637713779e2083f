//! A lab that gets its tools later, as in the page, ends up like one that has them all.

use view::msg::Msg;
use view::tools::{ImportMsg, ScenarioMsg, SearchMsg, TableMsg, ToolSet, Viewers};
use view::{DialogKind, Download, Lab, Page, Toolboxes};
use view_player::choice::{Theme, Tool};
use view_player::words::Language;
use view_player::{PlayerMsg, ToolGroup};

fn open_with_tools(run: &str, tools: Toolboxes) -> Lab {
    Lab::open_with("https://a.example/", run, Language::ENGLISH, Theme::System, tools)
}

/// Installs a group, and returns its viewers.
fn install(lab: &mut Lab, group: Download) -> Viewers {
    let tools = match group {
        Download::Player(ToolGroup::Card) => ToolSet::from(view_player::tools::ToolSet::card()),
        Download::Player(ToolGroup::Algorithm) => {
            ToolSet::from(view_player::tools::ToolSet::algorithm())
        }
        Download::Player(ToolGroup::Violation) => {
            ToolSet::from(view_player::tools::ToolSet::violation())
        }
        Download::Dialogs => ToolSet::dialogs(),
        Download::Tools => ToolSet::tools(),
        Download::Import => ToolSet::import(),
    };
    for msg in lab.install(tools.toolbox) {
        lab.dispatch(msg);
    }
    tools.viewers
}

#[test]
fn a_tool_that_arrives_late_shows_the_same_page() {
    let log = Msg::Import(ImportMsg::Open("a.log".into(), "S1 became leader in term 1\n".into()));
    let mut cases: Vec<(&str, Option<Msg>, Download)> = vec![
        (";S2", None, Download::Player(ToolGroup::Card)),
        ("", Some(Msg::Player(PlayerMsg::ToggleClusterMenu)), Download::Player(ToolGroup::Card)),
        ("", Some(Msg::OpenDialog(DialogKind::Help)), Download::Dialogs),
        (";edit.S2.1", None, Download::Tools),
        (";entry.S1.1", None, Download::Tools),
        (";search", None, Download::Tools),
        (";search.nothing", None, Download::Tools),
        (";log", None, Download::Import),
        ("", Some(log), Download::Import),
        ("", Some(Msg::Scenario(ScenarioMsg::NewLesson)), Download::Tools),
        ("", Some(Msg::OpenDialog(DialogKind::Share)), Download::Tools),
        ("", Some(Msg::OpenDialog(DialogKind::Lessons)), Download::Tools),
        ("", Some(Msg::Table(TableMsg::Open)), Download::Tools),
        ("", Some(Msg::Search(SearchMsg::Open)), Download::Tools),
    ];
    cases.extend(Tool::IN_BAR.iter().map(|it| ("", Some(Msg::OpenTool(*it)), Download::Tools)));
    for (words, msg, group) in cases {
        let run = format!("servers=3&at=1s{words}");
        let [mut late, mut whole] =
            [Toolboxes::default(), ToolSet::all().toolbox].map(|it| open_with_tools(&run, it));
        msg.iter().for_each(|it| _ = (late.dispatch(it.clone()), whole.dispatch(it.clone())));
        assert_eq!(
            (late.missing_tools(), whole.missing_tools()),
            (Some(group), None),
            "{run} {msg:?}"
        );
        let page = Page::of(&whole, false);
        assert!(Page::next(&late, &Viewers::default(), false, None) != page, "{run} {msg:?}");
        let mut viewers = install(&mut late, group);
        viewers.extend(install(&mut late, Download::Player(ToolGroup::Card)));
        assert!(Page::next(&late, &viewers, false, None) == page, "{run} {msg:?}");
        assert_eq!((late.missing_tools(), late.visit()), (None, whole.visit()));
    }
}

#[test]
fn a_visit_keeps_the_work_of_a_tool_that_never_arrives() {
    let draft = Msg::Scenario(ScenarioMsg::Edit("half a".into()));
    for (words, msg) in [
        ("", draft),
        (";edit", Msg::Table(TableMsg::Key("1".into()))),
        (";search", Msg::Player(PlayerMsg::Fit)),
    ] {
        let mut whole = open_with_tools(&format!("servers=3&at=1s{words}"), ToolSet::all().toolbox);
        whole.dispatch(msg);
        let mut bare = open_with_tools("", Toolboxes::default());
        bare.dispatch(Msg::Reload(Box::new(whole.visit())));
        assert_eq!(
            (bare.visit(), bare.missing_tools()),
            (whole.visit(), Some(Download::Tools)),
            "{words}"
        );
    }
}

#[test]
fn a_message_about_a_replaced_run_or_a_cancelled_one_is_dropped() {
    for cancel in [|it: &mut Lab| _ = it.dispatch(Msg::Restart(1)), Lab::cancel_missing_tools] {
        let mut lab = open_with_tools("servers=3", Toolboxes::default());
        lab.dispatch(Msg::Table(TableMsg::Open));
        cancel(&mut lab);
        assert_eq!((lab.missing_tools(), lab.install(ToolSet::all().toolbox)), (None, Vec::new()));
    }
}

#[test]
fn cancelling_the_download_keeps_an_edited_table_until_it_is_asked_for() {
    let mut whole = open_with_tools("servers=3&at=1s;edit", ToolSet::all().toolbox);
    whole.dispatch(Msg::Table(TableMsg::Key("1".into())));
    let mut bare = open_with_tools("", Toolboxes::default());
    bare.dispatch(Msg::Reload(Box::new(whole.visit())));
    bare.cancel_missing_tools();
    assert_eq!((bare.missing_tools(), bare.visit()), (None, whole.visit()));
    bare.dispatch(Msg::Table(TableMsg::Open));
    assert_eq!(bare.missing_tools(), Some(Download::Tools));
    for msg in bare.install(ToolSet::all().toolbox) {
        bare.dispatch(msg);
    }
    assert_eq!(bare.visit(), whole.visit());
}
