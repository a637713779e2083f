//! Somebody's own Raft server, written in JavaScript, in the simulated cluster.
//!
//! [`OwnServer::load`] reads the file, and [`OwnServer::on`] makes it the program of some servers. After
//! each event the server's state is shown in its [`raft::Node`], so all checks, panels and expectations work
//! for it; and our own algorithm is asked what it would have done.
//!
//! Invariant: no file makes it panic, and nothing fails in silence: a mistake is part of the record.

#[cfg(target_arch = "wasm32")]
mod browser;
mod compare;
mod engine;
mod event;
mod interpreter;
mod memory;
#[cfg(not(target_arch = "wasm32"))]
mod native;
mod program;
mod refused;
pub mod tokens;
mod trail;
mod wire;

pub use engine::SERVER;
pub use program::OwnServer;
pub use refused::Refused;
pub use trail::Trail;

/// The beginning of a server, and the scenarios that test it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exercise {
    /// The name.
    pub name: &'static str,
    /// The text to start from. What it lacks is given.
    pub code: &'static str,
    /// The scenarios by which it is tested, the easiest first; none for the whole server.
    pub tests: &'static [&'static str],
}

/// The whole server, then the exercises in their order.
pub const EXERCISES: [Exercise; 4] = [
    Exercise { name: "whole", code: SERVER, tests: &[] },
    Exercise {
        name: "vote",
        code: include_str!("../exercises/vote.js"),
        tests: &[
            include_str!("../exercises/vote.raft"),
            include_str!("../exercises/vote-2.raft"),
            include_str!("../exercises/vote-3.raft"),
        ],
    },
    Exercise {
        name: "log",
        code: include_str!("../exercises/log.js"),
        tests: &[include_str!("../exercises/log.raft")],
    },
    Exercise {
        name: "commit",
        code: include_str!("../exercises/commit.js"),
        tests: &[include_str!("../exercises/commit.raft")],
    },
];
