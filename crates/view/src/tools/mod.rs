//! The tools: everything that the first frame of a link, a lesson or an embed does not need.
//!
//! Each has a folder with its state, its update and its view model. The player may use a tool's `state.rs` and its
//! types; it reaches the rest only through the tool's `Handler` and its function `add_view`.
//!
//! The constructors of `Store` install all tools. The page starts with none: a message for an absent tool
//! waits, `Store::missing_tools` names the download, and `Store::install` returns the waiting messages.
//!
//! After `Store::defer_work`, a view model leaves out the forecast and the log editor's answers until
//! `Store::resume_work` has computed them.
//!
//! Invariant: deferred work ends in the same page (`view/tests/suite/deferred.rs`).
//! Invariant: a tool that arrives late gives the same page, and one that never arrives loses no work
//! (`view/tests/suite/toolbox.rs`).

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "a tool gets only its own messages; `update/dispatch.rs` matches them all"
)]

pub(crate) mod algorithm;
pub(crate) mod card;
pub(crate) mod compare;
pub(crate) mod course;
pub(crate) mod find;
pub(crate) mod forecast;
pub(crate) mod import;
pub(crate) mod list;
pub(crate) mod scenario;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod status;
pub(crate) mod story;
pub(crate) mod table;
pub(crate) mod views;
pub(crate) mod violation;
