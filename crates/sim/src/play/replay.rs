//! Replays that capture the steps of servers.

use crate::action::input::WorldInput;
use crate::cluster::capture::ServerStep;
use crate::network::message::MessageId;
use crate::play::branch::{Branch, BranchId};
use crate::play::run::{Run, Script};
use crate::play::timeline::{ActionError, Timeline};
use crate::play::world::World;
use crate::time::Time;
use alloc::vec::Vec;

/// A copy of the run just before this record of the current branch.
#[must_use]
pub fn run_before(timeline: &Timeline, record: u64) -> Run {
    let previous = record.saturating_sub(1);
    let script = timeline.branch().script();
    let mut run = timeline.run_before(previous);
    while run.world().record().number < previous && run.step(script, Time::NEVER).is_some() {}
    run
}

/// Like [`Run::step`], but returns the steps of the new record.
pub fn step_run(run: &mut Run, script: &Script, until: Time) -> Option<Vec<ServerStep>> {
    run.world.cluster.captured = Some(Vec::new());
    let has_record = run.step(script, until).is_some();
    let steps = take_steps(&mut run.world);
    if has_record { Some(steps) } else { None }
}

/// Like [`World::step`], but returns the steps of the new record.
pub fn step_world(world: &mut World, input: WorldInput) -> Vec<ServerStep> {
    world.cluster.captured = Some(Vec::new());
    world.step(input);
    take_steps(world)
}

/// Ends the capture. A run with user servers has no steps, because those do not run the core.
fn take_steps(world: &mut World) -> Vec<ServerStep> {
    let steps = world.cluster.captured.take().unwrap_or_default();
    if world.settings().user_servers.is_some() { Vec::new() } else { steps }
}

/// Adds a branch that plays this script from the beginning.
///
/// # Errors
/// There are too many branches.
pub fn add_branch(timeline: &mut Timeline, script: Script) -> Result<BranchId, ActionError> {
    timeline.add(Branch::new(script))
}

impl Timeline {
    /// The contents of a message that was sent in this record, which is replayed for that.
    #[must_use]
    pub fn sent_message(&self, record: u64, id: MessageId) -> Option<raft::Message> {
        self.world_after(record).cluster.queue.messages.find(id).map(|it| it.message.clone())
    }

    /// The world right after this record of the current branch, which is replayed for that.
    #[must_use]
    pub fn world_after(&self, record: u64) -> World {
        let script = self.branch().script();
        let mut run = self.run_before(record);
        while run.world().record().number < record && run.step(script, Time::NEVER).is_some() {}
        run.into_world()
    }

    /// The world after all records of the current branch up to this time.
    #[must_use]
    pub fn world_at(&self, time: Time) -> World {
        let mut run = self.run_at_keyframe_before(time);
        while run.step(self.branch().script(), time).is_some() {}
        run.into_world()
    }
}
