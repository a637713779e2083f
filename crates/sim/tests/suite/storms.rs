//! A thousand seeds of random faults, then quiet: what must never happen does not, and what should
//! happen at times does.

use crate::common::{Dice, do_something, report, with_real_mechanisms};
use raft::{Config, Entry, Fired, Index, Log, NodeSet, Rule, VoteResult};
use sim::{
    Action, Applied, ClientOperation, ClientSettings, Command, EntryContent, LinkAction,
    MessageKind, Outcome, ReadMethod, Record, RequestStatus, Response, RoleKind, Run, Script,
    ServerAction, Setting, SettingAction, SettingValue, Settings, StateMachine, TimedAction,
    WatchEvent, WatchState,
};
use sim::{
    Clock, ClockAction, DiskAction, DiskState, Duration, DurationRange, RandomFaultsAction, Time,
    World,
};
use std::collections::BTreeSet;
use std::ops::AddAssign;

/// The number of storms at full scale.
const SEEDS: u64 = 1_000;
const STORM: Time = Time::ms(6_000);
/// DESIGN §9: a healed cluster converges within 20 election timeouts.
const TIMEOUTS_TO_CONVERGE: u64 = 20;

#[test]
fn after_any_storm_every_property_held_and_a_healed_cluster_converges() {
    let seeds = test_scale::count(SEEDS);
    let all = storms(1..=seeds);
    // Rules of the paper, and those of mechanisms that are switched on now and then.
    let paper = Rule::ALL.iter().copied().filter(|rule| *rule <= Rule::Applies);
    let mechanisms = [
        Rule::WinsPreVote,
        Rule::HeardFromLeader,
        Rule::LosesQuorum,
        Rule::ConfirmsLeadership,
        Rule::ServesRead,
        Rule::ForwardsRead,
        Rule::SendsTimeoutNow,
        Rule::TimesOutNow,
        Rule::AbortsTransfer,
        Rule::SavesSnapshot,
        Rule::SendsSnapshot,
        Rule::AcceptsChunk,
        Rule::RejectsChunk,
        Rule::DropsLog,
        Rule::KeepsSuffix,
        Rule::HasSnapshot,
        Rule::CompactedMatches,
        Rule::OneChangeAtATime,
        Rule::ChangesAfterOwnCommit,
        Rule::UsesConfiguration,
        Rule::RollsBackConfiguration,
        Rule::RemovedLeaderStepsDown,
        Rule::BeginsCatchUp,
        Rule::EndsCatchUpRound,
        Rule::FailsToCatchUp,
        Rule::OpensSession,
        Rule::ExpiresSession,
        Rule::RepeatsResponse,
        Rule::UnknownSession,
    ];
    let missing: Vec<_> =
        paper.chain(mechanisms).filter(|rule| !all.rules.contains(rule)).collect();
    if test_scale::is_full() {
        assert!(missing.is_empty(), "never fired: {missing:?}");
    }
    assert!(2 * seeds < all.leaders, "{} leaders", all.leaders);
    assert!(20 * seeds < all.committed, "{} entries committed", all.committed);
    assert!(seeds / 10 < all.overwritten, "{} entries overwritten", all.overwritten);
    assert!(seeds / 2 < all.tails_lost, "{} unsynced tails lost", all.tails_lost);
    assert!(seeds / 2 < all.split_votes, "{} split votes", all.split_votes);
    assert!(10 * seeds < all.acknowledged, "{} requests acknowledged", all.acknowledged);
    assert!(seeds / 5 < all.read, "{} reads answered", all.read);
    assert!(seeds / 5 < all.told, "{} changes told", all.told);
    assert!(seeds / 2 < all.failed, "{} requests failed", all.failed);
    assert!(seeds / 2 < all.unknown, "{} requests without an answer", all.unknown);
}

fn storms(seeds: impl Iterator<Item = u64>) -> Tally {
    let mut all = Tally::default();
    seeds.for_each(|seed| all += storm(seed));
    println!("{all:#?}");
    all
}

/// The log's entries from index 1 on: what they ask, what became of them, and the state before the first
/// and after each.
struct Replayed {
    asked: Vec<Option<EntryContent>>,
    applied: Vec<Option<Applied>>,
    states: Vec<StateMachine>,
}

