//! The run, with all that belongs to it.

use crate::health::forecast::Origin;
use crate::state::address::Address;
use crate::state::explanation::Explanation;
use crate::state::lesson::Lesson;
use crate::state::pair::Pair;
use crate::state::seek_target::SeekTarget;
use litemap::LiteMap;
use scenario::link::{LinkError, ShareLink};
use scenario::{Moment, Pin, Scenario, Text};
use sim::{BranchId, CausalChain, History, Script, Time, Timeline};
use std::borrow::Cow;

/// A run at a moment, with its branches, its lesson and the compared run.
#[derive(Clone, Debug)]
pub struct Playback {
    pub(crate) timeline: Timeline,
    pub(crate) pair: Option<Pair>,
    /// The branch that a comparison made and that has no name yet.
    pub(crate) unnamed_branch: Option<BranchId>,
    /// The destination, while it is too far away to be reached at once.
    pub(crate) heading: Option<SeekTarget>,
    pub(crate) lesson: Option<Lesson>,
    /// The branch that the lesson's notes are about.
    pub(crate) lesson_branch: BranchId,
    /// The notes that other branches show; none for a branch that shows no notes.
    pub(crate) other_lessons: LiteMap<BranchId, Option<Lesson>>,
    /// The pins that the user chose, with the moment of the `pin` line that they replace.
    pub(crate) pins: Option<(Option<Moment>, Vec<Pin>)>,
    pub(crate) explanation: Explanation,
    pub(crate) names: LiteMap<BranchId, String>,
}

impl Playback {
    /// A script from its beginning, and nothing else.
    #[must_use]
    pub fn new(script: Script) -> Self {
        Self::of(Timeline::new(script))
    }

    pub(crate) fn of(timeline: Timeline) -> Self {
        Self {
            timeline,
            pair: None,
            unnamed_branch: None,
            heading: None,
            lesson: None,
            lesson_branch: BranchId::default(),
            other_lessons: LiteMap::new(),
            pins: None,
            explanation: Explanation::default(),
            names: LiteMap::new(),
        }
    }

    /// The run, with all its branches.
    #[must_use]
    pub const fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The run alone, without what belongs to it.
    #[must_use]
    pub fn into_timeline(self) -> Timeline {
        self.timeline
    }

    /// The comparison with the compared run.
    #[must_use]
    pub const fn pair(&self) -> Option<&Pair> {
        self.pair.as_ref()
    }

    /// The open lesson, or the reader's own scenario.
    #[must_use]
    pub const fn lesson(&self) -> Option<&Lesson> {
        self.lesson.as_ref()
    }

    /// The explanation of the property that was violated here in a run.
    #[must_use]
    pub const fn causal_chain(&self) -> Option<&CausalChain> {
        self.explanation.causal_chain.as_ref()
    }

    /// The origin of this moment's forecast. None in a lesson, whose next step or answer it would give away.
    #[must_use]
    pub fn forecast_origin(&self) -> Option<Origin> {
        let is_lesson = self.lesson().is_some_and(|lesson| {
            let teaching = &lesson.scenario.lesson;
            let asks = !teaching.questions.is_empty() || !teaching.goals.is_empty();
            !lesson.is_closed && (lesson.name.is_some() || asks)
        });
        if is_lesson || self.heading.is_some() {
            return None;
        }
        Origin::of(&self.timeline)
    }

    /// The name that the user gave to a branch.
    #[must_use]
    pub fn name_of(&self, branch: BranchId) -> Option<&String> {
        self.names.get(&branch)
    }

    /// Names a branch; an empty name removes the one that it had.
    pub fn rename(&mut self, branch: BranchId, name: String) {
        if name.is_empty() {
            self.names.remove(&branch);
        } else {
            self.names.insert(branch, name);
        }
    }

    /// The time of the moment that is shown.
    #[must_use]
    pub fn now(&self) -> Time {
        self.timeline.now()
    }

    /// The last record up to that moment.
    #[must_use]
    pub fn record(&self) -> u64 {
        self.timeline.record()
    }

    /// The events up to the farthest moment that is known.
    #[must_use]
    pub fn history(&self) -> &History {
        self.timeline.branch().history()
    }

    /// The time up to which it is known: it was played, or has actions there.
    #[must_use]
    pub fn known_end(&self) -> Time {
        let branch = self.timeline.branch();
        let actions = branch.script().actions.last().map_or(Time::ZERO, |action| action.at);
        branch.end().max(actions)
    }

    /// The end of the scenario, or the farthest moment that was played if that is later.
    #[must_use]
    pub fn last_moment(&self) -> Time {
        let branch = self.timeline.branch();
        if let Some(step) = self.step_before(Time::NEVER) {
            return step;
        }
        let written = if self.lesson_is_left() { None } else { self.lesson.as_ref() };
        let end = written.map_or_else(
            || {
                let waits =
                    branch.script().actions.last().filter(|action| branch.end() < action.at);
                waits.map_or(Time::ZERO, |action| action.at + Scenario::AFTERMATH)
            },
            |lesson| lesson.scenario.end,
        );
        branch.end().max(end)
    }

