//! The judgement of one scenario: its failed expectations and violated properties.

use crate::input::Source;
use crate::user_server::Server;
use crate::{Result, blame, user_server};
use scenario::limits::MAX_RECORDS;
use scenario::{
    CHECKED_MOVES, Claim, Language, LineWarning, Played, Scenario, Solutions, SolvedLevel, Warning,
    blind_spot, has_expectation_for, line_warnings,
};
use sim::{Property, World};
use sim_search::is_limit;
use sim_user_server::{Judgement, Outcome, unsupported};
use std::time::Duration;

/// A failed expectation or a violated property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failed {
    /// The line of the expectation; none for a property that no line names.
    pub(crate) line: Option<u32>,
    pub(crate) expected: String,
    pub(crate) found: String,
    /// True if the run reached a limit or needs a missing feature, so that it says nothing either way.
    pub(crate) has_no_verdict: bool,
}

impl Failed {
    pub(crate) fn new(line: Option<u32>, expected: &str, found: String) -> Self {
        Self { line, expected: expected.to_owned(), found, has_no_verdict: false }
    }

    fn no_verdict(expected: &str, why: &str) -> Self {
        Self { has_no_verdict: true, ..Self::new(None, expected, format!("no verdict: {why}")) }
    }

    fn unsupported(feature: &str) -> Self {
        let why = format!("the scenario uses {feature}, which user servers do not support");
        Self::no_verdict("only the features of Figure 2", &why)
    }

    fn stopped(fault: &sim::ProgramError, text: String) -> Self {
        if is_limit(fault) {
            return Self::no_verdict("a run within the limits of time, memory and stack", &text);
        }
        Self::new(None, "no exception", text)
    }

    pub(crate) fn sentence(&self) -> String {
        let location = self.line.map(|line| format!("line {line}: ")).unwrap_or_default();
        format!("{location}expected {}, found {}", self.expected, self.found)
    }
}

/// The warnings that `find` has about the lines of a text. A link has those of its own text, without their numbers.
fn text_warnings(
    source: &Source,
    scenario: &Scenario,
    find: impl Fn(&str) -> Vec<LineWarning>,
) -> Vec<String> {
    if scenario::parse(&source.text).is_ok() {
        return find(&source.text)
            .into_iter()
            .map(|(line, why)| format!("line {line}: {why}"))
            .collect();
    }
    find(&scenario::print(scenario)).into_iter().map(|(_, why)| why).collect()
}

/// The warnings about the actions, a line each. They are no failure.
fn action_warnings(scenario: &Scenario, language: Language) -> Vec<String> {
    let mut lines = Vec::new();
    for Warning { position, action, is_idle, reason: why, .. } in
        scenario::warnings(scenario, language)
    {
        let at = scenario::Moment::new(scenario.script.actions[position].at);
        let effect = if is_idle { "no effect, " } else { "" };
        lines.push(format!("at {at} {}: {effect}{why}", scenario::action_text(&action)));
    }
    lines
}

/// The result of one scenario.
#[derive(Debug)]
pub(crate) struct Checked {
    pub(crate) name: String,
    /// The failures; or the mistakes, if it cannot be read.
    pub(crate) result: Result<Vec<Failed>, String>,
    /// The number of its expectations.
    pub(crate) expectations: usize,
    pub(crate) took: Duration,
    /// The actions that did nothing, and what is known of a failure.
    pub(crate) warnings: Vec<String>,
    /// The implementation that ran; empty if none did.
    pub(crate) tested: String,
    /// True if the run stopped at the limit of events or of waiting messages.
    pub(crate) has_reached_limit: bool,
}

impl Checked {
    pub(crate) fn unreadable(name: &str, why: String) -> Self {
        let name = name.to_owned();
        let took = Duration::ZERO;
        Self {
            name,
            result: Err(why),
            expectations: 0,
            took,
            warnings: Vec::new(),
            tested: String::new(),
            has_reached_limit: false,
        }
    }

    /// True if the scenario was played, and neither passed nor failed.
    pub(crate) fn has_no_verdict(&self) -> bool {
        let Ok(failures) = &self.result else { return false };
        !failures.is_empty() && failures.iter().all(|failure| failure.has_no_verdict)
    }

    pub(crate) fn has_passed(&self) -> bool {
        self.result.as_ref().is_ok_and(Vec::is_empty)
    }
}

/// A scenario that was played and judged.
pub(crate) struct Examined {
    pub(crate) scenario: Scenario,
    pub(crate) server: Option<Server>,
    pub(crate) played: Played,
    pub(crate) failures: Vec<Failed>,
    /// The actions without effect, and the cause of a failure.
    pub(crate) warnings: Vec<String>,
}

