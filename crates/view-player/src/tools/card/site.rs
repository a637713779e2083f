//! The actions and the round trips of a site.

use crate::panel::menu::{Item, Row};
use crate::state::msg::{LabRequest, PlayerMsg};
use crate::state::player::Player;
use crate::tools::card::state::CardPlace;
use scenario::{rows, text};
use sim::{ServerVerb, Site, SiteAction, SiteLinks};

pub(super) fn sites(player: &Player) -> Vec<Site> {
    let world = player.timeline().world();
    world.settings().sites.among(world.all_servers())
}

/// The actions that would change something, each with those of its parts that are possible.
pub(super) fn actions(player: &Player, position: usize) -> Vec<Item> {
    let language = player.language;
    let world = player.timeline().world();
    let sites = sites(player);
    let Some(&site) = sites.get(position) else { return Vec::new() };
    let around = SiteLinks { from: site, to: None, is_bidirectional: true };

    let mut items = Vec::new();
    for (action, label) in [
        (SiteAction::Servers(ServerVerb::Crash, site), text!(language, "site-crash")),
        (SiteAction::Servers(ServerVerb::Restart, site), text!(language, "site-restart")),
        (SiteAction::Cut(around), language.part(rows!("menu"), "isolate", 0)),
        (SiteAction::Restore(around), language.part(rows!("menu"), "rejoin", 0)),
        (SiteAction::Servers(ServerVerb::Pause, site), language.part(rows!("action"), "pause", 0)),
        (
            SiteAction::Servers(ServerVerb::Resume, site),
            language.part(rows!("action"), "resume", 0),
        ),
    ] {
        let mut actions = action.actions(&sites);
        actions.retain(|part| world.allows(part).is_ok());
        if !actions.is_empty() {
            let is_harm = matches!(action, SiteAction::Servers(ServerVerb::Crash, _));
            items.push(Item {
                is_harmful: is_harm,
                ..button(label.to_owned(), PlayerMsg::ActAll(actions))
            });
        }
    }
    items
}

/// The round trip to each other site. In the lab, it leads to Settings.
pub(super) fn round_trips(player: &Player, position: usize, place: CardPlace) -> Vec<Row> {
    let sites = &player.timeline().world().settings().sites;
    let mut rows = Vec::new();
    for other in sites.iter().filter(|other| other.position() != position) {
        let name = text!(player.language, "site-round-trip-to", site = other);
        let time = sites.round_trip(position, other.position()).to_string();
        rows.push(if place == CardPlace::Overlay {
            Row { name, hint: time, items: Vec::new() }
        } else {
            let open = PlayerMsg::Lab(LabRequest::OpenSettings);
            Row { name, hint: String::new(), items: vec![button(time, open)] }
        });
    }
    rows
}

const fn button(label: String, message: PlayerMsg) -> Item {
    Item { label, key: "", message, refusal: None, is_harmful: false, is_on: false }
}
