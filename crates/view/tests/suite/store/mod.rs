//! The behaviour of the page, without a page.

mod lessons;
mod links;
mod menus;
mod playing;
mod undo;
mod violations;

use raft::{Index, NodeId};
use scenario::Language;
use sim::{
    CallerAction, ClientAction, LinkAction, MemberAction, MessageAction, RoleKind, ServerAction,
    Setting, Time,
};
use view::choice::{ComposeKind, DialogKind, JumpTarget, MenuTarget, Theme, Tool};
use view::embed::EmbedOptions;
use view::msg::Msg;
use view::panel::{Item, MenuView, Motion, RequestState, StepKind};
use view::store::Store;
use view::tools::ScenarioMsg;
use view::tools::{Content, Dialog};
use view::{Effect, Page};

const ADDRESS: &str = "https://example.org/raft/";

fn server(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

fn open(fragment: &str) -> Store {
    Store::open(ADDRESS, fragment, Language::ENGLISH, Theme::System)
}

/// A fresh cluster whose first leader has been there for a while.
fn led() -> Store {
    let mut store = open("");
    store.dispatch(Msg::Seek(Time::ms(600)));
    assert_eq!(leaders(&store).len(), 1);
    store
}

fn leaders(store: &Store) -> Vec<NodeId> {
    let frame = Page::of_one_run(store);
    let leads = |server: &&view::panel::ServerView| server.role == RoleKind::Leader;
    frame.run.cluster.servers.iter().filter(leads).map(|server| server.id).collect()
}

fn play(store: &mut Store, ms: u64) {
    for _ in 0..ms / 16 {
        store.dispatch(Msg::Tick(16.0));
    }
}

/// A visit as the browser keeps it, in another page of the same build.
fn visited_again(store: &Store) -> Store {
    let mut again = open(&store.visit().fragment);
    again.dispatch(Msg::Reload(Box::new(store.visit())));
    again
}

/// The only action that the selection allows.
fn made(store: &Store) -> view::panel::Item {
    Page::of_one_run(store)
        .run
        .cluster
        .group_picker
        .clone()
        .expect("it is composed")
        .actions
        .remove(0)
}

fn can_make(store: &Store) -> bool {
    made(store).refusal.is_none()
}

fn make(store: &mut Store) {
    store.dispatch(made(store).message);
}

/// The verbs that the menu which is open offers, and what it says of itself.
fn offered(store: &Store) -> (Vec<String>, MenuView) {
    let menu = Page::of_one_run(store).run.card.menu.expect("a menu is open");
    let rows = menu.sections.iter().flat_map(|section| &section.rows);
    let verb = |item: &Item| {
        let Msg::Act(action) = &item.message else { return None };
        action.verb_and_operands().map(|(verb, _)| verb.id())
    };
    (rows.flat_map(|row| &row.items).filter_map(verb).collect(), menu.clone())
}

fn sim_link(scenario: &scenario::Scenario) -> String {
    let script = scenario.script.clone();
    let world = sim::World::new(script.settings, script.seed);
    scenario::link::encode(&scenario::link::ShareLink::to(script, &world)).expect("a link holds it")
}

/// The followers say that they have what their slow disks do not have yet; one crashes, and the
/// acknowledged write is lost.
fn broken() -> Store {
    broken_with("")
}

/// The same with these settings too.
fn broken_with(settings: &str) -> Store {
    let mut store = open("");
    let text = "raft-scenario 1\ntitle Lost\nservers 3\nseed 7\ndisk sync 60ms..90ms\nSETTINGS\
                rules off entries-on-disk\nat 1500ms cut S1<->S3\nat 1500ms put x 7\n\
                at 1540ms crash S2\nat 1600ms cut S1<->S2\nat 1600ms restart S2\n";
    store.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.replace("SETTINGS", settings))));
    store.dispatch(Msg::Scenario(ScenarioMsg::Run));
    play_on(&mut store);
    store
}

/// Plays until it stops by itself.
fn play_on(store: &mut Store) {
    if !store.is_moving() {
        store.dispatch(Msg::PlayOrPause);
    }
    for _ in 0..20_000 {
        if !store.is_moving() {
            return;
        }
        store.dispatch(Msg::Tick(16.0));
    }
    panic!("it never stopped");
}

const WRITTEN: &str = "raft-scenario 1\ntitle Mine\nservers 3\nseed 7\nat 400ms put x 1\nnote First.\n\
                       at 600ms crash S1\nnote Last.\nexpect finally S1 is down\n";
