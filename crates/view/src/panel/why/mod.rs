//! The panel that explains the run.

pub(crate) mod records;

use crate::state::store::Store;
use crate::tools::algorithm::view::AlgorithmView;
use crate::tools::story::view::StoryView;
use crate::tools::views::Views;
use crate::tools::violation::view::ViolationView;
use playback::messages::ViolationSummary;
use records::Why;
use scenario::text;
use std::rc::Rc;

/// The story, the last records, the algorithm, or a violation.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyPanel {
    /// The story, if it is shown and its code has arrived.
    pub story: Option<Rc<StoryView>>,
    /// The last records with their reasons, the newest first. Only that one is needed unless they are listed.
    pub records: Rc<Vec<Why>>,
    /// The sentence in place of an empty list.
    pub hint: &'static str,
    /// True if the records are listed instead of the story.
    pub shows_records: bool,
    /// True if lost messages are among them; none if there are none to list.
    pub shows_losses: Option<bool>,
    /// The algorithm, if it is shown and its code has arrived.
    pub algorithm: Option<Rc<AlgorithmView>>,
    /// True if the user or a link has asked for it.
    pub wants_algorithm: bool,
    /// True if the run's servers follow the algorithm's pseudocode.
    pub has_handlers: bool,
    /// The explanation of a violation, which takes the place of all those.
    pub violation: Option<Rc<ViolationSummary>>,
    /// Its rows, once their code has arrived.
    pub causes: Option<Rc<ViolationView>>,
}

impl WhyPanel {
    pub(crate) fn of(store: &Store, tools: &mut Views) -> Self {
        let is_log = store.playback.log().is_some();
        let has_losses = !is_log && store.timeline().recent().any(sim::Record::is_loss);
        let mut violation = None;
        if is_log || store.playback.causal_chain().is_some() {
            violation = ViolationSummary::of(&store.playback, store.language).map(Rc::new);
        }

        let has_listing = tools.algorithm.as_ref().is_some_and(|it| !it.listings.is_empty());
        let lists_records = store.shows_records() && !has_listing;
        Self {
            story: tools.story.take(),
            records: Rc::new(if lists_records { Why::all(store) } else { Why::newest(store) }),
            hint: hint(store),
            shows_records: store.shows_records(),
            shows_losses: has_losses.then_some(store.layout.shows_losses),
            algorithm: tools.algorithm.take(),
            wants_algorithm: store.algorithm_word().is_some(),
            has_handlers: store.has_handlers(),
            violation,
            causes: tools.violation.take(),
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
