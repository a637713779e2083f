//! The answers of the searches from a moment, in words.

use scenario::typography::comma;
use scenario::{Language, key, rows, text};
use sim::World;
use sim_search::{Answer, Bound, Bounds, Goal, Obstacle, Report, StopReason, requirement};

/// A number with a comma between its groups of three digits.
#[must_use]
pub fn grouped(count: usize) -> String {
    if count < 1_000 {
        count.to_string()
    } else {
        format!("{},{:03}", grouped(count / 1_000), count % 1_000)
    }
}

/// `2 more terms, 1 crash, no commands, …`.
#[must_use]
pub(crate) fn bounds(bounds: Bounds, language: Language) -> String {
    let name = |bound: Bound| {
        let text = language.part(rows!("bound"), bound.id(), bounds[bound].min(2).into());
        scenario::fill(text, &[("count", &bounds[bound])])
    };
    // Without pre-votes and quorum checks, timeouts have no bound of their own.
    let applies = |bound: &Bound| *bound != Bound::Timeouts || 0 < bounds[*bound];
    Bound::ALL.into_iter().filter(applies).map(name).collect::<Vec<_>>().join(comma(language))
}

/// The bounds to which the answer of the exhaustive search applies.
#[must_use]
pub fn scope<T>(report: &Report<T>, language: Language) -> Option<String> {
    match report.answer {
        Answer::Found(_) if report.is_random => Some(text!(
            language,
            "search-found-random",
            runs = grouped(report.random_runs as usize)
        )),
        Answer::Found(_) => {
            let line = match report.depth {
                _ if !report.is_shortest => key!("search-found-within"),
                Some(_) => key!("search-shortest-depth"),
                None => key!("search-shortest"),
            };
            let bounds = bounds(report.bounds, language);
            let count = report.depth.unwrap_or(0);
            Some(language.format(line, &[("bounds", &bounds), ("count", &count)]))
        }
        Answer::NoneWithin(within, states) => Some(text!(
            language,
            "search-checked",
            bounds = bounds(within, language),
            states = grouped(states)
        )),
        Answer::NotFinished => None,
    }
}

/// The finished bounds of a "No" that [`scope`] does not name.
#[must_use]
pub fn also_finished<T>(report: &Report<T>, language: Language) -> Vec<String> {
    let Answer::NoneWithin(last, _) = report.answer else { return Vec::new() };
    let others = report.finished.iter().filter(|it| **it != last);
    others.map(|it| text!(language, "search-finished", bounds = bounds(*it, language))).collect()
}

/// The bounds that have no answer, and why.
#[must_use]
pub fn unfinished_bounds<T>(
    report: &Report<T>,
    is_running: bool,
    language: Language,
) -> Option<String> {
    let line = match (&report.answer, report.stop_reason) {
        _ if report.bounds == Bounds::default() => return None,
        (Answer::Found(_), _) | (_, Some(StopReason::Complete)) => return None,
        (_, Some(StopReason::Memory)) => key!("search-memory"),
        (_, Some(StopReason::Replay)) => key!("search-replay"),
        (_, None) if is_running => key!("search-running"),
        (_, None) => key!("search-stopped"),
    };
    let bounds = bounds(report.bounds, language);
    let states = grouped(report.states);
    Some(language.format(line, &[("bounds", &bounds), ("states", &states)]))
}

/// True if a disk has unfinished writes.
#[must_use]
pub fn is_writing(world: &World) -> bool {
    world.servers().iter().any(|it| 0 < it.disk().waiting())
}

/// The remarks on a "No": the behaviour of servers without each disabled rule, and the setting that hides its effect.
#[must_use]
pub fn hints(world: &World, language: Language) -> Vec<String> {
    let settings = world.settings();
    let hint = |rule: raft::Rule| {
        let instead = language.part(rows!("off"), rule.id(), 0);
        let unmet = requirement(rule).filter(|it| !it.is_met(settings));
        let unmet =
            unmet.map(|it| text!(language, "search-hint", rule = rule.id(), line = it.line()));
        [text!(language, "found-rule", rule = rule.id(), instead = instead)]
            .into_iter()
            .chain(unmet)
    };
    settings.raft.off.iter().flat_map(hint).collect()
}

/// The reason why there is no exhaustive search, and true if the random search can help.
#[must_use]
pub fn obstacle(obstacle: Obstacle, language: Language) -> (String, bool) {
    let name = |it: sim::Property| language.part(rows!("property"), it.id(), 0);
    let feature = match obstacle {
        Obstacle::Membership => key!("search-no-membership"),
        Obstacle::Snapshots => key!("search-no-snapshots"),
        Obstacle::Leases => key!("search-no-leases"),
        Obstacle::Paxos => key!("search-no-paxos"),
        Obstacle::Program => key!("search-no-program"),
        Obstacle::Sessions => key!("search-no-sessions"),
        Obstacle::Edited => key!("search-no-edits"),
        Obstacle::CorruptDisk => key!("search-no-corruption"),
        Obstacle::Servers => key!("search-no-servers"),
        Obstacle::Rule(it) => return (text!(language, "search-no-rule", rule = it.id()), true),
        Obstacle::Property(it) => {
            return (text!(language, "search-no-property", property = name(it)), true);
        }
        Obstacle::Violated(it) => {
            return (text!(language, "search-violated", property = name(it)), false);
        }
        Obstacle::ImpossibleStart => {
            return (text!(language, "unsupported-start").to_owned(), false);
        }
        Obstacle::UnknownLogs => return (text!(language, "unsupported-unknown").to_owned(), false),
        Obstacle::TooLong => return (text!(language, "search-too-long").to_owned(), false),
    };
    (language.text(feature).to_owned(), true)
}

/// The question that a search answers.
#[must_use]
pub fn question(goal: Goal, language: Language) -> String {
    match goal {
        Goal::Violation(_) => text!(language, "search-violation").to_owned(),
        Goal::Loss(it) => text!(language, "search-loss", index = it.index, term = it.term),
        Goal::Election(id) => text!(language, "search-election", server = id),
    }
}
