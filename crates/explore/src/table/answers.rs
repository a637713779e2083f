//! The answers about the logs of a run at one moment.

use super::future::losing;
use super::witness::{Driver, Origin, Witness};
use alloc::boxed::Box;
use alloc::vec::Vec;
use core::cell::OnceCell;
use raft::{Index, NodeId, NodeSet};
use sim::internal::table::{
    Flaw, Leadership, Logs, common, history, impossible_start, limits, row,
};
use sim::internal::{acts_done, committed_term};
use sim::{
    Act, Amount, DiskAct, Mark, MessageAct, RoleKind, Server, ServerAct, SettingAct, Settings,
    Several, Timeline, World,
};

/// The answer to "can these logs occur?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occurrence {
    /// Yes: this run ends with them.
    Possible(Box<Witness>),
    /// No.
    Impossible(Flaw),
    /// The search or its replay could not decide.
    Unknown,
}

/// The answer to "can this entry still be lost?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fate {
    /// No: it is committed.
    Committed,
    /// No: every server that can ever be elected has it.
    Safe,
    /// Yes: this run removes it from every log.
    Lost(Box<Witness>),
    /// No such run was found, and nothing proves that there is none.
    Unknown,
}

/// The reason why the logs alone do not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsupported {
    /// The initial logs cannot occur.
    ImpossibleStart,
    /// A rule is or was off.
    RuleOff,
    /// A disk was wiped or corrupted.
    DamagedDisk,
    /// The members have changed.
    Membership,
    /// A snapshot has replaced entries.
    Snapshot,
    /// Leaders are elected as in Paxos.
    Paxos,
    /// The servers run another program.
    Program,
}

/// A moment of a run about which the questions are asked.
#[derive(Clone, Debug)]
pub struct Question<'a> {
    timeline: &'a Timeline,
    /// The logs.
    pub logs: Logs,
    doubt: OnceCell<Option<Unsupported>>,
}

fn logs_of(world: &World) -> Logs {
    let terms =
        |it: &Server| it.node().log().iter_from(Index(1)).map(|(_, entry)| entry.term.0).collect();
    Logs(world.servers().iter().map(terms).collect())
}

impl<'a> Question<'a> {
    /// The questions about the current moment.
    ///
    /// # Errors
    /// The reason why the logs are no table of Raft logs.
    pub fn of(timeline: &'a Timeline) -> Result<Self, Unsupported> {
        let world = timeline.world();
        let any = |is_so: fn(&Server) -> bool| world.servers().iter().any(is_so);
        let is_grown = world.servers().len() != usize::from(world.settings().servers);
        let reasons = [
            (world.settings().own.is_some(), Unsupported::Program),
            (world.settings().raft.paxos, Unsupported::Paxos),
            (
                is_grown || any(|it| Index::ZERO < it.node().configuration().1),
                Unsupported::Membership,
            ),
            (any(|it| Index::ZERO < it.node().log().compacted().index), Unsupported::Snapshot),
        ];
        match reasons.into_iter().find(|(is_so, _)| *is_so) {
            Some((_, reason)) => Err(reason),
            None => Ok(Self { timeline, logs: logs_of(world), doubt: OnceCell::new() }),
        }
    }

    /// The reason why Raft's guarantees do not hold in this run, if there is one.
    #[must_use]
    pub fn doubt(&self) -> Option<Unsupported> {
        *self.doubt.get_or_init(|| self.first_doubt())
    }

    fn first_doubt(&self) -> Option<Unsupported> {
        let (timeline, settings) = (self.timeline, &self.timeline.branch().script().settings);
        let markers = timeline
            .branch()
            .history()
            .markers()
            .iter()
            .take_while(|it| it.record <= timeline.record());
        let acts = markers.filter_map(|it| match &it.mark {
            Mark::Act(act) | Mark::Trouble(act) => Some(act),
            Mark::Election(..) | Mark::Commit(_) | Mark::Violation(_) => None,
        });
        let scripted =
            timeline.branch().script().acts.iter().take(acts_done(timeline)).map(|it| &it.act);
        let mut doubts = acts.chain(scripted).filter_map(|act| {
            let is_off = matches!(act, Act::Setting(SettingAct::Set((_, Amount::Rules(off)))) if !off.is_empty());
            let is_damage = matches!(act, Act::Server(ServerAct::Wipe(_)) | Act::Disk(DiskAct::Corrupt(..)));
            is_off.then_some(Unsupported::RuleOff).or(is_damage.then_some(Unsupported::DamagedDisk))
        });
        let start = impossible_start(settings).map(|_| Unsupported::ImpossibleStart);
        start
            .or((!settings.raft.off.is_empty()).then_some(Unsupported::RuleOff))
            .or_else(|| doubts.next())
    }

    /// True if the votes in a new term follow from the logs. A server with a damaged disk may refuse to vote.
    #[must_use]
    pub fn knows_votes(&self) -> bool {
        self.doubt().is_none()
    }

    /// Answers whether a cluster that follows all rules can have these logs.
    #[must_use]
    pub fn occurrence(&self) -> Occurrence {
        self.occurrence_of(&self.logs)
    }

