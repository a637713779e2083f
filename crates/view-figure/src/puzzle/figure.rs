//! The measures of a puzzle in another page, in pixels. Its picture and its player (`web/styles/puzzles/embedded-puzzle.css`)
//! have the same height, from the first move to the replay.

use super::view::PuzzleView;

/// The heights of the parts that differ between the two layouts.
struct Heights {
    /// The texts above the board. The ring takes the room that short ones leave.
    texts: u32,
    /// The ring. Its labels stand beside its servers if it is lower than the wide layout's, and then need the full width.
    ring: u32,
    /// The score, the controls and the link to the lab.
    controls: u32,
}

const WIDE: Heights = Heights { texts: 124, ring: 228, controls: 46 };
const NARROW: Heights = Heights { texts: 172, ring: 160, controls: 74 };
/// The height of one server's log, and of the headings above the logs.
const LOG_ROW: u32 = 40;
const LOG_HEADINGS: u32 = 24;

/// The layout of an embedded puzzle. The wide one has the moves beside the ring, and the narrow one below the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FigureLayout {
    /// The height of the whole figure.
    pub height: u32,
    /// The height of the ring below texts of the usual length.
    pub ring_height: u32,
    /// The height of all moves.
    pub moves_height: u32,
}

impl FigureLayout {
    /// The number of a server's moves in one row.
    pub const MOVES_PER_ROW: usize = 5;
    /// The number of a level's own buttons in one row.
    pub const BUTTONS_PER_ROW: usize = 2;
    /// The height of such a row.
    pub const MOVE_ROW: u32 = 36;

    /// The layout for this level.
    #[must_use]
    pub fn of(view: &PuzzleView, is_narrow: bool) -> Self {
        let mut rows = view.buttons.len().div_ceil(Self::BUTTONS_PER_ROW);
        for (_, moves) in &view.servers {
            rows += moves.len().div_ceil(Self::MOVES_PER_ROW);
        }
        let moves_height = Self::MOVE_ROW * rows as u32;

        let Heights { texts, ring, controls } = if is_narrow { NARROW } else { WIDE };
        let ring_and_moves = if is_narrow { ring + moves_height } else { ring.max(moves_height) };
        let logs = LOG_HEADINGS + LOG_ROW * view.servers.len() as u32;
        Self { height: texts + ring_and_moves + logs + controls, ring_height: ring, moves_height }
    }
}
