//! Starting, stopping and playing exhaustive searches.

use crate::frame::answers::Answers;
use crate::frame::inquiry::{figure_8_title, texts};
use crate::inquiry::story::Story;
use crate::inquiry::worker::{InquiryNews, InquiryTask};
use crate::state::choice::Tab;
use crate::state::editor::Edit;
use crate::state::inquiry::{Inquire, Inquiry};
use crate::state::staging::Screen;
use crate::state::store::{Effect, Request, Store};
use explore::internal::{Answer, Bounds, Goal, Report, obstacle, small_cluster};
use playback::Opening;
use raft::NodeId;
use scenario::{Scenario, Text, lessons};
use sim::internal::{acts_done, set};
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

/// The lesson on Figure 8.
pub(crate) const FIGURE_8: &str = "old-entry";
/// The lesson's moment (c), and the moment at which it would reach (e) without the crash that follows.
const MOMENTS: [Time; 2] = [Time::ms(701), Time::ms(720)];

impl Store {
    #[inline(never)]
    pub(crate) fn inquire(&mut self, inquire: Inquire, requests: &mut Vec<Request>) {
        match inquire {
            Inquire::Open => self.open_what_if(),
            Inquire::Start(goal) => self.start_inquiry(goal),
            Inquire::Stop => self.inquiries.running = None,
            Inquire::Hear(news, ms) => self.hear_inquiry(&news, ms),
            Inquire::Play(goal) => {
                let Some(Answer::Found(story)) =
                    self.inquiries.of(goal).map(|it| &it.report.answer)
                else {
                    return;
                };
                let texts = texts(goal, story, self.language);
                let scenario = story.scenario(texts.each_ref().map(String::as_str), self.language);
                self.open_run(Opening::scenario(scenario));
            }
            Inquire::FromFind => {
                requests.extend(self.stop_hunt());
                self.inquire_from_find();
            }
            Inquire::Figure8(is_later) => self.inquire_figure_8(is_later),
        }
    }

    pub(crate) fn open_what_if(&mut self) {
        self.inquiries.is_open = true;
        self.player.pause();
        self.drawer.tool = None;
        self.show_panel(Tab::Why);
    }

    pub(crate) fn start_inquiry(&mut self, goal: Goal) {
        self.open_what_if();
        self.follow_inquiries();
        if obstacle(self.timeline(), goal).is_some() {
            return;
        }
        let all = &mut self.inquiries.all;
        let earlier =
            all.iter().position(|it| it.goal == goal).map(|place| all.remove(place).report);
        let from = earlier.as_ref().map(|it| it.bounds).filter(|it| *it != Bounds::default());
        let new = Report {
            answer: Answer::NotFinished,
            bounds: Bounds::default(),
            states: 0,
            halt: None,
        };
        all.push(Inquiry {
            goal,
            report: Report { states: 0, halt: None, ..earlier.unwrap_or(new) },
            from,
        });
        self.inquiries.count += 1;
        self.inquiries.running = Some(self.inquiries.count);
    }

    fn follow_inquiries(&mut self) {
        let timeline = self.timeline();
        self.inquiries.follow((self.past.deeds, timeline.current(), timeline.record()));
    }

    /// The word of the latest search that the panel shows.
    pub(crate) fn search_word(&self) -> Option<String> {
        let latest = self.inquiries.all.last().filter(|_| self.asks_what_if())?;
        self.goals().contains(&latest.goal).then(|| word(latest.goal).to_owned())
    }

    /// Starts the search that a word names. True if the panel offers that search.
    #[inline(never)]
    pub(crate) fn start_named(&mut self, name: &str) -> bool {
        let goal = self.goals().into_iter().find(|it| word(*it) == name);
        goal.inspect(|it| self.start_inquiry(*it)).is_some()
    }

    #[inline(never)]
    fn goals(&self) -> Vec<Goal> {
        Answers::of(self).inquiries.iter().map(|it| it.goal).collect()
    }

    fn hear_inquiry(&mut self, news: &InquiryNews, ms: f64) {
        let timeline = self.play.timeline();
        let is_current = self.inquiries.running == Some(news.inquiry);
        let Some(Inquiry { report, from, .. }) =
            self.inquiries.all.last_mut().filter(|_| is_current)
        else {
            return;
        };
        let moment = (timeline.now(), timeline.record());
        news.update(report, |script| Story::of(script, acts_done(timeline), moment));
        let is_over = report.is_final() || LONGEST_MS[usize::from(from.is_some())] <= ms;
        self.inquiries.running = self.inquiries.running.filter(|_| !is_over);
    }

    /// Forgets outdated answers. Returns the effect that makes the browser run the current search, if it does not.
    pub(crate) fn inquiry_effect(&mut self) -> Option<Effect> {
        self.follow_inquiries();
        let running = self.inquiries.running;
        (core::mem::replace(&mut self.inquiries.sent, running) != running)
            .then(|| self.inquiry_task())
    }

    #[inline(never)]
    fn inquiry_task(&self) -> Effect {
        let task = |(number, it): (u32, &Inquiry)| {
            InquiryTask::new(number, self.timeline(), it.goal, it.from)
        };
        Effect::Inquire(
            self.inquiries.running.zip(self.inquiries.all.last()).map(task).map(Box::new),
        )
    }

    fn inquire_from_find(&mut self) {
        let now = self.timeline().world().settings().raft.off;
        let off = self.drawer.hunt.as_ref().map_or(now, |it| it.off);
        if !self.drawer.quest.is_from_now && !off.is_empty() {
            self.replace_script(Script { settings: small_cluster(off), ..Script::default() });
        } else if let Some(act) = set::<Act>("rules off", Amount::Rules(off)).filter(|_| off != now)
        {
            self.act(act);
        }
        self.start_inquiry(Goal::Violation(None));
    }

    fn inquire_figure_8(&mut self, is_later: bool) {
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
