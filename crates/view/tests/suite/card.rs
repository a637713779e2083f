//! The card offers every action of the menus.

#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{WithRun, seek};
use raft::NodeId;
use scenario::Language;
use view_player::PlayerMsg;
use view_player::choice::{MenuTarget, Theme};

use view::msg::Msg;
use view::{Lab, Page};

/// A leader, a follower, a crashed, a frozen and a learning server, and messages in flight.
fn faulty_cluster(language: Language) -> Lab {
    let fragment = "scenario/raft-scenario 1\nservers 5\nat 0us timeout S1\nat 100ms add S6 learner\n\
        at 400ms crash S3\nat 400ms pause S4\nat 400ms cut S1<->S5\nat 500ms put stock 15\n";
    let mut lab = Lab::open("", fragment, language, Theme::Light);
    seek(&mut lab, 503);
    lab
}

/// The messages of all buttons of the card, with each of its sections opened in turn, and of the cluster's card.
fn offered(lab: &mut Lab) -> Vec<Msg> {
    let card = Page::of(lab, false).run().card.view.clone().unwrap();
    assert_eq!(card.actions.len(), 4, "{}", card.title);

    let mut rows = card.rows.clone();
    for (section, label) in &card.sections {
        lab.dispatch(PlayerMsg::ToggleCardSection(*section));
        let opened = Page::of(lab, false).run().card.view.clone().unwrap();
        assert!(!opened.rows.is_empty(), "{label} of {} is empty", card.title);
        rows.extend(opened.rows.clone());
    }

    // The actions on the whole cluster are in its own card, and only there.
    let mut cluster = lab.clone();
    cluster.dispatch(PlayerMsg::ToggleClusterMenu);
    let of_cluster = Page::of(&cluster, false).run().card.view.clone().unwrap().rows.clone();
    assert!(rows.iter().all(|row| !row.name.is_empty()));
    assert!(
        !rows.iter().flat_map(|row| &row.actions).any(|it| ["g", "y", "*"].contains(&it.0.key))
    );
    rows.extend(of_cluster);

    let items = card.actions.iter().chain(rows.iter().flat_map(|row| &row.actions).map(|it| &it.0));
    items.map(|item| item.message.clone().into()).collect()
}

#[test]
fn each_action_of_a_menu_is_in_the_card() {
    for &language in Language::ALL {
        let lab = faulty_cluster(language);
        let world = lab.player().timeline().world();
        let mut selections: Vec<Msg> =
            world.all_servers().iter().map(|id| PlayerMsg::Select(id).into()).collect();
        selections.push(Msg::Player(PlayerMsg::SelectMessage(world.messages().next().unwrap().id)));
        selections.push(Msg::Player(PlayerMsg::OpenMenu(MenuTarget::Link(
            NodeId::new(1).unwrap(),
            NodeId::new(5).unwrap(),
        ))));
        assert_eq!(selections.len(), 8);

        for selection in selections {
            let mut lab = faulty_cluster(language);
            lab.dispatch(selection);
            let offered = offered(&mut lab);

            let menu = Page::of(&lab, false).run().card.menu.clone().unwrap();
            let rows = menu.sections.iter().flat_map(|section| &section.rows);
            for item in
                rows.flat_map(|row| &row.items).filter(|item| item.refusal.is_none() && !item.is_on)
            {
                assert!(
                    offered.contains(&item.message.clone().into()),
                    "{}: {}",
                    menu.title,
                    item.label
                );
            }
        }
    }
}
