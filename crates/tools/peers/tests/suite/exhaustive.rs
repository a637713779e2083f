//! Our exhaustive search and `stateright` count the same states.

use crate::common;
use sim_search::{Bound, Bounds, Pass, Status};

#[test]
fn unreduced_state_counts_equal_those_of_stateright() {
    let one_term = Bounds::default().with(Bound::Terms, 1);
    for (servers, bounds) in [
        (3, one_term),
        (3, one_term.with(Bound::Crashes, 1)),
        (2, one_term.with(Bound::Terms, 3)),
        (
            2,
            one_term.with(Bound::Commands, 1).with(Bound::Heartbeats, 1).with(Bound::Duplicates, 1),
        ),
        (2, one_term.with(Bound::Stalls, 2).with(Bound::Crashes, 1)),
    ] {
        let mut pass = Pass::new(common::model(servers, bounds));
        assert_eq!(pass.advance(usize::MAX), Status::Exhausted);
        assert!(100 < pass.states());
        assert_eq!(
            pass.states(),
            common::their_states(common::model(servers, bounds)),
            "{bounds:?}"
        );
    }
}
