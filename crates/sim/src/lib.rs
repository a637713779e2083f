//! A deterministic world around a Raft cluster: servers, disks, clocks, a network and clients.
//!
//! This crashes the leader, waits for the next one, and rewinds:
//!
//! ```
//! use sim::{Script, ServerAction, Time, Timeline};
//!
//! let mut timeline = Timeline::new(Script::default());
//! timeline.seek(Time::ms(1_000));
//! let first = timeline.world().leader().expect("a leader");
//!
//! timeline.act(ServerAction::Crash(first)).expect("a running server");
//! timeline.seek(Time::ms(3_000));
//! assert_ne!(timeline.world().leader().expect("a new leader"), first);
//!
//! timeline.seek(Time::ms(900));
//! assert_eq!(timeline.world().leader(), Some(first));
//! ```
//!
//! [`World::step`] is the entry point: it performs an [`Action`], and returns a [`Record`] of the consequences.
//! A [`Script`] holds the seed, the settings and the user's actions; a [`Timeline`] plays it, and seeks in it.
//! [`Script::settings`] has the number of servers, [`ClientAction::Put`] sends a write, and [`World::violations`] lists the
//! violations so far.
//!
//! # Layout
//!
//! Its folders, from the top layer down:
//!
//! - `table` decides whether initial logs can occur.
//! - `play` has the world and its step, runs scripts, and seeks in them.
//! - `records` derives the history and the story of a run.
//! - `action` defines the user's actions.
//! - `cluster` has the state of a world, and performs the effects of its servers.
//! - `check` checks the safety properties.
//! - `server` and `client` are the simulated processes.
//! - `network` has the links, and `machine` the replicated state machine.
//! - `settings` has the settings, the sites and the initial logs.
//!
//! # Invariants
//!
//! - A script gives the same records in every build (`crates/tools/parity/tests/digests.rs`, and
//!   `web/tests/release/parity.test.mjs` for wasm).
//! - Adding an action does not change unrelated random values (`an_added_action_draws_nothing_anew`).
//! - The check of each safety property agrees with an oracle that reads
//!   only the servers' states (`tests/suite/second_judge.rs`).
//! - With all rules enabled, random faults never violate a checked property
//!   (`tests/suite/storms.rs`).
//! - In manual mode (`cluster/manual.rs`) queued events wait for the user, and each action
//!   advances the clock by one step, so notes and links address steps by time
//!   (`crates/view/tests/suite/manual.rs`).
//! - A forced recovery (`cluster/recovery.rs`) loses exactly the writes that
//!   `play/recovery_cost.rs` predicts (`tests/suite/recovery.rs`), and the same as real etcd
//!   (`crates/raft-lab/tests/suite/real.rs`).
//! - A link that omits a setting always gets the same value, even if the engine's default changes
//!   (`crates/scenario/tests/links.txt`).
//! - A debug build asserts `cluster/invariants.rs` after every step, so that the random tests find
//!   our own mistakes.
//! - A violation is a value in the record, never a panic.
//! - Nothing here has a colour, a coordinate or a text for the page.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod action;
mod bytes;
mod check;
mod client;
mod cluster;
mod draw;
mod machine;
mod network;
pub mod parity;
mod play;
mod program;
mod records;
mod server;
mod settings;
mod sort;
pub mod table;
mod time;

