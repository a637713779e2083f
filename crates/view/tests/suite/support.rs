//! The helpers that several test files share.

pub(crate) mod clusters;

use raft::NodeId;
use sim::{Action, ClientAction, Command, Duration, Target, Time, World};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{
    Answers, Content, Dialog, DrawerPanel, Exports, ScenarioView, ShareView, SitesView, TrialsView,
};
use view::{DialogKind, Effect, Lab, Page};
use view_figure::Figure;
use view_figure::embed::EmbedOptions;
use view_player::choice::Theme;
use view_player::geometry::Size;
use view_player::panel::Headline;
use view_player::stage::Screen;
use view_player::words::Language;
use view_player::{PlayerMsg, RunView};

/// The panels of a page that shows them.
pub(crate) trait WithRun {
    fn run(&self) -> &RunView;
}

impl WithRun for Page {
    #[track_caller]
    fn run(&self) -> &RunView {
        self.run.as_ref().expect("the panels")
    }
}

/// Opens a run in English, even if it has a warning or an error.
pub(crate) fn open_any(run: &str) -> Lab {
    Lab::open("https://a.example/", run, Language::ENGLISH, Theme::Light)
}

/// Opens a run that must have no notice.
pub(crate) fn open(run: &str) -> Lab {
    let lab = open_any(run);
    assert_eq!(Page::of(&lab, false).chrome.notice, None, "{run}");
    lab
}

/// Seeks to a time, and waits until the run is there.
pub(crate) fn seek(lab: &mut Lab, ms: u64) {
    lab.dispatch(PlayerMsg::Seek(Time::ms(ms)));
    while lab.player().is_seeking() {
        lab.dispatch(PlayerMsg::Tick(0.0));
    }
}

pub(crate) fn act(lab: &mut Lab, action: impl Into<Action>) {
    lab.dispatch(PlayerMsg::Act(action.into()));
}

pub(crate) fn server(number: u8) -> NodeId {
    NodeId::new(number).expect("a server")
}

/// The message for a key.
pub(crate) fn meaning(key: &str, lab: &Lab) -> Option<Msg> {
    let page = Page::of(lab, false);
    lab.key_msg(key, page.run.as_ref().and_then(|run| run.card.menu.as_ref()), true)
}

pub(crate) fn press(lab: &mut Lab, key: &str) -> Vec<Effect> {
    lab.dispatch(meaning(key, lab).expect("a key with a meaning"))
}

pub(crate) fn play(world: &mut World, ms: u64) {
    let until = world.now() + Duration::ms(ms);
    while let Some((_, event)) = world.next().filter(|(at, _)| *at <= until) {
        world.wait_until(world.next().map_or(until, |(at, _)| at));
        world.step(event);
    }
    world.wait_until(until);
}

pub(crate) fn put(to: Target, key: &str) -> Action {
    ClientAction::from_operation(to, Command::Put { key: key.into(), value: "1".into() }).into()
}

pub(crate) fn headline(lab: &mut Lab) -> Headline {
    in_lab(lab).headline.as_deref().cloned().expect("a headline")
}

/// The text of a scenario whose lines semicolons separate.
pub(crate) fn text_of(lines: &str) -> String {
    format!("raft-scenario 1\n{}\n", lines.replace("; ", "\n"))
}

pub(crate) fn scenario_of(lines: &str) -> scenario::Scenario {
    scenario::parse(&text_of(lines)).expect(lines)
}

/// A run at its end. Semicolons separate its lines.
pub(crate) fn at_end(lines: &str) -> Lab {
    let mut lab = open(&text_of(lines));
    lab.dispatch(PlayerMsg::Seek(scenario_of(lines).end));
    while lab.player().is_moving() {
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
    lab
}

/// The panels of the shown run. A lesson on the stage is opened in the lab for that.
pub(crate) fn run_view(lab: &Lab) -> RunView {
    in_lab(lab).run.expect("the panels")
}

/// The page after Open in the lab.
pub(crate) fn in_lab(lab: &Lab) -> Page {
    let mut lab = lab.clone();
    if lab.screen() != Screen::Lab {
        lab.dispatch(Msg::SetScreen(Screen::Lab));
    }
    Page::of(&lab, false)
}

/// The contents that the Share dialog has now.
pub(crate) fn sharing(lab: &Lab) -> ShareView {
    let mut lab = lab.clone();
    if Page::of(&lab, false).dialog.is_none() {
        lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    }
    let dialog = Page::of(&lab, false).dialog.expect("the dialog");
    let Dialog::Share(view) = &*dialog else { panic!("{dialog:?}") };
    ShareView::clone(view)
}

/// A lab that has reached its moment.
pub(crate) fn at_rest(mut lab: Lab) -> Lab {
    while lab.player().is_seeking() {
        lab.dispatch(PlayerMsg::Tick(0.0));
    }
    lab
}

/// A figure that has reached its moment.
pub(crate) fn figure_at_rest(mut figure: Figure) -> Figure {
    while figure.player().is_seeking() {
        figure.dispatch(PlayerMsg::Tick(0.0));
    }
    figure
}

/// The figure for an address in a frame without options; none if that has the lab.
pub(crate) fn framed(address: &str, width: f64, height: f64) -> Option<Figure> {
    let tools = view_player::tools::ToolSet::all().toolbox;
    Figure::in_frame(
        "https://a.example/",
        address,
        Size { width, height },
        Default::default(),
        tools,
    )
    .map(figure_at_rest)
}

/// The players that a reader gets from the element, from the address in a frame, and from the code block.
pub(crate) fn pasted(exports: &Exports) -> Vec<Figure> {
    let embedded = |options: String, run: &str| {
        let embed = EmbedOptions::of(&format!("embed&{options}")).expect("an embed");
        assert_eq!(embed.1, []);
        figure_at_rest(Figure::open("https://a.example/", run, embed, Language::ENGLISH))
    };

    let (_, element) = exports.html.split_once("<raft-playground src=\"").expect("an element");
    let (src, rest) = element.split_once('"').expect("a src");
    let (attributes, _) = rest.split_once("><a ").expect("a link inside");
    let block = exports.block.strip_prefix("```raft\n# embed: ").expect("a block");
    let (options, text) = block.split_once('\n').expect("a scenario");
    let src_option = options.split(' ').find_map(|word| word.strip_prefix("src="));
    vec![
        embedded(attributes.replace("\" ", "&").replace('"', ""), src),
        framed(&exports.frame_url, 900.0, 900.0).expect("a figure"),
        embedded(options.replace(' ', "&"), src_option.unwrap_or(text.trim_end_matches('`'))),
    ]
}

/// The sites in Settings.
pub(crate) fn sites(drawer: Rc<DrawerPanel>) -> Option<SitesView> {
    let Content::Settings(_, view) = &*drawer.content else { return None };
    Some(SitesView::clone(view))
}

/// The comparison over many runs.
pub(crate) fn trials(drawer: Rc<DrawerPanel>) -> Option<TrialsView> {
    let Content::Compare(_, Some(view)) = &*drawer.content else { return None };
    Some(TrialsView::clone(view))
}

/// The questions about this moment.
pub(crate) fn answers(drawer: Rc<DrawerPanel>) -> Option<Answers> {
    let Content::Find(_, view) = &*drawer.content else { return None };
    Some(Answers::clone(view))
}

/// The scenario editor.
pub(crate) fn draft(drawer: Rc<DrawerPanel>) -> Option<ScenarioView> {
    let Content::Scenario(view) = &*drawer.content else { return None };
    Some(ScenarioView::clone(view))
}
