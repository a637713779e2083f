//! A found run, replayed in a fresh engine and put into words.

use crate::user_server::Server;
use crate::{Result, blame};
use scenario::Language;
use sim::Property;
use sim_search::{Counterexample, Failure, MAX_RECORDS, is_limit};
use sim_user_server::{Blame, FailedRun, Judgement, Outcome, first_failure};

/// A run that does not pass.
#[derive(Debug)]
pub(super) struct Finding {
    pub(super) found: Counterexample,
    /// The property, or a word for the kind of failure.
    pub(super) kind: &'static str,
    pub(super) explanation: String,
    pub(super) blame: Option<Blame>,
    /// True if the run stops at the limit of events or of waiting messages.
    pub(super) is_too_long: bool,
}

impl Finding {
    /// Describes a run of the search. `expected` is the only property that counts, if there is one.
    pub(super) fn of(
        found: Counterexample,
        server: Option<&Server>,
        expected: Option<Property>,
    ) -> Result<Self> {
        let Some(server) = server else { return Ok(Self::without_blame(found)) };
        let judgement = server.judge(&found.script, found.at, MAX_RECORDS)?;

        // The blame is about the first violation, which may not be the wanted one.
        if let Outcome::Violation(first) = &judgement.outcome
            && expected.is_some_and(|property| property != first.property)
        {
            return Ok(Self::without_blame(found));
        }
        Self::from_judgement(found, server, judgement)
    }

    /// The first prepared run that the server does not pass.
    pub(super) fn of_exercise_tests(server: &Server) -> Result<Option<Self>> {
        let failed = first_failure(&server.code).map_err(|error| server.load_error(&error))?;
        let Some(FailedRun { run, judgement, .. }) = failed else { return Ok(None) };

        let found = Counterexample { script: run.script, failure: Failure::Stuck, at: run.end };
        Ok(Some(Self::from_judgement(found, server, judgement)?))
    }

    fn without_blame(found: Counterexample) -> Self {
        let (kind, explanation) = match &found.failure {
            Failure::Violation(violation) => {
                // A search that continues a run inherits its forced recoveries and variants.
                let mut run = sim::Run::new(&found.script);
                while run.step(&found.script, found.at).is_some() {}
                let circumstances = scenario::Departures::of(run.world(), u64::MAX);
                (violation.property.id(), circumstances.explain(violation, Language::ENGLISH))
            }
            Failure::Stuck => (
                "agreement",
                "The servers never converge, although all faults have stopped.".to_owned(),
            ),
        };
        Self { found, kind, explanation, blame: None, is_too_long: false }
    }

    /// The finding for a judged run of a user server, cut off at its failure.
    fn from_judgement(
        mut found: Counterexample,
        server: &Server,
        judgement: Judgement,
    ) -> Result<Self> {
        let Judgement { outcome, at: (at, _), blame, .. } = judgement;
        found.script.actions.retain(|timed| timed.at <= at);
        found.at = at;
        // `Stuck` stands for every failure but a violation; `kind` distinguishes them.
        found.failure = Failure::Stuck;

        let is_too_long = matches!(outcome, Outcome::TooLong);
        let (kind, explanation) = match outcome {
            Outcome::Violation(violation) => {
                found.failure = Failure::Violation(violation);
                return Ok(Self { blame, ..Self::without_blame(found) });
            }
            Outcome::Stalled(stall) => ("no progress", blame::stall_sentence(stall).to_owned()),
            Outcome::Stopped { server: id, error: fault, .. } => (
                if is_limit(&fault) { "no verdict" } else { "exception" },
                server.exception_sentence(id, at, &fault),
            ),
            Outcome::TooLong => (
                "no verdict",
                format!(
                    "the run has more than {MAX_RECORDS} records; check that not every reply causes a new request"
                ),
            ),
            Outcome::Unsupported(feature) => {
                ("no verdict", format!("user servers do not support {feature}"))
            }
            Outcome::Passed => {
                let fix = "Keep all state in the server or in top-level variables, not on built-in objects";
                return Err(format!(
                    "{}: no verdict: a run failed in the search and passed when replayed. {fix}.",
                    server.name
                ));
            }
        };
        Ok(Self { found, kind, explanation, blame, is_too_long })
    }
}
