//! Items for the other crates of this workspace. They may change in any release.

pub use crate::act::setting::set;
pub use crate::act::site::{ServerVerb, SiteAct, SiteFold, SiteLinks, crossing_links};
pub use crate::check::properties::SentVote;
pub use crate::check::properties::monitor::Monitor;
pub use crate::cluster::console::Stamped;
pub use crate::cluster::edit::{Edit, EditTarget, Field, PastEdit};
pub use crate::cluster::manual::STEP;
pub use crate::cluster::recovery::{PastRecovery, Recovery, RecoveryStyle};
pub use crate::cluster::refusal::EditRefusal;
pub use crate::network::fault::LinkFault;
pub use crate::play::departures::{HARMFUL_VARIANTS, PastDeparture, PastDepartures};
pub use crate::play::faults::NetworkFault;
pub use crate::play::figures::{Disruptions, LeaderlessPeriod, leaderless};
pub use crate::play::recovery_cost::{AffectedWrite, CostError, RecoveryCost};
pub use crate::play::site_folds::site_folds;
pub use crate::play::working_leader::WorkingLeader;
pub use crate::records::mark::is_routine;
pub use crate::records::transition::{
    Transition, TransitionCount, Transitions, Trigger, diagram_role,
};
pub use crate::server::fault::ServerFault;
pub use crate::server::state::Summary;
pub use crate::settings::initial::InitialRow;
pub use crate::settings::link::ALL_LOST_PPM;

/// The exchanges in the lanes of the log table.
pub mod lanes {
    pub use crate::play::lanes::Lanes;
    pub use crate::play::lanes::commit::Copies;
    pub use crate::play::lanes::mark::{Arriving, LaneMark};
    pub use crate::records::exchange::{Ballot, Check, CheckResult, Denial};
}

/// Majorities and reachability.
pub mod quorum {
    pub use crate::play::quorum::{
        Count, Group, passes, reached_by, runs, servers_where, votes_needed,
    };
}

/// The steps of servers within a record.
pub mod replay {
    pub use crate::cluster::capture::{ServerStep, StepResult, effects_of_step};
    pub use crate::play::replay::{add_branch, run_before, step_run, step_world};
}

/// The story of a run.
pub mod story {
    pub use crate::play::observer::entries::holders;
    pub use crate::play::observer::sequel::Sequel;
    pub use crate::records::story::attempts::Attempts;
    pub use crate::records::story::defeat::{Defeat, Denials};
    pub use crate::records::story::event::{
        Content, Entry, Event, EventKind, Loss, Overwrite, Performed, Request, Sender, Step,
        Subject, Votes,
    };
    pub use crate::records::story::index::MAX_EVENTS;
    pub use crate::records::story::rows::{Row, Story};
    pub use crate::records::story::split::SplitVote;
    pub use crate::records::story::write::{WriteHistory, WriteState};
}

/// A table of logs, and the check that it can occur.
pub mod table {
    pub use crate::table::logs::{Flaw, Key, Logs, Vote, common, key, row};
    pub use crate::table::past::Leadership;
    pub use crate::table::start::{History, Table, impossible_start, needs_unknown_logs};
}

use crate::NotActed;
use crate::act::{Act, SettingAct};
use crate::check::liveness;
use crate::network::message::MessageId;
use crate::play::run::Script;
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::program::{Fault, Note};
use crate::records::history::History;
use crate::server::role_kind::RoleChange;
use crate::server::state::Server;
use crate::settings::setting::Amount;
use crate::time::{Span, Time};
use alloc::vec::Vec;

/// The recent console output of user servers, oldest first.
#[must_use]
pub fn console(world: &World) -> &[Stamped<Note>] {
    world.cluster.console.as_ref().map_or(&[], |it| &it.lines)
}

/// The console output of one record.
#[must_use]
pub fn printed_in(world: &World, record: u64) -> &[Stamped<Note>] {
    let lines = console(world);
    let before = |record| lines.partition_point(|it| it.record < record);
    &lines[before(record)..before(record + 1)]
}

/// The exceptions that have stopped user servers so far.
#[must_use]
pub fn faults(world: &World) -> &[Stamped<Fault>] {
    world.cluster.console.as_ref().map_or(&[], |it| &it.faults)
}

/// True if in this record a message reached no server, and nothing followed.
#[must_use]
pub fn is_loss(record: &crate::Record) -> bool {
    record.is_loss()
}

/// True if an exception stopped this server, and it has not been restarted.
#[must_use]
pub fn is_stopped(server: &Server) -> bool {
    server.running().is_some_and(|it| it.is_stopped)
}

