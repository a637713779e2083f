//! Decides which assumptions a suspected violation needs. One that needs any is reported as a warning.
//!
//! `OneRun` is needed if the terms start again or most servers restart; if the term is 1 or 2, and
//! the lines are a minute apart or its leader later votes in it again; or if two servers of a
//! product never mention each other. `ServerPerFile` is not needed for several files of a product,
//! or if two files each report a win of the same term.

use super::violation::{Fact, LogViolation};
use crate::cluster::event::Event;
use crate::cluster::proof::Assumption;
use crate::cluster::runs::{LONG_PAUSE, first_term};
use crate::line::names::NameId;
use crate::line::report::{LineKind, Origin, Report};
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::Term;
use sim::Property;

/// The source of a server's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Naming {
    /// The line names the server, or its container or host.
    Stated,
    /// The line names nobody, so it is attributed to its file.
    File,
    /// A plain word was taken for the name.
    PlainWord,
}

/// The facts about a record that decide whether it is evidence.
#[derive(Clone, Copy, Debug)]
struct LineFacts {
    server: NameId,
    stream: NameId,
    writer: Option<NameId>,
    naming: Naming,
    /// True if the line has the format of a known product, such as etcd.
    is_product: bool,
    /// True if the line reports a change, and not only a state.
    is_event: bool,
    /// True if the sentence has unknown words that may change its meaning.
    has_unknown_words: bool,
    /// True if the line is free-form text that lacks its server or its term.
    is_guess: bool,
}

/// The facts about a cluster that weaken its evidence.
#[derive(Clone, Debug, Default)]
pub(crate) struct Doubts {
    lines: Vec<LineFacts>,
    /// The last record at which a new run may have started.
    boundary: u64,
    /// The time of the previous record.
    last_time: Option<i64>,
    /// The last record in a first term that follows a long pause.
    after_pause: u64,
    /// The stream of each server; none if it has several.
    streams: LiteMap<NameId, Option<NameId>>,
    /// The greatest term of each server.
    terms: LiteMap<NameId, Term>,
    /// The pairs of servers of which one has mentioned the other.
    mentions: LiteMap<(NameId, NameId), ()>,
    /// The number of files or headings that name a server.
    pub(crate) files: usize,
    /// The last leader of the preceding test, if there is one; its servers may still be printing.
    pub(crate) previous: Option<Option<(NameId, Term)>>,
}

/// The last term in which a new cluster elects its first leader, if nothing goes wrong.
const BOOTSTRAP_TERM: Term = Term(2);
/// The number of mentions above which no more are stored.
const MAX_MENTIONS: usize = 512;
/// The number of records at the start of a test among which lines of the previous test are likely.
const MAX_LEFTOVER_RECORDS: u64 = 200;

/// True if the violation is that two different servers led one term.
fn are_rival_leaders(violation: &LogViolation, lines: &[LineFacts]) -> bool {
    let (Some(one), Some(other)) = (lines.first(), lines.last()) else { return false };
    violation.violation.property == Property::ElectionSafety && one.server != other.server
}

impl Doubts {
    /// Stores the facts about the next record that may later weaken it as evidence. `stream` is its file.
    pub(crate) fn note(&mut self, report: &Report, event: &Event, stream: NameId, naming: Naming) {
        let Some(server) = report.server else { return };
        let is_product = report.origin == Origin::Product;
        let is_event = report.line_kind == LineKind::Event;
        let is_complete =
            naming == Naming::Stated && report.own_term().is_some() && !report.inherits_term;
        self.lines.push(LineFacts {
            server,
            stream,
            writer: report.writer,
            naming,
            is_product,
            is_event,
            has_unknown_words: report.has_unknown_words,
            is_guess: report.origin == Origin::FreeForm && !is_complete,
        });

        // A new run may start at a weak boundary, or after a long pause in a first term. Evidence across such a
        // record is doubtful.
        let record = self.lines.len() as u64;
        if event.is_possible_boundary {
            self.boundary = record;
        }
        let previous_time = self.last_time.replace(event.time);
        let is_pause = previous_time.is_some_and(|previous| event.time - previous >= LONG_PAUSE);
        if is_pause && report.own_term().is_none_or(|term| term <= first_term(report)) {
            self.after_pause = record;
        }

        let term = self.terms.entry(server).or_default();
        *term = report.own_term().unwrap_or_default().max(*term);

        let only_stream = self.streams.entry(server).or_insert_with(|| Some(stream));
        if *only_stream != Some(stream) {
            *only_stream = None;
        }

        if is_product {
            self.note_mentions(server, report);
        }
    }

    /// Notes the other servers that a line names, which shows that they are in the cluster of `server`.
    fn note_mentions(&mut self, server: NameId, report: &Report) {
        for other in [report.vote.flatten(), report.leader, report.peer].into_iter().flatten() {
            let is_full = self.mentions.len() > MAX_MENTIONS;
            if other != server && !is_full {
                self.mentions.insert((server, other), ());
            }
        }
    }

