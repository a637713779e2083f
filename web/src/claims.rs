//! Keeps the program in few files, which saves each screen tens of kilobytes (`docs/performance.md`).
//!
//! The splitter writes one file for each set of downloads that share code, and many small files compress badly. A
//! download therefore claims all code of those that it comes with. `tools` does not, because a search worker loads that
//! alone. The player's tools claim a figure, which is the smaller of its two owners.

use crate::screen::Entry;
use crate::split::split;
use crate::tools::{CARD, Factory};
use crate::{figure, page};
use std::hint::black_box;

const FIGURE: Entry = figure::open;
const LAB: Entry = |element, _| page::open(element, None);

/// The code that a download claims.
type Claim = (Option<Entry>, Option<Entry>, Option<Factory>);

split!(
    card,
    fn of_card() -> Claim {
        (Some(FIGURE), None, None)
    }
);

split!(
    algorithm,
    fn of_algorithm() -> Claim {
        (Some(FIGURE), None, None)
    }
);

split!(
    puzzles,
    fn of_puzzles() -> Claim {
        (Some(FIGURE), None, None)
    }
);

split!(
    violation,
    fn of_violation() -> Claim {
        (Some(FIGURE), None, Some(CARD))
    }
);

split!(
    dialogs,
    fn of_dialogs() -> Claim {
        (Some(FIGURE), Some(LAB), Some(CARD))
    }
);

split!(
    import,
    fn of_import() -> Claim {
        (None, Some(LAB), None)
    }
);

/// Keeps the claims in the program. They never run, so nothing is downloaded.
pub(crate) fn keep() {
    let claims: [&dyn Future<Output = _>; 6] =
        [&of_card(), &of_algorithm(), &of_puzzles(), &of_violation(), &of_dialogs(), &of_import()];
    black_box(claims);
}
