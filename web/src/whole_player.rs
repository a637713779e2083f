//! Keeps the player in few files.
//!
//! The splitter writes one file for each set of downloads that share code, and many small files compress badly. A
//! download that is only used with the player therefore claims all of it. `tools` does not, because a search worker
//! loads that alone. A violation is told with the story's code, so its download claims the card too.

use crate::screen::Entry;
use crate::split::split;
use crate::tools::Factory;
use crate::{page, tools};
use std::hint::black_box;

const PLAYER: Entry = |element, _| page::open(element, None);

split!(
    card,
    fn with_card() -> Entry {
        PLAYER
    }
);
split!(
    algorithm,
    fn with_algorithm() -> Entry {
        PLAYER
    }
);
split!(
    violation,
    fn with_violation() -> (Entry, Factory) {
        (PLAYER, tools::CARD)
    }
);
split!(
    import,
    fn with_import() -> Entry {
        PLAYER
    }
);
split!(
    puzzles,
    fn with_puzzles() -> Entry {
        PLAYER
    }
);

/// Keeps the claims in the program. They never run, so nothing is downloaded.
pub(crate) fn claim() {
    let claims: [&dyn Future<Output = _>; 4] =
        [&with_card(), &with_algorithm(), &with_import(), &with_puzzles()];
    let with_story: &dyn Future<Output = _> = &with_violation();
    black_box((claims, with_story));
}
