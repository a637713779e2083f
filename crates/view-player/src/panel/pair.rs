//! Two runs side by side: their names, and the warning about an unfair comparison.

use super::clock;
use crate::text::words::Language;
use playback::Playback;
use playback::messages::run_names;
use scenario::{action_text, text};
use sim::{Branch, Refusal, SkippedAction, World};

/// The names of two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct RunNames {
    /// The subject of the difference: `Pre-vote`; empty for a profile.
    pub subject: &'static str,
    /// The runs without and with the difference: `off`, `on`.
    pub runs: [String; 2],
    /// True if the second one is shown.
    pub is_changed: bool,
}

impl RunNames {
    /// `Pre-vote off`.
    #[must_use]
    pub fn full(&self, side: usize) -> String {
        format!("{} {}", self.subject, self.runs[side]).trim().to_owned()
    }

    /// The name of the run that is shown.
    #[must_use]
    pub fn shown(&self) -> String {
        self.full(usize::from(self.is_changed))
    }

    /// The names of the compared runs; none without a comparison.
    pub fn of(playback: &Playback, language: Language) -> Option<Self> {
        let pair = playback.pair()?;
        let scripts = runs(playback)?.map(|(branch, _)| branch.script());
        let (subject, sides) = run_names(&pair.comparison, scripts, language);
        Some(Self { subject, runs: sides, is_changed: pair.is_changed })
    }
}

/// The runs without and with the difference.
pub fn runs(playback: &Playback) -> Option<[(&Branch, &World); 2]> {
    let pair = playback.pair()?;
    let timeline = playback.timeline();
    let (_, compared) = timeline.compared()?;
    let worlds = match pair.is_changed {
        true => [compared, timeline.world()],
        false => [timeline.world(), compared],
    };
    let [own, changed] = pair.branches(timeline)?.map(|id| timeline.branches().get(id.0));
    Some([(own?, worlds[0]), (changed?, worlds[1])])
}

/// The actions that were impossible so far, each with the side of its run.
pub fn skipped<'a>(
    runs: [(&'a Branch, &'a World); 2],
) -> impl Iterator<Item = (usize, &'a SkippedAction)> {
    runs.into_iter().enumerate().flat_map(|(side, (branch, world))| {
        let all = branch.history().skipped_actions().iter();
        all.take_while(|it| it.record <= world.record().number).map(move |it| (side, it))
    })
}

/// A sentence for each action whose number means another thing in the compared run.
pub fn renumbered(playback: &Playback, language: Language) -> impl Iterator<Item = String> {
    playback.timeline().renumbered().map(move |timed| {
        let action = action_text(&timed.action);
        let clock = clock::clock(timed.at);
        text!(language, "compare-renumbered", act = action, clock = clock)
    })
}

/// The warning that the two runs have had different actions, so that their difference has more than one cause.
pub(crate) fn warning(playback: &Playback, language: Language) -> Option<String> {
    let names = RunNames::of(playback, language)?;
    let runs = runs(playback)?;
    // A setting that one run has already, and an action that neither can take, leave the comparison fair.
    let is_unfair = |(side, it): &(usize, &SkippedAction)| {
        let is_same = |(of, other): (usize, &SkippedAction)| {
            of != *side && (other.time, &other.action) == (it.time, &it.action)
        };
        !matches!(it.refusal, Refusal::SameSetting(_)) && !skipped(runs).any(is_same)
    };
    let first = skipped(runs).find(is_unfair);
    let first = first.map(|(side, it)| skipped_action(&names.full(side), it, language) + ".");
    let parts: Vec<String> =
        first.into_iter().chain(renumbered(playback, language).take(1)).collect();
    (!parts.is_empty()).then(|| parts.join(" "))
}
/// The sentence about an action that the run of this name could not take.
pub fn skipped_action(name: &str, left_out: &SkippedAction, language: Language) -> String {
    let SkippedAction { time, action, refusal, .. } = left_out;
    let why = scenario::refusal_text(refusal, language);
    let action = action_text(action);
    text!(
        language,
        "compare-skipped",
        name = name,
        act = action,
        clock = clock::clock(*time),
        why = why
    )
}
