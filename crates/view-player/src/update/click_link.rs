//! Catching a message, which crosses its link faster than a hand moves.

use crate::state::choice::MenuTarget;
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::versions::Parts;
use raft::NodeId;
use sim::{MessageId, Time};

/// The real time by which a click may come after the picture that it was aimed at, the likeliest first.
const DELAYS_MS: [f64; 4] = [200.0, 100.0, 0.0, 300.0];

impl Player {
    /// The message on this link that arrives first.
    pub(super) fn message_between(&self, one: NodeId, other: NodeId) -> Option<MessageId> {
        let is_on_link = |id: MessageId| [(one, other), (other, one)].contains(&(id.from, id.to));
        let messages = self.timeline().world().messages().filter(|it| is_on_link(it.id));
        let first = messages.min_by_key(|it| it.arrives_at)?;
        Some(first.id)
    }

    /// Replaces a click on a link by its meaning, and returns any other message as it is.
    pub fn resolve_click(&mut self, msg: PlayerMsg) -> PlayerMsg {
        if let PlayerMsg::ClickLink(one, other) = msg {
            self.versions.raise(Parts::ALL);
            return self.click_link(one, other);
        }
        msg
    }

    /// The meaning of a click on a link: the message that has just passed there, or else the link.
    fn click_link(&mut self, one: NodeId, other: NodeId) -> PlayerMsg {
        let is_playing = self.pace.is_playing() && !self.playback.is_manual();
        let caught = if is_playing { self.find_clicked_message(one, other) } else { None };
        caught.map_or(PlayerMsg::OpenMenu(MenuTarget::Link(one, other)), PlayerMsg::SelectMessage)
    }

    /// Finds that message. If it has arrived since, the run goes back to it, but not beyond an action.
    fn find_clicked_message(&mut self, one: NodeId, other: NodeId) -> Option<MessageId> {
        let now = self.playback.now();
        let in_flight: Vec<MessageId> =
            self.timeline().world().messages().map(|it| it.id).collect();
        let actions = &self.timeline().branch().script().actions;
        let last_action = actions.iter().rfind(|it| it.at <= now).map_or(Time::ZERO, |it| it.at);

        let caught = DELAYS_MS.into_iter().find_map(|ms| {
            let delay = (1_000.0 * ms * self.pace.rate()) as u64;
            self.playback.seek_at_once(Time(now.0.saturating_sub(delay)).max(last_action));
            self.message_between(one, other)
        });
        if caught.is_none_or(|id| in_flight.contains(&id)) {
            self.playback.seek_at_once(now);
        }
        caught
    }
}