/// The events that occurred, so that a thousand storms without them fail the test.
#[derive(Debug, Default)]
struct Tally {
    rules: BTreeSet<Rule>,
    leaders: u64,
    committed: u64,
    overwritten: u64,
    tails_lost: u64,
    split_votes: u64,
    acknowledged: u64,
    read: u64,
    told: u64,
    failed: u64,
    unknown: u64,
    longest_to_converge: Duration,
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Self) {
        self.rules.extend(other.rules);
        self.leaders += other.leaders;
        self.committed += other.committed;
        self.overwritten += other.overwritten;
        self.tails_lost += other.tails_lost;
        self.split_votes += other.split_votes;
        self.acknowledged += other.acknowledged;
        self.read += other.read;
        self.told += other.told;
        self.failed += other.failed;
        self.unknown += other.unknown;
        self.longest_to_converge = self.longest_to_converge.max(other.longest_to_converge);
    }
}

/// Any settings that keep the paper's timing requirement (§5.6): a vote, with its disks and ways,
/// takes less than an election timeout. A leader that goes back one entry at a time may at least
/// go on by several, and where a fifth is lost it does neither: a hundred entries, one in a round
/// trip, would take longer than the bound, and rightly so.
fn settings(dice: &mut Dice) -> Settings {
    let loss_ppm = dice.one_of(&[0, 10_000, 50_000, 200_000]);
    let fast_backtracking = dice.one_of(&[true, loss_ppm == 200_000]);
    let min = if fast_backtracking && loss_ppm < 200_000 { 1 } else { 8 };
    // Clients that ask again while what they asked for waits in a narrow window, or for a leader that
    // goes back entry by entry, make it wait longer until all of them gave up: longer than the bound.
    let window = dice.one_of(&[1, 4, 256]).max(min);
    let asks_once = window < 256 || !fast_backtracking;
    let patience = [Duration::ZERO, Duration::ms(100), Duration::ms(700)];
    Settings {
        servers: dice.one_of(&[3, 5, 7]),
        link: sim::Link {
            latency: dice.one_of(&[
                DurationRange::ms(10, 20),
                DurationRange::ms(0, 2),
                DurationRange::ms(1, 30),
            ]),
            loss_ppm,
            ..sim::Link::default()
        },
        disk_sync: dice.one_of(&[
            DurationRange::ms(1, 3),
            DurationRange::ms(0, 0),
            DurationRange::ms(5, 30),
        ]),
        raft: Config {
            fast_backtracking,
            eager_commit: dice.one_of(&[true, false]),
            batch: dice.one_of(&[1, 3, 64]).max(min),
            window,
            catch_up_rounds: dice.one_of(&[0, 1, 3]),
            parallel_disk: dice.one_of(&[true, true, false]),
            snapshot_every: dice.one_of(&[0, 3, 10]),
            snapshot_tail: dice.one_of(&[0, 2]),
            // A state of a few hundred bytes, four in a round trip, would take longer than the bound.
            snapshot_chunk: dice.one_of(&[32, 16_384]),
            ..Settings::default().raft
        },
        group_wait: dice.one_of(&[Duration::ZERO, Duration::ZERO, Duration::ms(5)]),
        batch_wait: dice.one_of(&[Duration::ZERO, Duration::ZERO, Duration::ms(10)]),
        clients: ClientSettings {
            sessions: dice.one_of(&[0, 2, 16]),
            timeout: if asks_once { Duration::ZERO } else { dice.one_of(&patience) },
            retries: dice.one_of(&[0, 1, 3]),
        },
        ..Settings::default()
    }
}

/// A run that is judged as it goes.
struct Storm {
    script: Script,
    run: Run,
    /// The committed entries, from index 1 on.
    committed: Vec<Entry>,
    tally: Tally,
}

