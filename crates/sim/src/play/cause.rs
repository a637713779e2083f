//! The causes of a violated property: the few records that decided it, out of all that came before.
//!
//! The candidates follow from the property's subject: the entry at one index (who wrote it, deleted it, acknowledged
//! it, committed it), the votes of one term, who led, and what was done to the servers that took part in that. A
//! disabled rule is named only where `blame` shows that it caused the violation.

use super::causal_step::{Step, injected_fault};
use crate::action::{Action, ServerAction};
use crate::check::violation::{Property, Violation};
use crate::cluster::consequences::Unsynced;
use crate::network::message::MessageId;
use crate::play::blame::Blame;
use crate::play::replay::run_before;
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::records::record::Record;
use crate::time::Time;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Fired, Index, NodeId, NodeSet, RequestId, Rule, RuleSet, Term};

/// The causes of a violated property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalChain {
    /// The violated property.
    pub violation: Violation,
    /// In which record.
    pub record: u64,
    /// The causes in the order of time; the last one violates the property.
    pub steps: Vec<Step>,
}

/// The subject of a record. Of several records with one subject the last counts, or the first if
/// later ones only repeat it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    /// A leader created the entry.
    Created(NodeId),
    /// A server's log received or lost the entry.
    Entry(NodeId),
    /// A server acknowledged the entry.
    Acknowledged(NodeId),
    /// A server knows that the entry is committed.
    Committed(NodeId),
    /// A server voted for another.
    Vote(NodeId, NodeId),
    /// A server became leader.
    Elected(NodeId),
}

impl Topic {
    const fn keeps_first_record(self) -> bool {
        matches!(self, Self::Acknowledged(_) | Self::Committed(_))
    }
}

/// The subject of a violated property.
#[derive(Clone, Copy)]
struct Scope {
    violation: Violation,
    /// True if votes matter.
    includes_votes: bool,
    /// True if leaders matter.
    includes_elections: bool,
}

impl Scope {
    const fn of(violation: Violation) -> Self {
        let (votes, leads) = match violation.property {
            Property::ElectionSafety | Property::LeaderCompleteness => (true, true),
            Property::OneVotePerTerm => (true, false),
            Property::StateMachineSafety
            | Property::WriteDurability
            | Property::LogMatching
            | Property::LeaderLiveness
            | Property::ReplicationLiveness
            | Property::LinearizableReads
            | Property::ExactlyOnce => (false, true),
            Property::LeaderAppendOnly
            | Property::MonotonicTerm
            | Property::MonotonicCommit
            | Property::IndexesInOrder
            | Property::CommitDurability => (false, false),
        };
        Self { violation, includes_votes: votes, includes_elections: leads }
    }

    /// The subject of a rule that fired on this server.
    fn topic(&self, id: NodeId, fired: &Fired) -> Option<Topic> {
        let in_term = |term: Term| self.includes_votes && term == self.violation.term;
        if let Fired::VotesForItself { term } = *fired {
            return in_term(term).then_some(Topic::Vote(id, id));
        } else if let Fired::GrantsVote { term, candidate } = *fired {
            return in_term(term).then_some(Topic::Vote(id, candidate));
        } else if let Fired::WinsElection { term, .. } = fired {
            // A stale read is one that a later leader's write should have been in.
            let is_earlier = *term <= self.violation.term || self.is_of_reads();
            return (self.includes_elections && is_earlier).then_some(Topic::Elected(id));
        }
        let index = self.violation.index;
        entry_range_and_topic(id, fired)
            .filter(|(from, through, _)| Index::ZERO < index && *from <= index && index <= *through)
            .map(|(_, _, topic)| topic)
    }

    /// True if the property is about a client's read.
    fn is_of_reads(&self) -> bool {
        self.violation.property == Property::LinearizableReads
    }

    /// True if the commit of the entry matters, on whichever server.
    fn is_of_commits(&self) -> bool {
        matches!(
            self.violation.property,
            Property::LinearizableReads | Property::WriteDurability | Property::CommitDurability
        )
    }

    /// True if a server lost data in this step that the violation is about.
    fn is_relevant_loss(&self, step: &Step) -> bool {
        if let Some(Action::Server(ServerAction::Wipe(_))) = injected_fault(&step.record) {
            return true;
        }

        let Unsynced { vote, first_entry } = step.record.consequences.unsynced;
        let is_vote =
            self.includes_votes && vote.is_some_and(|(term, _)| term == self.violation.term);
        is_vote || first_entry.is_some_and(|first| first <= self.violation.index)
    }

    /// True if the violation names this server.
    fn names(&self, id: NodeId) -> bool {
        self.violation.server == id || self.violation.other == Some(id)
    }
}

