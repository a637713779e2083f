//! The first difference between two runs.
//!
//! As long as both runs have the same events at the same times, they are played in lockstep, and differ where a server
//! handles the same input differently. Once their timing differs, each server's decisions are compared in their order
//! and not by their times, so a slower network alone is no difference.
//!
//! Invariant: the result does not depend on the slices in which the runs are played.

use crate::action::Action;
use crate::action::event::Event;
use crate::action::input::WorldInput;
use crate::network::flight::MessageKind;
use crate::play::branch::BranchId;
use crate::play::run::{Run, Script};
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::records::record::Record;
use crate::time::Time;
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use raft::{Fired, NodeId, NodeSet, Operand, Rule, Timer};

/// The first difference between two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The time.
    pub at: Time,
    /// The server that decided differently.
    pub server: NodeId,
    /// The record in the one run and in the other; none where the server made no such decision. The later one is
    /// after `at`, unless both have the same input.
    pub records: [Option<Record>; 2],
}

/// The relation between the events of two runs.
#[derive(Clone, Debug)]
enum Timing {
    /// The same events at the same times so far.
    Same,
    /// Different events from these records on; no records if the clusters never were alike.
    Different([Option<Box<Record>>; 2]),
}

/// A decision that the other run has not made yet.
#[derive(Clone, Debug)]
struct Unmatched {
    record: Record,
    /// The last time at which the other run can make the same decision.
    deadline: Time,
}

/// A search for the first difference, which continues while the runs are played.
#[derive(Clone, Debug)]
pub struct DivergenceSearch {
    branches: [BranchId; 2],
    runs: [Run; 2],
    timing: Timing,
    /// The unmatched decisions of each run, by server.
    unmatched: [Vec<VecDeque<Unmatched>>; 2],
    /// The servers that have decided differently. What they do later follows from that.
    diverged: NodeSet,
    /// The earliest difference so far.
    found: Option<Difference>,
}

/// True if the rule only prepares a decision or repeats one. How often these fire depends on how
/// many messages carried the same.
const fn is_routine(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::SendsHeartbeat
            | Rule::StaleRequest
            | Rule::StaleResponse
            | Rule::CountsVote
            | Rule::VoteDenied
            | Rule::CountsPreVote
            | Rule::PreVoteDenied
            | Rule::CountsAcknowledgement
            | Rule::CountsItself
            | Rule::CountsRound
            | Rule::Acknowledges
            | Rule::AppendsEntries
            | Rule::ReplacesEntries
            | Rule::HasEntries
            | Rule::LearnsCommit
            | Rule::Applies
            | Rule::WaitsForDisk
            | Rule::Backtracks
            | Rule::AcceptsChunk
            | Rule::DoesNotCampaign
    )
}

/// The decisions of a record: each rule, with the server that it is about.
fn decisions(record: &Record) -> impl Iterator<Item = (Rule, Option<NodeId>)> {
    decided(record).map(decision)
}

fn decided(record: &Record) -> impl Iterator<Item = &Fired> {
    record
        .decisions()
        .filter(|fired| !is_routine(fired.rule()) || record.is_about_lost_entries(fired))
}

/// A vote is the same decision in Paxos, though it carries entries.
fn decision(fired: &Fired) -> (Rule, Option<NodeId>) {
    let mut about = None;
    fired.operands(&mut |_, operand| {
        if let Operand::Server(server) = operand {
            about = about.or(Some(server));
        }
    });
    let rule = fired.rule();
    (if rule == Rule::PromisesEntries { Rule::GrantsVote } else { rule }, about)
}

impl Difference {
    /// True if the server had the same input at the same time in both runs.
    #[must_use]
    pub fn has_same_input(&self) -> bool {
        let [Some(here), Some(there)] = &self.records else { return false };
        have_same_input(here, there)
    }

