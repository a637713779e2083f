//! The pinned values.

use super::client::requests::{self, RequestState};
use super::logs::rows::{progress, stored};
use super::pending::{fields, previewed};
use crate::state::player::Player;
use raft::NodeId;
use scenario::{Language, Pin, Variable, text};
use sim::{MessageId, Server, World};

/// The pinned values at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PinsPanel {
    /// The pins, in the order in which they were chosen.
    pub pins: Vec<Pin>,
    /// The servers.
    pub servers: Vec<NodeId>,
    /// The variables.
    pub variables: Vec<PinnedVariable>,
    /// The messages and the client requests.
    pub cards: Vec<PinnedCard>,
    /// The explanation of a value that differs from the paper's.
    pub footnote: Option<&'static str>,
}

/// One variable of all servers.
#[derive(Clone, Debug, PartialEq)]
pub struct PinnedVariable {
    /// `votedFor`, or `S1’s matchIndex`.
    pub name: String,
    /// The value of each server, and the one that the previewed message would give it if that differs.
    pub values: Vec<(String, Option<String>)>,
}

/// A message, or a client's request.
#[derive(Clone, Debug, PartialEq)]
pub struct PinnedCard {
    /// The pin.
    pub pin: Pin,
    /// The sender and the receiver: `S2 → S1 #3`, `C1 → S4`.
    pub ends: String,
    /// The fields, or the request with its result.
    pub text: String,
    /// The state: `in flight`, `stale`.
    pub state: String,
    /// The state of a request.
    pub request: Option<RequestState>,
}

const NONE: &str = "–";

impl PinsPanel {
    /// The pinned values; none without pins.
    #[must_use]
    pub fn of(player: &Player) -> Option<Self> {
        let pins = match player.figure_note() {
            Some((lesson, note)) => {
                lesson.scenario.lesson.pins_at(note.moment).unwrap_or_default().1
            }
            None => player.playback.pins(),
        };
        if pins.is_empty() { None } else { Some(Self::with(player, pins)) }
    }

    fn with(player: &Player, pins: Vec<Pin>) -> Self {
        let world = player.timeline().world();
        let language = player.language;
        let after = previewed(player).map(|(world, _)| world);
        let mut pinned = Self { servers: world.all_servers().iter().collect(), ..Self::default() };
        for pin in &pins {
            if let Pin::Variable(variable) = *pin {
                let values = pinned.servers.iter().map(|id| {
                    let now = value(world, *id, variable, language);
                    let next = after.as_ref().map(|after| value(after, *id, variable, language));
                    let next = next.filter(|next| *next != now);
                    (now, next)
                });
                let name = variable_name(world, variable, language);
                let values = values.collect();
                pinned.variables.push(PinnedVariable { name, values });
            } else if let Pin::Message(id) = *pin {
                pinned.cards.push(message(player, id));
            } else if let Pin::Reply(number) = *pin {
                pinned.cards.push(reply(player, number));
            }
        }
        let is_pipelined = pins.contains(&Pin::Variable(Variable::NextIndex))
            && world.settings().user_servers.is_none();
        Self { pins, footnote: is_pipelined.then(|| text!(language, "pin-pipelined")), ..pinned }
    }
}

fn value(world: &World, id: NodeId, variable: Variable, language: Language) -> String {
    let text = world.server(id).and_then(|server| {
        let node = server.node();
        let peer =
            || progress(world.leader().and_then(|id| world.server(id)).map(Server::node)?, node);
        // A server that is down has only its persistent state.
        let volatile = server.running().map(|_| node);
        match variable {
            Variable::CurrentTerm => Some(node.current_term().to_string()),
            Variable::VotedFor => node.voted_for().map(|it| it.to_string()),
            Variable::CommitIndex => volatile.map(|it| it.commit_index().to_string()),
            Variable::LastApplied => volatile.map(|it| it.last_applied().to_string()),
            Variable::LastLogIndex => Some(node.log().last_index().to_string()),
            Variable::NextIndex => peer().map(|it| it.next_index.to_string()),
            Variable::MatchIndex => peer().map(|it| it.match_index.to_string()),
            Variable::Store => Some(stored(server, language)).filter(|it| !it.is_empty()),
        }
    });
    text.unwrap_or_else(|| NONE.to_owned())
}

fn message(player: &Player, id: MessageId) -> PinnedCard {
    let timeline = player.timeline();
    let language = player.language;
    let history = timeline.branch().history();
    let mut flights = history.sent(0..history.sent_before(sim::Time::NEVER));
    let flight = flights.find(|it| it.id == id && it.record <= timeline.record());
    let flying = timeline.world().message(id).map(|it| it.message.clone());
    let state = match (&flying, flight) {
        (Some(_), _) => text!(language, "pin-in-flight"),
        (None, Some(flight)) if flight.arrived => text!(language, "pin-delivered"),
        (None, Some(_)) => text!(language, "pin-lost"),
        (None, None) => text!(language, "pin-unsent"),
    };
    let message = flying.or_else(|| timeline.sent_message(flight?.record, id));
    PinnedCard {
        pin: Pin::Message(id),
        ends: id.with_arrow(" → ").to_string(),
        text: message.map_or(String::new(), |it| format!("{} {}", it.body.name(), fields(&it))),
        state: state.to_owned(),
        request: None,
    }
}

fn reply(player: &Player, number: Option<u64>) -> PinnedCard {
    let world = player.timeline().world();
    let pin = Pin::Reply(number);
    let all = world.completed_from(0).chain(world.pending());
    let Some(status) =
        all.filter(|it| number.is_none_or(|number| it.id.0 == number)).max_by_key(|it| it.id)
    else {
        let ends = text!(player.language, "panel.client").to_owned();
        let state = text!(player.language, "pin-no-request").to_owned();
        return PinnedCard { pin, ends, text: String::new(), state, request: None };
    };
    let view = requests::view(player, status);
    let ends = format!("{} → {}", status.client, view.server);
    PinnedCard { pin, ends, text: view.text, state: view.outcome, request: Some(view.state) }
}

/// The heading of a variable.
pub(super) fn variable_name(world: &World, variable: Variable, language: Language) -> String {
    let is_leaders = matches!(variable, Variable::NextIndex | Variable::MatchIndex);
    let leader = if is_leaders { world.leader() } else { None };
    match leader {
        Some(leader) => text!(language, "pin-of-leader", server = leader, name = variable.name()),
        None if variable == Variable::Store => text!(language, "store").to_owned(),
        None => variable.name().to_owned(),
    }
}
