//! Plays one run with a user's server, up to its first failure.

use super::blame::{Blame, exception_line};
use super::evidence::{Ballot, Evidence, Suspect};
use super::features::unsupported;
use crate::engine::script_error::ScriptError;
use crate::engine::source::normalized;
use crate::host::program::{Mode, UserServer};
use crate::host::session::Session;
use raft::NodeId;
use sim::{Action, Duration, ProgramError, Property, Run, Script, ServerAction, Time, Violation};
use sim_search::{Liveness, LivenessWatch, Stall, is_limit};

/// The time for which a run continues after a second vote, because two leaders show the consequence better.
const AFTER_SECOND_VOTE: Duration = Duration::ms(60);

/// The result of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// No property was violated, and the cluster made progress where Raft promises it.
    Passed,
    /// A safety property was violated.
    Violation(Violation),
    /// The cluster makes no progress after the last action.
    Stalled(Stall),
    /// A server threw an exception or [reached a limit](is_limit).
    Stopped {
        /// The server.
        server: NodeId,
        /// The exception, with its exact line.
        error: ProgramError,
        /// A misspelt word and the intended one.
        correction: Option<(String, String)>,
    },
    /// No verdict: the run has too many records.
    TooLong,
    /// No verdict: the run needs this feature, which user servers lack.
    Unsupported(&'static str),
}

/// The findings about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// The result.
    pub outcome: Outcome,
    /// The time and the record of the violation or exception, or of the end of the run.
    pub at: (Time, u64),
    /// The cause of a violation or a stall, if it is certain enough.
    pub blame: Option<Blame>,
    /// The votes that show that cause.
    pub ballots: Vec<Ballot>,
    /// The answers of the first voter that had two candidates to choose from.
    pub contested_ballots: Option<[Ballot; 2]>,
}

/// True if the outcome says nothing about the user's code after this action. A new server has no
/// configuration, and one with a new disk has forgotten its votes.
fn invalidates(action: &Action, outcome: &Outcome) -> bool {
    let is_unsupported = action.is_outside_raft() || matches!(action, Action::Member(_));
    let replaces_disk = matches!(action, Action::Server(ServerAction::Wipe(_)));
    is_unsupported || (replaces_disk && *outcome != Outcome::Passed)
}

/// Plays a script in a fresh engine until `end`, and further if progress is still undecided then. Finds the cause
/// of a failure in the code.
///
/// # Errors
/// The reason why the file cannot be loaded.
pub fn judge(
    code: &str,
    script: &Script,
    end: Time,
    max_records: u64,
) -> Result<Judgement, ScriptError> {
    let code = &normalized(code);
    let session = Session(UserServer::read(code, Mode::Judged)?);
    let mut script = session.script(script);
    script.actions.retain(|timed| timed.at <= end);

    let mut trial = Trial {
        session: &session,
        script: &script,
        run: Run::new(&script),
        evidence: Evidence::default(),
        error: None,
        watch: None,
        liveness: None,
    };
    let (mut outcome, at) = trial.play(end, max_records);
    let (stop_time, stop_record) = at;

    // An action that user servers cannot follow leaves no verdict, unless the engine's own limit ended the run.
    let is_at_limit = matches!(&outcome, Outcome::Stopped { error: fault, .. } if is_limit(fault));
    let mut performed = script.actions.iter().filter(|timed| timed.at <= stop_time);
    if !is_at_limit
        && performed.any(|timed| invalidates(&timed.action, &outcome))
        && let Some(feature) = unsupported(&script)
    {
        outcome = Outcome::Unsupported(feature);
    }

    // An exception gets its exact line and its correction.
    if let Outcome::Stopped { error: fault, correction, .. } = &mut outcome
        && !is_at_limit
        && let Some(error) = trial.error.take()
    {
        fault.line = exception_line(&error, code, &script, stop_record).unwrap_or(fault.line);
        *correction = error.correction;
    }

    let (suspect, ballots) = trial.cause(&outcome, stop_record).unzip();
    Ok(Judgement {
        outcome,
        at,
        blame: suspect.and_then(|suspect| Blame::of(suspect, code, &script)),
        ballots: ballots.unwrap_or_default(),
        contested_ballots: trial
            .evidence
            .rival_ballots(|ballot| ballot.answer.is_some() && ballot.record <= stop_record),
    })
}

/// A run under observation.
struct Trial<'a> {
    session: &'a Session,
    script: &'a Script,
    run: Run,
    evidence: Evidence,
    error: Option<ScriptError>,
    /// The progress check and its first record, once all actions are done.
    watch: Option<(u64, LivenessWatch)>,
    liveness: Option<Liveness>,
}

