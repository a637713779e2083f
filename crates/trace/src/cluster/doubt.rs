//! Decides which assumptions a suspected violation needs. One that needs any is reported as a warning.
//!
//! `OneRun` is needed if the terms start again or most servers restart; if the term is 1 or 2, and
//! the lines are a minute apart or its leader later votes in it again; or if two servers of a
//! product never mention each other. `ServerPerFile` is not needed for several files of a product,
//! or if two files each report a win of the same term.

use crate::cluster::check::{Broken, Fact};
use crate::cluster::event::Event;
use crate::cluster::proof::Assumption;
use crate::cluster::runs::{LONG_PAUSE, first_term};
use crate::line::names::Slot;
use crate::line::report::{Basis, Origin, Report};
use alloc::vec::Vec;
use raft::Term;
use sim::{Property, Sorted};

/// The source of a server's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Naming {
    /// The line names the server, or its container or host.
    Stated,
    /// The line names nobody, so it is attributed to its file.
    File,
    /// A plain word was taken for the name.
    Word,
}

/// The facts about a record that decide whether it is evidence.
#[derive(Clone, Copy, Debug)]
struct Witness {
    server: Slot,
    stream: Slot,
    writer: Option<Slot>,
    naming: Naming,
    /// True if the line has the format of a known product, such as etcd.
    is_product: bool,
    /// True if the line reports a change, and not only a state.
    is_event: bool,
    /// True if the sentence has unknown words that may change its meaning.
    is_loose: bool,
    /// True if the line is free-form text that lacks its server or its term.
    is_guess: bool,
}

/// The facts about a cluster that weaken its evidence.
#[derive(Clone, Debug, Default)]
pub(crate) struct Doubts {
    witnesses: Vec<Witness>,
    /// The last record at which a new run may have started.
    boundary: u64,
    /// The time of the previous record.
    last_time: Option<i64>,
    /// The last record in a first term that follows a long pause.
    after_pause: u64,
    /// The stream of each server; none if it has several.
    streams: Sorted<Slot, Option<Slot>>,
    /// The greatest term of each server.
    terms: Sorted<Slot, Term>,
    /// The pairs of servers of which one has mentioned the other.
    mentions: Sorted<(Slot, Slot), ()>,
    /// The number of files or headings that name a server.
    pub(crate) files: usize,
    /// The last leader of the preceding test, if there is one; its servers may still be printing.
    pub(crate) previous: Option<Option<(Slot, Term)>>,
}

/// The last term in which a new cluster elects its first leader, if nothing goes wrong.
const BOOTSTRAP: Term = Term(2);
/// The number of mentions above which no more are stored.
const MAX_MENTIONS: usize = 512;
/// The number of records at the start of a test among which lines of the previous test are likely.
const LEFTOVERS: u64 = 200;

/// True if the violation is that two different servers led one term.
fn are_rival_leaders(broken: &Broken, witnesses: &[Witness]) -> bool {
    let (Some(one), Some(other)) = (witnesses.first(), witnesses.last()) else { return false };
    broken.violation.property == Property::ElectionSafety && one.server != other.server
}

impl Doubts {
    /// Stores the facts about the next record that may later weaken it as evidence. `stream` is its file.
    pub(crate) fn note(
        &mut self,
        (report, event): (&Report, &Event),
        stream: Slot,
        naming: Naming,
    ) {
        let Some(server) = report.server else { return };
        let is_product = report.origin == Origin::Product;
        let is_event = report.basis == Basis::Event;
        let is_complete =
            naming == Naming::Stated && report.own_term().is_some() && !report.inherits_term;
        self.witnesses.push(Witness {
            server,
            stream,
            writer: report.writer,
            naming,
            is_product,
            is_event,
            is_loose: report.is_loose,
            is_guess: report.origin == Origin::General && !is_complete,
        });

        let record = self.witnesses.len() as u64;
        if event.is_boundary {
            self.boundary = record;
        }
        let previous_time = self.last_time.replace(event.time);
        let is_pause = previous_time.is_some_and(|previous| event.time - previous >= LONG_PAUSE);
        if is_pause && report.own_term().is_none_or(|term| term <= first_term(report)) {
            self.after_pause = record;
        }

        let term = self.terms.entry(server, Term::default);
        *term = report.own_term().unwrap_or_default().max(*term);

        let only_stream = self.streams.entry(server, || Some(stream));
        if *only_stream != Some(stream) {
            *only_stream = None;
        }

        if is_product {
            self.note_mentions(server, report);
        }
    }

    /// Notes the other servers that a line names, which shows that they are in the cluster of `server`.
    fn note_mentions(&mut self, server: Slot, report: &Report) {
        for other in [report.vote.flatten(), report.leader, report.peer].into_iter().flatten() {
            let is_full = self.mentions.values().nth(MAX_MENTIONS).is_some();
            if other != server && !is_full {
                self.mentions.insert((server, other), ());
            }
        }
    }