    /// Puts the assumptions about servers, runs and wording before those that a suspect has already.
    pub(crate) fn add_assumptions(
        &self,
        violation: &LogViolation,
        assumptions: &mut Vec<Assumption>,
    ) {
        let lines: Vec<LineFacts> =
            violation.evidence.iter().filter_map(|evidence| self.line(evidence.record)).collect();

        let needed = self.assumptions(violation, &lines);
        assumptions.retain(|assumption| !needed.contains(assumption));
        assumptions.splice(..0, needed);

        // A guess alone must not make a violation.
        if assumptions.is_empty() && lines.iter().any(|line| line.is_guess) {
            assumptions.push(Assumption::Wording);
        }
    }

    /// The facts about the record with this number, from 1.
    fn line(&self, record: u64) -> Option<LineFacts> {
        self.lines.get(record.wrapping_sub(1) as usize).copied()
    }

    /// Returns the assumptions about servers and runs that a violation needs.
    fn assumptions(&self, violation: &LogViolation, lines: &[LineFacts]) -> Vec<Assumption> {
        let mut needed = Vec::new();
        if self.may_span_two_runs(violation, lines) {
            needed.push(Assumption::OneRun);
        }

        // Two wins of a term are a violation whichever servers won.
        let are_rivals = are_rival_leaders(violation, lines);
        let relies_on_file = lines.iter().any(|line| {
            line.naming == Naming::File
                && !(are_rivals && line.is_event)
                && !(line.is_product && self.files > 1)
        });
        if relies_on_file {
            needed.push(Assumption::ServerPerFile);
        }

        if lines.iter().any(|line| line.naming == Naming::PlainWord) {
            needed.push(Assumption::Names);
        }
        if lines.iter().any(|line| line.has_unknown_words) {
            needed.push(Assumption::Wording);
        }
        needed
    }

    /// True if the evidence for a violation may come from two different runs or clusters.
    fn may_span_two_runs(&self, violation: &LogViolation, lines: &[LineFacts]) -> bool {
        let (Some(one), Some(other), Some(first_evidence)) =
            (lines.first(), lines.last(), violation.evidence.first())
        else {
            return false;
        };
        let term = violation.violation.term;
        let are_rivals = are_rival_leaders(violation, lines);

        let crosses_boundary = first_evidence.record < self.boundary;
        let crosses_pause = first_evidence.record < self.after_pause && term <= BOOTSTRAP_TERM;
        let crosses_files = one.stream != other.stream
            && lines.iter().any(|line| self.has_several_streams(line.server));
        let crosses_clusters =
            are_rivals && one.is_product && self.are_in_different_clusters(one, other, term);

        // The servers of the preceding test may still be printing.
        let is_leftover = match self.previous {
            None => false,
            Some(previous_test_leader) if are_rivals => lines
                .iter()
                .any(|line| !line.is_event && previous_test_leader == Some((line.server, term))),
            Some(_) => {
                let is_term_or_index = matches!(
                    first_evidence.fact,
                    Fact::InTerm(_) | Fact::Commits(_) | Fact::Applies(_)
                );
                is_term_or_index && first_evidence.record <= MAX_LEFTOVER_RECORDS
            }
        };

        crosses_boundary || crosses_pause || crosses_files || crosses_clusters || is_leftover
    }

    /// True if the lines of this server are in more than one file, apart from rotations.
    fn has_several_streams(&self, server: NameId) -> bool {
        self.streams.get(&server) == Some(&None)
    }

    /// True if two servers seem to be in different clusters: no chain of mentions connects them, although
    /// both mention others, or although both have only just bootstrapped.
    fn are_in_different_clusters(&self, one: &LineFacts, other: &LineFacts, term: Term) -> bool {
        let connected_to_one = self.connected(one.server);
        if connected_to_one.contains(&other.server) {
            return false;
        }
        if connected_to_one.len() > 1 && self.connected(other.server).len() > 1 {
            return true;
        }

        // A server that is its own cluster wins without anybody else entering its term.
        let has_only_two_servers = self.terms.len() == 2;
        let are_separate_processes = one.writer != other.writer || has_only_two_servers;
        let servers_in_term = self.terms.values().filter(|highest| **highest >= term).count();
        let are_alone_in_term = servers_in_term == 2;
        let have_bootstrapped =
            self.has_early_lines(one.server) && self.has_early_lines(other.server);
        term <= BOOTSTRAP_TERM && are_separate_processes && are_alone_in_term && have_bootstrapped
    }

    /// True if a server has several lines near the start. A bootstrap has at least a follower's or a candidate's,
    /// and the leader's.
    fn has_early_lines(&self, server: NameId) -> bool {
        let early = self.lines.iter().take(1_000);
        early.filter(|line| line.server == server).count() > 1
    }

    /// A server, and all that a chain of mentions connects it to.
    fn connected(&self, from: NameId) -> Vec<NameId> {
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