impl Trial<'_> {
    /// Plays up to the first failure. Returns the outcome, with its time and its record.
    fn play(&mut self, end: Time, max_records: u64) -> (Outcome, (Time, u64)) {
        self.observe();
        while self.step(end) {
            let at = self.moment();
            if let Some(failure) = self.failure() {
                if let Outcome::Violation(violation) = failure
                    && violation.property == Property::OneVotePerTerm
                    && let Some(consequence) = self.second_leader(violation.term, max_records)
                {
                    return consequence;
                }
                return (failure, at);
            }
            if self.record_number() > max_records || self.run.world().has_too_many_messages() {
                return (Outcome::TooLong, at);
            }
        }

        let at = self.moment();
        // Only progress is judged after the end, and a server that stops makes none.
        while self.liveness.is_none() && self.step(Time::NEVER) {
            if let Some(stopped @ Outcome::Stopped { .. }) = self.failure() {
                return (stopped, self.moment());
            }
        }

        match self.liveness {
            Some(Liveness::Stalled(stall)) => (Outcome::Stalled(stall), at),
            Some(Liveness::Live | Liveness::Unknown) | None => (Outcome::Passed, at),
        }
    }

    /// The difference that caused a violation in this record or a stall, with the votes that show it.
    fn cause(&self, outcome: &Outcome, record: u64) -> Option<(Suspect, Vec<Ballot>)> {
        match outcome {
            Outcome::Violation(violation) => self.evidence.of_violation(violation, record),
            Outcome::Stalled(stall) => {
                let world = self.run.world();
                let first_watched = self.watch.as_ref().map_or(0, |(first, _)| *first);
                let running = world.servers().iter().filter(|server| server.running().is_some());
                let running = running.map(|server| server.node().id()).collect();

                let suspect = self.evidence.of_stall(
                    *stall,
                    first_watched,
                    world.record().number,
                    running,
                )?;
                Some((suspect, Vec::new()))
            }
            Outcome::Stopped { .. }
            | Outcome::Passed
            | Outcome::TooLong
            | Outcome::Unsupported(_) => None,
        }
    }

    /// Plays on after a second vote, in case it elects a second leader.
    fn second_leader(
        &mut self,
        term: raft::Term,
        max_records: u64,
    ) -> Option<(Outcome, (Time, u64))> {
        let until = self.run.world().now() + AFTER_SECOND_VOTE;
        let evidence = self.evidence.clone();

        while self.record_number() < max_records && self.step(until) {
            match self.failure() {
                Some(Outcome::Violation(violation))
                    if (violation.property, violation.term) == (Property::ElectionSafety, term) =>
                {
                    return Some((Outcome::Violation(violation), self.moment()));
                }
                Some(Outcome::Violation(violation))
                    if violation.property == Property::OneVotePerTerm => {}
                Some(_) => break,
                None => {}
            }
        }

        // The failure stays the second vote, which later events cannot explain.
        self.evidence = evidence;
        None
    }

    /// Plays one record, and collects its findings. False if there is none up to this time.
    fn step(&mut self, until: Time) -> bool {
        let Some(record) = self.run.step(self.script, until) else { return false };
        let findings = self.session.0.take_findings();
        self.evidence.add(record, findings.differences);
        self.error = findings.error;
        self.observe();
        true
    }

    /// Checks progress, once all actions are done.
    fn observe(&mut self) {
        let world = self.run.world();
        if self.liveness.is_none() && self.run.actions_done() == self.script.actions.len() {
            let (_, watch) = self.watch.get_or_insert_with(|| {
                (world.record().number, LivenessWatch::new(self.script, world))
            });
            self.liveness = watch.observe(world);
        }
    }

    /// The exception or the safety violation in the last record.
    fn failure(&self) -> Option<Outcome> {
        let consequences = &self.run.world().record().consequences;
        if let Some((server, fault)) = consequences.server.zip(consequences.program_error.clone()) {
            return Some(Outcome::Stopped { server, error: fault, correction: None });
        }

        consequences
            .violations
            .iter()
            .find(|violation| !violation.property.is_liveness())
            .copied()
            .map(Outcome::Violation)
    }

    /// The current time, and the number of the last record.
    fn moment(&self) -> (Time, u64) {
        (self.run.world().now(), self.record_number())
    }

    fn record_number(&self) -> u64 {
        self.run.world().record().number
    }
}
