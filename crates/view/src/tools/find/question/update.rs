//! Starting, stopping and playing the searches about a moment.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::tools::find::question::model::Answers;
use crate::tools::find::question::state::{Search, SearchMsg};
use crate::tools::find::question::story::Story;
use crate::tools::find::question::view::{figure_8_title, texts};
use crate::tools::find::question::worker::{SearchProgress, SearchTask};
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::Time;
use sim_search::{Answer, Goal, Report, refusal};
use view_player::Notice;
use view_player::choice::{FocusTarget, Tool};
use view_player::panel::FIGURE_8;
use view_player::stage::Screen;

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

pub(crate) fn handle_search(lab: &mut Lab, msg: SearchMsg) -> Option<Effect> {
    match msg {
        SearchMsg::Open => {
            lab.open_questions();
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        SearchMsg::Start(goal) => start_search(lab, goal),
        SearchMsg::StartFromAddress { option: word, is_from_address_bar: is_typed } => {
            if !start_named(lab, &word) && is_typed {
                lab.player.notices.show(Notice::BadViewOption(word));
            }
        }
        SearchMsg::Stop => lab.searches.running = None,
        SearchMsg::Progress(progress, ms) => receive_progress(lab, &progress, ms),
        SearchMsg::Play(goal) => {
            let report = &lab.searches.of(goal)?.report;
            let Answer::Found(story) = &report.answer else { return None };
            let texts = texts(goal, story, report.is_shortest, lab.player.language);
            lab.open_branch(story.scenario(&texts, lab.player.language));
            lab.play_answer();
        }
        SearchMsg::Figure8(is_later) => search_figure_8(lab, is_later),
    }
    None
}

fn start_search(lab: &mut Lab, goal: Goal) {
    lab.open_questions();
    follow_searches(lab);
    if refusal(lab.player.timeline(), goal).is_some() {
        return;
    }
    let all = &mut lab.searches.all;
    let earlier =
        all.iter().position(|it| it.goal == goal).map(|position| all.remove(position).report);
    let is_continued = earlier.as_ref().is_some_and(|it| !matches!(it.answer, Answer::Found(_)));
    let earlier = if is_continued { earlier.unwrap_or_default() } else { Default::default() };
    all.push(Search {
        goal,
        report: Report { states: 0, stop_reason: None, ..earlier },
        is_continued,
    });
    lab.searches.count += 1;
    lab.searches.running = Some(lab.searches.count);
}

fn follow_searches(lab: &mut Lab) {
    let timeline = lab.player.timeline();
    lab.searches.reset_if_moved((lab.player.revision, timeline.current(), timeline.record()));
}

/// The word of the latest search that the tool shows.
pub(crate) fn latest_search_option(lab: &Lab) -> Option<String> {
    if lab.drawer.tool != Some(Tool::Find) {
        return None;
    }
    let latest = lab.searches.all.last()?;
    goals(lab).contains(&latest.goal).then(|| word(latest.goal).to_owned())
}

/// Starts the search that a word names. True if the tool offers that search.
fn start_named(lab: &mut Lab, name: &str) -> bool {
    lab.player.pace.pause();
    let goal = goals(lab).into_iter().find(|it| word(*it) == name);
    goal.inspect(|it| start_search(lab, *it)).is_some()
}

fn goals(lab: &Lab) -> Vec<Goal> {
    Answers::of(lab).searches.iter().map(|it| it.goal).collect()
}

fn receive_progress(lab: &mut Lab, progress: &SearchProgress, ms: f64) {
    let timeline = lab.player.playback.timeline();
    if lab.searches.running != Some(progress.search) {
        return;
    }
    let Some(Search { report, is_continued, .. }) = lab.searches.all.last_mut() else { return };
    progress.update(report, |script, end| Story::of(script, end, timeline));
    let is_over = matches!(report.answer, Answer::Found(_))
        || MAX_DURATION_MS[usize::from(*is_continued)] <= ms;
    if is_over {
        lab.searches.running = None;
    }
}

/// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
pub(crate) fn search_effect(lab: &mut Lab) -> Option<Effect> {
    follow_searches(lab);
    lab.searches.running.take_if(|_| lab.drawer.tool != Some(Tool::Find));
    let running = lab.searches.running;
    (core::mem::replace(&mut lab.searches.worker_search, running) != running)
        .then(|| search_task(lab))
}

fn search_task(lab: &Lab) -> Effect {
    let task = |(number, it): (u32, &Search)| {
        SearchTask::new(number, lab.player.timeline(), it.goal, &it.report)
    };
    Effect::Search(lab.searches.running.zip(lab.searches.all.last()).map(task).map(Box::new))
}

fn search_figure_8(lab: &mut Lab, is_later: bool) {
    let Some(mut script) = lessons::find(FIGURE_8).map(|it| it.scenario().script) else {
        return;
    };
    script.actions.retain(|it| it.at <= MOMENTS[0]);
    let language = lab.player.language;
    let end = MOMENTS[usize::from(is_later)];
    let title = Text::default().with(language, figure_8_title(is_later, language));
    lab.open_run(OpenRequest::scenario(Scenario { title, script, end, ..Scenario::default() }));
    lab.enter(Screen::Lab);
    lab.player.seek(end);
    lab.player.queried_entry = NodeId::new(1).map(|id| (id, 2));
    lab.open_questions();
    // The logs decide at (c). At (e) the leader does not know yet that the entry is safe.
    start_named(lab, "search.loss");
}
