//! Starting, stopping and playing the searches about a moment.

use crate::state::choice::{Place, Tool};
use crate::state::notice::Notice;
use crate::state::staging::Screen;
use crate::state::store::{Effect, Request, Store};
use crate::tools::find::question::answers::Answers;
use crate::tools::find::question::state::{FIGURE_8, Search, SearchMsg};
use crate::tools::find::question::story::Story;
use crate::tools::find::question::view::{figure_8_title, texts};
use crate::tools::find::question::worker::{SearchProgress, SearchTask};
use explore::internal::{Answer, Goal, Report, refusal};
use playback::Opening;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::Time;

/// The time after which a first search stops, and a continued one, in milliseconds.
const LONGEST_MS: [f64; 2] = [5_000.0, 60_000.0];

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

impl Store {
    pub(in crate::tools) fn handle_search(&mut self, msg: SearchMsg) -> Option<Request> {
        match msg {
            SearchMsg::Open => {
                self.open_questions();
                return Some(Request::Focus(Place::Drawer));
            }
            SearchMsg::Start(goal) => self.start_search(goal),
            SearchMsg::Resume { word, is_typed } => {
                if !self.start_named(&word) && is_typed {
                    self.notices.show(Notice::BadWord(word));
                }
            }
            SearchMsg::Stop => self.searches.running = None,
            SearchMsg::Progress(news, ms) => self.receive_progress(&news, ms),
            SearchMsg::Play(goal) => {
                let report = &self.searches.of(goal)?.report;
                let Answer::Found(story) = &report.answer else { return None };
                let texts = texts(goal, story, report.is_shortest, self.language);
                self.open_branch(story.scenario(&texts, self.language));
            }
            SearchMsg::Figure8(is_later) => self.search_figure_8(is_later),
        }
        None
    }

    pub(in crate::tools) fn open_questions(&mut self) {
        self.player.pause();
        self.drawer.tool = Some(Tool::Find);
    }

    fn start_search(&mut self, goal: Goal) {
        self.open_questions();
        self.follow_searches();
        if refusal(self.timeline(), goal).is_some() {
            return;
        }
        let all = &mut self.searches.all;
        let earlier =
            all.iter().position(|it| it.goal == goal).map(|place| all.remove(place).report);
        let is_continued =
            earlier.as_ref().is_some_and(|it| !matches!(it.answer, Answer::Found(_)));
        let earlier = if is_continued { earlier.unwrap_or_default() } else { Default::default() };
        all.push(Search {
            goal,
            report: Report { states: 0, halt: None, ..earlier },
            is_continued,
        });
        self.searches.count += 1;
        self.searches.running = Some(self.searches.count);
    }

    fn follow_searches(&mut self) {
        let timeline = self.timeline();
        self.searches.follow((self.past.revision, timeline.current(), timeline.record()));
    }

    /// The word of the latest search that the tool shows.
    pub(in crate::tools) fn latest_search_word(&self) -> Option<String> {
        if self.drawer.tool != Some(Tool::Find) {
            return None;
        }
        let latest = self.searches.all.last()?;
        self.goals().contains(&latest.goal).then(|| word(latest.goal).to_owned())
    }

    /// Starts the search that a word names. True if the tool offers that search.
    pub(in crate::tools) fn start_named(&mut self, name: &str) -> bool {
        self.player.pause();
        let goal = self.goals().into_iter().find(|it| word(*it) == name);
        goal.inspect(|it| self.start_search(*it)).is_some()
    }

    fn goals(&self) -> Vec<Goal> {
        Answers::of(self).searches.iter().map(|it| it.goal).collect()
    }

    fn receive_progress(&mut self, news: &SearchProgress, ms: f64) {
        let timeline = self.play.timeline();
        let is_current = self.searches.running == Some(news.search);
        let Some(Search { report, is_continued, .. }) =
            self.searches.all.last_mut().filter(|_| is_current)
        else {
            return;
        };
        news.update(report, |script, end| Story::of(script, end, timeline));
        let is_over = matches!(report.answer, Answer::Found(_))
            || LONGEST_MS[usize::from(*is_continued)] <= ms;
        if is_over {
            self.searches.running = None;
        }
    }

    /// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
    pub(in crate::tools) fn search_effect(&mut self) -> Option<Effect> {
        self.follow_searches();
        self.searches.running.take_if(|_| self.drawer.tool != Some(Tool::Find));
        let running = self.searches.running;
        (core::mem::replace(&mut self.searches.sent, running) != running)
            .then(|| self.search_task())
    }

    fn search_task(&self) -> Effect {
        let task = |(number, it): (u32, &Search)| {
            SearchTask::new(number, self.timeline(), it.goal, &it.report)
        };
        Effect::Search(self.searches.running.zip(self.searches.all.last()).map(task).map(Box::new))
    }

    fn search_figure_8(&mut self, is_later: bool) {
        let Some(mut script) = lessons::find(FIGURE_8).map(|it| it.scenario().script) else {
            return;
        };
        script.acts.retain(|it| it.at <= MOMENTS[0]);
        let language = self.language;
        let end = MOMENTS[usize::from(is_later)];
        let title = Text::default().with(language, figure_8_title(is_later, language));
        self.open_run(Opening::scenario(Scenario { title, script, end, ..Scenario::default() }));
        self.enter(Screen::Lab);
        self.seek(end);
        self.entry = NodeId::new(1).map(|id| (id, 2));
        self.open_questions();
        // The logs decide at (c). At (e) the leader does not know yet that the entry is safe.
        self.start_named("search.loss");
    }
}
