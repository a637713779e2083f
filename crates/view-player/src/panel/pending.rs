//! The events that wait for a choice in manual mode.

use super::entries::{CarriedEntry, carried};
use super::why::records::step_why;
use crate::state::player::Player;
use crate::text::fields::message_field_list;
use raft::{NodeId, NodeSet, Term, Timer};
use sim::{
    Action, Delivery, EditTarget, InFlight, MessageAction, MessageId, MessageKind, MessageSelector,
    Record, ServerAction, World,
};

/// The list of pending events.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingPanel {
    /// The newest messages that pass the filter, the oldest first.
    pub messages: Vec<PendingMessage>,
    /// The number of older ones, which are not listed.
    pub omitted: usize,
    /// The servers, to filter by.
    pub servers: NodeSet,
    /// The server whose messages are listed; none for all.
    pub filter: Option<NodeId>,
    /// The actions that deliver all messages that pass the filter.
    pub deliver_all: Vec<Action>,
    /// The actions that drop them.
    pub drop_all: Vec<Action>,
    /// The timers that can fire.
    pub timers: Vec<(NodeId, Timer)>,
    /// The selected message, and the effect of delivering it.
    pub preview: Option<(MessageId, String)>,
    /// The delivery of the selected message, or else of the oldest; none while the script has more steps.
    pub next: Option<Action>,
    /// True if the script has no more steps.
    pub is_at_end: bool,
}

/// A message that waits.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingMessage {
    /// The message.
    pub id: MessageId,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term.
    pub term: Term,
    /// The fields: `term=2 voteGranted=true`.
    pub fields: String,
    /// The entries that it carries.
    pub entries: Vec<CarriedEntry>,
    /// True if it can be delivered. One that a frozen server has queued cannot.
    pub is_deliverable: bool,
}

/// The most messages that are listed.
const MAX: usize = 60;

/// The messages in flight, the oldest first.
pub(crate) fn oldest_first(world: &World) -> Vec<&InFlight> {
    let mut all: Vec<&InFlight> = world.messages_unordered().collect();
    sim::sort_by_key(&mut all, |it| (it.sent_at, it.id));
    all
}

/// The server whose messages are listed. Before it has joined, all are.
fn filter(player: &Player) -> Option<NodeId> {
    player.layout.pending_filter.filter(|id| player.timeline().world().all_servers().contains(*id))
}

/// The messages that pass the list's filter, the oldest first.
pub(super) fn filtered(player: &Player) -> Vec<&InFlight> {
    let mut messages = oldest_first(player.timeline().world());
    if let Some(server) = filter(player) {
        messages.retain(|it| it.id.from == server || it.id.to == server);
    }
    messages
}

/// The fields of a message in one line.
pub(super) fn fields(message: &raft::Message) -> String {
    let all =
        message_field_list(message).into_iter().map(|(name, value)| format!("{name}={value}"));
    all.collect::<Vec<_>>().join(" ")
}

/// The world after the selected message is delivered, with the records of that step. A user server cannot be
/// copied, so it has no preview.
pub(super) fn previewed(player: &Player) -> Option<(World, Vec<Record>)> {
    if !player.playback.is_manual() || player.code().is_some() {
        return None;
    }
    let id = player.selected.message()?;
    let action = Action::from(MessageAction::Deliver(id));
    player.timeline().world().allows(&action).ok()?;
    let mut world = player.timeline().world().clone();
    let mut records = vec![world.step(action).clone()];
    while let Some((_, event)) = world.next() {
        records.push(world.step(event).clone());
    }
    Some((world, records))
}

/// The fields of a message, and then the old and the new value of each edit.
fn with_edits(mut fields: String, world: &World, id: MessageId) -> String {
    for past in world.edits_of(EditTarget::Message(id)) {
        fields += &format!(" ✎ {}", past.change());
    }
    fields
}

impl PendingPanel {
    /// `has_listing` is true if the algorithm explains the previewed message.
    pub fn of(player: &Player, has_listing: bool) -> Self {
        let world = player.timeline().world();
        let all = filtered(player);
        let filter = filter(player);
        let message = |it: &&InFlight| PendingMessage {
            id: it.id,
            kind: MessageKind::from(&it.message.body),
            term: it.message.term,
            fields: with_edits(fields(&it.message), world, it.id),
            entries: carried(world, &it.message),
            is_deliverable: it.delivery != Delivery::Held,
        };

        let timers = world
            .all_servers()
            .iter()
            .flat_map(|id| [(id, Timer::Election), (id, Timer::Heartbeat)]);
        let is_allowed = |action: &Action| world.allows(action).is_ok();
        let preview = previewed(player).and_then(|(_, records)| {
            let why = step_why(player, &records)?;
            let reason = match why.reasons.first() {
                Some(reason) if !has_listing => format!(" ({})", reason.text),
                Some(_) | None => String::new(),
            };
            Some((player.selected.message()?, why.headline + &reason))
        });
        let is_at_end = player.playback.last_moment() <= world.now();
        let choices = player.selected.message().into_iter().chain(all.iter().map(|it| it.id));

        let for_all = |one: fn(MessageId) -> MessageAction,
                       selector: fn(MessageSelector) -> MessageAction| {
            let mut actions: Vec<Action> = match filter {
                Some(_) => all.iter().map(|it| one(it.id).into()).collect(),
                None => vec![selector(MessageSelector::All).into()],
            };
            actions.retain(is_allowed);
            actions
        };
        let more = all.len().saturating_sub(MAX);
        Self {
            messages: all[more..].iter().map(message).collect(),
            omitted: more,
            servers: world.all_servers(),
            filter,
            deliver_all: for_all(MessageAction::Deliver, MessageAction::DeliverAll),
            drop_all: for_all(MessageAction::Drop, MessageAction::DropAll),
            timers: timers
                .filter(|it| is_allowed(&ServerAction::timeout(it.0, it.1).into()))
                .collect(),
            preview,
            next: if is_at_end {
                choices.map(|id| MessageAction::Deliver(id).into()).find(is_allowed)
            } else {
                None
            },
            is_at_end,
        }
    }
}
