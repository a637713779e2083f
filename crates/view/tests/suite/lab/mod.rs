//! The behaviour of the page, without a page.

mod lessons;
mod links;
mod menus;
mod playing;
mod undo;
mod violations;

use crate::support::WithRun;
use raft::{Index, NodeId};
use scenario::Language;
use sim::{
    CallerAction, ClientAction, LinkAction, MemberAction, MessageAction, RoleKind, ServerAction,
    Setting, Time,
};
use view::msg::Msg;
use view::tools::{Content, Dialog, ScenarioMsg};
use view::{DialogKind, Effect, Lab, Page};
use view_figure::embed::EmbedOptions;
use view_player::PlayerMsg;
use view_player::choice::{ComposeKind, JumpTarget, MenuTarget, Theme, Tool};
use view_player::panel::{Item, MenuView, Motion, RequestState, StepKind};

const ADDRESS: &str = "https://example.org/raft/";

fn server(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

fn open(fragment: &str) -> Lab {
    Lab::open(ADDRESS, fragment, Language::ENGLISH, Theme::System)
}

/// A fresh cluster whose first leader has been there for a while.
fn led() -> Lab {
    let mut lab = open("");
    lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
    assert_eq!(leaders(&lab).len(), 1);
    lab
}

fn leaders(lab: &Lab) -> Vec<NodeId> {
    let frame = Page::of(lab, false);
    let leads = |server: &&view_player::panel::ServerView| server.role == RoleKind::Leader;
    frame.run().cluster.servers.iter().filter(leads).map(|server| server.id).collect()
}

fn play(lab: &mut Lab, ms: u64) {
    for _ in 0..ms / 16 {
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
}

/// A visit as the browser keeps it, in another page of the same build.
fn visited_again(lab: &Lab) -> Lab {
    let mut again = open(&lab.visit().fragment);
    again.dispatch(Msg::Reload(Box::new(lab.visit())));
    again
}

/// The only action that the selection allows.
fn made(lab: &Lab) -> view_player::panel::Item {
    Page::of(lab, false)
        .run()
        .cluster
        .group_picker
        .clone()
        .expect("it is composed")
        .actions
        .remove(0)
}

fn can_make(lab: &Lab) -> bool {
    made(lab).refusal.is_none()
}

fn make(lab: &mut Lab) {
    lab.dispatch(made(lab).message);
}

/// The verbs that the menu which is open offers, and what it says of itself.
fn offered(lab: &Lab) -> (Vec<String>, MenuView) {
    let menu = Page::of(lab, false).run().card.menu.clone().expect("a menu is open");
    let rows = menu.sections.iter().flat_map(|section| &section.rows);
    let verb = |item: &Item| {
        let PlayerMsg::Act(action) = &item.message else { return None };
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
fn broken() -> Lab {
    broken_with("")
}

/// The same with these settings too.
fn broken_with(settings: &str) -> Lab {
    let mut lab = open("");
    let text = "raft-scenario 1\ntitle Lost\nservers 3\nseed 7\ndisk sync 60ms..90ms\nSETTINGS\
                rules off entries-on-disk\nat 1500ms cut S1<->S3\nat 1500ms put x 7\n\
                at 1540ms crash S2\nat 1600ms cut S1<->S2\nat 1600ms restart S2\n";
    lab.dispatch(Msg::Scenario(ScenarioMsg::Edit(text.replace("SETTINGS", settings))));
    lab.dispatch(Msg::Scenario(ScenarioMsg::Run));
    play_on(&mut lab);
    lab
}

/// Plays until it stops by itself.
fn play_on(lab: &mut Lab) {
    if !lab.player().is_moving() {
        lab.dispatch(PlayerMsg::PlayOrPause);
    }
    for _ in 0..20_000 {
        if !lab.player().is_moving() {
            return;
        }
        lab.dispatch(PlayerMsg::Tick(16.0));
    }
    panic!("it never stopped");
}

const WRITTEN: &str = "raft-scenario 1\ntitle Mine\nservers 3\nseed 7\nat 400ms put x 1\nnote First.\n\
                       at 600ms crash S1\nnote Last.\nexpect finally S1 is down\n";
