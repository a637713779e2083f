//! The selection of several servers, and the actions that are possible with it.

use crate::panel::menu::Item;
use crate::state::choice::ComposeKind;
use crate::state::groups::GroupDraft;
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use raft::{NodeId, NodeSet};
use scenario::{rows, text};
use sim::{Action, LinkAction, MemberAction, ServerAction};

/// A selection of several servers.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupPicker {
    /// The purpose of the selection.
    pub kind: ComposeKind,
    /// The parts, of which a server is in one.
    pub parts: Vec<NodeSet>,
    /// The instruction for the reader.
    pub hint: &'static str,
    /// The possible actions.
    pub actions: Vec<Item>,
}

type MakeAction = fn(NodeId) -> ServerAction;

/// The actions on several servers at once: the key, the verb, the action, and whether it does harm.
const GROUP_ACTIONS: [(&str, &str, MakeAction, bool); 5] = [
    ("c", "crash", ServerAction::Crash, true),
    ("r", "restart", ServerAction::Restart, false),
    ("z", "pause", ServerAction::Pause, false),
    ("Z", "resume", ServerAction::Resume, false),
    ("W", "wipe", ServerAction::Wipe, true),
];

impl GroupPicker {
    pub(crate) fn of(player: &Player) -> Option<Self> {
        let draft = player.group_draft.as_ref()?;
        let language = player.language;
        let (hint, items) = match draft {
            GroupDraft::Partition(groups) => {
                let action = LinkAction::Partition(groups.groups().to_vec()).into();
                let cut = item(player, text!(language, "cut"), "Enter", vec![action]);
                (text!(language, "partition-hint"), vec![Item { is_harmful: true, ..cut }])
            }
            GroupDraft::Members(groups) => {
                let action = MemberAction::SetMembers(groups.members()).into();
                let change = item(player, text!(language, "change"), "Enter", vec![action]);
                (text!(language, "members-hint"), vec![change])
            }
            GroupDraft::Servers(groups) => {
                (text!(language, "selection-hint"), group_actions(player, groups.selected()))
            }
        };
        Some(Self { kind: draft.of(), parts: draft.parts(), hint, actions: items })
    }

    /// The message for this key.
    #[must_use]
    pub(crate) fn key_msg(&self, key: &str) -> Option<PlayerMsg> {
        let item = self.actions.iter().find(|item| item.key == key)?;
        item.refusal.is_none().then(|| item.message.clone())
    }
}

/// The actions that are possible on at least one of the selected servers. Others are omitted, because
/// five reasons have no room.
fn group_actions(player: &Player, chosen: NodeSet) -> Vec<Item> {
    let world = player.timeline().world();
    let offer = |&(key, id, action, is_harm): &(&'static str, &str, MakeAction, bool)| {
        let actions = chosen.iter().map(|id| action(id).into());
        let can: Vec<Action> = actions.filter(|one| world.allows(one).is_ok()).collect();
        let label = player.language.part(rows!("action"), id, 0);
        (!can.is_empty()).then(|| Item { is_harmful: is_harm, ..item(player, label, key, can) })
    };
    GROUP_ACTIONS.iter().filter_map(offer).collect()
}

fn item(player: &Player, label: &str, key: &'static str, actions: Vec<Action>) -> Item {
    let world = player.timeline().world();
    let language = player.language;
    let refused = actions.iter().find_map(|action| world.allows(action).err());
    let refusal = refused.map(|error| scenario::refusal_text(&error, language));
    let message = PlayerMsg::ActAll(actions);
    Item { label: label.to_owned(), key, message, refusal, is_harmful: false, is_on: false }
}