/// The entries that a rule is about, and its topic.
fn entry_range_and_topic(id: NodeId, fired: &Fired) -> Option<(Index, Index, Topic)> {
    if let Fired::AppendsNoop { index, .. }
    | Fired::AppendsCommand { index, .. }
    | Fired::AppendsConfiguration { index, .. } = *fired
    {
        Some((index, index, Topic::Created(id)))
    } else if let Fired::AppendsEntries { first, last }
    | Fired::DeletesConflict { index: first, last_index: last, .. } = *fired
    {
        Some((first, last, Topic::Entry(id)))
    } else if let Fired::Acknowledges { match_index, .. } = *fired {
        Some((Index::ZERO, match_index, Topic::Acknowledged(id)))
    } else if let Fired::Commits { index, .. } | Fired::LearnsCommit { index } = *fired {
        Some((Index::ZERO, index, Topic::Committed(id)))
    } else {
        None
    }
}

/// The causes found while the run is replayed.
struct Search {
    scope: Scope,
    found: LiteMap<Topic, Step>,
    faults: VecDeque<Step>,
    /// The reads that were asked, the last ones.
    reads: VecDeque<(RequestId, Step)>,
    /// The records in which a disabled rule changed a step.
    skips: Vec<(u64, RuleSet)>,
    /// The last of those for each server and rule.
    last_skips: LiteMap<(NodeId, Rule), u64>,
}

/// The number of faults and reads that are remembered.
const MAX_REMEMBERED: usize = 64;

impl Search {
    fn add_record(&mut self, world: &World) {
        let record = world.record();
        if injected_fault(record).is_some() {
            self.faults.push_back(Step::of(world, None));
            if self.faults.len() > MAX_REMEMBERED {
                // The first departure from Raft always stays.
                let oldest = self.faults.iter().position(|fault| !fault.is_essential);
                self.faults.remove(oldest.unwrap_or(1));
            }
        }
        if let Some(id) = record.consequences.request
            && self.scope.is_of_reads()
        {
            self.reads.push_back((id, Step::of(world, None)));
            if self.reads.len() > MAX_REMEMBERED {
                self.reads.pop_front();
            }
        }

        let decisive = record.consequences.decisive_rules;
        if !decisive.is_empty() {
            self.skips.push((record.number, decisive));
            for (id, rule) in
                decisive.iter().filter_map(|rule| Some((record.consequences.server?, rule)))
            {
                self.last_skips.insert((id, rule), record.number);
            }
        }

        let Some(id) = record.consequences.server else { return };
        for fired in &record.consequences.rules {
            let Some(topic) = self.scope.topic(id, fired) else { continue };
            if !topic.keeps_first_record() || self.found.get(&topic).is_none() {
                self.found.insert(topic, Step::of(world, Some(*fired)));
            }
        }
    }

    /// The servers' steps about the violation's subject.
    fn decisions(&self) -> Vec<Step> {
        // An entry that came or went matters at its own index; its author, the acknowledgements and
        // the votes matter everywhere.
        let scope = self.scope;
        let is_own = scope.violation.property == Property::OneVotePerTerm;
        let commits = |step: &Step| matches!(step.rule, Some(Fired::Commits { .. }));
        let matters = |topic: &Topic, step: &Step| match topic {
            Topic::Entry(id) => scope.names(*id),
            Topic::Committed(id) => scope.names(*id) || scope.is_of_commits() && commits(step),
            Topic::Vote(id, _) => !is_own || scope.violation.server == *id,
            Topic::Created(_) | Topic::Acknowledged(_) | Topic::Elected(_) => true,
        };
        let found = self.found.iter().filter(|(topic, step)| matters(topic, step));
        found.map(|(_, step)| step.clone()).collect()
    }

    /// The faults that concern these steps, or the servers that the violation names.
    fn faults_among(&self, steps: &[Step]) -> Vec<Step> {
        let first = steps.iter().map(|step| step.record.number).min().unwrap_or(0);
        let takes_part = |id| self.scope.names(id) || steps.iter().any(|it| it.server == Some(id));
        let with_skipped_rule: Vec<MessageId> = steps
            .iter()
            .filter(|step| step.skipped_rule.is_some())
            .filter_map(|step| step.record.delivered())
            .collect();

        let mut faults = Vec::new();
        for fault in &self.faults {
            let is_of_participant = fault.server.is_none_or(takes_part);
            let is_essential = fault.is_essential
                || is_of_participant && self.scope.is_relevant_loss(fault)
                || with_skipped_rule.iter().any(|id| fault.holds_back(*id));
            if is_essential || is_of_participant && fault.record.number > first {
                faults.push(Step { is_essential, ..fault.clone() });
            }
        }
        faults
    }

    /// The reads that this record answers.
    fn reads_answered_in(&self, record: &Record) -> impl Iterator<Item = Step> {
        let is_answered =
            |id: &RequestId| record.consequences.completed.iter().any(|it| it.0 == *id);
        let answered = self.reads.iter().filter(move |(id, _)| is_answered(id));
        answered.map(|(_, step)| Step { is_essential: true, ..step.clone() })
    }
}