/// Plays and judges a scenario, for both `run` and `check`.
pub(crate) fn examine(
    source: &Source,
    given: Option<&Server>,
    language: Language,
) -> Result<Examined> {
    let scenario = source.scenario()?;
    let server = Server::for_scenario(source, &scenario, given)?;
    if server.is_some() && !scenario.script.settings.start.is_empty() {
        return Err(format!("{}: {}", source.name, scenario::text!(language, "table-needs-core")));
    }

    let judgement = match &server {
        Some(server) => Some(server.judge(&scenario.script, scenario.end, MAX_RECORDS)?),
        None => None,
    };

    // A run ends with its first exception: each further server might run into the time limit too.
    let mut until_exception = None;
    if let Some(judgement) = &judgement
        && matches!(judgement.outcome, Outcome::Stopped { .. })
    {
        until_exception =
            Some(Scenario { end: judgement.at.0, expectations: Vec::new(), ..scenario.clone() });
    }
    let played = user_server::with_server(
        server.as_ref(),
        until_exception.as_ref().unwrap_or(&scenario),
        scenario::play,
    )?;

    let mut failures = failed_expectations(&scenario, &played);
    let mut notes = match until_exception {
        None => user_server::with_server(server.as_ref(), &scenario, |scenario| {
            action_warnings(scenario, language)
        })?,
        Some(_) => Vec::new(),
    };
    notes.extend(text_warnings(source, &scenario, |text| {
        let mut warnings = line_warnings(text, language);
        if server.is_none() {
            warnings.extend(blind_spot(text, language));
        }
        warnings
    }));

    let solutions = user_server::with_server(server.as_ref(), &scenario, Solutions::of)?;
    notes.extend(solutions.iter().flat_map(Solutions::summary));
    if let Ok(proof) = SolvedLevel::of(&scenario, CHECKED_MOVES) {
        notes.push(proof.summary());
    }
    let violations = match &solutions {
        Some(solutions) => unexpected_in_wins(&scenario, solutions, language),
        None => unexpected_violations(&scenario, &played.world, language),
    };
    for UnexpectedViolation { property, sentence } in violations {
        failures.push(Failed::new(None, &format!("always {}", property.id()), sentence));
        if server.is_none() {
            notes.push(scenario::text!(language, "unlisted-violation", property = property.id()));
        }
    }
    notes.extend(setting_warnings(&scenario, &played.world, language));

    let mut examined = Examined { scenario, server, played, failures, warnings: notes };
    if let Some(judgement) = judgement {
        examined.apply_judgement(judgement, given.is_some(), language);
    }
    examined.failures.splice(..0, unmet_requirements(source, examined.server.as_ref()));
    Ok(examined)
}

impl Examined {
    /// Adds the judgement of a user server. If the run could not finish, that replaces the other failures, which
    /// may only be its result.
    fn apply_judgement(&mut self, judgement: Judgement, is_server_given: bool, language: Language) {
        let Self { scenario, server: Some(server), played, failures, warnings } = self else {
            return;
        };
        let expects_violation =
            scenario.expectations.iter().any(|expect| matches!(expect.claim, Claim::Violates(..)));
        let replaces_program = is_server_given && !scenario.program.is_empty();

        match judgement.outcome {
            Outcome::Stopped { server: id, error: fault, .. } => {
                let text = server.exception_sentence(id, judgement.at.0, &fault);
                *failures = vec![Failed::stopped(&fault, text)];
            }
            Outcome::Unsupported(feature) => *failures = vec![Failed::unsupported(feature)],
            Outcome::Stalled(stall) => {
                let found = format!("none: {}", blame::stall_sentence(stall));
                failures.push(Failed::new(None, "progress", found));
            }
            Outcome::Violation(_) => {
                // The judge stops at the violation, so it has not seen a later exception.
                if let Some(fault) = played.world.program_faults().first() {
                    let text = server.exception_sentence(fault.server, fault.time, &fault.value);
                    failures.push(Failed::stopped(&fault.value, text));
                }
            }
            Outcome::TooLong => failures.retain(|failure| failure.has_no_verdict),
            Outcome::Passed if failures.is_empty() => {}
            Outcome::Passed if replaces_program && expects_violation => {
                warnings.push(
                    "this run was found with another server; yours does not fail in it".into(),
                );
            }
            Outcome::Passed => {
                if let Some(feature) = unsupported(&scenario.script) {
                    *failures = vec![Failed::unsupported(feature)];
                }
            }
        }

        if let Some(blame) = &judgement.blame {
            warnings.push(blame::sentence(blame, language));
        }
    }
}