    /// The last note about this run at or before this time, unless that is shown or a step is playing.
    pub(crate) fn other_note_at(&self, time: Time) -> Option<usize> {
        let lesson = self.lesson.as_ref()?;
        if self.lesson_is_left() || lesson.passage.is_some() {
            return None;
        }

        let is_second_run = self.pair.as_ref().is_some_and(|pair| pair.is_changed);
        let notes = &lesson.scenario.notes;
        let last = (0..notes.len()).rfind(|position| {
            notes[*position].moment.at <= time
                && lesson.is_second_run_at(*position) != Some(!is_second_run)
        });
        let position = last.unwrap_or(0);
        let is_shown = notes.get(position)?.moment.at == notes.get(lesson.note_index)?.moment.at;
        if is_shown { None } else { Some(position) }
    }

    /// True if a link has the note of its moment, although its author has not turned to that. A question
    /// or a goal stays open, and in a comparison the note also chooses the run.
    pub(crate) fn link_follows_notes(&self) -> bool {
        let has_goal = self.lesson().is_some_and(|lesson| lesson.goal().is_some());
        !has_goal && self.open_question().is_none() && self.pair.is_none()
    }

    /// The link to this moment, as a fragment.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn link(&self) -> Result<String, LinkError> {
        scenario::link::encode(&self.share_link())
    }

    fn share_link(&self) -> ShareLink {
        let (branch, world) = self.user_run();
        let mut lesson = self.shared_lesson().map(|lesson| lesson.position());
        if let Some(reading) = &mut lesson
            && self.link_follows_notes()
            && let Some(position) = self.other_note_at(world.now())
        {
            reading.note = position as u32;
        }

        ShareLink { lesson, ..ShareLink::to(branch.script().clone(), world) }
    }

    /// The address of this moment: the name of a lesson at its beginning, otherwise the link.
    #[must_use]
    pub fn address(&self) -> Address {
        if self.is_at_first_note()
            && self.is_as_written()
            && let Some(name) = self.shared_lesson().and_then(|lesson| lesson.name_in_address())
        {
            return Address::Fragment(format!("lesson/{name}"));
        }
        Address::Link(Box::new(self.share_link()))
    }

    /// The same as a fragment. Empty if the run is longer than a link can hold.
    #[must_use]
    pub fn fragment(&self) -> String {
        self.address().fragment()
    }

    /// The run as a scenario, with the notes about this branch. The title of a built-in lesson belongs to its own
    /// run only.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let (branch, _) = self.user_run();
        let script = branch.script().clone();
        match self.shared_lesson().as_deref() {
            Some(lesson) if lesson.name.is_none() || !self.lesson_is_left() => {
                let mut scenario = Scenario { script, ..lesson.scenario.clone() };
                // The user has acted after the end, which no text may do.
                if scenario.end < scenario.last_named() {
                    scenario.end = scenario.default_end();
                }
                scenario
            }
            Some(_) | None => {
                let mut scenario = Scenario { script, ..Scenario::default() };
                scenario.end = scenario.default_end().max(self.timeline.now());
                scenario
            }
        }
    }

    /// The branch and the moment that are shown, as a run of their own with only this title.
    #[must_use]
    pub fn shown_run(&self, title: Text) -> Self {
        let script = self.timeline.branch().script().clone();
        let mut run = Self::new(script.clone());
        run.seek_within(self.timeline.now(), self.timeline.record());

        let mut scenario = Scenario { script, title, ..Scenario::default() };
        scenario.end = scenario.default_end();
        Self { lesson: Lesson::of(scenario, 0), ..run }
    }

    /// The number of edits among the actions of this branch, up to the violation that is being explained.
    #[must_use]
    pub fn edit_count(&self) -> usize {
        let record = self.causal_chain().map_or(0, |chain| chain.record);
        let edits = self.timeline.branch().history().edits();
        edits.partition_point(|past| past.record <= record)
    }

    /// A new run that keeps the reader's own notes, closed.
    pub(crate) fn with_script(&self, script: Script) -> Self {
        let written = self.lesson.clone().filter(|lesson| lesson.name.is_none());
        let lesson = written.map(|lesson| Lesson {
            scenario: Scenario { script: script.clone(), ..lesson.scenario },
            is_closed: true,
            ..lesson
        });
        Self { lesson, ..Self::new(script) }
    }

    /// The shown run with the expectations of its scenario, which are judged on any branch.
    #[must_use]
    pub fn judged_scenario(&self) -> Scenario {
        let script = self.timeline.branch().script().clone();
        match self.lesson.as_ref().and_then(|lesson| self.on_user_branch(Cow::Borrowed(lesson))) {
            Some(lesson) => Scenario { script, ..lesson.scenario.clone() },
            None => self.scenario(),
        }
    }
}
