//! The selection of several servers, while it is being composed.

use crate::state::choice::{ComposeKind, MenuTarget};
use crate::state::groups::{FixedGroups, GroupDraft, Groups};
use crate::state::player::Player;
use raft::NodeId;
use sim::Action;

impl Player {
    /// Starts a selection of several servers. The run pauses, and nothing else can be done
    /// meanwhile.
    pub(crate) fn compose(&mut self, composed: ComposeKind) {
        let world = self.timeline().world();
        self.group_draft = Some(match composed {
            ComposeKind::Partition => GroupDraft::Partition(Groups::of(world.all_servers())),
            ComposeKind::Members => GroupDraft::Members(FixedGroups::of_members(
                world.all_servers(),
                &world.configuration().0,
            )),
            ComposeKind::Servers => {
                let chosen = self.selected.server().into_iter().collect();
                GroupDraft::Servers(FixedGroups::of_chosen(world.all_servers(), chosen))
            }
        });
        self.pace.interrupt();
        self.selected.clear();
    }

    pub(crate) fn end_composing(&mut self) {
        self.group_draft = None;
        self.pace.resume();
    }

    pub(crate) fn move_to_next_group(&mut self, id: NodeId) {
        if let Some(draft) = &mut self.group_draft {
            draft.move_to_next_group(id);
        }
    }

    /// The first digit of two has switched a server of its own.
    pub(crate) fn replace_last_move(&mut self, id: NodeId) {
        if let Some(draft) = &mut self.group_draft {
            draft.replace_last_move(id);
        }
    }

    /// Handles a dragged server: it joins another one's group, or leaves all.
    pub(crate) fn drag(&mut self, id: NodeId, to: Option<NodeId>) {
        if self.group_draft.is_none() {
            self.compose(ComposeKind::Partition);
        }
        let Some(GroupDraft::Partition(groups)) = &mut self.group_draft else { return };
        let joined = to.map(|to| groups.place(to));
        let position = match joined {
            // Out of the one group that there is, two go together.
            Some(0) if groups.groups().len() == 1 => 1,
            Some(position) => position,
            None => groups.groups().len(),
        };
        groups.put(id, position);
        if let Some(to) = to
            && joined == Some(0)
            && position == 1
        {
            groups.put(to, position);
        }
    }

    /// Performs the composed actions. The selection stays open if none was possible.
    pub(crate) fn perform_composed(&mut self, actions: Vec<Action>) {
        if self.act_all(actions) {
            self.end_composing();
            if self.selected.is_recovery_open {
                self.open_menu(MenuTarget::Nothing);
            }
        }
    }
}
