//! The simulator's side: a user server as a [`sim::Program`].

mod compare;
pub(crate) mod difference;
mod disk;
mod event;
mod memory;
mod omissions;
pub(crate) mod program;
mod received;
mod replication;
pub(crate) mod session;
mod wire;
