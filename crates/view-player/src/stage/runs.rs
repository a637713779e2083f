//! The switch between the two runs of a lesson.

use super::step::Step;
use crate::panel::clock::duration_text;
use crate::panel::{RunNames, pair};
use crate::text::words::Language;
use playback::{Lesson, Playback};
use raft::Term;
use scenario::{rows, text};
use sim::{LeaderChange, Time, leaderless};

/// One side of the switch.
#[derive(Clone, Debug, PartialEq)]
pub struct RunTab {
    /// `Pre-vote off`.
    pub name: String,
    /// The first violated property, otherwise the time without a leader; or the step from which the run is shown.
    pub summary: String,
    /// True if the summary names a violation.
    pub is_violated: bool,
    /// True if the stage shows this run.
    pub is_shown: bool,
    /// True if the lesson keeps this run for a later step.
    pub is_later: bool,
    /// The times with a leader: its term, and their start and end in percent of the time so far.
    pub leaders: Vec<(Term, [f32; 2])>,
}

/// The first and the second run, if there are two.
pub(super) fn tabs(
    playback: &Playback,
    lesson: &Lesson,
    step: Step,
    language: Language,
) -> Option<[RunTab; 2]> {
    let names = RunNames::of(playback, language)?;
    let runs = pair::runs(playback)?;
    let first_shown_at = lesson.first_note_of_second_run().unwrap_or(0);

    let tab = |side: usize| {
        let (branch, world) = runs[side];
        let is_second = side == 1;
        let is_shown = is_second == names.is_changed;
        let is_later = is_second && !is_shown && lesson.note_index < first_shown_at;
        let mut leaders = leaders(branch.history().working_leader_changes(), playback.now());
        let violation = step.first_violation(branch, world);
        let summary = if is_later {
            leaders.clear();
            text!(language, "stage-later", step = first_shown_at + 1)
        } else if let Some(violation) = violation {
            language.part(rows!("property"), violation.property.id(), 0).to_owned()
        } else {
            text!(
                language,
                "stage-leaderless",
                time = duration_text(leaderless(branch, Time::ZERO, playback.now()))
            )
        };
        let is_violated = violation.is_some() && !is_later;
        RunTab { name: names.full(side), summary, is_violated, is_shown, is_later, leaders }
    };
    Some([tab(0), tab(1)])
}

/// The times with a working leader up to `now`.
fn leaders(leads: &[(u64, LeaderChange)], now: Time) -> Vec<(Term, [f32; 2])> {
    let percent = |time: Time| 100.0 * time.0 as f32 / now.0.max(1) as f32;
    let past = &leads[..leads.partition_point(|(_, change)| change.time <= now)];

    let mut bars = Vec::new();
    for (position, (_, change)) in past.iter().enumerate() {
        let Some((_, term)) = change.leader else { continue };
        let end = past.get(position + 1).map_or(now, |(_, next)| next.time);
        bars.push((term, [percent(change.time), percent(end)]));
    }
    bars
}
