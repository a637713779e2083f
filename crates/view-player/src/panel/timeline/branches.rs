//! The names of branches.

use crate::panel::clock::clock;
use crate::state::player::Player;
use scenario::text;
use sim::{Branch, BranchId};

/// One branch.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchView {
    /// The identifier.
    pub id: BranchId,
    /// `Branch 2, from 1.2s: crash S1`, or its name.
    pub label: String,
    /// The name that the user gave it; empty without one.
    pub name: String,
    /// The depth in the tree.
    pub depth: usize,
    /// True if it is the current branch.
    pub is_current: bool,
}

impl BranchView {
    /// All branches of the run.
    pub fn all(player: &Player) -> Vec<Self> {
        let language = player.language;
        let all = player.timeline().branches();
        let depth = |branch: &Branch| {
            core::iter::successors(branch.parent(), |(parent, ..)| all.get(parent.0)?.parent())
                .count()
        };
        let view = |(position, branch): (usize, &Branch)| Self {
            id: BranchId(position),
            label: match (
                player.playback.name_of(BranchId(position)),
                branch.parent(),
                branch.first_action(),
            ) {
                (Some(name), ..) => name.clone(),
                (None, Some((_, at, _)), Some(action)) => {
                    let number = position + 1;
                    let clock = clock(at);
                    let action = scenario::mark(action, language);
                    text!(language, "branch", number = number, clock = clock, act = action)
                }
                (None, Some((_, at, _)), None) => {
                    text!(
                        language,
                        "branch-without-action",
                        number = position + 1,
                        clock = clock(at)
                    )
                }
                (None, None, _) => text!(language, "main-branch").to_owned(),
            },
            name: player.playback.name_of(BranchId(position)).cloned().unwrap_or_default(),
            depth: depth(branch),
            is_current: player.timeline().current() == BranchId(position),
        };
        all.iter().enumerate().map(view).collect()
    }
}
