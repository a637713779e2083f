//! The menu of forced recoveries, with the cost of each.

use crate::panel::menu::{Item, MenuView, Row, Section};
use crate::state::msg::PlayerMsg;
use raft::NodeId;
use scenario::typography::join;
use scenario::{Language, explain_cost, rows, text};
use sim::{Action, CostError, Recovery, RecoveryStyle, ServerAction, World};

/// The maximum number of writes in one list.
const MAX_WRITES: usize = 6;

/// All survivors in both styles: the selected one, the others that run, and then the stopped ones.
pub(super) fn menu(world: &World, selected: NodeId, language: Language) -> MenuView {
    let is_up = |id: &NodeId| world.server(*id).is_some_and(|it| it.running().is_some());
    let others = || world.all_servers().iter().filter(|id| *id != selected);
    let servers = [selected]
        .into_iter()
        .chain(others().filter(is_up))
        .chain(others().filter(|id| !is_up(id)));
    let section = |server: NodeId| Section {
        name: if is_up(&server) {
            text!(language, "recovery-server-up", server = server)
        } else {
            text!(language, "recovery-server-down", server = server)
        },
        rows: RecoveryStyle::ALL
            .map(|style| row(world, Recovery { server, style }, is_up(&server), language))
            .into(),
    };
    let styles =
        RecoveryStyle::ALL.map(|it| (it.id(), language.part(rows!("choice"), it.id(), 1).into()));
    let mut state = text!(language, "recovery-means").to_owned();
    if !world.settings().start.is_empty() {
        state = join([&state, text!(language, "recovery-initial-logs")]);
    }
    MenuView {
        title: text!(language, "recovery-title").into(),
        state,
        term: None,
        fields: styles.into(),
        sections: servers.map(section).collect(),
    }
}

fn row(world: &World, recovery: Recovery, is_up: bool, language: Language) -> Row {
    let cost = recovery.cost(world);
    let stop = is_up.then(|| ServerAction::Crash(recovery.server).into());
    let (hint, refusal) = match &cost {
        Err(CostError::Refused(error)) => {
            (String::new(), Some(scenario::refusal_text(error, language)))
        }
        Ok(_) | Err(CostError::Diverged(_)) => (explain_cost(&cost, MAX_WRITES, language), None),
    };
    let stop = if refusal.is_none() { stop } else { None };
    let actions = stop.into_iter().chain([Action::Recovery(recovery)]);
    let item = Item {
        label: recovery.style.id().to_owned(),
        key: "",
        message: PlayerMsg::ActAll(actions.collect()),
        refusal,
        is_harmful: !cost.is_ok_and(|it| it.lost_entries.is_none()),
        is_on: false,
    };
    Row { name: String::new(), hint, items: vec![item] }
}
