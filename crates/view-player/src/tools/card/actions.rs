//! The four most useful actions on a server, a message and a link. Each keeps its place, also while
//! it is not possible.

use super::menu::MenuBuilder;
use crate::panel::menu::Item;
use raft::{NodeId, Timer};
use scenario::text;
use sim::{
    Duration, LinkAction, LinkSelector, MessageAction, MessageId, RoleKind, Server, ServerAction,
    Setting, SettingValue,
};

impl MenuBuilder<'_> {
    pub(crate) fn main_server_actions(&self, server: &Server) -> Vec<Item> {
        let language = self.player.language;
        let id = server.node().id();

        let crash_or_restart = if server.role() == RoleKind::Down {
            self.row("r", ServerAction::Restart(id))
        } else {
            self.destructive_row("c", ServerAction::Crash(id))
        };
        let (timer, label) = if server.role() == RoleKind::Leader {
            (Timer::Heartbeat, text!(language, "card-heartbeat"))
        } else {
            (Timer::Election, text!(language, "card-time-out"))
        };
        let freeze_or_resume =
            if server.is_paused() { ServerAction::Resume(id) } else { ServerAction::Pause(id) };

        let mut actions = crash_or_restart.items;
        actions.push(self.item(label.to_owned(), "t", ServerAction::timeout(id, timer)));
        actions.extend(self.isolate(id).items);
        actions.extend(self.row("z", freeze_or_resume).items);
        actions
    }

    pub(crate) fn main_message_actions(&self, id: MessageId) -> Vec<Item> {
        let delay = text!(self.player.language, "menu.delay").to_owned();
        let mut actions = self.destructive_row("x", MessageAction::Drop(id)).items;
        actions.extend(self.row("G", MessageAction::Deliver(id)).items);
        actions.push(self.item(delay, "P", MessageAction::Delay(id, Duration::ms(50))));
        actions.extend(self.row("D", MessageAction::Duplicate(id)).items);
        actions
    }

    pub(super) fn main_link_actions(&self, one: NodeId, other: NodeId) -> Vec<Item> {
        let language = self.player.language;
        let world = self.player.timeline().world();
        let both = LinkSelector::between(one, other);
        let mut actions = if world.is_cut(one, other) && world.is_cut(other, one) {
            self.row("h", LinkAction::Restore(both)).items
        } else {
            self.destructive_row("B", LinkAction::Cut(both)).items
        };

        for (from, to, key) in [(one, other, "("), (other, one, ")")] {
            let direction = LinkSelector::one(from, to);
            let (label, action) = if world.is_cut(from, to) {
                (text!(language, "card-restore-to", server = to), LinkAction::Restore(direction))
            } else {
                (text!(language, "card-cut-to", server = to), LinkAction::Cut(direction))
            };
            actions.push(self.item(label, key, action));
        }

        if let Some(loss) = Setting::ALL.iter().find(|setting| setting.name == "network loss") {
            // A share is in millionths, so this is 50%.
            let action = LinkAction::Configure(both, (loss, SettingValue::Fraction(500_000)));

            actions.push(self.item(text!(language, "card-loss").to_owned(), "", action));
        }
        actions
    }
}
