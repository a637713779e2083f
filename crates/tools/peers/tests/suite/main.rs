//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

#[path = "../common/mod.rs"]
mod common;

mod differential;
mod exhaustive;
mod histories;
mod logs;
