//! A store that gets its tools later, as in the page, ends up like one that has them all.

use view::choice::{DialogKind, Theme, Tool};
use view::msg::Msg;
use view::store::Store;
use view::tools::{ImportMsg, ScenarioMsg, SearchMsg, TableMsg, ToolSet, Viewers};
use view::words::Language;
use view::{Page, ToolGroup, Toolbox};

fn open_with_tools(run: &str, tools: Toolbox) -> Store {
    Store::open_with("https://a.example/", run, Language::ENGLISH, Theme::System, tools)
}

/// Installs a group, and returns its viewers.
fn install(store: &mut Store, group: ToolGroup) -> Viewers {
    let tools = match group {
        ToolGroup::Card => ToolSet::card(),
        ToolGroup::Algorithm => ToolSet::algorithm(),
        ToolGroup::Violation => ToolSet::violation(),
        ToolGroup::Tools => ToolSet::tools(),
        ToolGroup::Import => ToolSet::import(),
    };
    for msg in store.install(tools.toolbox) {
        store.dispatch(msg);
    }
    tools.viewers
}

#[test]
fn a_tool_that_arrives_late_shows_the_same_page() {
    let log = Msg::Import(ImportMsg::Open("a.log".into(), "S1 became leader in term 1\n".into()));
    let mut cases: Vec<(&str, Option<Msg>, ToolGroup)> = vec![
        (";S2", None, ToolGroup::Card),
        ("", Some(Msg::ToggleClusterMenu), ToolGroup::Card),
        (";edit.S2.1", None, ToolGroup::Tools),
        (";entry.S1.1", None, ToolGroup::Tools),
        (";search", None, ToolGroup::Tools),
        (";search.nothing", None, ToolGroup::Tools),
        (";log", None, ToolGroup::Import),
        ("", Some(log), ToolGroup::Import),
        ("", Some(Msg::Scenario(ScenarioMsg::NewLesson)), ToolGroup::Tools),
        ("", Some(Msg::OpenDialog(DialogKind::Share)), ToolGroup::Tools),
        ("", Some(Msg::OpenDialog(DialogKind::Lessons)), ToolGroup::Tools),
        ("", Some(Msg::Table(TableMsg::Open)), ToolGroup::Tools),
        ("", Some(Msg::Search(SearchMsg::Open)), ToolGroup::Tools),
    ];
    cases.extend(Tool::IN_BAR.iter().map(|it| ("", Some(Msg::OpenTool(*it)), ToolGroup::Tools)));
    for (words, msg, group) in cases {
        let run = format!("servers=3&at=1s{words}");
        let [mut late, mut whole] =
            [Toolbox::default(), ToolSet::all().toolbox].map(|it| open_with_tools(&run, it));
        msg.iter().for_each(|it| _ = (late.dispatch(it.clone()), whole.dispatch(it.clone())));
        assert_eq!(
            (late.missing_tools(), whole.missing_tools()),
            (Some(group), None),
            "{run} {msg:?}"
        );
        let page = Page::of(&mut whole, false);
        assert!(Page::with_viewers(&mut late, &Viewers::default(), false) != page, "{run} {msg:?}");
        let mut viewers = install(&mut late, group);
        viewers.extend(install(&mut late, ToolGroup::Card));
        assert!(Page::with_viewers(&mut late, &viewers, false) == page, "{run} {msg:?}");
        assert_eq!((late.missing_tools(), late.visit()), (None, whole.visit()));
    }
}

#[test]
fn a_visit_keeps_the_work_of_a_tool_that_never_arrives() {
    let draft = Msg::Scenario(ScenarioMsg::Edit("half a".into()));
    for (words, msg) in
        [("", draft), (";edit", Msg::Table(TableMsg::Key("1".into()))), (";search", Msg::Fit)]
    {
        let mut whole = open_with_tools(&format!("servers=3&at=1s{words}"), ToolSet::all().toolbox);
        whole.dispatch(msg);
        let mut bare = open_with_tools("", Toolbox::default());
        bare.dispatch(Msg::Reload(Box::new(whole.visit())));
        assert_eq!(
            (bare.visit(), bare.missing_tools()),
            (whole.visit(), Some(ToolGroup::Tools)),
            "{words}"
        );
    }
}

#[test]
fn a_message_about_a_replaced_run_or_a_cancelled_one_is_dropped() {
    for cancel in [|it: &mut Store| _ = it.dispatch(Msg::Restart(1)), Store::cancel_missing_tools] {
        let mut store = open_with_tools("servers=3", Toolbox::default());
        store.dispatch(Msg::Table(TableMsg::Open));
        cancel(&mut store);
        assert_eq!(
            (store.missing_tools(), store.install(ToolSet::all().toolbox)),
            (None, Vec::new())
        );
    }
}

#[test]
fn cancelling_the_download_keeps_an_edited_table_until_it_is_asked_for() {
    let mut whole = open_with_tools("servers=3&at=1s;edit", ToolSet::all().toolbox);
    whole.dispatch(Msg::Table(TableMsg::Key("1".into())));
    let mut bare = open_with_tools("", Toolbox::default());
    bare.dispatch(Msg::Reload(Box::new(whole.visit())));
    bare.cancel_missing_tools();
    assert_eq!((bare.missing_tools(), bare.visit()), (None, whole.visit()));
    bare.dispatch(Msg::Table(TableMsg::Open));
    assert_eq!(bare.missing_tools(), Some(ToolGroup::Tools));
    for msg in bare.install(ToolSet::all().toolbox) {
        bare.dispatch(msg);
    }
    assert_eq!(bare.visit(), whole.visit());
}