pub use action::event::Event;
pub use action::input::WorldInput;
pub use action::setting::set;
pub use action::site::{ServerVerb, SiteAction, SiteFold, SiteLinks, crossing_links};
pub use action::{
    Action, CallerAction, ClientAction, ClockAction, DiskAction, LikelyServer, LinkAction,
    MemberAction, MessageAction, MessageSelector, OperandKind, OperandValue, Prior,
    RandomFaultsAction, ServerAction, SettingAction, StateAfter, Verb,
};
pub use check::properties::SentVote;
pub use check::properties::monitor::Monitor;
pub use check::violation::{Property, Violation};
pub use client::request::{
    ClientId, ClientOperation, ClientRequest, Outcome, ReadMethod, RequestStatus, Target,
};
pub use cluster::consequences::{Caveat, Consequences, Rerouted, Unsynced};
pub use cluster::console::Stamped;
pub use cluster::edit::{Edit, EditTarget, Field, PastEdit};
pub use cluster::faults::{FaultKinds, RandomFaults};
pub use cluster::manual::MANUAL_STEP;
pub use cluster::recovery::{PastRecovery, Recovery, RecoveryStyle};
pub use cluster::refusal::{EditRefusal, Refusal};
pub use draw::{Purpose, Randomness};
pub use machine::command::{Command, Keys};
pub use machine::journal::Journal;
pub use machine::key_values::KeyValues;
pub use machine::response::Response;
pub use machine::session::{Serial, Session, Sessions};
pub use machine::state::{Applied, EntryContent, StateMachine};
pub use machine::watch::{WatchEvent, WatchState};
pub use network::fault::LinkFault;
pub use network::flight::{Flight, MessageKind};
pub use network::message::{Delivery, InFlight, MessageId};
pub use play::blame::SkippedRule;
pub use play::branch::{Branch, BranchId, BranchScript};
pub use play::causal_step::Step;
pub use play::cause::CausalChain;
pub use play::cost::RequestCost;
pub use play::departures::{HARMFUL_VARIANTS, PastDeparture, PastDepartures};
pub use play::divergence::{Difference, DivergenceSearch};
pub use play::faults::NetworkFault;
pub use play::recovery_cost::{AffectedWrite, CostError, RecoveryCost};
pub use play::role::{FOLLOWER, LEADER, roles};
pub use play::run::{Run, Script, TimedAction};
pub use play::schedule::Schedule;
pub use play::site_folds::site_folds;
pub use play::stats::{Baseline, Disruptions, LeaderlessPeriod, RunStats, leaderless};
pub use play::timeline::{ActionError, Timeline};
pub use play::working_leader::WorkingLeader;
pub use play::world::{RuleCount, World};
pub use program::{
    Annotation, Deviation, Program, ProgramError, ProgramOut, ProgramState, UserServers,
};
pub use records::digest::Digest;
pub use records::history::{History, LeaderChange, SkippedAction};
pub use records::mark::{Mark, MarkKind, Marker, is_routine};
pub use records::record::Record;
pub use records::transition::{Transition, TransitionCount, Transitions, Trigger, diagram_role};
pub use server::clock::Clock;
pub use server::disk::{Disk, DiskState};
pub use server::fault::ServerFault;
pub use server::role_kind::{Edge, RoleChange, RoleKind};
pub use server::state::{Frozen, Running, Server, Status, Summary};
pub use server::stats::ServerStats;
pub use settings::initial::{InitialLogs, InitialRow};
pub use settings::link::{ALL_LOST_PPM, Link, LinkSelector};
pub use settings::setting::{Bounds, Mutability, OutOfBounds, Section, Setting, SettingValue};
pub use settings::sites::{Site, Sites};
pub use settings::values::{ClientSettings, Settings};
pub use sort::sort_by_key;
pub use time::{Duration, DurationRange, Time};

/// The exchanges in the lanes of the log table.
pub mod lanes {
    pub use crate::play::lanes::Lanes;
    pub use crate::play::lanes::commit::Copies;
    pub use crate::play::lanes::mark::{Arriving, LaneMark};
    pub use crate::records::exchange::{Ballot, CheckResult, ConsistencyCheck, Denial};
}

/// Majorities and reachability.
pub mod quorum {
    pub use crate::play::quorum::{
        VoterCount, VoterGroup, can_send, is_running, reached_by, servers_where, votes_needed,
    };
}

/// The steps of servers within a record.
pub mod replay {
    pub use crate::cluster::capture::{ServerStep, StepResult, effects_of_step};
    pub use crate::play::replay::{add_branch, run_before, step_run, step_world};
}

/// The story of a run.
pub mod story {
    pub use crate::play::observer::entries::holders;
    pub use crate::play::observer::pending_story::PendingStory;
    pub use crate::records::story::attempts::Attempts;
    pub use crate::records::story::defeat::{Denials, ElectionLoss};
    pub use crate::records::story::event::{
        Content, Entry, Event, EventKind, Loss, Overwrite, Performed, Request, Sender, Step, Topic,
        Votes,
    };
    pub use crate::records::story::index::MAX_EVENTS;
    pub use crate::records::story::rows::{Row, Story};
    pub use crate::records::story::split::SplitVote;
    pub use crate::records::story::write::{WriteHistory, WriteState};
}

/// The version of the engine: it grows when the same script gives another digest than before.
pub const ENGINE_VERSION: u32 = 3;
