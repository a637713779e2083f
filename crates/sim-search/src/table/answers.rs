//! The answers about the logs of a run at one moment.

use super::future::plan_loss;
use super::support::{Unsupported, unsupported_feature};
use super::witness::{Driver, Origin, Witness};
use alloc::boxed::Box;
use alloc::vec::Vec;
use core::cell::OnceCell;
use raft::{Index, LogPosition, NodeId, NodeSet};
use sim::table::{History, Impossibility, Leadership, Logs, Table, common, row};
use sim::{
    MessageAction, MessageSelector, PastDeparture, RoleKind, Server, Settings, Timeline, World,
};

/// The longest log of a standard run for which a shorter history is searched. Its replay takes quadratic time.
const MAX_REPLAYED_ENTRIES: usize = 200;

/// The answer to "can these logs occur?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occurrence {
    /// Yes: this run ends with them.
    Possible(Box<Witness>),
    /// No.
    Impossible(Impossibility),
    /// The search or its replay could not decide.
    Unknown,
}

/// The answer to "can this entry still be lost?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossAnswer {
    /// No: it is committed.
    Committed,
    /// No: every server that can ever be elected has it.
    Safe,
    /// No: too many servers stay down to elect a leader.
    NoQuorum,
    /// Lost already: only servers that stay down have it.
    OnlyDown,
    /// Yes: this run removes it from the log of every server that does not stay down.
    Lost(Box<Witness>),
    /// No such run was found, and nothing proves that there is none.
    Unknown,
}

/// A moment of a run about which the questions are asked.
#[derive(Clone, Debug)]
pub struct LogQuestions<'a> {
    timeline: &'a Timeline,
    /// The logs.
    pub logs: Logs,
    /// The servers that are up, or may restart.
    pub up: NodeSet,
    unsupported: OnceCell<Option<Unsupported>>,
}

/// The terms of each server's entries.
fn logs_of(world: &World) -> Logs {
    let terms = |server: &Server| {
        server.node().log().iter_from(Index(1)).map(|(_, entry)| entry.term.0).collect()
    };
    Logs(world.servers().iter().map(terms).collect())
}

impl<'a> LogQuestions<'a> {
    /// Takes the logs of the current moment, to answer questions about them.
    ///
    /// # Errors
    /// The run uses a user's server, Paxos, edits, membership changes or snapshots.
    pub fn of(timeline: &'a Timeline) -> Result<Self, Unsupported> {
        let world = timeline.world();
        if let Some(feature) = unsupported_feature(world) {
            return Err(feature);
        }

        Ok(Self {
            timeline,
            logs: logs_of(world),
            up: world.all_servers().without(world.stay_down()),
            unsupported: OnceCell::new(),
        })
    }

    /// The world at that moment.
    #[must_use]
    pub const fn world(&self) -> &World {
        self.timeline.world()
    }

    /// The reason why Raft's guarantees do not hold in this run, if there is one.
    #[must_use]
    pub fn unsupported(&self) -> Option<Unsupported> {
        *self.unsupported.get_or_init(|| unsupported(self.timeline))
    }

    /// True if the votes in a new term follow from the logs. A server with a damaged disk may refuse to vote.
    #[must_use]
    pub fn knows_votes(&self) -> bool {
        self.unsupported().is_none()
    }

    /// True if the verdict is about the initial state: at the start, and later if that state cannot occur.
    fn judges_start(&self) -> bool {
        self.world().record().number == 0
            || self.unsupported() == Some(Unsupported::ImpossibleStart)
    }

    /// The facts that a history must explain. An initial leader, commit indexes and unknown logs hold only at the start.
    #[must_use]
    pub fn table(&self) -> Table {
        let world = self.timeline.world();
        let initial = Table::initial(world.settings());
        let start = &world.settings().start;
        let vote =
            |server: &Server| Some((server.node().current_term().0, server.node().voted_for()?));
        let votes = world.servers().iter().filter_map(vote).collect();

        if world.record().number == 0 {
            return Table { votes, ..initial }.with_unknown(self.unknown_logs());
        }
        if self.judges_start() {
            return initial.with_unknown(self.unknown_logs());
        }
        Table {
            logs: self.logs.clone(),
            terms: world.servers().iter().map(|server| server.node().current_term().0).collect(),
            are_terms_stated: initial.are_terms_stated,
            are_terms_real: start.is_empty(),
            votes,
            ..Table::default()
        }
    }