    /// The decisions of the record in one run that the other record lacks.
    #[must_use]
    pub fn decisions_only_in(&self, side: usize) -> Vec<Fired> {
        let Some(record) = &self.records[side] else { return Vec::new() };
        let Some(other) = &self.records[1 - side] else {
            return decided(record).copied().collect();
        };

        if self.has_same_input() {
            let is_own = |fired: &&Fired| !other.consequences.rules.contains(fired);
            return record.decisions().filter(is_own).copied().collect();
        }
        let is_own = |fired: &&Fired| decisions(other).all(|made| made != decision(fired));
        decided(record).filter(is_own).copied().collect()
    }

    /// The messages of the record in one run that the other record lacks, each as its kind and its receiver.
    #[must_use]
    pub fn messages_only_in(&self, side: usize) -> Vec<(MessageKind, NodeId)> {
        let mut own: Vec<_> = self.records[side].iter().flat_map(messages).collect();
        for message in self.records[1 - side].iter().flat_map(messages) {
            if let Some(position) = own.iter().position(|it| *it == message) {
                own.remove(position);
            }
        }
        own
    }

    /// The disabled rule that changed the step in this run only.
    #[must_use]
    pub fn rule_skipped_in(&self, side: usize) -> Option<Rule> {
        if !self.has_same_input() {
            return None;
        }

        let own = self.records[side].as_ref()?.consequences.decisive_rules;
        let other = self.records[1 - side].as_ref()?.consequences.decisive_rules;
        own.iter().find(|rule| !other.contains(*rule))
    }
}

fn have_same_input(here: &Record, there: &Record) -> bool {
    here.time == there.time
        && here.input == there.input
        && here.injected_fault == there.injected_fault
        && here.consequences.server == there.consequences.server
}

/// True if the last steps of two worlds had the same result.
fn have_same_result([one, other]: [&World; 2]) -> bool {
    let here = one.record();
    let there = other.record();

    // A disabled rule that is not decisive may still change the reasons that a server gives.
    let have_same_rules = one.settings().raft.off == other.settings().raft.off;
    if have_same_rules && here.decisions().ne(there.decisions()) {
        return false;
    }
    here.consequences.decisive_rules == there.consequences.decisive_rules
        && here.consequences.completed == there.consequences.completed
        && messages(here).eq(messages(there))
}

/// True if a setting has changed the last step, but only in routine work such as an acknowledgement. That shifts the
/// timing, and what the setting decides is still to come.
fn differ_in_routine([one, other]: [&World; 2]) -> bool {
    if one.settings() == other.settings() || one.settings().raft.off != other.settings().raft.off {
        return false;
    }
    decisions(one.record()).eq(decisions(other.record()))
        && one.record().consequences.completed == other.record().consequences.completed
}

/// The messages that a server sent, without the network's copies.
fn messages(record: &Record) -> impl Iterator<Item = (MessageKind, NodeId)> {
    let originals = record.consequences.sent.iter().filter(|flight| flight.id.as_copy().is_none());
    originals.map(|flight| (flight.kind, flight.id.to))
}

/// True for the actions in which the scripts of compared runs may differ.
fn is_intervention(action: &Action) -> bool {
    matches!(action, Action::Setting(_) | Action::Edit(_))
}

/// True if the clients or the property checks have had different results.
fn have_different_outcomes([here, there]: [&World; 2]) -> bool {
    let violated = |world: &World| world.violations().first().map(|(_, it)| it.property);
    violated(here) != violated(there)
        || here.completed() != there.completed()
        || here.commands_acknowledged() != there.commands_acknowledged()
}

