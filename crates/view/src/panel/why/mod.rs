//! The panel that explains the run.

pub(crate) mod records;

use crate::state::store::Store;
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
    pub(crate) fn of(store: &Store, has_listing: bool) -> Self {
        let is_log = store.playback.log().is_some();
        let has_losses = !is_log && store.timeline().recent().any(sim::Record::is_loss);
        let mut violation = None;
        if is_log || store.playback.causal_chain().is_some() {
            violation = ViolationSummary::of(&store.playback, store.language).map(Rc::new);
        }

        let lists_records = store.shows_records() && !has_listing;
        Self {
            records: Rc::new(if lists_records {
                RecordExplanation::all(store)
            } else {
                RecordExplanation::newest(store)
            }),
            hint: hint(store),
            shows_records: store.shows_records(),
            shows_losses: has_losses.then_some(store.layout.shows_losses),
            wants_algorithm: store.algorithm_option().is_some(),
            has_handlers: store.has_handlers(),
            violation,
        }
    }
}

fn hint(store: &Store) -> &'static str {
    let language = store.language;
    if store.playback.is_manual() {
        text!(language, "why-empty-manual")
    } else if store.playback.log().is_none() && store.playback.record() > 0 {
        text!(language, "why-uneventful")
    } else {
        text!(language, "why-empty")
    }
}