fn storm(seed: u64) -> Tally {
    let dice = &mut Dice::new(seed);
    let script =
        Script { settings: with_real_mechanisms(settings(dice), seed), seed, actions: vec![] };
    let (run, committed) = (Run::new(&script), vec![]);
    let mut storm = Storm { run, script, committed, tally: Tally::default() };
    let pause = dice.one_of(&[10_000, 50_000, 300_000]);
    let mut value = 0;
    while storm.run.world().now() < STORM {
        let time = storm.run.world().now() + Duration(dice.below(pause));
        storm.go_on(time);
        value += 1;
        let action = do_something(storm.run.world(), dice, value);
        // A cluster heals by what its disks have; and clocks go wrong here beyond any bound, by which a
        // lease could be trusted.
        let is_lasting = matches!(
            action,
            Action::Server(ServerAction::Wipe(_)) | Action::Disk(DiskAction::Corrupt(..))
        );
        let trusts_clocks = matches!(
            action, Action::Setting(SettingAction::Set((setting, _))) if setting.name == "raft lease-reads"
        );
        if !is_lasting && !trusts_clocks {
            storm.act(action);
        }
    }
    storm.end();
    storm.converge();
    storm.judge_clients();
    storm.tally
}

impl Storm {
    fn go_on(&mut self, until: Time) {
        while self.run.step(&self.script, until).is_some() {
            self.judge_record();
        }
    }

    fn act(&mut self, action: impl Into<Action>) {
        let action = action.into();
        if let Action::Server(ServerAction::Crash(id)) = &action {
            let disk = self.run.world().server(*id).expect("it was allowed").disk();
            self.tally.tails_lost += u64::from(0 < disk.waiting());
        }
        let (at, after) = self.run.moment();
        self.script.actions.push(TimedAction { at, events_before: after, action });
        let record = self.run.step(&self.script, at).expect("the act is due");
        assert_eq!(record.refusal, None, "{}", report(&self.script));
        self.judge_record();
    }

    fn judge_record(&mut self) {
        let (world, script) = (self.run.world(), &self.script);
        let record = world.record();
        self.tally.record(record);
        assert!(record.consequences.violations.is_empty(), "{record:#?}\n{}", report(script));
        judge_promises(world, script);
        let rules = &record.consequences.rules;
        let is_commit = |rule: &Fired| matches!(rule, Fired::Commits { .. });
        if let Some(position) = rules.iter().rposition(is_commit) {
            judge_commit(world, &rules[position..], script);
        }
        // A snapshot may take the place of an entry as soon as it is committed; the disks that it is
        // committed by have it then.
        let Some(knows) = record.consequences.server.and_then(|id| world.server(id)) else {
            return;
        };
        let voters = knows.node().configuration().0.voters;
        let voters = || world.servers().iter().filter(|it| voters.contains(it.node().id()));
        for index in self.committed.len() as u64 + 1..=world.committed_through().0 {
            let disks = voters().filter_map(|it| it.disk().durable().log.entry(Index(index)));
            let all: Vec<&Entry> =
                knows.node().log().entry(Index(index)).map_or(disks.collect(), |it| vec![it]);
            let often = |entry: &&&Entry| all.iter().filter(|other| *other == *entry).count();
            let entry = all.iter().max_by_key(often).expect("somebody has it");
            self.committed.push((*entry).clone());
        }
    }

    /// The network is whole again, every server is up, and disks and clocks are as they should be.
    fn end(&mut self) {
        // A removed server that does not know it disturbs the others, unless they cling to their
        // leader.
        let clings = Setting::ALL.iter().find(|it| it.name == "raft stickiness");
        let clings = (clings.expect("stickiness"), SettingValue::Switch(true));
        let usual_syncs = sim::set("disk tail", SettingValue::Fraction(0)).expect("a setting");
        // Half a timeout is too short for the losses that remain.
        let usual_step_down =
            sim::set("raft fast-step-down", SettingValue::Switch(false)).expect("a setting");
        for action in [
            RandomFaultsAction::Stop().into(),
            LinkAction::Heal().into(),
            SettingAction::Set(clings).into(),
            usual_syncs,
            usual_step_down,
        ] {
            if self.run.world().allows(&action).is_ok() {
                self.act(action);
            }
        }
        for id in self.run.world().all_servers().iter() {
            let actions: [Action; 4] = [
                ServerAction::Restart(id).into(),
                ServerAction::Resume(id).into(),
                DiskAction::SetState(id, DiskState::Healthy).into(),
                ClockAction::Rate(id, Clock::NORMAL_RATE).into(),
            ];
            for action in actions {
                if self.run.world().allows(&action).is_ok() {
                    self.act(action);
                }
            }
        }
    }