/// True if the server is up and not paused, and its disk and clock are normal.
#[must_use]
pub fn is_healthy(server: &Server) -> bool {
    liveness::is_healthy(server)
}

/// The followers to which this leader sends no entries for now, each with the rest of its back-off.
pub fn back_offs<'a>(
    world: &World,
    leader: &'a Server,
) -> impl Iterator<Item = (raft::NodeId, Span)> + use<'a> {
    world.cluster.sleeps(leader)
}

/// The time until the last of all present back-offs ends.
#[must_use]
pub fn back_off_left(world: &World) -> Span {
    let sleeps = world.servers().iter().flat_map(|server| world.cluster.sleeps(server));
    sleeps.map(|(_, left)| left).max().unwrap_or_default()
}

/// The longest time from a request to its reply, with a disk write on each side (§5.6).
#[must_use]
pub fn broadcast_time(world: &World) -> Span {
    world.settings().broadcast_time()
}

/// True if election timeouts are spread widely enough that a long series of split votes is no accident.
#[must_use]
pub fn elects_reliably(world: &World) -> bool {
    world.settings().elects_reliably(world.servers().len())
}

/// The servers that are down, and that the initial state says stay down. No answer or search restarts them.
#[must_use]
pub fn stay_down(world: &World) -> raft::NodeSet {
    let is_down = |id: &raft::NodeId| world.server(*id).is_some_and(|it| it.running().is_none());
    world.settings().start.down().iter().filter(is_down).collect()
}

/// True if a server that does not stay down has an unknown initial log. A search tries only an empty one.
#[must_use]
pub fn has_unknown_logs(world: &World) -> bool {
    !world.settings().start.unknown().and(world.all()).without(stay_down(world)).is_empty()
}

/// The departures from Raft of a run so far, also those that have ended.
#[must_use]
pub fn past_departures(world: &World) -> PastDepartures<'_> {
    PastDepartures::new(&world.cluster, world.departures)
}

/// The edits so far, in order.
#[must_use]
pub fn edits(world: &World) -> &[PastEdit] {
    &world.cluster.edits.past
}

/// The edits of one server or message so far.
pub fn edits_of(world: &World, target: EditTarget) -> impl Iterator<Item = &PastEdit> {
    world.cluster.edits.positions(target).into_iter().map(|position| &edits(world)[position])
}

/// The edits of a branch, as far as it was played.
#[must_use]
pub fn branch_edits(history: &History) -> &[PastEdit] {
    &history.edits
}

/// The committed configurations with their indexes, in order. The initial one has no entry, and is not among them.
#[must_use]
pub fn committed_configurations(world: &World) -> &[(raft::Index, raft::Configuration)] {
    &world.cluster.checks.configurations
}

/// The forced recoveries so far, in order.
#[must_use]
pub fn recoveries(world: &World) -> &[PastRecovery] {
    &world.cluster.recoveries
}

/// The commit index that a server knows; for a crashed one, the last that it knew.
#[must_use]
pub fn last_commit_index(server: &crate::Server) -> raft::Index {
    if server.running().is_some() {
        server.node().commit_index()
    } else {
        server.saved_commit_index()
    }
}

/// The commands in the initial logs, each once, with its position.
#[must_use]
pub fn initial_commands(settings: &crate::Settings) -> Vec<(raft::LogPosition, crate::Command)> {
    let mut all = Vec::new();
    for id in settings.all().iter() {
        for (index, term) in (1..).zip(settings.start.log(id)) {
            let Some(command) = settings.start.command(id, index) else { continue };
            let term = raft::Term((*term).into());
            let index = raft::Index(index as u64);
            let entry = (raft::LogPosition { term, index }, command);
            if !all.contains(&entry) {
                all.push(entry);
            }
        }
    }
    all
}

/// The time from which no message sent so far delays later ones.
#[must_use]
pub fn links_clear_at(world: &World) -> Time {
    world.cluster.traffic.clear_at()
}

/// Appends a role change to the history of an imported log.
pub fn add_change(history: &mut History, change: RoleChange) {
    history.add(change);
}

/// Appends a transition to the history of an imported log.
pub fn add_transition(history: &mut History, transition: Transition) {
    history.transitions.push(transition);
}

/// The transitions between roles.
#[must_use]
pub const fn transitions(history: &History) -> &Transitions {
    &history.transitions
}

/// Appends an event to the history of an imported log. The size of its file limits its markers.
pub fn add_event(history: &mut History, event: story::Event) {
    history.add_event(event, usize::MAX);
}

/// The story of a history up to this record.
#[must_use]
pub fn story(history: &History, record: u64) -> story::Story<'_> {
    history.story(record)
}