impl DivergenceSearch {
    /// The search in these two branches, from their beginning.
    #[must_use]
    pub fn new(timeline: &Timeline, branches: [BranchId; 2]) -> Option<Self> {
        let run = |id: BranchId| Some(Run::new(timeline.branches().get(id.0)?.script()));
        let runs = [run(branches[0])?, run(branches[1])?];

        // Clusters of different sizes, or with different messages, never have the same input.
        let [here, there] = runs.each_ref().map(|run| run.world().settings());
        let are_alike = here.servers == there.servers && here.raft.paxos == there.raft.paxos;
        Some(Self {
            branches,
            timing: if are_alike { Timing::Same } else { Timing::Different([None, None]) },
            runs,
            unmatched: [Vec::new(), Vec::new()],
            diverged: NodeSet::EMPTY,
            found: None,
        })
    }

    /// The branches that it compares.
    #[must_use]
    pub const fn branches(&self) -> [BranchId; 2] {
        self.branches
    }

    /// The first difference, if there is one so far. While an earlier one is possible, there is none.
    #[must_use]
    pub fn found(&self) -> Option<&Difference> {
        let found = self.found.as_ref()?;
        let mut waiting = self.unmatched.iter().flatten().filter_map(VecDeque::front);
        (!waiting.any(|it| it.record.time < found.at)).then_some(found)
    }

    /// The first difference if the runs end here. Unlike [`Self::found`], it does not wait for a decision that the
    /// other run may still make, so runs that end differently have one.
    #[must_use]
    pub fn found_at_end(&self) -> Option<Difference> {
        if self.found.is_some() {
            return self.found.clone();
        }

        let mut unmatched = Vec::new();
        for (side, made) in self.unmatched.iter().enumerate() {
            unmatched.extend(made.iter().filter_map(VecDeque::front).map(|it| (side, &it.record)));
        }
        if let Some((side, record)) = unmatched.into_iter().min_by_key(|(_, record)| record.time) {
            let mut records = [None, None];
            records[side] = Some(record.clone());
            return Some(Difference {
                at: record.time,
                server: record.consequences.server?,
                records,
            });
        }

        // All decisions are the same, so the timing itself has made the difference.
        let Timing::Different(records) = &self.timing else { return None };
        if !have_different_outcomes(self.runs.each_ref().map(Run::world)) {
            return None;
        }
        let records = records.each_ref().map(|record| record.as_deref().cloned());
        let first = records.iter().flatten().min_by_key(|record| record.time)?;
        let receiver = first.consequences.message.as_ref().map(|message| message.to);
        let server = first.consequences.server.or(first.input.server()).or(receiver)?;
        Some(Difference { at: first.time, server, records })
    }

    /// Searches what happens up to `until`, over at most `max` records. True if there is nothing more
    /// to search. Actions that are added later, at the same microsecond, need a new search.
    pub fn advance(&mut self, timeline: &Timeline, until: Time, max: usize) -> bool {
        let all = timeline.branches();
        let [here, there] = self.branches.map(|id| all.get(id.0).map(|branch| branch.script()));
        let (Some(here), Some(there)) = (here, there) else { return true };
        (0..max).any(|_| self.found().is_some() || !self.step([here, there], until))
    }

    /// Plays one more event. False if both runs have arrived.
    fn step(&mut self, scripts: [&Script; 2], until: Time) -> bool {
        match self.timing {
            Timing::Same => self.step_both(scripts, until),
            Timing::Different(_) => self.step_earlier(scripts, until),
        }
    }

    fn step_both(&mut self, scripts: [&Script; 2], until: Time) -> bool {
        let has_record = [0, 1].map(|side| play_input(&mut self.runs[side], scripts[side], until));
        if has_record == [false, false] {
            return false;
        }

        let worlds = self.runs.each_ref().map(Run::world);
        let [here, there] = worlds.map(World::record);
        if has_record == [true, true] && have_same_input(here, there) {
            let Some(server) = here.consequences.server else { return true };
            if have_same_result(worlds) {
                return true;
            }
            if !differ_in_routine(worlds) {
                let records = [Some(here.clone()), Some(there.clone())];
                self.found = Some(Difference { at: here.time, server, records });
                return true;
            }
        }

        let mut first_records = [None, None];
        for side in [0, 1].into_iter().filter(|side| has_record[*side]) {
            let record = self.runs[side].world().record().clone();
            first_records[side] = Some(Box::new(record.clone()));
            self.add_record(scripts, side, record);
        }
        self.timing = Timing::Different(first_records);
        true
    }

