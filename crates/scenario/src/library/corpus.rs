//! Example runs: for each rule that can be off, one that shows its absence and is safe with it; some
//! with partial connectivity; and some that show what a setting saves or harms.

use crate::language::Language;
use raft::Rule;

macro_rules! runs {
    ($folder:literal: $($id:literal),+ $(,)?) => {
        &[$(($id, include_str!(concat!(env!("OUT_DIR"), "/corpus/", $folder, "/", $id, ".raft")))),+]
    };
}

/// By the rule's name.
const RUNS: &[(&str, &str)] = runs![
    "rules":
    "acknowledges",
    "both-majorities",
    "changes-after-own-commit",
    "commits",
    "compacted-matches",
    "confirms-leadership",
    "conflict-deleted",
    "consistency-check",
    "counts-acknowledgement",
    "counts-itself",
    "counts-round",
    "counts-vote",
    "current-term-only",
    "drops-log",
    "entries-on-disk",
    "grants-vote",
    "has-entries",
    "has-snapshot",
    "keeps-suffix",
    "keeps-vote",
    "learns-commit",
    "lease-allows-for-drift",
    "lease-ends-with-transfer",
    "leaves-itself-out",
    "lost-its-identity",
    "newer-term",
    "one-change-at-a-time",
    "one-vote-per-term",
    "pre-vote-is-no-vote",
    "reads-after-own-commit",
    "refusal-keeps-timer",
    "refusal-matches-nothing",
    "removed-leader-steps-down",
    "repeats-response",
    "reverts-to-follower",
    "rolls-back-configuration",
    "snapshot-holds-sessions",
    "snapshot-when-behind",
    "stale-request",
    "stale-response",
    "stands-though-removed",
    "steps-back",
    "unknown-session",
    "up-to-date-log",
    "vote-on-disk",
    "votes-for-strangers",
    "wins-election",
];

/// Runs with partial connectivity, by name. Their results depend on the mechanisms of the thesis
/// that are on.
pub const PARTIAL: &[(&str, &str)] = &[
    (
        "half-connected",
        include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/half-connected.raft")),
    ),
    ("chained", include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/chained.raft"))),
    ("quorum-loss", include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/quorum-loss.raft"))),
    ("deaf-leader", include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/deaf-leader.raft"))),
    (
        "newer-term-behind",
        include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/newer-term-behind.raft")),
    ),
    (
        "constrained-election",
        include_str!(concat!(env!("OUT_DIR"), "/corpus/liveness/constrained-election.raft")),
    ),
];

/// Runs that show what a setting saves, by name. Each expects how much more the run would cost with
/// another value.
pub const FLOW: &[(&str, &str)] = runs![
    "flow":
    "batch",
    "batch-bytes",
    "batch-wait",
    "window",
    "parallel-disk",
    "group-wait",
    "uncommitted-bytes",
    "backtracking",
];

/// Runs that show the harm of a variant of Raft, by the name of its setting.
pub const VARIANTS: &[(&str, &str)] =
    runs!["variants": "early-step-down", "ignore-stale", "early-vote"];

/// The example run of this name.
#[must_use]
pub fn named(name: &str) -> Option<&'static str> {
    PARTIAL.iter().chain(FLOW).chain(VARIANTS).find(|(id, _)| *id == name).map(|(_, text)| *text)
}

/// The text of the run that breaks without this rule.
#[must_use]
pub fn run_without(rule: Rule) -> Option<&'static str> {
    RUNS.iter().find(|(id, _)| *id == rule.id()).map(|(_, text)| *text)
}

/// The title of one of these runs, without reading the rest of it: a list is drawn in every frame.
#[must_use]
pub fn title(text: &'static str, language: Language) -> &'static str {
    let titles = || text.lines().filter_map(|line| line.strip_prefix("title "));
    let other = |title: &&str| {
        title.split(' ').next().is_some_and(|code| code.trim_end_matches(':') == language.code())
    };
    let own = titles().find(other).and_then(|title| title.split_once(' '));
    let english = titles().next().unwrap_or_default();
    #[cfg(feature = "fetched-texts")]
    let english = crate::language::fetched_translation(english, language).unwrap_or(english);
    own.map_or(english, |(_, title)| title)
}

/// Parses one of these runs, with its translations.
#[must_use]
pub fn parse(text: &str) -> Option<crate::model::scenario::Scenario> {
    #[cfg(feature = "fetched-texts")]
    let text = &super::fetched::translated(text);
    crate::parse(text).ok()
}