    /// The servers whose initial logs are not known.
    #[must_use]
    pub fn unknown_logs(&self) -> NodeSet {
        self.timeline.world().settings().start.unknown().intersection(self.logs.servers())
    }

    /// Answers whether a server can win a new term with its present log; none if that depends on unknown logs.
    #[must_use]
    pub fn can_be_elected(&self, id: NodeId) -> Option<bool> {
        let majority = self.logs.servers().majority();
        let unknown = self.unknown_logs().intersection(self.up);
        let voters = if unknown.contains(id) { self.up } else { self.logs.voters(id, self.up) };

        if !self.up.contains(id) || voters.len() < majority {
            return Some(false);
        }

        let is_certain = !unknown.contains(id) && voters.without(unknown).len() >= majority;
        if is_certain { Some(true) } else { None }
    }

    /// Answers whether a cluster that follows all rules can have these logs.
    #[must_use]
    pub fn occurrence(&self) -> Occurrence {
        let is_long = self.logs.0.iter().any(|log| log.len() > MAX_REPLAYED_ENTRIES);
        if is_long && self.is_standard_run() {
            return Occurrence::Possible(Box::new(Witness::of(self.timeline)));
        }
        occurrence(&self.table())
    }

    /// True if the run has followed all rules from a start that can occur, so that it is itself a history of its logs.
    fn is_standard_run(&self) -> bool {
        let world = self.world();
        let is_safe =
            world.violations().iter().all(|(_, violation)| violation.property.is_liveness());
        let start = occurrence(&Table::initial(world.settings()));
        is_safe && self.unsupported().is_none() && matches!(start, Occurrence::Possible(_))
    }

    /// The size of the smallest larger cluster in which these logs can occur, and the log of each added server.
    ///
    /// Empty logs vote for anybody, so doubling the cluster gives every candidate a majority.
    #[must_use]
    pub fn larger_cluster(&self) -> Option<(usize, Vec<u64>)> {
        let count = self.logs.0.len();
        let largest = (2 * count + 1).min(NodeId::MAX.into());

        for size in count + 1..=largest {
            let added = NodeSet::first(size as u8).without(self.logs.servers());
            let table = self.table().with_unknown(added);
            let Ok(Some(mut history)) = table.history() else { continue };
            let Some(added_log) = history.logs.0.pop() else { continue };

            if matches!(occurrence(&table), Occurrence::Possible(_)) {
                return Some((size, added_log));
            }
        }
        None
    }

    /// Answers for each follower whether its log can occur beside the leader's, whatever the other logs are. Empty
    /// without a leader.
    #[must_use]
    pub fn followers(&self) -> Vec<(NodeId, Occurrence)> {
        let table = self.table();
        let Some(leader) = table.leader else { return Vec::new() };
        let followers =
            self.logs.servers().without(table.unknown).without([leader].into_iter().collect());

        let mut answers = Vec::new();
        for id in followers.iter() {
            let others = followers.without([id].into_iter().collect());
            answers.push((id, occurrence(&table.clone().with_unknown(others))));
        }
        answers
    }

    /// True if a server is down or paused, or the network is partitioned. The answers assume that this ends, unless the
    /// server stays down.
    #[must_use]
    pub fn is_disrupted(&self) -> bool {
        let world = self.timeline.world();
        let is_out = |server: &Server| {
            self.up.contains(server.node().id())
                && (server.role() == RoleKind::Down || server.is_frozen())
        };
        world.groups().len() > 1 || world.servers().iter().any(is_out)
    }

    /// True if the future depends on the logs alone: no message is in flight, the disks have everything, and no
    /// server campaigns. A leader may exist if it could as well be elected again, above all terms in the logs.
    #[must_use]
    pub fn is_at_rest(&self) -> bool {
        let world = self.timeline.world();
        let rests = |server: &Server| {
            let is_idle_leader = server.role() == RoleKind::Leader
                && server.node().current_term().0 >= self.logs.highest()
                && self.logs.electable(self.up).contains(server.node().id());
            is_idle_leader || matches!(server.role(), RoleKind::Follower | RoleKind::Down)
        };
        self.has_nothing_pending() && world.servers().iter().all(rests)
    }