/// The warnings about initial logs and settings under which Raft's guarantees may not hold.
fn setting_warnings(scenario: &Scenario, world: &World, language: Language) -> Vec<String> {
    let settings = &scenario.script.settings;
    let mut warnings = Vec::new();
    if let Some((logs, flaw)) = sim::table::impossible_start(settings) {
        let flaw = playback::messages::table::flaw(&logs, flaw, language);
        let start = playback::messages::table::unsupported(
            sim_search::Unsupported::ImpossibleStart,
            language,
        );
        warnings.push(format!("{start} {flaw}"));
    }
    if sim::table::needs_unknown_logs(settings) {
        warnings.push(scenario::text!(language, "start-needs-unknown").to_owned());
    }
    warnings.extend(playback::messages::table::unknown_logs(settings, language));

    let raft = world.settings().raft;
    if raft.lease_reads && !raft.stickiness {
        warnings.push(scenario::text!(language, "lease-needs-stickiness").to_owned());
    }
    warnings
}

/// The `require` lines that this server does not meet.
fn unmet_requirements(source: &Source, server: Option<&Server>) -> Vec<Failed> {
    let mut failures = Vec::new();
    for requirement in scenario::requirements(&source.text) {
        let line = Some(requirement.line);
        let Some(server) = server else {
            let found = "the built-in Raft; pass your file with --server FILE";
            return vec![Failed::new(line, "a user server", found.into())];
        };

        if let Some(handler) = &requirement.handler
            && !server.definition.defines(handler)
        {
            let expected = format!("the handler `{handler}` in {}", server.name);
            let found = "that of the reference server; define it inside server({ … })";
            failures.push(Failed::new(line, &expected, found.into()));
        }
    }
    failures
}

/// The failed expectations.
fn failed_expectations(scenario: &Scenario, played: &Played) -> Vec<Failed> {
    let mut failed = Vec::new();
    for verdict in &played.verdicts {
        if let Some(found) = &verdict.found {
            let line = if verdict.line > 0 { Some(verdict.line) } else { None };
            // The run has not come as far as this expectation.
            let has_no_verdict = played.limit.is_some() && verdict.at >= played.world.now();
            failed.push(Failed {
                has_no_verdict,
                ..Failed::new(line, &verdict.expected, found.clone())
            });
        }
    }

    if let Some(limit) = played.limit {
        let expected = format!("its end, {}", scenario.end);
        let found = format!("{limit} was reached at {}; {}", played.world.now(), limit.advice());
        failed.push(Failed::no_verdict(&expected, &found));
    }
    failed
}

/// A violated property that no expectation names.
struct UnexpectedViolation {
    property: Property,
    sentence: String,
}

/// The safety properties that a run with all its rules violates, and that its scenario does not name.
fn unexpected_violations(
    scenario: &Scenario,
    world: &World,
    language: Language,
) -> Vec<UnexpectedViolation> {
    // Without all rules a property may break; that is what such a run shows, unless it ends with all of them on. A
    // user server has no rules to switch off.
    let is_modified =
        !world.settings().raft.off.is_empty() && world.settings().user_servers.is_none();

    let mut unexpected: Vec<UnexpectedViolation> = Vec::new();
    for (record, violation) in world.violations() {
        if is_modified && world.was_violated_without_rule(*record) {
            continue;
        }

        // Liveness depends on the network, so only an `expect` line can require it.
        let property = violation.property;
        let is_known = unexpected.iter().any(|known| known.property == property);
        if property.is_liveness() || is_known || has_expectation_for(scenario, property) {
            continue;
        }

        let sentence = scenario::explain_violation_in(world, *record, violation, language);
        unexpected.push(UnexpectedViolation { property, sentence });
    }
    unexpected
}

/// The unexpected violations of all winning sequences of clicks, each with its shortest sequence.
fn unexpected_in_wins(
    scenario: &Scenario,
    solutions: &Solutions,
    language: Language,
) -> Vec<UnexpectedViolation> {
    let mut unexpected: Vec<UnexpectedViolation> = Vec::new();
    for (clicks, win) in solutions.wins() {
        for mut violation in unexpected_violations(scenario, win.world(), language) {
            if !unexpected.iter().any(|known| known.property == violation.property) {
                violation.sentence += &format!(" Clicks: {clicks}.");
                unexpected.push(violation);
            }
        }
    }
    unexpected
}
