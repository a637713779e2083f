#![doc = include_str!("../README.md")]
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod compat;
mod config;
mod election;
#[doc(hidden)]
pub mod internal;
mod io;
mod log;
mod membership;
mod node;
mod quorum;
mod read;
mod replication;
mod rule;
mod snapshot;
mod storage;
mod types;

#[allow(deprecated, reason = "programs written for earlier versions keep working")]
pub use compat::Property;
pub use config::Config;
pub use io::message::{Body, Conflict, Message, SnapshotInfo, Verdict};
pub use io::{Answer, Effect, Input, Out, Output, ReadMode, Request, Timer};
pub use log::chunked::Chunked;
pub use log::{Entries, Entry, Log, Payload};
pub use node::Node;
pub use node::mirror::{Acting, Mirror};
pub use node::progress::Progress;
pub use node::role::{Candidate, Follower, Leader, PreCandidate, Role, Tally, Transfer};
pub use quorum::configuration::{Change, ChangeError, Configuration, MemberChange};
pub use quorum::{Sum, Sums, VoteResult, committed_index};
pub use rule::{Fired, Guarantee, Operand, Rule, RuleSet};
pub use storage::{Persistent, Snapshot, Write, WriteId};
pub use types::hash::StableHash;
pub use types::node_set::NodeSet;
pub use types::{
    Command, Index, LocalSpan, LocalTime, LogPosition, NodeId, RequestId, Round, Term,
};

// The names in earlier releases. Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use self::StableHash as Words;
