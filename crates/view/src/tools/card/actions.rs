//! The four most useful actions on a server, a message and a link. Each keeps its place, also while
//! it is not possible.

use super::menu::MenuBuilder;
use crate::panel::menu_items::Item;
use raft::{NodeId, Timer};
use scenario::say;
use sim::{
    Amount, LinkAct, LinkSelector, MessageAct, MessageId, RoleKind, Server, ServerAct, Setting,
    Span,
};

impl MenuBuilder<'_> {
    pub(crate) fn main_server_actions(&self, server: &Server) -> Vec<Item> {
        let language = self.store.language;
        let id = server.node().id();

        let crash_or_restart = if server.standing() == RoleKind::Down {
            self.row("r", ServerAct::Restart(id))
        } else {
            self.destructive_row("c", ServerAct::Crash(id))
        };
        let (timer, label) = if server.standing() == RoleKind::Leader {
            (Timer::Heartbeat, say!(language, "card-heartbeat"))
        } else {
            (Timer::Election, say!(language, "card-time-out"))
        };
        let freeze_or_resume =
            if server.is_paused() { ServerAct::Resume(id) } else { ServerAct::Pause(id) };

        let mut actions = crash_or_restart.items;
        actions.push(self.item(label.to_owned(), "t", ServerAct::timeout(id, timer)));
        actions.extend(self.isolate(id).items);
        actions.extend(self.row("z", freeze_or_resume).items);
        actions
    }

    pub(crate) fn main_message_actions(&self, id: MessageId) -> Vec<Item> {
        let delay = say!(self.store.language, "menu.delay").to_owned();
        let mut actions = self.destructive_row("x", MessageAct::Drop(id)).items;
        actions.extend(self.row("G", MessageAct::Deliver(id)).items);
        actions.push(self.item(delay, "P", MessageAct::Delay(id, Span::ms(50))));
        actions.extend(self.row("D", MessageAct::Duplicate(id)).items);
        actions
    }

    pub(super) fn main_link_actions(&self, one: NodeId, other: NodeId) -> Vec<Item> {
        let language = self.store.language;
        let world = self.store.timeline().world();
        let both = LinkSelector::between(one, other);
        let mut actions = if world.is_cut(one, other) && world.is_cut(other, one) {
            self.row("h", LinkAct::Mend(both)).items
        } else {
            self.destructive_row("B", LinkAct::Cut(both)).items
        };

        for (from, to, key) in [(one, other, "("), (other, one, ")")] {
            let direction = LinkSelector::one(from, to);
            let (label, act) = if world.is_cut(from, to) {
                (say!(language, "card-restore-to", server = to), LinkAct::Mend(direction))
            } else {
                (say!(language, "card-cut-to", server = to), LinkAct::Cut(direction))
            };
            actions.push(self.item(label, key, act));
        }

        if let Some(loss) = Setting::ALL.iter().find(|setting| setting.name == "network loss") {
            // A share is in millionths, so this is 50%.
            let act = LinkAct::Turn(both, (loss, Amount::Share(500_000)));

            actions.push(self.item(say!(language, "card-loss").to_owned(), "", act));
        }
        actions
    }
}