/// The time at which manual mode was switched on; none in automatic mode.
#[must_use]
pub const fn manual_since(world: &World) -> Option<Time> {
    if world.settings().manual { Some(world.cluster.manual.since) } else { None }
}

/// The actions in manual mode, each with its time and its record.
#[must_use]
pub fn steps(history: &History) -> &[(Time, u64)] {
    &history.steps
}

/// The changes of the working leader, each with its record.
#[must_use]
pub fn working_leads(history: &History) -> &[(u64, crate::Lead)] {
    &history.working_leads
}

/// The contents of a message that was sent in this record, which is replayed for that.
#[must_use]
pub fn sent(timeline: &Timeline, record: u64, id: MessageId) -> Option<raft::Message> {
    world_after(timeline, record).cluster.queue.find(id).map(|it| it.message.clone())
}

/// The world right after this record of the current branch, which is replayed for that.
#[must_use]
pub fn world_after(timeline: &Timeline, record: u64) -> World {
    let script = timeline.branch().script();
    let mut run = timeline.run_before(record);
    while run.world().record().number < record && run.step(script, Time::NEVER).is_some() {}
    run.into_world()
}

/// The world after all records of the current branch up to this time.
#[must_use]
pub fn world_at(timeline: &Timeline, time: Time) -> World {
    let mut run = timeline.run_at_keyframe_before(time);
    while run.step(timeline.branch().script(), time).is_some() {}
    run.into_world()
}

/// The mode that an action switches to, if it does: true for manual.
#[must_use]
pub fn switches_manual(act: &Act) -> Option<bool> {
    let Act::Setting(SettingAct::Set((setting, amount))) = act else {
        return None;
    };
    (setting.name == "manual").then_some(*amount == Amount::Switch(true))
}

/// The action that switches manual mode on or off.
#[must_use]
pub fn set_manual(is_on: bool) -> Option<Act> {
    set("manual", Amount::Switch(is_on))
}

/// The entry that was committed first at an index.
#[must_use]
pub fn committed_entry(world: &World, index: raft::Index) -> Option<raft::Entry> {
    world.cluster.checks.committed_entry(index)
}

/// The entries that were committed at an index that had another committed entry before.
pub fn conflicting_commits(world: &World) -> impl Iterator<Item = &raft::Entry> {
    world.cluster.checks.conflicts().iter().map(|conflict| &conflict.entry)
}

/// The entry at an index of a server's log, or the one whose effect its snapshot has in that place.
#[must_use]
pub fn entry_at(world: &World, server: raft::NodeId, index: raft::Index) -> Option<raft::Entry> {
    crate::play::observer::entries::stored_at(world, world.server(server)?, index)
}

/// The history that the safety checks remember.
#[must_use]
pub fn monitor(world: &World) -> Monitor {
    world.cluster.checks.monitor()
}

/// The term of the entry that is committed at this index, if one is.
#[must_use]
pub fn committed_term(world: &World, index: raft::Index) -> Option<raft::Term> {
    world.cluster.checks.committed_term(index)
}

/// True if the entry that was written at this position is committed.
#[must_use]
pub fn is_committed(world: &World, entry: raft::LogPosition) -> bool {
    world.cluster.checks.is_committed(entry)
}

/// Advances the clock to a time before the next event.
pub fn wait_until(world: &mut World, time: Time) {
    world.wait_until(time);
}

/// The writes that a server's disk has not completed, oldest first.
pub fn pending_writes(server: &Server) -> impl Iterator<Item = &(raft::WriteId, raft::Write)> {
    server.disk.pending()
}

/// The last vote that a server sent.
#[must_use]
pub fn last_vote(world: &World, server: raft::NodeId) -> Option<SentVote> {
    world.cluster.checks.last_vote(server)
}

/// The number of the current branch's actions that lie before this moment.
#[must_use]
pub const fn acts_done(timeline: &Timeline) -> usize {
    timeline.acts_done()
}

/// The script of the current branch without the actions after this moment.
#[must_use]
pub fn script_so_far(timeline: &Timeline) -> Script {
    timeline.script_so_far()
}

/// The actions so far whose request number stands for different requests in two compared runs.
pub fn renumbered(timeline: &Timeline) -> impl Iterator<Item = &crate::TimedAction> {
    timeline.renumbered()
}

/// Switches to a new branch with this script, which must continue [`script_so_far`].
///
/// # Errors
/// There are too many branches; then nothing has changed.
pub fn branch_to(timeline: &mut Timeline, script: Script) -> Result<(), NotActed> {
    timeline.branch_to(script)
}
