//! The states of a cluster's servers, built line by line in the order of time.

use super::next_state::{next_state, statement};
use super::outages::{Outages, add_late_symptom};
use super::violation::Suspect;
use crate::cluster::check::Checks;
use crate::cluster::doubt::{Doubts, Naming};
use crate::cluster::entries::slice;
use crate::cluster::event::Event;
use crate::cluster::findings::{Quote, Scope, end_failures, end_requests};
use crate::cluster::leaders::{Current, Leaders};
use crate::cluster::log::KnownLog;
use crate::cluster::proof::{Assumption, Proof, ProofSources};
use crate::cluster::state::{State, StateAt, Update};
use crate::cluster::story;
use crate::cluster::trace::{Counts, Trace};
use crate::format::symptom::Symptom;
use crate::line::Reader;
use crate::line::names::{NameId, Roster};
use crate::line::report::{LineKind, Origin, Report};
use crate::text::scan::Value;
use alloc::vec::Vec;
use raft::{Index, NodeId, Term};
use sim::{Duration, RoleKind, Time, Violation};

/// The parts of a log that all clusters share.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) reader: &'a Reader,
    pub(crate) text: &'a str,
    pub(crate) assumed: &'a [Assumption],
}

/// The state that is needed to add records to a trace.
#[derive(Clone, Debug)]
pub(crate) struct Builder {
    pub(crate) roster: Roster,
    pub(crate) doubts: Doubts,
    /// The sources and the log of each server, by its number.
    servers: Vec<(ProofSources, KnownLog)>,
    checks: Checks,
    leaders: Leaders,
    outages: Outages,
}

/// The most violations, and the most warnings, that are kept for one property.
const MAX_SUSPECTS: usize = 20;
/// The most assumptions of a warning. One that needs more is noise.
const MAX_ASSUMPTIONS: usize = 2;

impl Builder {
    pub(crate) fn new(roster: Roster, is_paxos: bool) -> Self {
        let servers = roster.named.last().map_or(0, |(id, _)| usize::from(id.number()) + 1);
        Self {
            outages: Outages::new(roster.named.len()),
            roster,
            doubts: Doubts::default(),
            servers: alloc::vec![Default::default(); servers],
            checks: Checks::of(is_paxos),
            leaders: Leaders::default(),
        }
    }

    /// Adds a report whose server has been identified. The time of `event` counts from the start of the trace.
    pub(crate) fn add_report(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        event: &Event,
        naming: Naming,
    ) {
        self.note_symptom(trace, context, report, Time(event.time as u64));

        let server = report.server.and_then(|name_id| self.roster.id(name_id));
        let peer = report.peer.and_then(|name_id| self.roster.id(name_id));
        let Some(server) = server.filter(|id| usize::from(id.number()) < self.servers.len()) else {
            return;
        };

        let number = usize::from(server.number());
        trace.states.resize_with(self.servers.len(), Vec::new);
        let before = trace.states[number].last().copied();
        let old = before.map_or(State::UNKNOWN, |before| before.state);

        // A candidate stays one after a line which says only that it does not lead.
        let keeps_role = only_denies_leadership(report) && old.role != RoleKind::Leader;
        let report = if keeps_role { &Report { role: None, ..report.clone() } } else { report };

        let (now, proof) = self.advance(trace, context, report, event, server, &old);
        let led_term = proof.leads.map(|_| now.state.term);

        self.doubts.note(report, event, context.reader.sources.stream(report.source), naming);
        self.outages.observe(&mut trace.outages, Update { report, peer, old: &old, now: &now });
        self.record_leadership(trace, context, report, &now, led_term);
        story::add_line(trace, context.text, before.as_ref(), &now);
        self.checks.check(&trace.entries, before.as_ref(), &now, &proof, report.line_kind);
        self.record_suspects(trace, context, &now);

        trace.records.push((server, trace.states[number].len() as u32));
        trace.states[number].push(now);
        record_origin(trace, context, report, naming);
        trace.stated.resize_with(self.servers.len(), Default::default);
        trace.stated[number].note(report, &now);
        update_counts(&mut trace.counts, report, now.starts);
    }

