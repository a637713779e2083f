//! Reading a lesson: its notes, questions and goals.

use crate::notice::RunNotice;
use crate::playback::Playback;
use crate::state::lesson::{GivenAnswer, Lesson, Passage};
use crate::update::open::OpenRequest;
use scenario::{Choice, Goal, Language, Moment, Question, progress};
use sim::{Action, MarkKind, Time};

/// The effect of a click on Next.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// The run is at the next note.
    AtNote(Option<RunNotice>),
    /// The run is to play to the next note.
    Playing,
}

/// The actions among the marks of faults that do no harm.
const HARMLESS: [&str; 9] =
    ["restart", "resume", "heal", "mend", "calm", "snapshot", "transfer", "deliver", "deliver-all"];

impl Playback {
    /// Goes to a note of the lesson, on the lesson's own run.
    pub fn go_to_note(&mut self, position: usize) -> Option<RunNotice> {
        let lesson = self.lesson.as_mut()?;
        let at = lesson.scenario.notes.get(position)?.moment.at;
        lesson.note_index = position;
        lesson.passage = None;
        lesson.goal_faults = None;
        if self.lesson_is_left() {
            self.end_comparison();
            self.timeline.switch(self.lesson_branch);
        }
        let notice = self.show_run_of(position);
        self.start_seek(at).or(notice)
    }

    /// Shows the run that this note is about, at the same time.
    pub fn show_run_of(&mut self, position: usize) -> Option<RunNotice> {
        let lesson = self.lesson.as_ref()?;
        let is_second = lesson.is_second_run_at(position)?;
        let comparison = lesson.scenario.lesson.comparison?;
        let is_compared = self.pair.as_ref().is_some_and(|pair| pair.comparison == comparison);
        if is_second && !is_compared {
            // The reader has ended the lesson's comparison, or replaced it.
            self.end_comparison();
            if let Some(notice) = self.begin_comparison() {
                return Some(notice);
            }
        }
        let pair = self.pair.as_ref()?;
        if pair.comparison == comparison && pair.is_changed != is_second {
            self.sync_pair();
            self.swap_pair();
        }
        None
    }

    /// Shows the last note about this run at or before this time, without moving the run.
    pub fn show_note_at(&mut self, time: sim::Time) {
        if let Some(position) = self.other_note_at(time)
            && let Some(lesson) = &mut self.lesson
        {
            lesson.note_index = position;
            lesson.goal_faults = None;
        }
    }

    /// Begins to play to the next note. Asked again while playing there, jumps to it.
    pub fn next_note(&mut self) -> Option<Next> {
        let is_left = self.lesson_is_left();
        let lesson = self.lesson.as_mut()?;
        let next = (lesson.note_index + 1).min(lesson.scenario.notes.len().saturating_sub(1));
        let until = lesson.scenario.notes.get(next)?.moment.at;
        let now = self.timeline.now();
        let jumps =
            next == lesson.note_index || is_left || lesson.passage.is_some() || until <= now;
        if jumps {
            return Some(Next::AtNote(self.go_to_note(next)));
        }
        lesson.passage = Some(Passage { until, length: until.since(now) });
        Some(Next::Playing)
    }

    /// Goes back to the current note, or from there to the one before.
    pub fn previous_note(&mut self) -> Option<RunNotice> {
        let position = self.lesson.as_ref()?.note_index;
        self.go_to_note(if self.is_at_note() { position.saturating_sub(1) } else { position })
    }

    /// True if the run is at the moment of the current note.
    #[must_use]
    pub fn is_at_note(&self) -> bool {
        let note = self.lesson.as_ref().and_then(|it| it.scenario.notes.get(it.note_index));
        note.is_some_and(|note| note.moment.at == self.timeline.now()) && !self.lesson_is_left()
    }

    /// The passage that is playing.
    #[must_use]
    pub fn passage(&self) -> Option<Passage> {
        self.lesson()?.passage
    }

    /// True if the note of the passage was reached, which ends the passage and shows the note.
    pub(crate) fn end_passage(&mut self) -> bool {
        let now = self.timeline.now();
        let Some(lesson) = &mut self.lesson else { return false };
        if lesson.passage.is_none_or(|passage| now < passage.until) {
            return false;
        }
        lesson.passage = None;
        lesson.goal_faults = None;
        lesson.note_index += 1;
        let position = lesson.note_index;
        // Without a branch for the second run, the first one stays.
        self.show_run_of(position);
        true
    }

