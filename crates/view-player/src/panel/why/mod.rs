//! The panel that explains the run.

pub(crate) mod records;

use crate::state::player::Player;
use playback::OpenLog;
use playback::messages::ViolationSummary;
use records::RecordExplanation;
use scenario::text;
use std::rc::Rc;

/// The last records or a violation, and which tool is shown in their place. `RunView` has the tools.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyPanel {
    /// The last records with their reasons, the newest first. Only that one is needed unless they are listed.
    pub records: Rc<Vec<RecordExplanation>>,
    /// The sentence in place of an empty list.
    pub hint: &'static str,
    /// True if the records are listed instead of the story.
    pub shows_records: bool,
    /// True if lost messages are among them; none if there are none to list.
    pub shows_losses: Option<bool>,
    /// True if the user or a link has asked for the algorithm.
    pub wants_algorithm: bool,
    /// True if the run's servers follow the algorithm's pseudocode.
    pub has_handlers: bool,
    /// The explanation of a violation, which takes the place of everything else.
    pub violation: Option<Rc<ViolationSummary>>,
}

impl WhyPanel {
    /// `has_listing` is true if the algorithm is shown in place of the records.
    pub(crate) fn of(player: &Player, has_listing: bool) -> Self {
        let has_losses = player.timeline().recent().any(sim::Record::is_loss);
        let lists_records = player.shows_records() && !has_listing;
        Self {
            records: Rc::new(if lists_records {
                RecordExplanation::all(player)
            } else {
                RecordExplanation::newest(player)
            }),
            hint: hint(player),
            shows_records: player.shows_records(),
            shows_losses: has_losses.then_some(player.layout.shows_losses),
            wants_algorithm: player.algorithm_option().is_some(),
            has_handlers: player.has_handlers(),
            violation: ViolationSummary::of(&player.playback, player.language).map(Rc::new),
        }
    }

    pub(crate) fn of_log(player: &Player<OpenLog>) -> Self {
        let language = player.language;
        Self {
            records: Rc::new(records::of_log(&player.playback, language)),
            hint: text!(language, "why-empty"),
            shows_records: player.shows_records(),
            shows_losses: None,
            wants_algorithm: false,
            has_handlers: false,
            violation: ViolationSummary::of_log(&player.playback, language).map(Rc::new),
        }
    }
}

fn hint(player: &Player) -> &'static str {
    let language = player.language;
    if player.playback.is_manual() {
        text!(language, "why-empty-manual")
    } else if player.playback.record() > 0 {
        text!(language, "why-uneventful")
    } else {
        text!(language, "why-empty")
    }
}
