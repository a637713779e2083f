//! Break it: the puzzles' levels, addresses and screen. `scenario` has the rules of a game.
//!
//! A `Session` holds a game, and shows it in a store of its own, which every move builds anew from the game's script.
//! The picture therefore cannot differ from the run that was judged, at any rate of clicks.

mod address;
mod buttons;
mod hidden;
mod history;
mod levels;
mod rescue;
mod session;
mod view;

pub use address::Address;
pub use buttons::MoveButton;
pub use history::{MoveRow, history, violation};
pub use levels::{BuiltIn, LEVELS};
pub use rescue::Rescue;
pub use session::{PuzzleMsg, Session};
pub use view::{Phase, PuzzleView};
