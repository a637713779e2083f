// # Layout
//
// `node` holds a server's state and dispatches its inputs. The handlers are in `election`,
// `replication`, `membership`, `read` and `snapshot.rs`, and the paper-to-code map (`docs/map.md`)
// finds each section of the paper.
//
// A disabled rule is never skipped silently. The algorithm calls `Config::skips_rule` at the
// decision, which also reports the skip; rules without such a check are reported through
// `Out::skipped`. `node/disabled_rules.rs` has the quantities that change when a rule is
// disabled.
//
// # Invariants
//
// - No input makes a node panic. It rejects invalid input with a rule (`tests/paper/nonsense.rs`).
// - A debug build asserts `node/invariants.rs` after every step, so that the random tests find our
//   own mistakes.
// - Votes, acknowledgements and the leader's own replica count only once they are on disk
//   (`tests/paper/durability.rs`).
// - Each decision fires a rule with the values that it compared. Quotations match their source
//   (`every_quotation_has_the_words_of_its_source`).
// - 35 rules can be disabled, and each is tested both ways (`tests/paper/switches.rs`). Some
//   essential ones, such as `one-vote-per-term` and `newer-term`, cannot.

#![doc = include_str!("../README.md")]
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod config;
mod election;
mod io;
mod log;
mod membership;
mod node;
mod quorum;
mod read;
mod replication;
mod rule;
#[doc(hidden)]
pub mod simulation;
mod snapshot;
mod storage;
mod types;
mod variants;

pub use config::Config;
pub use io::message::{AppendResult, Body, Conflict, Message, SnapshotInfo};
pub use io::{Answer, Effect, Input, Out, Output, ReadMode, Request, Timer};
pub use log::chunked::Chunked;
pub use log::{Entries, Entry, Log, Payload};
pub use node::Node;
pub use node::mirror::{ExternalRole, ExternalState};
pub use node::progress::Progress;
pub use node::role::{Candidate, Follower, Leader, PreCandidate, Role, Tally, Transfer};
pub use quorum::configuration::{Change, ChangeError, Configuration, MemberChange};
pub use quorum::{JointCount, QuorumCount, VoteResult, committed_index};
pub use rule::{Fired, Guarantee, Operand, Rule, RuleSet};
pub use storage::{Persistent, Snapshot, Write, WriteId};
pub use types::hash::StableHash;
pub use types::node_set::NodeSet;
pub use types::{
    Command, Index, LocalSpan, LocalTime, LogPosition, NodeId, RequestId, Round, Term,
};
pub use variants::Variants;
