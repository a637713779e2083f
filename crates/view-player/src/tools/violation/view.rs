//! The view model of a violation's explanation.

use crate::panel::{StepView, ViolationSummary};
use crate::state::player::AnyPlayer;
use playback::SourceKind;
use playback::messages::causes;
use scenario::text;

/// A violation as a short story.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationView {
    /// The property, and what is wrong.
    pub violation: ViolationSummary,
    /// True if the page's headline has those, and the button that replays.
    pub is_in_headline: bool,
    /// The rows. The violation is the first, except among the lines of a log.
    pub rows: Vec<StepView>,
    /// The sentence above them.
    pub heading: String,
    /// True if they are the whole causal chain; none for a log, which has only its lines.
    pub shows_chain: Option<bool>,
    /// True if the servers follow the algorithm's pseudocode.
    pub has_handlers: bool,
    /// The label of the button that replays the run without its edits or disabled rules.
    pub replay: Option<&'static str>,
}

impl ViolationView {
    /// The explanation, while it is open.
    #[must_use]
    pub(crate) fn of(player: &AnyPlayer) -> Option<Self> {
        let language = player.language;
        let violation = match player.playback.kind() {
            SourceKind::Run(run) => ViolationSummary::of(run, language)?,
            SourceKind::Log(log) => ViolationSummary::of_log(log, language)?,
        };

        let mut rows = violation.steps.clone();
        let mut heading = violation.summary.clone();
        let mut shows_chain = None;
        if let Some(run) = player.playback.run() {
            if !player.shows_causal_chain {
                rows = causes(run, &violation.steps, language);
                heading = text!(language, "violation-story").to_owned();
            }
            rows.reverse();
            shows_chain = Some(player.shows_causal_chain);
        }

        Some(Self {
            is_in_headline: player.has_violation_in_headline(),
            rows,
            heading,
            shows_chain,
            has_handlers: player.has_handlers(),
            replay: player.replay_label(&violation),
            violation,
        })
    }
}
