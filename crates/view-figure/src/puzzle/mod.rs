//! Break it: the puzzles' addresses, hints and screen. `scenario` has the levels and the rules of a game.
//!
//! A `Session` holds a game, and shows it in a player of its own, which every move builds anew from the game's script.
//! The picture therefore cannot differ from the run that was judged, at any rate of clicks.

mod address;
mod buttons;
mod decisive_step;
mod figure;
mod hidden;
mod hints;
mod history;
mod session;
mod view;

pub use address::Address;
pub use address::puzzle_fragment;
pub use buttons::MoveButton;
pub use decisive_step::DecisiveStep;
pub use figure::FigureLayout;
pub use hints::Hint;
pub use history::{MoveRow, history, violation};
pub(crate) use scenario::BuiltIn;
pub use scenario::LEVELS;
pub use session::{PuzzleMsg, Session};
pub use view::{Phase, PuzzleView};
