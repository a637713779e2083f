//! Starting, stopping and playing the searches about a moment.

use crate::state::choice::{FocusTarget, Tool};
use crate::state::effect::Effect;
use crate::state::notice::Notice;
use crate::state::stage::Screen;
use crate::state::store::Store;
use crate::tools::find::question::model::Answers;
use crate::tools::find::question::state::{FIGURE_8, Search, SearchMsg};
use crate::tools::find::question::story::Story;
use crate::tools::find::question::view::{figure_8_title, texts};
use crate::tools::find::question::worker::{SearchProgress, SearchTask};
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::Time;
use sim_search::{Answer, Goal, Report, refusal};

/// The time after which a first search stops, and a continued one, in milliseconds.
const MAX_DURATION_MS: [f64; 2] = [5_000.0, 60_000.0];

/// The word of an address that starts the search for a goal.
const fn word(goal: Goal) -> &'static str {
    match goal {
        Goal::Violation(_) => "search",
        Goal::Loss(_) => "search.loss",
        Goal::Election(_) => "search.election",
    }
}

/// The lesson's moment (c), and the moment at which it would reach (e) without the crash that follows.
const MOMENTS: [Time; 2] = [Time::ms(701), Time::ms(720)];

pub(crate) fn handle_search(store: &mut Store, msg: SearchMsg) -> Option<Effect> {
    match msg {
        SearchMsg::Open => {
            store.open_questions();
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        SearchMsg::Start(goal) => start_search(store, goal),
        SearchMsg::StartFromAddress { option: word, is_from_address_bar: is_typed } => {
            if !start_named(store, &word) && is_typed {
                store.notices.show(Notice::BadViewOption(word));
            }
        }
        SearchMsg::Stop => store.searches.running = None,
        SearchMsg::Progress(progress, ms) => receive_progress(store, &progress, ms),
        SearchMsg::Play(goal) => {
            let report = &store.searches.of(goal)?.report;
            let Answer::Found(story) = &report.answer else { return None };
            let texts = texts(goal, story, report.is_shortest, store.language);
            store.open_branch(story.scenario(&texts, store.language));
            store.play_answer();
        }
        SearchMsg::Figure8(is_later) => search_figure_8(store, is_later),
    }
    None
}

fn start_search(store: &mut Store, goal: Goal) {
    store.open_questions();
    follow_searches(store);
    if refusal(store.timeline(), goal).is_some() {
        return;
    }
    let all = &mut store.searches.all;
    let earlier =
        all.iter().position(|it| it.goal == goal).map(|position| all.remove(position).report);
    let is_continued = earlier.as_ref().is_some_and(|it| !matches!(it.answer, Answer::Found(_)));
    let earlier = if is_continued { earlier.unwrap_or_default() } else { Default::default() };
    all.push(Search {
        goal,
        report: Report { states: 0, stop_reason: None, ..earlier },
        is_continued,
    });
    store.searches.count += 1;
    store.searches.running = Some(store.searches.count);
}

fn follow_searches(store: &mut Store) {
    let timeline = store.timeline();
    store.searches.reset_if_moved((
        store.undo_history.revision,
        timeline.current(),
        timeline.record(),
    ));
}

/// The word of the latest search that the tool shows.
pub(crate) fn latest_search_option(store: &Store) -> Option<String> {
    if store.drawer.tool != Some(Tool::Find) {
        return None;
    }
    let latest = store.searches.all.last()?;
    goals(store).contains(&latest.goal).then(|| word(latest.goal).to_owned())
}

/// Starts the search that a word names. True if the tool offers that search.
fn start_named(store: &mut Store, name: &str) -> bool {
    store.player.pause();
    let goal = goals(store).into_iter().find(|it| word(*it) == name);
    goal.inspect(|it| start_search(store, *it)).is_some()
}

fn goals(store: &Store) -> Vec<Goal> {
    Answers::of(store).searches.iter().map(|it| it.goal).collect()
}

fn receive_progress(store: &mut Store, progress: &SearchProgress, ms: f64) {
    let timeline = store.playback.timeline();
    if store.searches.running != Some(progress.search) {
        return;
    }
    let Some(Search { report, is_continued, .. }) = store.searches.all.last_mut() else { return };
    progress.update(report, |script, end| Story::of(script, end, timeline));
    let is_over = matches!(report.answer, Answer::Found(_))
        || MAX_DURATION_MS[usize::from(*is_continued)] <= ms;
    if is_over {
        store.searches.running = None;
    }
}

/// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
pub(crate) fn search_effect(store: &mut Store) -> Option<Effect> {
    follow_searches(store);
    store.searches.running.take_if(|_| store.drawer.tool != Some(Tool::Find));
    let running = store.searches.running;
    (core::mem::replace(&mut store.searches.worker_search, running) != running)
        .then(|| search_task(store))
}

fn search_task(store: &Store) -> Effect {
    let task = |(number, it): (u32, &Search)| {
        SearchTask::new(number, store.timeline(), it.goal, &it.report)
    };
    Effect::Search(store.searches.running.zip(store.searches.all.last()).map(task).map(Box::new))
}

fn search_figure_8(store: &mut Store, is_later: bool) {
    let Some(mut script) = lessons::find(FIGURE_8).map(|it| it.scenario().script) else {
        return;
    };
    script.actions.retain(|it| it.at <= MOMENTS[0]);
    let language = store.language;
    let end = MOMENTS[usize::from(is_later)];
    let title = Text::default().with(language, figure_8_title(is_later, language));
    store.open_run(OpenRequest::scenario(Scenario { title, script, end, ..Scenario::default() }));
    store.enter(Screen::Lab);
    store.seek(end);
    store.queried_entry = NodeId::new(1).map(|id| (id, 2));
    store.open_questions();
    // The logs decide at (c). At (e) the leader does not know yet that the entry is safe.
    start_named(store, "search.loss");
}