    fn converge(&mut self) {
        let timeout = self.script.settings.longest_timeout();
        // The network is quiet once nobody asks again.
        let ClientSettings { timeout: patience, retries, .. } = self.script.settings.clients;
        self.go_on(self.run.world().now() + Duration(patience.0 * u64::from(retries)));
        let start = self.run.world().now();
        for half_timeouts in 1..=2 * TIMEOUTS_TO_CONVERGE + 2 * self.catches_up() / timeout.0 {
            self.go_on(start + Duration(half_timeouts * timeout.0 / 2));
            if has_converged(self.run.world()) {
                self.tally.longest_to_converge = self.run.world().now().since(start);
                self.tally.committed += self.run.world().committed_through().0;
                return;
            }
        }
        panic!("no convergence: {}", report(&self.script));
    }

    /// An upper bound for the time until a server has caught up: a window of entries for each round
    /// trip, after one step back for each round trip where the logs differ. On a network that
    /// reorders, one request is in flight at a time, because each of many would be refused.
    fn catches_up(&self) -> u64 {
        let (world, settings) = (self.run.world(), self.run.world().settings());
        let longest = world.servers().iter().map(|it| it.node().log().last_index().0).max();
        let round = 2 * settings.link.latency.max.0 + 2 * settings.disk_sync.max.0;
        let all = longest.unwrap_or(0) * round;
        let back = if settings.raft.fast_backtracking { 0 } else { all };
        let window = if settings.link.in_order { settings.raft.window } else { 1 };
        back + all / u64::from(window.max(1))
    }

    /// The log, replayed from the beginning.
    fn replay(&self) -> Replayed {
        let mut machine = StateMachine::default();
        let mut states = vec![machine.clone()];
        let mut done_once = BTreeSet::new();
        let content: Vec<Option<EntryContent>> = self
            .committed
            .iter()
            .map(|entry| match &entry.payload {
                raft::Payload::Noop | raft::Payload::Configuration(_) => None,
                raft::Payload::Command(bytes) => EntryContent::decode(bytes),
            })
            .collect();
        let mut applied: Vec<Option<Applied>> = Vec::new();
        for (index, content) in (1..).map(Index).zip(&content) {
            let off = raft::RuleSet::NONE;
            let done = content.as_ref().map(|it| machine.apply(index, it, off, &mut Vec::new()));
            if let (Some(serial), Some(Applied { executed: true, .. })) =
                (content.as_ref().and_then(EntryContent::serial), &done)
            {
                let is_new = done_once.insert((serial.session, serial.number));
                assert!(is_new, "done twice: {serial:?} {}", report(&self.script));
            }
            applied.push(done);
            states.push(machine.clone());
        }
        Replayed { asked: content, applied, states }
    }