    /// True if no message is in flight or waits at a frozen server, and the disks have everything.
    fn has_nothing_pending(&self) -> bool {
        let world = self.timeline.world();
        let is_done = |server: &Server| server.disk().waiting() == 0 && !server.is_frozen();
        world.message_count() == 0 && world.servers().iter().all(is_done)
    }

    /// True if the log of every server that does not stay down is known.
    fn are_all_logs_known(&self) -> bool {
        self.unknown_logs().intersection(self.up).is_empty()
    }

    /// True if a majority is up, or may restart.
    fn has_quorum(&self) -> bool {
        self.up.len() >= self.logs.servers().majority()
    }

    /// For each server, the number of its entries that are known not to be lost in any future; none if Raft's
    /// guarantees do not hold. An unknown log may be the most up to date, so then only committed entries count.
    #[must_use]
    pub fn safe_lengths(&self) -> Option<Vec<usize>> {
        if self.unsupported().is_some() {
            return None;
        }
        let knows_all_copies = self.is_at_rest() && self.are_all_logs_known();
        let lasting_prefixes = self.lasting_prefixes();

        let mut lengths = Vec::new();
        for log in &self.logs.0 {
            let mut length = committed(self.timeline.world(), log);
            if knows_all_copies {
                // A committed entry is gone if all servers that have it stay down.
                let copies = self.up.iter().map(|id| common(log, self.logs.of(id)));
                length = length.min(copies.max().unwrap_or(0));
            }

            for prefix in &lasting_prefixes {
                length = length.max(common(log, prefix));
            }
            lengths.push(length);
        }
        Some(lengths)
    }

    /// The prefixes of logs that no future leader can overwrite, whether they are committed or not.
    fn lasting_prefixes(&self) -> Vec<&[u64]> {
        if !self.is_at_rest() {
            if !self.has_nothing_pending() {
                return Vec::new();
            }
            // Whoever leads has the entries that all servers have.
            let lowest_threshold = (0, 0);
            return [self.logs.prefix_from(lowest_threshold, self.up)].into();
        }

        if !self.has_quorum() {
            // No leader can be elected, so every log stays as it is.
            self.up.iter().map(|id| self.logs.of(id)).collect()
        } else if self.are_all_logs_known() {
            [self.logs.safe_prefix(self.up)].into()
        } else {
            Vec::new()
        }
    }

    /// A driver at this moment, after all messages are dropped and the cluster has recovered.
    fn driver(&self) -> Option<Driver> {
        let mut driver = Driver::at(self.timeline)?;
        driver.step(MessageAction::DropAll(MessageSelector::All));
        driver.recover();
        Some(driver)
    }

    /// A run in which this server wins a new term with its present log.
    #[must_use]
    pub fn election(&self, leader: NodeId) -> Option<Witness> {
        let mut driver = self.driver()?;

        // The recovery may have changed the log, as when a restart loses unsynced entries.
        if logs_of(&driver.world).of(leader) != self.logs.of(leader) {
            return None;
        }

        let leadership = Leadership { term: 0, leader, appends: 0, copies: Vec::new(), commits: 0 };
        driver.play(&[leadership])?;
        Some(driver.witness)
    }

    /// Answers whether the entry at this index of a server's log can disappear from all logs.
    #[must_use]
    pub fn can_be_lost(&self, id: NodeId, index: usize) -> LossAnswer {
        if index == 0 {
            return LossAnswer::Unknown;
        }
        let Some(prefix) = self.logs.of(id).get(..index) else {
            return LossAnswer::Unknown;
        };

        if !self.is_stored(&self.logs, prefix) && self.is_at_rest() && self.are_all_logs_known() {
            return LossAnswer::OnlyDown;
        }

        if self.safe_lengths().is_some_and(|lengths| index <= lengths[row(id)]) {
            if index <= committed(self.timeline.world(), prefix) {
                return LossAnswer::Committed;
            }
            return if self.has_quorum() { LossAnswer::Safe } else { LossAnswer::NoQuorum };
        }

        // A run would treat the unknown logs as empty, which they cannot be here, so it would prove nothing.
        if self.unsupported() == Some(Unsupported::UnknownLogs) {
            return LossAnswer::Unknown;
        }

        // A new leader's no-op can make its log too up to date for the plan, so the second try goes without it.
        for skips_noop in [false, true] {
            if let Some(witness) = self.play_loss(prefix, skips_noop) {
                return LossAnswer::Lost(Box::new(witness));
            }
        }
        LossAnswer::Unknown
    }

