//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

#[path = "../../../sim/tests/common/mod.rs"]
mod common;

mod exhaustive;
mod history;
mod linearizable;
mod search;
mod starts;
mod tables;