    /// Every answer that a client got is the one that the log gives, in the order of the log, and
    /// that order keeps what a client could see: all that was acknowledged before it asked.
    fn judge_clients(&mut self) {
        let (world, script) = (self.run.world(), &self.script);
        let Replayed { asked: content, applied, states } = self.replay();
        let machine = states.last().expect("the first at least");
        for server in members(world) {
            let running = server.running().expect("every server is up");
            assert_eq!(running.machine(), machine, "{}: {}", server.node().id(), report(script));
        }
        let again: BTreeSet<_> =
            world.completed_from(0).filter_map(|request| request.retry_of).collect();
        self.tally.told += judge_watches(world, script, &states);
        let mut answered = BTreeSet::new();
        let mut seen = Vec::new();
        for request in world.completed_from(0) {
            let RequestStatus::Completed { at, outcome } = &request.status else {
                panic!("an ended request that waits: {}", report(script));
            };
            let operation = match &request.operation {
                ClientOperation::Command(command) => Some(command),
                ClientOperation::Read(..)
                | ClientOperation::Watch(_)
                | ClientOperation::Change(_)
                | ClientOperation::Session => None,
            };
            let is_it = |position: usize| {
                content[position].as_ref().and_then(EntryContent::command) == operation
            };
            let done = |position: &usize| applied[*position].as_ref().is_some_and(|it| it.executed);
            let times =
                (0..content.len()).filter(|position| is_it(*position) && done(position)).count();
            // A request that was repeated may be done by another attempt.
            let is_alone = request.retry_of.is_none() && !again.contains(&request.id);
            let is_put = is_alone && matches!(operation, Some(Command::Put { .. }));
            let is_unknown = |response: &Response| *response == Response::NoSession;
            match outcome {
                Outcome::Acknowledged { index, response } => {
                    self.tally.acknowledged += 1;
                    let position = index.0 as usize - 1;
                    assert!(answered.insert(*index), "{index} twice: {}", report(script));
                    assert!(is_it(position), "{request:?}");
                    let said =
                        applied[position].as_ref().map_or(&Response::Done, |it| &it.response);
                    assert_eq!(said, response, "{request:?}");
                    let expected = usize::from(!is_unknown(response));
                    assert!(!is_put || times == expected, "{times} times: {request:?}");
                    seen.push((request.sent_at, *at, *index));
                }
                // A read saw its value at a moment between its request and its answer.
                Outcome::Read { as_of, response, is_stale } => {
                    self.tally.read += 1;
                    let ClientOperation::Read(key, by) = &request.operation else {
                        panic!("{request:?}")
                    };
                    assert!(!is_stale || *by == ReadMethod::Local, "{request:?}");
                    let mut later = states.iter().skip(as_of.0 as usize);
                    let seen = |state: &StateMachine| state.store().read(key) == *response;
                    assert!(later.any(seen), "nobody wrote that: {request:?}");
                }
                Outcome::Closed(watched) => self.tally.told += judge_watch(watched, &states),
                Outcome::Failed { .. } | Outcome::Refused => {
                    self.tally.failed += 1;
                    assert!(!is_put || times == 0, "refused, yet there: {request:?}");
                }
                Outcome::Unknown => {
                    self.tally.unknown += 1;
                    assert!(!is_put || times <= 1, "{times} times: {request:?}");
                }
            }
        }
        for (asked_at, _, index) in &seen {
            let before = seen.iter().filter(|(_, answered_at, _)| answered_at < asked_at);
            let newest = before.map(|(_, _, index)| *index).max().unwrap_or_default();
            assert!(newest < *index, "asked at {asked_at}: {}", report(script));
        }
    }
}

impl Tally {
    fn record(&mut self, record: &Record) {
        let elected =
            record.consequences.role_change.is_some_and(|change| change.to == RoleKind::Leader);
        self.leaders += u64::from(elected);
        for rule in &record.consequences.rules {
            self.rules.insert(rule.rule());
            if let Fired::DeletesConflict { index, last_index, .. } = rule {
                self.overwritten += last_index.0 + 1 - index.0;
            }
            self.split_votes += u64::from(rule.rule() == Rule::SplitVote);
        }
    }
}

/// "Servers must persist their current term and vote, and new log entries, before responding to
/// RPCs" (thesis §3.8): what leaves a server that promises something is on its disk.
fn judge_promises(world: &World, script: &Script) {
    let record = world.record();
    let Some(server) = record.consequences.server.and_then(|id| world.server(id)) else { return };
    let (node, durable) = (server.node(), server.disk().durable());
    let vote_is_durable =
        durable.current_term == node.current_term() && durable.voted_for == node.voted_for();
    let asks = record.consequences.rules.iter().any(|rule| rule.rule() == Rule::VotesForItself);
    let votes = record.consequences.sent.iter().any(|flight| flight.kind == MessageKind::Vote);
    let early = || format!("a vote too early: {record:#?}\n{}", report(script));
    assert!(vote_is_durable || !(asks || votes), "{}", early());
    for rule in &record.consequences.rules {
        if let Fired::Acknowledges { match_index, .. } = rule {
            let compacted = node.log().compacted().index.max(durable.log.compacted().index);
            let is_there = *match_index < compacted
                || durable.log.position(*match_index) == node.log().position(*match_index);
            let is_durable = durable.current_term == node.current_term() && is_there;
            assert!(is_durable, "acknowledged too early: {record:#?}\n{}", report(script));
        }
    }
}