    /// True if a server that does not stay down has the last entry of `prefix`.
    fn is_stored(&self, logs: &Logs, prefix: &[u64]) -> bool {
        self.up.iter().any(|server| logs.of(server).get(prefix.len() - 1) == prefix.last())
    }

    /// Plays a future that loses the last entry of `prefix`. With `skips_noop`, its leaders append no no-op.
    fn play_loss(&self, prefix: &[u64], skips_noop: bool) -> Option<Witness> {
        let mut driver = self.driver()?;
        if skips_noop {
            driver.skip_noop()?;
        }

        let plan = plan_loss(&logs_of(&driver.world), prefix, self.up)?;
        driver.play(&plan)?;
        if self.is_stored(&logs_of(&driver.world), prefix) { None } else { Some(driver.witness) }
    }
}

/// A reason why Raft's guarantees do not hold at the current moment of a run.
fn unsupported(timeline: &Timeline) -> Option<Unsupported> {
    // The last one is that of the start, if there is one, and that explains the most.
    Some(match timeline.world().past_departures().against_log_safety().last()? {
        PastDeparture::Recovery(_) => Unsupported::Membership,
        PastDeparture::Edit(_) => Unsupported::Edited,
        PastDeparture::DamagedDisk(_) => Unsupported::DamagedDisk,
        PastDeparture::DisabledRule(_) | PastDeparture::Variant(_) => Unsupported::RuleOff,
        PastDeparture::ImpossibleStart => Unsupported::ImpossibleStart,
        PastDeparture::UnknownLogs => Unsupported::UnknownLogs,
    })
}

/// True if an entry is committed, and Raft's guarantees hold. Unlike a [`LogQuestions`], this applies to any cluster.
#[must_use]
pub fn is_safely_committed(timeline: &Timeline, entry: LogPosition) -> bool {
    timeline.world().is_committed(entry)
        && timeline.world().violations().is_empty()
        && timeline.world().past_departures().guarantees_hold()
}

/// Answers whether a table can occur, with a run on the core if it can.
fn occurrence(table: &Table) -> Occurrence {
    let history = match table.history() {
        Ok(history) => history,
        Err(flaw) => return Occurrence::Impossible(flaw),
    };

    match history.and_then(|history| replay(table, history)) {
        Some(witness) => Occurrence::Possible(Box::new(witness)),
        None => Occurrence::Unknown,
    }
}

/// Plays a history on the core. Returns its run if that ends as the table says.
fn replay(table: &Table, History { leaderships, logs }: History) -> Option<Witness> {
    let settings = Settings {
        servers: logs.0.len() as u8,
        manual: true,
        raft: raft::Config { leader_noop: false, ..Settings::default().raft },
        ..Settings::default()
    };
    let mut driver = Origin::new(settings).drive(NodeSet::EMPTY)?;
    driver.limits = table.limits().to_vec();
    driver.play(&leaderships)?;

    // A lower term is enough, because timeouts can raise it afterwards.
    let world = &driver.world;
    let mut limits = world.servers().iter().zip(&driver.limits);
    let terms_fit = limits.all(|(server, limit)| server.node().current_term().0 <= *limit);

    let mut commits = logs.0.iter().zip(&table.commit_indexes);
    let commits_fit = commits.all(|(log, index)| *index <= committed(world, log));

    let leader_fits = table.leader.is_none_or(|id| {
        let Some(server) = world.server(id) else { return false };
        server.role() == RoleKind::Leader && server.node().current_term().0 == table.terms[row(id)]
    });

    let fits = terms_fit && commits_fit && leader_fits && logs_of(world) == logs;
    if fits && world.violations().is_empty() { Some(driver.witness) } else { None }
}

/// The number of committed entries in a log.
fn committed(world: &World, log: &[u64]) -> usize {
    let is_committed = |(index, term): &(u64, &u64)| {
        world.committed_term(Index(*index)).is_some_and(|known| known.0 == **term)
    };
    (1..).zip(log).take_while(is_committed).count()
}
