//! Scenarios as text, as links and as lessons.
//!
//! This checks that a write survives the crash of its leader:
//!
//! ```
//! let text = "raft-scenario 1
//! servers 3
//! at 0us timeout S1
//! at 500ms put x 1
//! at 1s crash S1
//! expect finally S2 has x = 1";
//!
//! let scenario = scenario::parse(text).expect("a valid scenario");
//! assert!(scenario::check(&scenario).is_empty());
//! ```
//!
//! `docs/scenario-format.md` lists all settings, actions and expectations.
//!
//! [`parse`] and [`print`] are inverses, and so are [`link::encode`] and [`link::decode`].
//! [`check`] runs a scenario and returns its failed expectations, and [`trace`] explains each event.
//! [`open`] accepts any source of a run: a scenario, a link or the address of a lesson.
//!
//! # Layout
//!
//! Its folders, from the top layer down: `paste` (tables of logs), `judge`, `library` (lessons and
//! example runs), `format` (the text format), `model`, `explain`, `link`, `syntax`, `language`.
//!
//! # Invariants
//!
//! - Actions, settings and rules are defined in tables, from which the text format, links, the page
//!   and the docs are generated (`tests/suite/docs.rs`).
//! - Links of every format version replay to the same digest (`tests/links.txt`).
//! - Every language has every string; a missing one fails the build or `tests/suite/sentences.rs`.
//! - Each rule that can be disabled has a scenario that fails without it and passes with it
//!   (`tests/suite/corpus.rs`).
//! - Any text or link gives a scenario, or an error with its location. [`limits`] bounds the input
//!   before anything is done with it.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod explain;
mod format;
mod judge;
mod language;
mod library;
pub mod link;
mod model;
mod open;
mod paste;
mod play;
mod syntax;
mod view_option;

pub use explain::cause::{Departures, explain_violation_in, modifications};
pub use explain::departure::{Departure, departures, setting};
pub use explain::difference::explain_difference;
pub use explain::edit::{edit_label, explain_edit};
pub use explain::recovery::explain_cost;
pub use explain::refusals::{bounds, explain_link_error, refusal_text};
pub use explain::rejection::rejection_in;
pub use explain::rules::{RuleExplanation, decision, decision_in, explain, explain_in};
pub use explain::sentences::{
    button_label, by_weight, explain_named, explain_violation, headline, headline_of_program,
    links_text, mark,
};
pub use explain::sites::{describe_site_action, site_mark};
pub use explain::{counts, described};
pub use format::comments::with_comments;
pub use format::complete::{Completion, complete};
pub use format::default_end::default_end;
pub use format::outline::Outline;
pub use format::parameters::{FreshCluster, ParameterError, fresh_cluster, moment, parameters};
pub use format::parse::{ParseErrors, outline, parse, parse_all, parse_built_in, requirements};
pub use format::print::{print, written_among};
pub use format::tidy::tidy;
pub use format::unreal_profile::UnrealProfile;
pub use judge::attempt::{Attempt, Obstacle};
pub use judge::blind_spots::{blind_spot, has_expectation_for};
pub use judge::check::{Failure, Played, Verdict, check, holds, play, verdicts};
pub use judge::progress::{Progress, progress};
pub use judge::puzzle::game::{BadMove, Game, Turn};
pub use judge::puzzle::level::Level;
pub use judge::puzzle::proof::{CHECKED_MOVES, SolvedLevel};
pub use judge::solutions::{Solutions, TaskError};
pub use judge::text_warnings::{
    LineWarning, all_warnings, graded_warnings, line_warnings, static_warnings,
};
pub use judge::trace::{response_text, trace, trace_and_world};
pub use judge::warnings::{Warning, stays_silent, warnings};
pub use language::glossary::GlossaryTerm;
pub use language::text::Text;
pub use language::{
    Language, Line, Rows, exercise_text, fill, line, missing_text, row_text, rows_of_kind,
    typography,
};
#[cfg(feature = "fetched-texts")]
pub use language::{install_language, is_installed};
pub use library::corpus;
#[cfg(feature = "fetched-texts")]
pub use library::fetched::{has_lessons, install_lessons};
pub use library::lessons;
pub use library::puzzles::{BuiltIn, LEVELS};
pub use library::template::template;
pub use model::button::{Button, WrongChoice};
pub use model::comparison::{Change, Comparison};
pub use model::condition::{Condition, server_name};
pub use model::cost::{Cost, Metric, cost_of_one};
pub use model::detail::{EntryFact, ServerFact};
pub use model::expect::{Claim, Expectation, Fact, RequestResult, SourceLine};
pub use model::highlight::{Highlight, StageDetail};
pub use model::lesson::{Answer, Choice, Goal, GoalLine, LessonParts, Question};
pub use model::moment::Moment;
pub use model::pin::{Pin, Variable};
pub use model::puzzle::{MAX_MOVES, Move, MoveKind, PuzzleLines};
pub use model::require::{HANDLERS, Requirement};
pub use model::scenario::{Note, Scenario};
pub use open::{
    OpenError, OpenedRun, RunSource, ends_address, is_task, open, open_built_in, puzzle_in,
};
pub use paste::{Doubt, Pasted, TableError, TableReading, read as read_table};
pub use syntax::encoding::check_decoded;
pub use syntax::error::{Correction, ParseError, Severity};
pub use syntax::group::actions;
pub use syntax::limits;
pub use syntax::percent::{decoded, unescaped};
pub use syntax::profile::{KnownSetting, Profile, etcd_differences};
pub use syntax::setting::{print_value, read as parse_value};
pub use syntax::value::duration;
pub use syntax::verb::{action_text, parse_action};
pub use syntax::words::distance;
pub use view_option::ViewOption;
