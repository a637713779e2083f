//! Example runs: for each rule that can be off, one that shows its absence and is safe with it; some
//! with partial connectivity; and some that show what a setting saves or harms.

use crate::language::Language;
use raft::Rule;

macro_rules! runs {
    ($folder:literal: $($id:literal),+ $(,)?) => {
        &[$(($id, include_str!(concat!(env!("OUT_DIR"), "/corpus/", $folder, "/", $id, ".raft")))),+]
    };
}

/// The mistakes in one part of Raft. Each is a rule that is off.
#[derive(Debug, PartialEq, Eq)]
pub struct Subject {
    /// The name in addresses.
    pub id: &'static str,
    /// The name of each rule, with the run that breaks without it.
    runs: &'static [(&'static str, &'static str)],
}

/// Every rule that can be off, in the order in which lists show them.
pub static SUBJECTS: [Subject; 9] = [
    Subject {
        id: "terms",
        runs: runs![
            "rules":
            "newer-term",
            "reverts-to-follower",
            "stale-request",
            "stale-response",
        ],
    },
    Subject {
        id: "elections",
        runs: runs![
            "rules":
            "one-vote-per-term",
            "keeps-vote",
            "counts-vote",
            "wins-election",
            "pre-vote-is-no-vote",
            "up-to-date-log",
            "grants-vote",
            "later-term-wins",
            "refusal-keeps-timer",
        ],
    },
    Subject {
        id: "replication",
        runs: runs![
            "rules":
            "consistency-check",
            "conflict-deleted",
            "has-entries",
            "acknowledges",
            "refusal-matches-nothing",
            "steps-back",
            "counts-acknowledgement",
        ],
    },
    Subject {
        id: "commitment",
        runs: runs![
            "rules":
            "current-term-only",
            "commits",
            "learns-commit",
        ],
    },
    Subject {
        id: "persistence",
        runs: runs![
            "rules":
            "entries-on-disk",
            "vote-on-disk",
            "counts-itself",
            "lost-its-identity",
        ],
    },
    Subject {
        id: "snapshots",
        runs: runs![
            "rules":
            "keeps-suffix",
            "drops-log",
            "has-snapshot",
            "compacted-matches",
            "snapshot-when-behind",
        ],
    },
    Subject {
        id: "membership",
        runs: runs![
            "rules":
            "one-change-at-a-time",
            "changes-after-own-commit",
            "both-majorities",
            "rolls-back-configuration",
            "leaves-itself-out",
            "removed-leader-steps-down",
            "stands-though-removed",
            "votes-for-strangers",
        ],
    },
    Subject {
        id: "reads",
        runs: runs![
            "rules":
            "confirms-leadership",
            "reads-after-own-commit",
            "counts-round",
            "lease-allows-for-drift",
            "lease-ends-with-transfer",
        ],
    },
    Subject {
        id: "sessions",
        runs: runs![
            "rules":
            "repeats-response",
            "unknown-session",
            "snapshot-holds-sessions",
        ],
    },
];

impl Subject {
    /// The heading.
    #[must_use]
    pub fn name(&self, language: Language) -> &'static str {
        language.part(crate::rows!("subject"), self.id, 0)
    }

    /// The rules.
    pub fn rules(&self) -> impl Iterator<Item = Rule> {
        self.runs.iter().filter_map(|(id, _)| Rule::from_id(id))
    }
}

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
    let mut runs = SUBJECTS.iter().flat_map(|subject| subject.runs);
    runs.find(|(id, _)| *id == rule.id()).map(|(_, text)| *text)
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
