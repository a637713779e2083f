//! The cluster's state, and how it changes: the event queue, the effects that a server asks for,
//! messages that go out, and clients' requests.

mod autopilot;
mod back_off;
pub(crate) mod capture;
mod caveats;
mod checking;
pub(crate) mod consequences;
pub(crate) mod console;
mod delays;
mod delivery;
mod disks;
pub(crate) mod edit;
pub(crate) mod editing;
pub(crate) mod effects;
pub(crate) mod faults;
pub(crate) mod freeze;
mod health_check;
pub(crate) mod initial;
mod invariants;
pub(crate) mod manual;
pub(crate) mod output;
pub(crate) mod queue;
pub(crate) mod recovery;
pub(crate) mod refusal;
pub(crate) mod requests;
pub(crate) mod results;
pub(crate) mod send;
pub(crate) mod state;
mod state_machine;
mod survivor;
mod timers;
pub(crate) mod watches;