    /// Plays the run that is behind by one record.
    fn step_earlier(&mut self, scripts: [&Script; 2], until: Time) -> bool {
        let now = self.runs.each_ref().map(|run| run.world().now());
        let side = usize::from(now[1] < now[0]);
        let (side, record) = match self.runs[side].step(scripts[side], until) {
            Some(record) => (side, record.clone()),
            None => match self.runs[1 - side].step(scripts[1 - side], until) {
                Some(record) => (1 - side, record.clone()),
                None => {
                    self.find_missing();
                    return false;
                }
            },
        };
        self.add_record(scripts, side, record);
        self.find_missing();
        true
    }

    fn add_record(&mut self, scripts: [&Script; 2], side: usize, record: Record) {
        let server = record.consequences.server.filter(|server| !self.diverged.contains(*server));
        if decisions(&record).next().is_none() {
            return;
        }
        let Some(server) = server else { return };
        let position = usize::from(server.number());
        for made in &mut self.unmatched {
            if made.len() <= position {
                made.resize_with(position + 1, VecDeque::new);
            }
        }

        let Some(other) = self.unmatched[1 - side][position].pop_front() else {
            let deadline = self.deadline(scripts, side, &record);
            self.unmatched[side][position].push_back(Unmatched { record, deadline });
            return;
        };

        // One run may be ahead of the other, so either record can be the late one.
        if other.deadline < record.time {
            self.diverge(server, 1 - side, other.record, None);
        } else if self.deadline(scripts, side, &record) < other.record.time {
            self.diverge(server, side, record, None);
        } else if decisions(&other.record).ne(decisions(&record)) {
            self.diverge(server, side, record, Some(other.record));
        }
    }

    /// The last time at which the other run can make a decision that this one has just made: an election timeout
    /// later. If that timeout is what differs, the time at which it expires is the difference.
    fn deadline(&self, scripts: [&Script; 2], side: usize, record: &Record) -> Time {
        let settings = self.runs[side].world().settings();
        if let WorldInput::Event(Event::Timeout(_, Timer::Election)) = record.input
            && scripts[1 - side].settings_at(record.time).election_timeout
                != settings.election_timeout
        {
            return record.time;
        }
        record.time + settings.longest_timeout()
    }

    /// A server has decided differently: `record` in the run `side`, and `other` in the other one.
    fn diverge(&mut self, server: NodeId, side: usize, record: Record, other: Option<Record>) {
        self.diverged.insert(server);
        for made in &mut self.unmatched {
            made[usize::from(server.number())].clear();
        }
        let at = other.as_ref().map_or(record.time, |other| other.time.min(record.time));
        if self.found.as_ref().is_none_or(|found| at < found.at) {
            let mut records = [Some(record), other];
            if side == 1 {
                records.reverse();
            }
            self.found = Some(Difference { at, server, records });
        }
    }

    /// A decision that the other run does not make in time is a difference.
    fn find_missing(&mut self) {
        for side in [0, 1] {
            let now = self.runs[1 - side].world().now();
            let mut oldest = self.unmatched[side].iter().filter_map(VecDeque::front);
            if let Some(late) = oldest.find(|it| it.deadline < now)
                && let Some(server) = late.record.consequences.server
            {
                self.diverge(server, side, late.record.clone(), None);
            }
        }
    }
}

/// Plays a run's next record, and the interventions before it. False if there is none by that time.
fn play_input(run: &mut Run, script: &Script, until: Time) -> bool {
    while let Some(record) = run.step(script, until) {
        if !matches!(&record.input, WorldInput::Action(action) if is_intervention(action)) {
            return true;
        }
    }
    false
}
