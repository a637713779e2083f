#![doc = include_str!("../README.md")]
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod authority;
mod chunked;
mod commitment;
mod compat;
mod config;
mod configuration;
mod configurations;
mod door;
mod durable;
mod election;
mod flush;
mod following;
#[doc(hidden)]
pub mod internal;
mod landmarks;
mod log;
mod membership;
mod message;
mod mirror;
mod node;
mod paxos;
mod pending;
mod prevote;
mod quorum;
mod reading;
mod reads;
mod replication;
mod role;
mod rule;
mod sending;
#[cfg(feature = "serde")]
mod serialization;
mod servers;
mod snapshot;
mod storage;
mod transfer;
mod types;
mod waiting;
mod without;
mod words;
mod writing;

pub use chunked::Chunked;
#[allow(deprecated, reason = "programs written for earlier versions keep working")]
pub use compat::Property;
pub use config::Config;
pub use configuration::{Change, ChangeError, Configuration, MemberChange};
pub use door::{Answer, Effect, Input, Out, Output, ReadMode, Request, Timer};
pub use log::{Entries, Entry, Log, Payload};
pub use message::{Body, Conflict, Message, SnapshotInfo, Verdict};
pub use mirror::{Acting, Mirror};
pub use node::Node;
pub use quorum::{Sum, Sums, VoteResult, committed_index};
pub use role::{Candidate, Follower, Leader, PreCandidate, Progress, Role, Tally, Transfer};
pub use rule::{Fired, Guarantee, Operand, Rule, RuleSet};
pub use servers::NodeSet;
pub use storage::{Persistent, Snapshot, Write, WriteId};
pub use types::{
    Command, Index, LocalSpan, LocalTime, LogPosition, NodeId, RequestId, Round, Term,
};
pub use words::Words;
