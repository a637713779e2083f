//! Turns lessons and their Markdown articles into static pages.
//!
//! # Layout
//!
//! `lesson.rs` plays a lesson, and keeps what the lesson view shows at each step. `article` parses a Markdown file
//! into blocks, or derives them from a lesson's notes. `render` checks and draws the blocks.
//! `course` does that for the built-in lessons and the manual, and `publish` for a teacher's own.
//! The style and the script are in `web/course`, and the texts in each language's `course.txt`.
//!
//! `docs/README.md` decides which files are in the manual, and is its side navigation. `course` writes the sections
//! of all pages as one JSON file per language, which MiniSearch indexes in the browser when the search first opens
//! (`web/course/search.js`). Readers ask in other words than the lessons use, so the build also trains a classifier on
//! `web/course/questions.tsv` (`web/build/train.mjs`), whose score joins that of the index. To make the search find a
//! page for a question, add a line there. `website.test.mjs` counts how many unlearned questions find their page.
//!
//! # Invariants
//!
//! - A step's picture is that of the address behind its link (`web/tests/course.test.mjs`).
//! - A wrong step, a dead link or a failed expectation is an error with its line (`publish/tests.rs`).
//! - A translation has the figures, links and sections of today's English text (`course/translations.rs`).
//! - The same sources give the same bytes, on every machine (`cargo xtask test reproducible`).

#![allow(
    clippy::float_arithmetic,
    reason = "places in a picture are floats; nothing of a run depends on them"
)]

mod article;
mod course;
mod files;
mod lesson;
mod publish;
mod render;
mod texts;

/// The result of an operation that can fail. The error is a sentence for the user.
type Outcome<T = ()> = Result<T, String>;
pub use course::{build, rebuild};
pub use publish::{Publication, publish};