/// Checks that a committed entry is on the disks of a majority, so that a crash of all servers
/// keeps it. The leader may be one that was frozen while others went on. Later rules in the record,
/// such as a change of members, did not decide.
fn judge_commit(world: &World, rules: &[Fired], script: &Script) {
    // A setting concerns them all.
    let server = world.record().consequences.server.and_then(|id| world.server(id));
    let Some((server, Fired::Commits { index, .. })) = server.zip(rules.first()) else { return };
    let node = server.node();
    let Some(term) = node.log().term_at(*index) else {
        let snapshot = node.snapshot().expect("a snapshot took its place");
        assert!(*index <= snapshot.last.index, "{index} is gone: {}", report(script));
        return;
    };
    let on_disk = |server: &&sim::Server| server.disk().durable().log.contains(*index, term);
    let copies: NodeSet =
        world.servers().iter().filter(on_disk).map(|server| server.node().id()).collect();
    let changed = rules.iter().find_map(|rule| {
        if let Fired::UsesConfiguration { index } = rule { Some(*index) } else { None }
    });
    let decided = match changed {
        Some(index) => node.configuration_before(index),
        None => Some(*node.configuration().0),
    };
    let Some(decided) = decided else { return };
    let agreed = decided.vote_result(copies, NodeSet::EMPTY);
    assert_eq!(agreed, VoteResult::Won, "{index} is on {copies} only: {}", report(script));
}

fn members(world: &World) -> impl Iterator<Item = &sim::Server> {
    let members = world.members();
    world.servers().iter().filter(move |server| members.contains(server.node().id()))
}

/// True if there is one leader, all members' logs are equal, committed and applied, and the
/// configuration is not joint.
fn has_converged(world: &World) -> bool {
    let leaders = members(world).filter(|one| one.role() == RoleKind::Leader).count();
    let Some(first) = members(world).next().map(sim::Server::node) else { return false };
    leaders == 1
        && !first.configuration().0.is_joint()
        && members(world).all(|server| {
            let node = server.node();
            is_same(node.log(), first.log())
                && node.commit_index() == node.log().last_index()
                && node.last_applied() == node.commit_index()
                && node.current_term() == first.current_term()
        })
}

/// True if both logs have the same entries, as far as neither is compacted.
fn is_same(one: &Log, other: &Log) -> bool {
    let compacted = one.compacted().index.max(other.compacted().index);
    let rest = |log: &Log| log.iter_from(compacted.next()).map(|(_, it)| it.clone()).collect();
    let (ours, theirs): (Vec<Entry>, Vec<Entry>) = (rest(one), rest(other));
    one.last_position() == other.last_position() && ours == theirs
}

/// Checks that the last change reported to a watching client is in the log at that index. Returns
/// the number of reported changes.
fn judge_watch(watched: &WatchState, states: &[StateMachine]) -> u64 {
    if let Some(WatchEvent { index, key, value }) = &watched.last {
        let state = &states[index.0 as usize];
        assert_eq!(state.store().get(key), *value, "{key} at {index}");
    }
    watched.changes
}

/// Clients that still watch at a member know all that there is. Of how many changes were they told?
fn judge_watches(world: &World, script: &Script, states: &[StateMachine]) -> u64 {
    let mut changes = 0;
    for request in world.pending() {
        let (ClientOperation::Watch(keys), RequestStatus::Watching(watched)) =
            (&request.operation, &request.status)
        else {
            continue;
        };
        changes += judge_watch(watched, states);
        // A removed member hears of nothing.
        if members(world).any(|server| server.node().id() == request.server) {
            let told = watched.last.as_ref().map_or(watched.since, |last| last.index);
            let theirs = |state: &StateMachine| state.store().read(keys);
            let then = states.get(told.0 as usize).map(theirs);
            assert_eq!(then, states.last().map(theirs), "{keys}: {}", report(script));
        }
    }
    changes
}
