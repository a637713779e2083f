//! Starting, stopping and playing exhaustive searches.

use crate::state::choice::{Tab, Tool};
use crate::state::notice::Notice;
use crate::state::staging::Screen;
use crate::state::store::{Effect, Request, Store};
use crate::tools::exhaustive::state::{FIGURE_8, Search, SearchMsg};
use crate::tools::exhaustive::story::Story;
use crate::tools::exhaustive::view::{figure_8_title, texts};
use crate::tools::exhaustive::worker::{SearchProgress, SearchTask};
use crate::tools::table::state::Edit;
use crate::tools::table::view::Answers;
use explore::internal::{Answer, Bounds, Goal, Report, obstacle, small_cluster};
use playback::Opening;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::internal::set;
use sim::{Act, Amount, Script, Time};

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
    pub(in crate::tools) fn search_exhaustively(&mut self, msg: SearchMsg) -> Option<Request> {
        match msg {
            SearchMsg::Open => self.open_what_if(),
            SearchMsg::Start(goal) => self.start_search(goal),
            SearchMsg::Resume { word, is_typed } => {
                if !self.start_named(&word) && is_typed {
                    self.notices.show(Notice::BadWord(word));
                }
            }
            SearchMsg::Stop => self.searches.running = None,
            SearchMsg::Progress(news, ms) => self.receive_progress(&news, ms),
            SearchMsg::Play(goal) => {
                let Some(Answer::Found(story)) = self.searches.of(goal).map(|it| &it.report.answer)
                else {
                    return None;
                };
                let texts = texts(goal, story, self.language);
                self.open_branch(story.scenario(&texts, self.language));
            }
            SearchMsg::FromFind => {
                let request = self.stop_random_search();
                self.search_from_find();
                return request;
            }
            SearchMsg::Random => {
                (self.drawer.tool, self.find.options.is_from_now) = (Some(Tool::Find), true);
                return Some(self.start_random_search(self.timeline().world().settings().raft.off));
            }
            SearchMsg::Figure8(is_later) => self.search_figure_8(is_later),
        }
        None
    }

    pub(in crate::tools) fn open_what_if(&mut self) {
        self.searches.is_open = true;
        self.player.pause();
        self.drawer.tool = None;
        self.show_panel(Tab::Why);
    }

    pub(in crate::tools) fn start_search(&mut self, goal: Goal) {
        self.open_what_if();
        self.follow_searches();
        if obstacle(self.timeline(), goal).is_some() {
            return;
        }
        let all = &mut self.searches.all;
        let earlier =
            all.iter().position(|it| it.goal == goal).map(|place| all.remove(place).report);
        let from = earlier.as_ref().map(|it| it.bounds).filter(|it| *it != Bounds::default());
        all.push(Search {
            goal,
            report: Report { states: 0, halt: None, ..earlier.unwrap_or_default() },
            from,
        });
        self.searches.count += 1;
        self.searches.running = Some(self.searches.count);
    }

    fn follow_searches(&mut self) {
        let timeline = self.timeline();
        self.searches.follow((self.past.revision, timeline.current(), timeline.record()));
    }

    /// The word of the latest search that the panel shows.
    pub(in crate::tools) fn latest_search_word(&self) -> Option<String> {
        let latest = self.searches.all.last().filter(|_| self.asks_what_if())?;
        self.goals().contains(&latest.goal).then(|| word(latest.goal).to_owned())
    }

    /// Starts the search that a word names. True if the panel offers that search.
    pub(in crate::tools) fn start_named(&mut self, name: &str) -> bool {
        let goal = self.goals().into_iter().find(|it| word(*it) == name);
        goal.inspect(|it| self.start_search(*it)).is_some()
    }

    fn goals(&self) -> Vec<Goal> {
        Answers::of(self).searches.iter().map(|it| it.goal).collect()
    }

    fn receive_progress(&mut self, news: &SearchProgress, ms: f64) {
        let timeline = self.play.timeline();
        let is_current = self.searches.running == Some(news.search);
        let Some(Search { report, from, .. }) = self.searches.all.last_mut().filter(|_| is_current)
        else {
            return;
        };
        news.update(report, |script| Story::of(script, timeline));
        let is_over = report.is_final() || LONGEST_MS[usize::from(from.is_some())] <= ms;
        self.searches.running = self.searches.running.filter(|_| !is_over);
    }

    /// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
    pub(in crate::tools) fn search_effect(&mut self) -> Option<Effect> {
        self.follow_searches();
        let running = self.searches.running;
        (core::mem::replace(&mut self.searches.sent, running) != running)
            .then(|| self.search_task())
    }

    fn search_task(&self) -> Effect {
        let task = |(number, it): (u32, &Search)| {
            SearchTask::new(number, self.timeline(), it.goal, it.from)
        };
        Effect::Exhaustive(
            self.searches.running.zip(self.searches.all.last()).map(task).map(Box::new),
        )
    }

    fn search_from_find(&mut self) {
        let now = self.timeline().world().settings().raft.off;
        let off = self.find.search.as_ref().map_or(now, |it| it.off);
        if !self.find.options.is_from_now && !off.is_empty() {
            self.replace_script(Script { settings: small_cluster(off), ..Script::default() });
        } else if let Some(act) = set::<Act>("rules off", Amount::Rules(off)).filter(|_| off != now)
        {
            self.act(act);
        }
        self.start_search(Goal::Violation(None));
    }

    fn search_figure_8(&mut self, is_later: bool) {
        let Some(mut script) = lessons::find(FIGURE_8).map(|it| it.scenario().script) else {
            return;
        };
        script.acts.retain(|it| it.at <= MOMENTS[0]);
        let (language, end) = (self.language, MOMENTS[usize::from(is_later)]);
        let title = Text::default().with(language, figure_8_title(is_later, language));
        self.open_run(Opening::scenario(Scenario { title, script, end, ..Scenario::default() }));
        self.enter(Screen::Lab);
        self.seek(end);
        NodeId::new(1).into_iter().for_each(|id| self.edit(Edit::Select(id, 2)));
        // The logs decide at (c). At (e) the leader does not know yet that the entry is safe.
        self.start_named("search.loss");
    }
}
