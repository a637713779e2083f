//! The lessons: each is a scenario, a page of the playground and a test at once.

use crate::language::Language;
use crate::model::scenario::Scenario;
use alloc::string::String;

/// A scenario with notes for a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The name in addresses.
    pub name: &'static str,
    /// The text, as [`crate::parse`] reads it.
    pub text: &'static str,
    /// The chapter of the course.
    pub chapter: Chapter,
}

/// A chapter of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chapter {
    /// Elections, roles and terms.
    Electing,
    /// The log and its majority.
    Log,
    /// The rules that keep committed entries.
    Safety,
    /// Snapshots, members, reads, sessions and disks.
    Running,
    /// Speed, limits and real systems.
    Practice,
}

impl Chapter {
    /// The title.
    #[must_use]
    pub(crate) fn title(self, language: Language) -> &'static str {
        match self {
            Self::Electing => crate::text!(language, "course-electing"),
            Self::Log => crate::text!(language, "course-log"),
            Self::Safety => crate::text!(language, "course-safety"),
            Self::Running => crate::text!(language, "course-running"),
            Self::Practice => crate::text!(language, "course-practice"),
        }
    }
}

/// Names the lessons of each chapter; the text of a lesson is the file of its name.
macro_rules! course {
    ($($chapter:ident: $($name:literal)+,)+) => {
        &[$($(Lesson {
            name: $name,
            text: include_str!(concat!(env!("OUT_DIR"), "/lessons/", $name, ".raft")),
            chapter: Chapter::$chapter,
        }),+),+]
    };
}

/// All lessons, in the order of the course.
pub const ALL: &[Lesson] = course! {
    Electing: "why-consensus" "three-roles" "clean-election" "split-votes" "newer-leader",
    Log: "way-of-a-command" "leader-crashes" "majorities" "cut-off-leader" "back-from-isolation",
    Safety: "up-to-date-log" "conflicting-logs" "old-entry" "figure-7",
    Running: "snapshots" "changing-members" "stale-read" "asked-twice" "first-on-disk",
    Practice: "made-fast" "where-raft-stops" "raft-and-paxos" "short-log-leads" "figure-8-in-paxos"
        "entries-change-term" "real-systems"
        "two-data-centres" "forced-recovery" "lossy-link" "power-cut" "vote-during-lease",
};

/// The lessons that start a part of their chapter with its own heading.
const HEADINGS: [(&str, crate::Line); 1] = [("two-data-centres", crate::key!("course-incidents"))];

/// The heading under which the course lists a lesson.
#[must_use]
pub fn heading_of(lesson: &Lesson, language: Language) -> &'static str {
    let so_far = ALL.iter().rev().skip_while(|it| it.name != lesson.name);
    let mut of_chapter = so_far.take_while(|it| it.chapter == lesson.chapter);
    let start = of_chapter.find_map(|it| HEADINGS.iter().find(|(name, _)| *name == it.name));
    start.map_or_else(|| lesson.chapter.title(language), |(_, title)| language.text(*title))
}

/// The lesson of this name, in any letter case.
#[must_use]
pub fn find(name: &str) -> Option<&'static Lesson> {
    ALL.iter().find(|lesson| lesson.name.eq_ignore_ascii_case(name))
}

impl Lesson {
    /// The title.
    #[must_use]
    pub fn title(&self, language: Language) -> String {
        self.scenario().title.read(language).into()
    }

    /// The lesson as it was read. A test parses each.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        #[cfg(feature = "fetched-texts")]
        let text = &super::fetched::lesson(self.name);
        #[cfg(not(feature = "fetched-texts"))]
        let text = self.text;
        crate::parse(text).unwrap_or_default()
    }
}