    /// Computes the state of a server after a line, and what that line proves.
    fn advance(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        event: &Event,
        server: NodeId,
        old: &State,
    ) -> (StateAt, Proof) {
        let record = trace.record_count() + 1;
        let (sources, log) = &mut self.servers[usize::from(server.number())];

        // A server that has logged a start would log the next one too.
        let infers_starts =
            !context.assumed.contains(&Assumption::NoRestart) && !sources.logs_starts;
        let (mut new, starts) = next_state(old, report, infers_starts);
        let (led_term, led_term_source) = sources.note_role(report, record).unzip();
        new.term = led_term.unwrap_or(new.term);

        if let Some(vote) = report.vote {
            new.vote = vote.and_then(|vote| self.roster.id(vote));
        } else if new.role == RoleKind::Candidate && (old.role, old.term) != (new.role, new.term) {
            // "To begin an election, a follower … votes for itself" (§5.2).
            new.vote = Some(server);
        }

        if let Some(range) = &report.log {
            // A line lists the entries, or gives only their number.
            if let Some(length) = Value(slice(context.text, range)).number() {
                new.last = Index(length);
            } else {
                // New entries remember this server and record, which a violation of Log Matching later quotes.
                trace.entries.holder = (Some(server), record);
                log.read(&mut trace.entries, context.text, range, report.from.index());
                new.log = log.last;
                new.last = trace.entries.last(log.last);
            }
        }

        let time = Time(event.time as u64);
        let now = StateAt { record, time, server, line: report.line, starts, state: new };
        let proof = sources.prove(report, event, old, &now, context.reader.is_simulated);
        (now, Proof { leads: led_term_source, ..proof })
    }

    /// Adds the symptom in a line to the findings of the current period and of the whole log, and ends the
    /// findings that the line refutes.
    fn note_symptom(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        time: Time,
    ) {
        if report.symptom.is_none() && trace.symptoms.is_empty() {
            return;
        }

        let names = &context.reader.names;
        let server = report.server.and_then(|name_id| self.roster.id(name_id));
        let reporter = report.server.or(report.writer).map(|name_id| names.get(name_id));
        if let Some(reporter) = reporter {
            self.outages.note_alive(reporter);
        }

        let statement = statement(context.reader, report, server, time);
        if let Some(statement) = &statement {
            add_late_symptom(&mut trace.outages, statement, Duration::ms(report.took_ms.into()));
        }

        // A denied candidate knows the leader only from the voter, so it has not reached that leader.
        let is_denied = report.symptom == Some(Symptom::DeniedLeader);
        let reached_leader = if is_denied { None } else { report.leader };
        let leader_id = report.named_leader().and_then(|name_id| self.roster.id(name_id));

        let period_findings = self.outages.findings(&mut trace.outages);
        for (findings, scope) in
            [(period_findings, Scope::Period), (&mut trace.symptoms, Scope::Log)]
        {
            // A server that follows a leader has a connection to it, in both directions.
            if let (Some(leader), Some(_)) = (reached_leader, server) {
                end_failures(findings, names.get(leader), server);
            }
            if let (Some(follower), Some(_)) = (reporter, leader_id) {
                end_failures(findings, follower, leader_id);
            }

            // A winner no longer waits for votes.
            if let (Some(RoleKind::Leader), Some(winner)) = (report.role, server) {
                end_requests(findings, winner);
            }
            if let Some(statement) = &statement {
                statement.add_to(findings, scope);
            }
        }
    }

    /// Records the leadership that a line announces, claims or names, and ends an outage with it. `led_term` is the
    /// term in which the line proves that its own server leads.
    fn record_leadership(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        now: &StateAt,
        led_term: Option<Term>,
    ) {
        let shown = self.shown_leadership(trace, context, report, now, led_term);
        trace.has_own_terms |= report.own_term().is_some_and(|term| term > Term(0));
        let Some((index, server)) = shown else { return };
        let term = trace.leaders[index].term;

        // A server that only describes itself as a leader, without a term, may be a stale one.
        let knows_current_term = self.outages.leader.is_some_and(|leader| leader.term.is_some());
        let describes_itself =
            report.line_kind == LineKind::Description && server == Some(now.server);
        if knows_current_term && describes_itself && term.is_none() {
            return;
        }

        let quote = Quote { line: report.line, time: now.time };
        self.outages.note_leader(
            &mut trace.outages,
            Current { leadership: index, server, term },
            now.server,
            quote,
        );
        trace.last_leadership = self.outages.leader.map(|leader| leader.leadership);
    }

    /// Finds or adds the leadership that a line shows. Returns its position in `trace.leaders`, and its server
    /// if that has lines of its own.
    fn shown_leadership(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        now: &StateAt,
        term: Option<Term>,
    ) -> Option<(usize, Option<NodeId>)> {
        let named = report.named_leader();
        let leads = now.state.role == RoleKind::Leader;

        // The line announces a new leader, without its term.
        if let Some(leader) = named
            && report.symptom == Some(Symptom::NewLeader)
            && report.term.term().is_none()
        {
            let lacks_leader = trace.last_leadership.is_none() || trace.open_outage().is_some();
            let name = context.reader.names.get(leader);
            let index = self.leaders.announce(&mut trace.leaders, name, now, lacks_leader)?;
            return Some((index, self.roster.id(leader)));
        }

        // The line's own server leads.
        if leads && (named.is_none() || named == report.server) {
            let own_term = report.own_term().filter(|term| *term > Term(0));
            if report.role.is_none() && own_term.is_none() {
                return None;
            }

            let name = self.roster.name(now.server).unwrap_or_default();
            let is_win = report.role.is_some() && report.line_kind == LineKind::Event;
            let index =
                self.leaders.claim(&mut trace.leaders, name, now, term.or(own_term), is_win);
            return Some((index, Some(now.server)));
        }

        if !leads {
            self.leaders.resign(now.server);
        }
        self.record_named_leader(trace, context, report, now, named?)
    }

