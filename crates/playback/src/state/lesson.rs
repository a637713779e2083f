//! An open lesson.

use litemap::LiteMap;
use scenario::link::{LessonPosition, RunPosition};
use scenario::{Answer, Choice, Goal, Moment, Question, Scenario};
use serde::{Deserialize, Serialize};
use sim::{BranchId, BranchScript, Duration, Script, Settings, Time, Timeline};

/// An open lesson.
#[derive(Clone, Debug)]
pub struct Lesson {
    /// The name in addresses; none for a reader's own scenario.
    pub name: Option<&'static str>,
    /// The texts and the run.
    pub scenario: Scenario,
    /// The number of the note that is shown, from 0.
    pub note_index: usize,
    /// The passage that is playing, up to the moment of the next note.
    pub passage: Option<Passage>,
    /// True if its panel is closed. A scenario of the reader's own stays with its run: links and the
    /// browser's history keep its title, notes and expectations.
    pub is_closed: bool,
    /// The reader's answers, by the number of the note that has the question.
    pub answers: LiteMap<usize, GivenAnswer>,
    /// The number of faults with which the goal of this note was reached.
    pub goal_faults: Option<usize>,
}

/// An answer to a question.
#[derive(Clone, Debug)]
pub struct GivenAnswer {
    /// The place of the answer in the list.
    pub chosen: usize,
    /// All answers; those that name a role have the server that had it then.
    pub choices: Vec<Choice>,
}

/// A reader's progress in a lesson, as a visit keeps it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedProgress {
    pub(crate) is_closed: bool,
    reached: Option<usize>,
    /// For each answered question: its note, the chosen answer, and the servers that its roles stood for.
    answers: Vec<(usize, usize, Vec<u8>)>,
}

impl Lesson {
    pub(crate) fn progress(&self) -> SavedProgress {
        let server = |it: &Choice| if let Choice::Server(id) = it { id.number() } else { 0 };
        let answer = |(note, it): (&usize, &GivenAnswer)| {
            (*note, it.chosen, it.choices.iter().map(server).collect())
        };
        SavedProgress {
            is_closed: self.is_closed,
            reached: self.goal_faults,
            answers: self.answers.iter().map(answer).collect(),
        }
    }

    pub(crate) fn with_progress(mut self, progress: &SavedProgress) -> Self {
        self.is_closed = progress.is_closed;
        self.goal_faults = progress.reached;
        for (note, chosen, servers) in &progress.answers {
            let Some(question) = self
                .question_at(*note)
                .filter(|it| *chosen < it.answers.len() && servers.len() == it.answers.len())
            else {
                continue;
            };
            let choice = |(answer, server): (&Answer, &u8)| {
                raft::NodeId::new(*server).map_or_else(|| answer.choice.clone(), Choice::Server)
            };
            let choices = question.answers.iter().zip(servers).map(choice).collect();
            self.answers.insert(*note, GivenAnswer { chosen: *chosen, choices });
        }
        self
    }

    /// A lesson at its note `position`, or at its last.
    fn at(name: Option<&'static str>, scenario: Scenario, position: usize) -> Self {
        let position = position.min(scenario.notes.len().saturating_sub(1));
        Self {
            name,
            scenario,
            note_index: position,
            passage: None,
            is_closed: false,
            answers: LiteMap::new(),
            goal_faults: None,
        }
    }

    /// The question at this note.
    #[must_use]
    pub fn question_at(&self, position: usize) -> Option<&Question> {
        self.scenario.lesson.question_at(self.scenario.notes.get(position)?.moment)
    }

    /// True if this note is about the second run. None if the lesson leaves the choice to its reader.
    #[must_use]
    pub fn is_second_run_at(&self, position: usize) -> Option<bool> {
        self.scenario.lesson.is_second_run_at(self.scenario.notes.get(position)?.moment)
    }

    /// The number of the first note that is about the second run.
    #[must_use]
    pub fn first_note_of_second_run(&self) -> Option<usize> {
        (0..self.scenario.notes.len())
            .find(|position| self.is_second_run_at(*position) == Some(true))
    }

    /// The task of the current note.
    #[must_use]
    pub fn goal(&self) -> Option<&Goal> {
        self.scenario.lesson.goal_at(self.scenario.notes.get(self.note_index)?.moment)
    }

    /// The lesson of this name at its note `position`, or at its last; nothing if there is none.
    pub(crate) fn open(name: &str, position: usize) -> Option<Self> {
        let lesson = scenario::lessons::find(name)?;
        Some(Self::at(Some(lesson.name), lesson.scenario(), position))
    }

    /// The same for a stored run of that lesson, which keeps its revision of the simulator.
    pub(crate) fn open_for(name: &str, script: &Script, position: usize) -> Option<Self> {
        let mut lesson = Self::open(name, position)?;
        lesson.scenario.script.settings.revision = script.settings.revision;
        Some(lesson)
    }

