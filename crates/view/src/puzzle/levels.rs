//! The built-in levels. Links name them, so their runs never change (`tests/suite/puzzles.rs`).

use scenario::Language;

/// A built-in level.
#[derive(Debug, PartialEq, Eq)]
pub struct BuiltIn {
    /// The name in links.
    pub name: &'static str,
    /// The lesson whose article explains its rule.
    pub lesson: &'static str,
    /// The scenario, in all languages.
    pub text: &'static str,
}

macro_rules! level {
    ($name:literal, $lesson:literal) => {
        BuiltIn {
            name: $name,
            lesson: $lesson,
            text: include_str!(concat!("levels/", $name, ".raft")),
        }
    };
}

/// The levels, the easiest first.
pub static LEVELS: [BuiltIn; 8] = [
    level!("stale-read", "stale-read"),
    level!("own-copy", "way-of-a-command"),
    level!("early-ack", "power-cut"),
    level!("two-leaders", "first-on-disk"),
    level!("longer-log", "up-to-date-log"),
    level!("late-message", "conflicting-logs"),
    level!("two-changes", "changing-members"),
    level!("figure-8", "old-entry"),
];

impl BuiltIn {
    /// The level with this name, in any case.
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Self> {
        LEVELS.iter().find(|level| level.name.eq_ignore_ascii_case(name))
    }

    /// The title.
    #[must_use]
    pub fn title(&self, language: Language) -> String {
        scenario::parse(self.text).unwrap_or_default().title.read(language).to_owned()
    }
}
