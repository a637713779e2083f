//! The replay of a path in the ordinary simulator, without which no path is shown.

use crate::exhaustive::goal::{Goal, restores};
use crate::exhaustive::model::replica::{Event, command};
use crate::exhaustive::model::{Model, Step};
use crate::exhaustive::start::Start;
use crate::table::witness::{Driver, Witness, is_disk_blocked};
use alloc::vec::Vec;
use raft::{Entry, Index, LogPosition, Message, NodeId, NodeSet, Term};
use sim::{
    Action, ClientAction, DiskAction, DiskState, InFlight, MessageAction, MessageId, Monitor,
    RoleKind, Run, Script, ServerAction, Target, Time, Violation, World,
};

/// A run that reaches a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    /// The run.
    pub script: Script,
    /// The time at which it reaches the goal.
    pub end: Time,
    /// The violation with which it ends, if that was the goal.
    pub violation: Option<Violation>,
}

/// The run of a path, with only the stalls and the recovery that it needs; none if the simulator disagrees. The
/// recovery is the actions before the path that heal the network and restart the servers.
pub(super) fn replay(start: &Start, model: &Model, goal: Goal, path: &[Step]) -> Option<Example> {
    let replay = Replay { start, model, goal, path };
    let mut stalled = start.stalled;
    let mut recovery = start.recovery.clone();
    let mut witness = replay.play(stalled, &recovery)?;

    // Each stall is left out, and then each action of the recovery, if the goal is reached without it.
    for id in start.stalled.iter() {
        let fewer = stalled.without([id].into_iter().collect());
        if let Some(shorter) = replay.play(fewer, &recovery) {
            stalled = fewer;
            witness = shorter;
        }
    }

    for position in (0..recovery.len()).rev() {
        let action = recovery.remove(position);
        match replay.play(stalled, &recovery) {
            Some(shorter) => witness = shorter,
            None => recovery.insert(position, action),
        }
    }

    // A share link contains only the script, so the script alone must reach the goal.
    let mut run = Run::new(&witness.script);
    let end = witness.script.actions.last()?.at;
    while run.step(&witness.script, end).is_some() {}
    if !is_reached(start, goal, run.world()) {
        return None;
    }

    let violation = wanted_violation(start, goal, run.world());
    Some(Example { violation, script: witness.script, end })
}

/// A path of the model, to be played in the simulator.
struct Replay<'a> {
    start: &'a Start,
    model: &'a Model,
    goal: Goal,
    path: &'a [Step],
}

impl Replay<'_> {
    /// Plays the path with these stalled disks, after these actions. Returns its run if that reaches the goal.
    fn play(&self, stalled: NodeSet, recovery: &[Action]) -> Option<Witness> {
        let Self { start, model, goal, path } = *self;
        let mut driver = start.origin.clone().drive(stalled)?;
        for action in recovery {
            driver.step(action.clone())?;
        }

        for step in path {
            // Without a stall, a violation can come before the end of the path.
            if wanted_violation(start, goal, &driver.world).is_some() {
                break;
            }
            perform_step(&mut driver, model, *step)?;
        }

        if let Goal::Loss(entry) = goal {
            drop_copies(&mut driver, entry)?;
        }
        if is_reached(start, goal, &driver.world) { Some(driver.witness) } else { None }
    }
}

/// Drops the messages in flight that would bring a lost entry back.
fn drop_copies(driver: &mut Driver, lost: LogPosition) -> Option<()> {
    let is_entry = |index: Index, entry: &Entry| index == lost.index && entry.term == lost.term;
    let world = &driver.world;
    let copies =
        world.messages().filter(|flight| restores(world, &flight.message, lost, &is_entry));
    let ids: Vec<MessageId> = copies.map(|flight| flight.id).collect();

    for id in ids {
        driver.step(MessageAction::Drop(id))?;
    }
    Some(())
}

/// Performs the actions of a step of the model; none if the simulator refuses one.
fn perform_step(driver: &mut Driver, model: &Model, step: Step) -> Option<()> {
    let id = NodeId::new(step.server as u8 + 1)?;
    match step.event {
        Event::ElectionTimeout => driver.step(ServerAction::ElectionTimeout(id)),
        Event::HeartbeatTimeout => driver.step(ServerAction::HeartbeatTimeout(id)),
        Event::Crash => {
            driver.step(ServerAction::Crash(id))?;
            driver.step(ServerAction::Restart(id))
        }
        Event::Stall => driver.step(DiskAction::SetState(id, DiskState::Stalled)),
        // The stall at the start may have been left out.
        Event::Sync if !is_disk_blocked(driver.world.server(id)?) => Some(()),
        Event::Sync => driver.step(DiskAction::SetState(id, DiskState::Healthy)),
        Event::Command(number) => {
            driver.step(ClientAction::from_operation(Target::Server(id), command(number)))
        }
        Event::Receive(number) => {
            let message = &model.tables.messages[number];
            if step.duplicates {
                driver.step(MessageAction::Duplicate(message_id(&driver.world, message)?))?;
            }
            driver.step(MessageAction::Deliver(message_id(&driver.world, message)?))
        }
    }
}

/// The id of a message in flight. The oldest one on its link gets number 0, which a scenario writes as the link alone.
fn message_id(world: &World, message: &Message) -> Option<MessageId> {
    let mut on_link: Vec<&InFlight> = world.messages().collect();
    on_link.retain(|flight| flight.id.from == message.from && flight.id.to == message.to);
    let oldest_on_link = oldest(&on_link)?;

    on_link.retain(|flight| flight.message == *message);
    let id = oldest(&on_link)?;
    Some(if id == oldest_on_link { MessageId { number: 0, ..id } } else { id })
}

/// The id of the message that was sent first.
fn oldest(flights: &[&InFlight]) -> Option<MessageId> {
    let first = flights.iter().min_by_key(|flight| (flight.sent_at, flight.id.number))?;
    Some(first.id)
}

/// True if a world of the simulator has reached the goal since the start.
fn is_reached(start: &Start, goal: Goal, world: &World) -> bool {
    match goal {
        Goal::Violation(_) => wanted_violation(start, goal, world).is_some(),
        Goal::Loss(entry) => {
            let up =
                world.servers().iter().filter(|server| !start.down.contains(server.node().id()));
            let mut logs =
                up.flat_map(|server| [server.node().log(), &server.disk().durable().log]);
            !logs.any(|log| log.contains(entry.index, entry.term))
        }
        // A server that leads at the start must win a later term.
        Goal::Election(id) => led_term(world, id) > led_term(&start.origin.world, id),
    }
}

/// The first violation since the start that the goal asks for.
fn wanted_violation(start: &Start, goal: Goal, world: &World) -> Option<Violation> {
    let Goal::Violation(expected) = goal else { return None };

    let since_start = world.violations().iter().skip(start.origin.world.violations().len());
    since_start.map(|(_, violation)| *violation).find(|violation| match expected {
        Some(property) => violation.property == property,
        None => Monitor::PROPERTIES.contains(&violation.property),
    })
}

/// The term that this server leads, if it is a leader.
fn led_term(world: &World, id: NodeId) -> Option<Term> {
    let leader = world.server(id).filter(|server| server.role() == RoleKind::Leader)?;
    Some(leader.node().current_term())
}