    /// True if a passage plays in a lesson that expects a violation, or in its second run, of which it can expect
    /// nothing. Its next note explains that.
    pub(crate) fn narrates_violation(&self) -> bool {
        let Some(lesson) = self.lesson.as_ref().filter(|it| it.passage.is_some()) else {
            return false;
        };
        let is_second_run = self.pair.as_ref().is_some_and(|pair| pair.is_changed);
        let mut expectations = lesson.scenario.expectations.iter();
        is_second_run || expectations.any(|it| matches!(it.claim, scenario::Claim::Violates(..)))
    }

    /// True if the scenario expects a violation that is still to come, to which the earlier ones only lead.
    pub(crate) fn expects_later_violation(&self) -> bool {
        let Some(lesson) = &self.lesson else { return false };
        if !self.is_as_written() {
            return false;
        }

        let violations = self.timeline.world().violations();
        lesson.scenario.expectations.iter().any(|expectation| {
            let scenario::Claim::Violates(at, property) = expectation.claim else { return false };
            at >= self.timeline.now() && violations.iter().all(|(_, it)| it.property != property)
        })
    }

    /// The reader goes elsewhere while a passage is being played.
    pub(crate) fn leave_passage(&mut self) {
        if let Some(lesson) = &mut self.lesson {
            lesson.passage = None;
        }
    }

    /// True if the reader acted, so that another branch than the lesson's is shown.
    #[must_use]
    pub fn lesson_is_left(&self) -> bool {
        self.user_branch() != self.lesson_branch
    }

    /// Closes the panel of the lesson. One that has a name can be opened again by it; a scenario of the
    /// reader's own stays with its run. True if its last note was shown.
    pub fn close_lesson(&mut self) -> bool {
        let Some(lesson) = &mut self.lesson else { return false };
        lesson.is_closed = true;
        lesson.passage = None;
        let is_read = lesson.note_index + 1 == lesson.scenario.notes.len();
        if lesson.name.is_some() {
            self.lesson = None;
        }
        is_read
    }

    /// The reader's own scenario, if it has notes and its panel is closed.
    #[must_use]
    pub fn closed_notes(&self) -> Option<&Lesson> {
        self.lesson().filter(|lesson| lesson.is_closed && !lesson.scenario.notes.is_empty())
    }

    /// Shows the panel of the reader's own scenario again, at the note where it was closed.
    pub fn reopen_lesson(&mut self) -> Option<RunNotice> {
        let lesson = self.lesson.as_mut()?;
        lesson.is_closed = false;
        let position = lesson.note_index;
        self.go_to_note(position)
    }

    /// The question that waits for an answer.
    #[must_use]
    pub fn open_question(&self) -> Option<&Question> {
        let lesson = self.lesson().filter(|lesson| !lesson.is_closed)?;
        let question = lesson.question_at(lesson.note_index)?;
        let is_answered = lesson.answers.get(&lesson.note_index).is_some();
        (!is_answered && self.is_at_note()).then_some(question)
    }

    /// The time after which nothing is shown: what comes next would answer a question of the lesson.
    #[must_use]
    pub fn seen_until(&self) -> Time {
        let asking = self.lesson().filter(|it| !it.is_closed && !self.lesson_is_left());
        let next = asking.and_then(|lesson| {
            let mut notes = lesson.scenario.notes.iter().enumerate().skip(lesson.note_index);
            let asks = |position: &usize| {
                lesson.question_at(*position).is_some() && lesson.answers.get(position).is_none()
            };
            notes.find(|(position, _)| asks(position)).map(|(_, note)| note.moment.at)
        });
        // A moment behind the question has given its answer away already.
        next.filter(|at| self.timeline.now() <= *at).unwrap_or(Time(u64::MAX))
    }

