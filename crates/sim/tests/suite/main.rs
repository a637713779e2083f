//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

#[path = "../common/mod.rs"]
mod common;

mod account;
mod actions;
mod commands;
mod comparison;
mod draws;
mod faults;
mod flow;
mod lanes;
mod leaderless;
mod liveness;
mod members;
mod oracle;
mod paxos;
mod program;
mod reads;
mod recovery;
mod retries;
mod second_judge;
mod sessions;
mod snapshots;
mod spent;
mod storms;
mod story;
mod switches;
mod timeline;
mod transfers;
mod transitions;
mod watches;