    /// The size of the smallest larger cluster in which these logs can occur, if the other servers' logs are empty.
    ///
    /// Empty logs vote for anybody, so doubling the cluster gives every candidate a majority.
    #[must_use]
    pub fn larger_cluster(&self) -> Option<usize> {
        let (mut logs, count) = (self.logs.clone(), self.logs.0.len());
        (count + 1..=(2 * count + 1).min(NodeId::MAX.into())).find(|size| {
            logs.0.resize(*size, Vec::new());
            matches!(self.occurrence_of(&logs), Occurrence::Possible(_))
        })
    }

    /// Answers that question for these logs, which may have more servers than the run. Those may have any term.
    fn occurrence_of(&self, logs: &Logs) -> Occurrence {
        let world = self.timeline.world();
        let term = |id| world.server(id).map_or(u64::MAX, |it| it.node().current_term().0);
        let vote = |it: &Server| Some((it.node().current_term().0, it.node().voted_for()?));
        let votes: Vec<_> = world.servers().iter().filter_map(vote).collect();
        let history = match history(logs, world.settings(), term, &votes) {
            Ok(history) => history,
            Err(flaw) => return Occurrence::Impossible(flaw),
        };
        let replayed = history.and_then(|history| {
            let settings = Settings {
                servers: logs.0.len() as u8,
                manual: true,
                leader_noop: false,
                ..Settings::default()
            };
            let mut driver = Origin::new(settings).drive(NodeSet::EMPTY)?;
            driver.limits = limits(logs, world.settings(), term);
            driver.play(&history)?;
            // Timeouts can raise any term afterwards.
            let mut terms = driver.world.servers().iter().zip(&driver.limits);
            let are_within = terms.all(|(it, limit)| it.node().current_term().0 <= *limit);
            (are_within && logs_of(&driver.world) == *logs && driver.world.broken().is_empty())
                .then_some(driver.witness)
        });
        replayed.map_or(Occurrence::Unknown, |it| Occurrence::Possible(Box::new(it)))
    }

    /// True if a server is down or paused, or the network is partitioned. The answers assume that this ends.
    #[must_use]
    pub fn is_disrupted(&self) -> bool {
        let world = self.timeline.world();
        let is_out = |it: &Server| it.standing() == RoleKind::Down || it.is_frozen();
        1 < world.groups().len() || world.servers().iter().any(is_out)
    }

    /// True if the future depends on the logs alone: no server leads or campaigns, no message is in flight, and
    /// the disks have everything.
    #[must_use]
    pub fn is_at_rest(&self) -> bool {
        let world = self.timeline.world();
        let rests = |it: &Server| {
            matches!(it.standing(), RoleKind::Follower | RoleKind::Down)
                && it.disk().waiting() == 0
                && !it.is_frozen()
        };
        world.messages().next().is_none() && world.servers().iter().all(rests)
    }

    /// For each server, the number of its entries that are known not to be lost in any future; none if Raft's
    /// guarantees do not hold.
    #[must_use]
    pub fn safe_lengths(&self) -> Option<Vec<usize>> {
        let at_rest = if self.is_at_rest() { self.logs.safe_prefix() } else { &[] };
        let safe = |log: &Vec<u64>| self.committed(log).max(common(log, at_rest));
        self.doubt().is_none().then(|| self.logs.0.iter().map(safe).collect())
    }

    /// The number of committed entries in a log.
    fn committed(&self, log: &[u64]) -> usize {
        let world = self.timeline.world();
        (1..)
            .zip(log)
            .take_while(|(index, term)| {
                committed_term(world, Index(*index)).is_some_and(|it| it.0 == **term)
            })
            .count()
    }

    fn driver(&self) -> Option<Driver> {
        let mut driver = Driver::at(self.timeline)?;
        driver.step(MessageAct::DropAll(Several::All));
        driver.recover();
        Some(driver)
    }

    /// A run in which this server wins a new term with its present log.
    #[must_use]
    pub fn election(&self, leader: NodeId) -> Option<Witness> {
        let mut driver = self.driver()?;
        let is_same = logs_of(&driver.world).of(leader) == self.logs.of(leader);
        driver
            .play(&[Leadership { term: 0, leader, appends: 0, copies: Vec::new() }])
            .filter(|()| is_same)?;
        Some(driver.witness)
    }

    /// Answers whether the entry at this index of a server's log can disappear from all logs.
    #[must_use]
    pub fn fate(&self, id: NodeId, index: usize) -> Fate {
        let Some(prefix) = self.logs.of(id).get(..index).filter(|_| 0 < index) else {
            return Fate::Unknown;
        };
        if self.safe_lengths().is_some_and(|all| index <= all[row(id)]) {
            return if index <= self.committed(prefix) { Fate::Committed } else { Fate::Safe };
        }
        let attempt = |skips_noop: bool| {
            let mut driver = self.driver()?;
            if skips_noop {
                driver.skip_noop()?;
            }
            driver.play(&losing(&logs_of(&driver.world), prefix)?)?;
            let has = |log: &Vec<u64>| log.get(index - 1) == prefix.last();
            (!logs_of(&driver.world).0.iter().any(has)).then_some(driver.witness)
        };
        attempt(false)
            .or_else(|| attempt(true))
            .map_or(Fate::Unknown, |it| Fate::Lost(Box::new(it)))
    }
}