    /// The address at which the open lesson begins, on this branch. None if the branch has no notes, or if no link
    /// can hold it.
    #[must_use]
    pub fn first_fragment(&self) -> Option<String> {
        let lesson = self.lesson().filter(|lesson| !lesson.is_closed)?;
        if lesson.name.is_some() {
            let name = lesson.name_in_address()?;
            return if self.is_as_written() { Some(format!("lesson/{name}")) } else { None };
        }

        let mut scenario = self.scenario();
        scenario.notes.first()?;
        if scenario.lesson.goals.is_empty() {
            scenario.end = scenario.end.max(scenario.last_named());
        } else {
            // A goal begins without the reader's attempt at it.
            scenario.script = lesson.scenario.script.clone();
        }

        let fragment = Self::open(OpenRequest::scenario(scenario)).playback.fragment();
        if fragment.is_empty() { None } else { Some(fragment) }
    }

    /// True if the user's branch has exactly the actions of the open lesson. An action at the end of a run starts no
    /// branch, so it does not leave the lesson.
    #[must_use]
    pub fn is_as_written(&self) -> bool {
        self.lesson().is_some_and(|lesson| lesson.scenario.script == *self.user_run().0.script())
    }

    /// True if the shown moment is the one at which the open lesson begins.
    #[must_use]
    pub fn is_at_first_note(&self) -> bool {
        let is_first = self.lesson().is_some_and(|lesson| lesson.note_index == 0);
        is_first && self.is_at_note() && !self.timeline.has_due_step()
    }

    /// Notes the reader's answer to the open question. True if there is such an answer.
    pub fn answer(&mut self, chosen: usize) -> bool {
        let Some(question) = self.open_question() else { return false };
        if question.answers.len() <= chosen {
            return false;
        }
        let choices = self.answers_now(question);
        if let Some(lesson) = &mut self.lesson {
            lesson.answers.insert(lesson.note_index, GivenAnswer { chosen, choices });
        }
        true
    }

    /// The answers, with the server that has a role now in the place of the role.
    #[must_use]
    pub fn answers_now(&self, question: &Question) -> Vec<Choice> {
        let now = |choice: &Choice| match choice {
            Choice::Server(id) => Choice::Server(self.timeline.world().named(*id)),
            Choice::Number(_) | Choice::Yes | Choice::No | Choice::Phrase(_) => choice.clone(),
        };
        question.answers.iter().map(|answer| now(&answer.choice)).collect()
    }

    /// True if all facts of the goal hold for the first time.
    pub fn reaches_goal(&mut self) -> bool {
        let Some(lesson) = self.lesson.as_ref().filter(|it| !it.is_closed) else { return false };
        if lesson.goal_faults.is_some() {
            return false;
        }
        let Some(goal) = lesson.goal() else { return false };
        let world = self.timeline.world();
        let holds = |condition| progress(condition, world, Language::ENGLISH).is_reached;
        if self.timeline.now() < goal.moment.at || !goal.conditions().all(holds) {
            return false;
        }
        let faults = self.faults_since(goal);
        if let Some(lesson) = &mut self.lesson {
            lesson.goal_faults = Some(faults);
        }
        true
    }

    /// The number of faults that the reader has caused since this goal was set.
    #[must_use]
    pub fn faults_since(&self, goal: &Goal) -> usize {
        let lesson = self.lesson.as_ref().filter(|lesson| lesson.name.is_some());
        let own = lesson.map_or(&[][..], |lesson| &lesson.scenario.script.actions);
        let actions = self.timeline.branch().script().actions.iter();
        let actions =
            actions.filter(|timed| goal.moment <= Moment::from(*timed) && !own.contains(timed));
        actions.filter(|timed| is_harmful(&timed.action)).count()
    }

    /// The run at the moment of the goal, without the actions that came after it.
    #[must_use]
    pub fn before_goal(&self) -> Option<OpenRequest> {
        let mut lesson = self.lesson.clone()?;
        let moment = lesson.goal()?.moment;
        let position = lesson.note_index;
        let script = &mut lesson.scenario.script;
        if lesson.name.is_none() {
            // A link to a run in the middle of the task has the reader's actions too.
            script.actions.retain(|timed| Moment::from(timed) <= moment);
        }
        lesson.goal_faults = None;
        Some(OpenRequest::of_lesson(lesson, position))
    }
}

/// True if the action is a fault, and not its repair.
#[must_use]
pub fn is_harmful(action: &Action) -> bool {
    let verb = action.verb_and_operands().map(|(verb, _)| verb.name);
    MarkKind::of(action) == MarkKind::Fault && verb.is_none_or(|verb| !HARMLESS.contains(&verb))
}