/// Orders the steps, joins those of one record, and drops some until few are left.
fn condense(steps: &mut Vec<Step>) {
    crate::sort::sort_by_key(steps, |step| step.record.number);
    steps.dedup_by(|step, kept| {
        let is_same = step.record.number == kept.record.number;
        if is_same {
            kept.is_essential |= step.is_essential;
            kept.sent = kept.sent.or(step.sent);
            kept.skipped_rule = kept.skipped_rule.take().or(step.skipped_rule.take());
        }
        is_same
    });

    // Departures from Raft do not count, because a run can have any number of them.
    while steps.iter().filter(|step| !step.is_outside_raft()).count() > CausalChain::MAX_STEPS {
        let routine = steps.iter().position(|step| !step.is_essential && step.is_routine());
        let oldest = steps.iter().position(|step| !step.is_essential);
        let Some(position) = routine.or(oldest) else { break };
        steps.remove(position);
    }
}

impl CausalChain {
    /// The maximum number of steps in an explanation, apart from forced recoveries and edits. Routine ones are dropped
    /// first, and then the earliest, but no essential one.
    pub const MAX_STEPS: usize = 12;
    /// The maximum number of records before the violation that are searched.
    pub(crate) const MAX_RECORDS: u64 = 200_000;

    /// The servers whose entries matter: those that the violation names, and for a property about
    /// majorities those that acknowledged the entry.
    #[must_use]
    pub fn involved_servers(&self) -> NodeSet {
        let Violation { server, other, .. } = self.violation;
        let scope = Scope::of(self.violation);
        let about = |step: &&Step| {
            let fired = step.server.zip(step.rule.as_ref());
            scope.is_of_commits()
                && fired.is_some_and(|(id, fired)| entry_range_and_topic(id, fired).is_some())
        };
        let steps = self.steps.iter().filter(about).filter_map(|step| step.server);
        [Some(server), other].into_iter().flatten().chain(steps).collect()
    }
}

impl Timeline {
    /// The causes of a violation in this record, which lies before the current moment. None if it has none.
    /// Replays the run from a keyframe on.
    ///
    /// Of several violations it explains the run's first, or else one that a client sees, or else the record's first.
    #[must_use]
    pub fn causal_chain(&self, record_number: u64) -> Option<CausalChain> {
        let violations = self.world().violations();
        let &(first_record, first) = violations.first()?;
        if first_record == record_number {
            return self.causal_chain_of(record_number, first);
        }

        let mut in_record = violations.iter().filter(|(record, _)| *record == record_number);
        let harm = in_record.clone().find(|(_, it)| it.property.harms_client());
        let (_, violation) = harm.or(in_record.next())?;
        self.causal_chain_of(record_number, *violation)
    }

    /// The causes of this property, which was violated in this record.
    #[must_use]
    pub fn causal_chain_of(&self, record_number: u64, violation: Violation) -> Option<CausalChain> {
        let mut run = self.run_before(record_number.saturating_sub(CausalChain::MAX_RECORDS));
        let mut search = Search {
            scope: Scope::of(violation),
            found: LiteMap::new(),
            faults: VecDeque::new(),
            reads: VecDeque::new(),
            skips: Vec::new(),
            last_skips: LiteMap::new(),
        };
        while run.world().record().number < record_number {
            run.step(self.branch().script(), Time::NEVER)?;
            search.add_record(run.world());
        }

        // The last step comes first, because it stands for the others of its record.
        let world = run.world();
        let last = Step::of(world, None);
        let server = last.server.or(Some(violation.server));
        let mut steps = alloc::vec![Step { server, is_essential: true, ..last }];
        steps.extend(search.decisions());

        let mut suspects: Vec<u64> = steps.iter().map(|step| step.record.number).collect();
        suspects.extend(search.last_skips.iter().map(|(_, record)| *record));
        for (record, skipped_rule) in
            Blame::new(self, world, violation).skipped_rules(&search.skips, &suspects)
        {
            let step = self.essential_step(record)?;
            steps.extend(self.sending_of_stale_message(&step));
            steps.push(Step { skipped_rule: Some(skipped_rule), ..step });
        }

        steps.extend(search.faults_among(&steps));
        // A read's request stands for the append in its record, which would not name it.
        steps.splice(1..1, search.reads_answered_in(world.record()));
        condense(&mut steps);
        Some(CausalChain { violation, record: record_number, steps })
    }

    fn essential_step(&self, record: u64) -> Option<Step> {
        let mut run = run_before(self, record);
        run.step(self.branch().script(), Time::NEVER)?;
        Some(Step { is_essential: true, ..Step::of(run.world(), None) })
    }

    /// The step that sent the message of this one, if that is from an earlier term.
    fn sending_of_stale_message(&self, step: &Step) -> Option<Step> {
        let id = step.record.delivered()?;
        if step.record.consequences.message.as_ref()?.term >= step.term {
            return None;
        }

        let flight = self.branch().history().flights().rfind(|flight| flight.id == id)?;
        Some(Step { sent: Some(*flight), ..self.essential_step(flight.record)? })
    }
}
