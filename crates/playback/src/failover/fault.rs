//! The choice of the fault whose failover is measured.

use raft::NodeId;
use scenario::limits::MAX_RECORDS;
use sim::internal::{ActKind, WorkingLeader};
use sim::{Act, DiskAct, DiskState, LinkAct, MemberAct, Run, Script, ServerAct, Span, Time};

/// The fault that all trials of a plan measure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The time in the original.
    pub at: Time,
    /// The faults among the actions at that time.
    pub acts: Vec<Act>,
    /// The leader that it meets in the original.
    pub leader: NodeId,
}

impl Fault {
    /// True if it names a server by its number, and so means something else under another leader.
    #[must_use]
    pub fn names_servers(&self) -> bool {
        self.acts.iter().any(|act| !act.names_role())
    }
}

/// True if the action can cost a cluster its leader.
pub(super) fn is_fault(act: &Act) -> bool {
    match ActKind::of(act) {
        ActKind::Server(act) => matches!(
            act,
            ServerAct::Crash(_)
                | ServerAct::CrashTorn(_)
                | ServerAct::Pause(_)
                | ServerAct::Transfer(_)
        ),
        ActKind::Link(act) => matches!(act, LinkAct::Partition(_) | LinkAct::Cut(_)),
        ActKind::Disk(act) => {
            matches!(act, DiskAct::Becomes(_, state) if *state != DiskState::Fine)
        }
        ActKind::Member(act) => matches!(act, MemberAct::Remove(_)),
        ActKind::Message(_)
        | ActKind::Clock(_)
        | ActKind::Client(_)
        | ActKind::Caller(_)
        | ActKind::Setting(_)
        | ActKind::Trouble(_)
        | ActKind::Recovery(_)
        | ActKind::Edit(_) => false,
    }
}

/// The leaders of the original run.
pub(super) struct Leaders {
    /// Each change of the server that clients take for the leader. The first is the first election.
    changes: Vec<(Time, Option<NodeId>)>,
    /// The start and the length of the longest period without a working leader after that.
    longest_outage: Option<(Time, Span)>,
}

impl Leaders {
    pub(super) fn of(script: &Script, until: Time) -> Self {
        let mut leaders = Self { changes: Vec::new(), longest_outage: None };
        let mut run = Run::new(script);
        let mut working = WorkingLeader::new(run.world());
        let mut outage_start = None;

        loop {
            let world = run.world();
            if world.leader() != leaders.before(Time::NEVER) {
                leaders.changes.push((world.now(), world.leader()));
            }

            if working.current().is_some() {
                outage_start = None;
            } else if leaders.first().is_some() {
                let start = *outage_start.get_or_insert(world.now());
                let length = world.now().since(start);
                if leaders.longest_outage.is_none_or(|(_, longest)| length > longest) {
                    leaders.longest_outage = Some((start, length));
                }
            }

            if world.record().number >= MAX_RECORDS || run.step(script, until).is_none() {
                return leaders;
            }
            working.update(run.world());
        }
    }

    pub(super) fn first(&self) -> Option<NodeId> {
        self.changes.first()?.1
    }

    pub(super) fn before(&self, time: Time) -> Option<NodeId> {
        self.changes.iter().rfind(|(at, _)| *at < time)?.1
    }

    /// The time of the last fault up to the loss of the first leader, or else of the first fault.
    pub(super) fn fault_time(&self, script: &Script) -> Option<Time> {
        let faults =
            script.acts.iter().filter(|timed| timed.at > Time::ZERO && is_fault(&timed.act));
        let mut times = faults.map(|timed| timed.at);

        // Without check-quorum, a leader that has lost its majority stays in office.
        let loss = match (self.changes.get(1), self.longest_outage) {
            (Some(&(at, _)), _) | (None, Some((at, _))) => at,
            (None, None) => Time::ZERO,
        };
        times.clone().rfind(|at| *at <= loss).or_else(|| times.next())
    }
}