    /// The name in its address; none if that address would open another run.
    #[must_use]
    pub const fn name_in_address(&self) -> Option<&'static str> {
        if self.scenario.script.settings.revision == Settings::REVISION { self.name } else { None }
    }

    /// A reader's own scenario at its note `position`; none if it is nothing but its actions.
    #[must_use]
    pub fn of(scenario: Scenario, position: usize) -> Option<Self> {
        let has_text = !scenario.title.is_empty()
            || !scenario.notes.is_empty()
            || !scenario.expectations.is_empty()
            || !scenario.lesson.is_empty()
            || scenario.end != scenario.default_end();
        has_text.then(|| Self::at(None, scenario, position))
    }

    /// The lesson, which is about the run `home`, for another run: without what it says after the two have parted.
    /// None if nothing is left.
    #[inline(never)]
    pub(crate) fn about(&self, home: &Script, script: &Script) -> Option<Self> {
        let shared = home
            .actions
            .iter()
            .zip(&script.actions)
            .take_while(|(one, other)| one == other)
            .count();
        let next_action =
            |script: &Script| script.actions.get(shared).map_or(Time::NEVER, |timed| timed.at);
        let has_same_start = home.seed == script.seed && home.settings == script.settings;

        // A note comes after the actions of its moment, so only the other run may act at that very time.
        let is_shared = |moment: Moment| {
            has_same_start && moment.at < next_action(home) && moment.at <= next_action(script)
        };

        // The reader of a goal is meant to act differently.
        if self.scenario.lesson.goals.iter().any(|goal| is_shared(goal.moment)) {
            return Some(self.clone());
        }

        let mut scenario = Scenario { script: script.clone(), ..self.scenario.clone() };
        scenario.notes.retain(|note| is_shared(note.moment));
        scenario.lesson.questions.retain(|question| is_shared(question.moment));
        scenario.lesson.marks.retain(|(moment, _)| is_shared(*moment));
        scenario.lesson.goals.clear();
        scenario.end = if self.scenario.end == self.scenario.default_end() {
            scenario.default_end()
        } else {
            scenario.end.max(scenario.last_named())
        };
        Self::of(scenario, self.note_index)
    }

    /// The text of its scenario without the actions, for a link, which has those already.
    #[must_use]
    pub(crate) fn text_without_actions(&self) -> String {
        // The texts may name servers that join by an action.
        let servers = self.scenario.script.all_servers().len() as u8;
        let settings = Settings { servers, ..Settings::default() };
        let script = Script { settings, ..Script::default() };
        scenario::print(&Scenario { script, ..self.scenario.clone() })
    }

    /// The part of a link that describes it.
    #[must_use]
    pub fn position(&self) -> LessonPosition {
        LessonPosition {
            name: self.name.unwrap_or_default().to_owned(),
            text: if self.name.is_none() { self.text_without_actions() } else { String::new() },
            note: u32::try_from(self.note_index).unwrap_or_default(),
        }
    }

    /// A scenario with these texts and the actions of the script.
    pub(crate) fn from_text(words: &str, script: &Script, position: usize) -> Option<Self> {
        let scenario = scenario::parse(words).ok()?;
        Self::of(Scenario { script: script.clone(), ..scenario }, position)
    }

    /// The name of the lesson that comes after it, if one does.
    #[must_use]
    pub fn next_name(&self) -> Option<&'static str> {
        let name = self.name?;
        let mut later = scenario::lessons::ALL.iter().skip_while(|lesson| lesson.name != name);
        later.nth(1).map(|lesson| lesson.name)
    }

    /// The lesson's run; and if `script` has left it, that too, as the branch that is shown.
    pub(crate) fn timeline_with(&self, script: &Script, moment: RunPosition) -> Timeline {
        let own = &self.scenario.script;
        let alone = || Timeline::new(own.clone());
        if script == own {
            return alone();
        }
        let shared = script.actions.iter().zip(&own.actions).take_while(|(a, b)| a == b).count();
        let fork = script.actions.get(shared).map_or(moment.time, |action| action.at);
        // Of the lesson's own run as much is known as both have in common.
        let own = BranchScript { script: own.clone(), parent: None, end: (fork, u64::MAX) };
        let parent = Some((BranchId::default(), shared));
        let left =
            BranchScript { script: script.clone(), parent, end: (moment.time, moment.record) };
        Timeline::restore(&[own, left], BranchId(1), &mut Vec::new()).unwrap_or_else(alone)
    }
}

/// True if a script is in manual mode after its actions up to this time.
pub(crate) fn is_manual_at(script: &Script, time: Time) -> bool {
    let actions = &script.actions[..script.actions.partition_point(|it| it.at <= time)];
    actions
        .iter()
        .rev()
        .find_map(|it| it.action.switches_manual())
        .unwrap_or(script.settings.manual)
}

/// A part of the run that is played from a note of a lesson to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Passage {
    /// The end.
    pub until: Time,
    /// The length.
    pub length: Duration,
}
