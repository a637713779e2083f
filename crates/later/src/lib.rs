//! A program in two parts. The first one has every function; those that load later are short calls
//! through a table that the second part fills. Whoever calls one too early gets the second part at
//! once, so the list of what loads later is about speed alone.

mod data;
mod names;
mod program;
mod split;
mod texts;
mod watch;

pub use data::source_names;
pub use names::Later;
pub use program::{Program, Unreadable};
pub use split::{Parts, split};
pub use texts::take_out;
pub use watch::watch;
