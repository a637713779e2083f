//! Starting, stopping and playing the searches about a moment.

use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::request::Request;
use crate::tools::find::question::model::Answers;
use crate::tools::find::question::state::{Search, SearchMsg, Searches};
use crate::tools::find::question::story::Story;
use crate::tools::find::question::view::{figure_8_title, texts};
use crate::tools::find::question::worker::{SearchProgress, SearchTask};
use playback::OpenRequest;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::Time;
use sim_search::{Answer, Goal, Report, refusal};
use view_player::choice::{FocusTarget, Tool};
use view_player::panel::FIGURE_8;
use view_player::stage::Screen;
use view_player::{Notice, Player};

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

pub(crate) fn handle_search(
    searches: &mut Searches,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: SearchMsg,
) -> Option<Effect> {
    match msg {
        SearchMsg::Open => {
            requests.extend([Request::Pause, Request::ShowTool(Tool::Find)]);
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        SearchMsg::Start(goal) => start_search(searches, player, requests, goal),
        // A playing run offers fewer searches.
        SearchMsg::StartFromAddress { .. } if player.pace.is_playing() => {
            requests.extend([Request::Pause, Request::Send(Msg::Search(msg))]);
        }
        SearchMsg::StartFromAddress { option: word, is_from_address_bar: is_typed } => {
            if !start_named(searches, player, requests, &word) && is_typed {
                requests.push(Request::Notify(Notice::BadViewOption(word)));
            }
        }
        SearchMsg::Stop => searches.running = None,
        SearchMsg::Progress(progress, ms) => receive_progress(searches, player, &progress, ms),
        SearchMsg::Play(goal) => {
            let report = &searches.of(goal)?.report;
            let Answer::Found(story) = &report.answer else { return None };
            let texts = texts(goal, story, report.is_shortest, player.language);
            let scenario = Box::new(story.scenario(&texts, player.language));
            requests.push(Request::PlayAnswer { scenario, continues_run: true });
        }
        SearchMsg::Figure8(is_later) => search_figure_8(player, requests, is_later),
    }
    None
}

fn start_search(searches: &mut Searches, player: &Player, requests: &mut Vec<Request>, goal: Goal) {
    requests.extend([Request::Pause, Request::ShowTool(Tool::Find)]);
    follow_searches(searches, player);
    if refusal(player.timeline(), goal).is_some() {
        return;
    }
    let all = &mut searches.all;
    let earlier =
        all.iter().position(|it| it.goal == goal).map(|position| all.remove(position).report);
    let is_continued = earlier.as_ref().is_some_and(|it| !matches!(it.answer, Answer::Found(_)));
    let earlier = if is_continued { earlier.unwrap_or_default() } else { Default::default() };
    all.push(Search {
        goal,
        report: Report { states: 0, stop_reason: None, ..earlier },
        is_continued,
    });
    searches.count += 1;
    searches.running = Some(searches.count);
}

fn follow_searches(searches: &mut Searches, player: &Player) {
    let timeline = player.timeline();
    searches.reset_if_moved((player.revision, timeline.current(), timeline.record()));
}

/// The word of the latest search that the tool shows.
pub(crate) fn latest_search_option(searches: &Searches, player: &Player) -> Option<String> {
    let latest = searches.all.last()?;
    goals(searches, player).contains(&latest.goal).then(|| word(latest.goal).to_owned())
}

/// Starts the search that a word names. True if the tool offers that search.
fn start_named(
    searches: &mut Searches,
    player: &Player,
    requests: &mut Vec<Request>,
    name: &str,
) -> bool {
    let goal = goals(searches, player).into_iter().find(|it| word(*it) == name);
    goal.inspect(|it| start_search(searches, player, requests, *it)).is_some()
}

fn goals(searches: &Searches, player: &Player) -> Vec<Goal> {
    Answers::of(searches, player).searches.iter().map(|it| it.goal).collect()
}

fn receive_progress(searches: &mut Searches, player: &Player, progress: &SearchProgress, ms: f64) {
    let timeline = player.playback.timeline();
    if searches.running != Some(progress.search) {
        return;
    }
    let Some(Search { report, is_continued, .. }) = searches.all.last_mut() else { return };
    progress.update(report, |script, end| Story::of(script, end, timeline));
    let is_over = matches!(report.answer, Answer::Found(_))
        || MAX_DURATION_MS[usize::from(*is_continued)] <= ms;
    if is_over {
        searches.running = None;
    }
}

/// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
pub(crate) fn search_effect(
    searches: &mut Searches,
    player: &Player,
    is_open: bool,
) -> Option<Effect> {
    follow_searches(searches, player);
    searches.running.take_if(|_| !is_open);
    let running = searches.running;
    (core::mem::replace(&mut searches.worker_search, running) != running)
        .then(|| search_task(searches, player))
}

fn search_task(searches: &Searches, player: &Player) -> Effect {
    let task = |(number, it): (u32, &Search)| {
        SearchTask::new(number, player.timeline(), it.goal, &it.report)
    };
    Effect::Search(searches.running.zip(searches.all.last()).map(task).map(Box::new))
}

fn search_figure_8(player: &Player, requests: &mut Vec<Request>, is_later: bool) {
    let Some(mut script) = lessons::find(FIGURE_8).map(|it| it.scenario().script) else {
        return;
    };
    script.actions.retain(|it| it.at <= MOMENTS[0]);
    let language = player.language;
    let end = MOMENTS[usize::from(is_later)];
    let title = Text::default().with(language, figure_8_title(is_later, language));
    let run = OpenRequest::scenario(Scenario { title, script, end, ..Scenario::default() });
    requests.extend([
        Request::OpenRun(run),
        Request::Enter(Screen::Lab),
        Request::Seek(end),
        Request::QueryEntry(NodeId::new(1).map(|id| (id, 2))),
        Request::ShowTool(Tool::Find),
        // The logs decide at (c). At (e) the leader does not know yet that the entry is safe.
        Request::Send(Msg::Search(SearchMsg::loss())),
    ]);
}
