//! Searching for a run that breaks.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::tools::find::finder::{SearchOptions, WorkerProgress, text_so_far};
use crate::tools::find::found::{violation, with_notes};
use crate::tools::find::state::RandomSearch;
use playback::{Lesson, OpenRequest};
use raft::{Rule, RuleSet};
use scenario::Scenario;
use scenario::link::ShareLink;
use sim::Timeline;
use view_player::choice::Tool;

/// Starts a search without this rule, or without those that are off now.
pub(super) fn find_without(lab: &mut Lab, rule: Option<Rule>) -> Option<Effect> {
    let off = lab.player.timeline().world().settings().raft.off;
    let off = rule.map_or(off, |rule| RuleSet::NONE.with(rule));
    lab.drawer.tool = Some(Tool::Find);
    (off != RuleSet::NONE).then(|| start_random_search(lab, off))
}

fn start_random_search(lab: &mut Lab, off: RuleSet) -> Effect {
    let options = lab.find.options;
    let number = lab.find.search.as_ref().map_or(0, |last| last.number) + 1;
    let begin =
        (options.is_from_now && can_find_from_now(lab)).then(|| text_so_far(lab.player.timeline()));
    let search = RandomSearch::new(number, off);
    let task = search.task(options, begin);
    lab.find.search = Some(search);
    Effect::Find(Some(task))
}

/// True if a search can continue from this moment: its start can occur, the chosen property (or without one, any)
/// is not violated yet, and the run is not too long.
pub(super) fn can_find_from_now(lab: &Lab) -> bool {
    let wanted = lab.find.options.property;
    let mut violations = lab.player.timeline().world().violations().iter();
    let is_violated = violations.any(|(_, it)| wanted.is_none_or(|wanted| wanted == it.property));
    !lab.player.is_start_impossible
        && !is_violated
        && lab.player.timeline().record() < sim_search::MAX_RECORDS
}

/// Chooses what to search for. A search that runs begins again with it.
pub(super) fn set_find_options(lab: &mut Lab, options: SearchOptions) -> Option<Effect> {
    lab.find.options = options;
    let off = lab.find.search.as_ref().filter(|search| search.is_running)?.off;
    Some(start_random_search(lab, off))
}

/// The link to the found run with its notes, where it breaks. Empty if no link can hold it.
pub(super) fn link_to_found(lab: &Lab) -> String {
    let Some((found, note)) = found(lab) else { return String::new() };
    let mut timeline = Timeline::new(found.script.clone());
    timeline.seek(found.notes.get(note).map_or(found.end, |note| note.moment.at));
    let link = ShareLink::to(found.script.clone(), timeline.world());
    let lesson = Lesson::of(found, note).map(|lesson| lesson.position());
    // Notes can be too much for a link.
    let encoded = scenario::link::encode(&ShareLink { lesson, ..link.clone() });
    encoded.or_else(|_| scenario::link::encode(&link)).unwrap_or_default()
}

/// The found run with its notes, and the place of the note at which it opens: where it breaks. One
/// in which the servers never agree opens at its first note.
fn found(lab: &Lab) -> Option<(Scenario, usize)> {
    let found = lab.find.search.as_ref()?.shortest.clone()?;
    let breaks = violation(&found).is_some();
    let found = with_notes(found, lab.player.language);
    let last = found.notes.len().saturating_sub(1);
    Some((found, if breaks { last } else { 0 }))
}

pub(super) fn stop_random_search(lab: &mut Lab) -> Option<Effect> {
    let search = lab.find.search.as_mut().filter(|search| search.is_running)?;
    search.is_running = false;
    Some(Effect::Find(None))
}

/// Receives a thread's progress, so many milliseconds after the start.
pub(super) fn receive_random_progress(
    lab: &mut Lab,
    progress: &WorkerProgress,
    ms: f64,
) -> Option<Effect> {
    let is_its = |search: &&mut RandomSearch| search.is_running && search.number == progress.search;
    let search = lab.find.search.as_mut().filter(is_its)?;
    search.update(progress, ms);
    if ms < RandomSearch::MAX_DURATION_MS { None } else { stop_random_search(lab) }
}

/// Opens the found run at its note.
pub(super) fn open_found(lab: &mut Lab) -> Option<Effect> {
    let stops = stop_random_search(lab);
    let (found, note) = found(lab)?;
    lab.open_run(OpenRequest::scenario_at(found, note));
    // The explanation of the violated property stands in the place of the drawer.
    lab.drawer.tool = None;
    stops
}
