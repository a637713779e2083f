//! Searching for a run that breaks.

use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::tools::find::finder::{SearchOptions, WorkerProgress, text_so_far};
use crate::tools::find::found::{violation, with_notes};
use crate::tools::find::state::{FindMsg, FindState, RandomSearch};
use playback::{Lesson, OpenRequest};
use raft::{Rule, RuleSet};
use scenario::Scenario;
use scenario::link::ShareLink;
use sim::Timeline;
use view_player::Player;
use view_player::choice::Tool;

pub(crate) fn handle(
    state: &mut FindState,
    player: &Player,
    address: &str,
    requests: &mut Vec<Request>,
    msg: FindMsg,
) -> Option<Effect> {
    match msg {
        FindMsg::Start(rule) => find_without(state, player, requests, rule),
        FindMsg::SetOptions(options) => set_find_options(state, player, options),
        FindMsg::Stop => stop_random_search(state),
        FindMsg::Progress(progress, ms) => receive_random_progress(state, &progress, ms),
        FindMsg::OpenFound => open_found(state, player, requests),
        FindMsg::CopyLink => {
            Some(Effect::Copy(format!("{}#{}", address, link_to_found(state, player))))
        }
    }
}

/// Starts a search without this rule, or without those that are off now.
pub(super) fn find_without(
    state: &mut FindState,
    player: &Player,
    requests: &mut Vec<Request>,
    rule: Option<Rule>,
) -> Option<Effect> {
    let off = player.timeline().world().settings().raft.off;
    let off = rule.map_or(off, |rule| RuleSet::NONE.with(rule));
    requests.push(Request::ShowTool(Tool::Find));
    (off != RuleSet::NONE).then(|| start_random_search(state, player, off))
}

fn start_random_search(state: &mut FindState, player: &Player, off: RuleSet) -> Effect {
    let options = state.options;
    let number = state.search.as_ref().map_or(0, |last| last.number) + 1;
    let begin = (options.is_from_now && can_find_from_now(state, player))
        .then(|| text_so_far(player.timeline()));
    let search = RandomSearch::new(number, off);
    let task = search.task(options, begin);
    state.search = Some(search);
    Effect::Find(Some(task))
}

/// True if a search can continue from this moment: its start can occur, the chosen property (or without one, any)
/// is not violated yet, and the run is not too long.
pub(super) fn can_find_from_now(state: &FindState, player: &Player) -> bool {
    let wanted = state.options.property;
    let mut violations = player.timeline().world().violations().iter();
    let is_violated = violations.any(|(_, it)| wanted.is_none_or(|wanted| wanted == it.property));
    !player.is_start_impossible
        && !is_violated
        && player.timeline().record() < sim_search::MAX_RECORDS
}

/// Chooses what to search for. A search that runs begins again with it.
pub(super) fn set_find_options(
    state: &mut FindState,
    player: &Player,
    options: SearchOptions,
) -> Option<Effect> {
    state.options = options;
    let off = state.search.as_ref().filter(|search| search.is_running)?.off;
    Some(start_random_search(state, player, off))
}

/// The link to the found run with its notes, where it breaks. Empty if no link can hold it.
pub(super) fn link_to_found(state: &FindState, player: &Player) -> String {
    let Some((found, note)) = found(state, player) else { return String::new() };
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
fn found(state: &FindState, player: &Player) -> Option<(Scenario, usize)> {
    let found = state.search.as_ref()?.shortest.clone()?;
    let breaks = violation(&found).is_some();
    let found = with_notes(found, player.language);
    let last = found.notes.len().saturating_sub(1);
    Some((found, if breaks { last } else { 0 }))
}

pub(super) fn stop_random_search(state: &mut FindState) -> Option<Effect> {
    let search = state.search.as_mut().filter(|search| search.is_running)?;
    search.is_running = false;
    Some(Effect::Find(None))
}

/// Receives a thread's progress, so many milliseconds after the start.
pub(super) fn receive_random_progress(
    state: &mut FindState,
    progress: &WorkerProgress,
    ms: f64,
) -> Option<Effect> {
    let is_its = |search: &&mut RandomSearch| search.is_running && search.number == progress.search;
    let search = state.search.as_mut().filter(is_its)?;
    search.update(progress, ms);
    if ms < RandomSearch::MAX_DURATION_MS { None } else { stop_random_search(state) }
}

/// Opens the found run at its note.
pub(super) fn open_found(
    state: &mut FindState,
    player: &Player,
    requests: &mut Vec<Request>,
) -> Option<Effect> {
    let stops = stop_random_search(state);
    let (found, note) = found(state, player)?;
    requests.push(Request::OpenRun(OpenRequest::scenario_at(found, note)));
    // The explanation of the violated property stands in the place of the drawer.
    requests.push(Request::CloseDrawer);
    stops
}
