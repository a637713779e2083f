//! The actions and the round trips of a site.

use crate::panel::menu::{Item, Row};
use crate::state::choice::Tool;
use crate::state::msg::Msg;
use crate::state::store::Store;
use scenario::{rows, text};
use sim::{ServerVerb, Site, SiteAction, SiteLinks};

pub(super) fn sites(store: &Store) -> Vec<Site> {
    let world = store.timeline().world();
    world.settings().sites.among(world.all_servers())
}

/// The actions that would change something, each with those of its parts that are possible.
pub(super) fn actions(store: &Store, position: usize) -> Vec<Item> {
    let language = store.language;
    let world = store.timeline().world();
    let sites = sites(store);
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
                ..button(label.to_owned(), Msg::ActAll(actions))
            });
        }
    }
    items
}

/// The round trip to each other site. In the lab, it leads to Settings.
pub(super) fn round_trips(store: &Store, position: usize) -> Vec<Row> {
    let sites = &store.timeline().world().settings().sites;
    let mut rows = Vec::new();
    for other in sites.iter().filter(|other| other.position() != position) {
        let name = text!(store.language, "site-round-trip-to", site = other);
        let time = sites.round_trip(position, other.position()).to_string();
        rows.push(if store.embedded.is_some() {
            Row { name, hint: time, items: Vec::new() }
        } else {
            let open = Msg::OpenTool(Tool::Settings);
            Row { name, hint: String::new(), items: vec![button(time, open)] }
        });
    }
    rows
}

const fn button(label: String, message: Msg) -> Item {
    Item { label, key: "", message, refusal: None, is_harmful: false, is_on: false }
}