    /// Records the leader that a server names. Returns the position of that leadership, and the leader's id.
    fn record_named_leader(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        report: &Report,
        now: &StateAt,
        leader: NameId,
    ) -> Option<(usize, Option<NodeId>)> {
        // A server that has stepped down may still name itself.
        let term = report.term.term().filter(|term| *term > Term(0));
        if term.is_none() && Some(leader) == report.server {
            return None;
        }

        // In a log that has terms, a line without a term or a role adds nothing if its leader has no lines of its
        // own.
        let id = self.roster.id(leader);
        let name = id.and_then(|id| self.roster.name(id));
        if term.is_none() && name.is_none() && trace.has_own_terms && report.role.is_none() {
            return None;
        }

        let name = name.unwrap_or(context.reader.names.get(leader));
        let index = self.leaders.record_named_leader(&mut trace.leaders, name, now, term)?;
        Some((index, id))
    }

    /// Sorts what the checks have found into violations and warnings.
    fn record_suspects(&mut self, trace: &mut Trace, context: Context<'_>, now: &StateAt) {
        if trace.checked_properties.len() != self.checks.checked_properties.len() {
            trace.checked_properties.clone_from(&self.checks.checked_properties);
        }

        for Suspect { violation, mut assumptions } in self.checks.found.drain(..) {
            let earlier = EarlierSuspects::of(&trace.violations_and_warnings, &violation.violation);
            if earlier.has_violation_in_term || earlier.violations == MAX_SUSPECTS {
                continue;
            }

            if !context.reader.is_simulated {
                self.doubts.add_assumptions(&violation, &mut assumptions);
            }
            assumptions.retain(|assumption| !context.assumed.contains(assumption));

            let is_warning = !assumptions.is_empty();
            let is_noise = earlier.has_any_in_term
                || earlier.count >= MAX_SUSPECTS
                || assumptions.len() > MAX_ASSUMPTIONS;
            if is_warning && is_noise {
                continue;
            }

            // The story tells only the first violation of each property.
            if !is_warning && earlier.violations == 0 {
                story::add_violation(trace, now, violation.violation);
                trace.violations.push(violation.clone());
            }
            trace.violations_and_warnings.push(Suspect { violation, assumptions });
        }
    }
}

/// The violations and warnings that a trace already has for the property of a new one.
#[derive(Default)]
struct EarlierSuspects {
    count: usize,
    /// The number of those that need no assumption.
    violations: usize,
    has_any_in_term: bool,
    has_violation_in_term: bool,
}

impl EarlierSuspects {
    fn of(suspects: &[Suspect], new: &Violation) -> Self {
        let mut earlier = Self::default();
        for Suspect { violation, assumptions } in suspects {
            if violation.violation.property != new.property {
                continue;
            }

            let is_violation = assumptions.is_empty();
            let is_in_term = violation.violation.term == new.term;
            earlier.count += 1;
            earlier.violations += usize::from(is_violation);
            earlier.has_any_in_term |= is_in_term;
            earlier.has_violation_in_term |= is_in_term && is_violation;
        }
        earlier
    }
}

/// True if the line implies the role of follower only because its server does not lead.
fn only_denies_leadership(report: &Report) -> bool {
    report.role == Some(RoleKind::Follower)
        && matches!(
            report.symptom,
            Some(Symptom::LostLeader | Symptom::NoQuorum | Symptom::LostLeadership)
        )
}

/// Records how a line was read, which decides how far the trace can be trusted.
fn record_origin(trace: &mut Trace, context: Context<'_>, report: &Report, naming: Naming) {
    trace.names_servers_by_word |=
        naming == Naming::PlainWord && !context.assumed.contains(&Assumption::Names);
    trace.has_prose |= report.origin == Origin::FreeForm;
    trace.has_guesses = trace.has_prose && !context.assumed.contains(&Assumption::Wording);
    trace.has_known_product |= report.origin == Origin::Product;
    trace.has_known_roles |=
        matches!(report.origin, Origin::Product | Origin::Format) && report.role.is_some();
}

/// Counts a line under each kind of fact that it states.
fn update_counts(counts: &mut Counts, report: &Report, starts: bool) {
    counts.roles += usize::from(report.role.is_some() || report.term.term().is_some());
    counts.votes += usize::from(report.vote.is_some());
    counts.starts_and_stops += usize::from(starts || report.role == Some(RoleKind::Down));
    counts.entry_lines += usize::from(report.log.is_some());
    counts.commits += usize::from(report.commit.index().is_some());
}