    /// Puts the assumptions about servers, runs and wording before those that a suspect has already.
    pub(crate) fn add_assumptions(&self, broken: &Broken, assumptions: &mut Vec<Assumption>) {
        let witnesses: Vec<Witness> =
            broken.evidence.iter().filter_map(|evidence| self.witness(evidence.record)).collect();

        let needed = self.assumptions(broken, &witnesses);
        assumptions.retain(|assumption| !needed.contains(assumption));
        assumptions.splice(..0, needed);

        // A guess alone must not make a violation.
        if assumptions.is_empty() && witnesses.iter().any(|witness| witness.is_guess) {
            assumptions.push(Assumption::Wording);
        }
    }

    fn witness(&self, record: u64) -> Option<Witness> {
        self.witnesses.get(record.wrapping_sub(1) as usize).copied()
    }

    /// Returns the assumptions about servers and runs that a violation needs.
    fn assumptions(&self, broken: &Broken, witnesses: &[Witness]) -> Vec<Assumption> {
        let mut needed = Vec::new();
        if self.may_span_two_runs(broken, witnesses) {
            needed.push(Assumption::OneRun);
        }

        // Two wins of a term are a violation whichever servers won.
        let are_rivals = are_rival_leaders(broken, witnesses);
        let relies_on_file = witnesses.iter().any(|witness| {
            witness.naming == Naming::File
                && !(are_rivals && witness.is_event)
                && !(witness.is_product && self.files > 1)
        });
        if relies_on_file {
            needed.push(Assumption::ServerPerFile);
        }

        if witnesses.iter().any(|witness| witness.naming == Naming::Word) {
            needed.push(Assumption::Names);
        }
        if witnesses.iter().any(|witness| witness.is_loose) {
            needed.push(Assumption::Wording);
        }
        needed
    }

    /// True if the evidence for a violation may come from two different runs or clusters.
    fn may_span_two_runs(&self, broken: &Broken, witnesses: &[Witness]) -> bool {
        let (Some(one), Some(other), Some(first)) =
            (witnesses.first(), witnesses.last(), broken.evidence.first())
        else {
            return false;
        };
        let term = broken.violation.term;
        let are_rivals = are_rival_leaders(broken, witnesses);

        let crosses_boundary = first.record < self.boundary;
        let crosses_pause = first.record < self.after_pause && term <= BOOTSTRAP;
        let crosses_files = one.stream != other.stream
            && witnesses.iter().any(|witness| self.streams.get(&witness.server) == Some(&None));
        let crosses_clusters = are_rivals && one.is_product && self.are_strangers(one, other, term);

        // The servers of the preceding test may still be printing.
        let is_leftover = match self.previous {
            None => false,
            Some(last_leader) if are_rivals => witnesses
                .iter()
                .any(|witness| !witness.is_event && last_leader == Some((witness.server, term))),
            Some(_) => {
                let is_counter =
                    matches!(first.fact, Fact::InTerm(_) | Fact::Commits(_) | Fact::Applies(_));
                is_counter && first.record <= LEFTOVERS
            }
        };

        crosses_boundary || crosses_pause || crosses_files || crosses_clusters || is_leftover
    }

    /// True if two servers seem to be in different clusters: no chain of mentions connects them, although
    /// both mention others, or although both have only just bootstrapped.
    fn are_strangers(&self, one: &Witness, other: &Witness, term: Term) -> bool {
        let neighbours = self.connected(one.server);
        if neighbours.contains(&other.server) {
            return false;
        }
        if neighbours.len() > 1 && self.connected(other.server).len() > 1 {
            return true;
        }

        // A server that is its own cluster wins without anybody else entering its term.
        let are_apart = one.writer != other.writer || self.terms.values().count() == 2;
        let servers_in_term = self.terms.values().filter(|highest| **highest >= term).count();
        let have_bootstrapped =
            self.has_early_lines(one.server) && self.has_early_lines(other.server);
        term <= BOOTSTRAP && are_apart && servers_in_term == 2 && have_bootstrapped
    }

    /// True if a server has several lines near the start. A bootstrap has at least a follower's or a candidate's,
    /// and the leader's.
    fn has_early_lines(&self, server: Slot) -> bool {
        let early = self.witnesses.iter().take(1_000);
        early.filter(|witness| witness.server == server).count() > 1
    }

    /// A server, and all that a chain of mentions connects it to.
    fn connected(&self, from: Slot) -> Vec<Slot> {
        let mut reached = Vec::from([from]);
        let mut next = 0;

        while let Some(server) = reached.get(next).copied() {
            for (&(one, other), ()) in self.mentions.iter() {
                let peer = if one == server { other } else { one };
                if (one == server || other == server) && !reached.contains(&peer) {
                    reached.push(peer);
                }
            }
            next += 1;
        }
        reached
    }
}
