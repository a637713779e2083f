//! A run at a moment, without what a replay computes. Undo keeps these in memory, and a visit is one as text.

use crate::playback::Playback;
use crate::state::lesson::Lesson;
use crate::state::pair::PairState;
use litemap::LiteMap;
use scenario::Pin;
use sim::{Branch, BranchId, BranchScript, Script, Time, Timeline};

/// The scripts, notes, names and pins of a run, and its moment.
#[derive(Clone, Debug)]
pub struct RunState {
    pub(crate) branches: Vec<BranchScript>,
    pub(crate) current: BranchId,
    pub(crate) time: Time,
    pub(crate) record: u64,
    pub(crate) pair: Option<PairState>,
    pub(crate) lesson: Option<Lesson>,
    pub(crate) lesson_branch: BranchId,
    pub(crate) other_lessons: LiteMap<BranchId, Option<Lesson>>,
    /// The pins that the user chose.
    pub(crate) pins: Option<Vec<Pin>>,
    pub(crate) names: LiteMap<BranchId, String>,
}

impl RunState {
    /// The script of the shown branch.
    #[must_use]
    pub fn script(&self) -> &Script {
        &self.branches[self.current.0].script
    }

    /// True if both have the same branches, notes and comparison, whatever moment they show.
    #[must_use]
    pub fn has_same_run(&self, other: &Self) -> bool {
        let is_same_branch = |(ours, theirs): (&BranchScript, &BranchScript)| {
            ours.parent == theirs.parent && ours.script == theirs.script
        };
        let is_same_shelved = |(id, ours): (&BranchId, &Option<Lesson>)| {
            other.other_lessons.get(id).is_some_and(|theirs| is_same_lesson(ours, theirs))
        };

        self.user_branch() == other.user_branch()
            && self.pair.map(|pair| pair.comparison) == other.pair.map(|pair| pair.comparison)
            && self.names == other.names
            && self.branches.len() == other.branches.len()
            && self.branches.iter().zip(&other.branches).all(is_same_branch)
            && is_same_lesson(&self.lesson, &other.lesson)
            && self.other_lessons.len() == other.other_lessons.len()
            && self.other_lessons.iter().all(is_same_shelved)
    }

    /// True if both show the same moment with other pins.
    #[must_use]
    pub fn has_other_pins(&self, other: &Self) -> bool {
        (self.time, self.record) == (other.time, other.record) && self.pins != other.pins
    }

    /// The branch without the difference. Either run of a comparison may be the one that is shown.
    fn user_branch(&self) -> BranchId {
        match self.pair {
            Some(pair) if pair.is_changed => pair.compared,
            Some(_) | None => self.current,
        }
    }

    /// The run at its moment. It takes from the `played` branches what they have in common with its own.
    #[must_use]
    pub fn restore(&self, played: &mut Vec<Branch>) -> Playback {
        let timeline = Timeline::restore(&self.branches, self.current, played);
        let mut playback = Playback::of(timeline.expect("a run has its current branch"));
        if let Some(pair) = self.pair {
            playback.resume_pair(pair);
        }
        playback.timeline.seek_within(self.time, self.record, Timeline::MAX_RESTORED as usize);

        playback.lesson = self.lesson.clone().map(|lesson| Lesson { passage: None, ..lesson });
        playback.lesson_branch = self.lesson_branch;
        playback.other_lessons = self.other_lessons.clone();
        playback.names = self.names.clone();
        if let Some(pins) = &self.pins {
            playback.set_pins(pins.clone());
        }
        playback
    }
}

impl Playback {
    /// The run as it is now. Behind an imported log, that is the paused one.
    #[must_use]
    pub fn state(&self) -> RunState {
        let Self {
            timeline,
            lesson,
            lesson_branch,
            other_lessons,
            names,
            pair: _,
            pins: _,
            // These last only while the run is on screen.
            unnamed_branch: _,
            heading: _,
            explanation: _,
        } = self;

        RunState {
            branches: timeline.branches().iter().map(Branch::save).collect(),
            current: timeline.current(),
            time: timeline.now(),
            record: timeline.record(),
            pair: self.pair_state(),
            lesson: lesson.clone(),
            lesson_branch: *lesson_branch,
            other_lessons: other_lessons.clone(),
            pins: self.chosen_pins().map(<[Pin]>::to_vec),
            names: names.clone(),
        }
    }
}

/// True if both have the same texts, whatever note they show.
fn is_same_lesson(ours: &Option<Lesson>, theirs: &Option<Lesson>) -> bool {
    match (ours, theirs) {
        (Some(ours), Some(theirs)) => {
            (ours.name, ours.is_closed) == (theirs.name, theirs.is_closed)
                && ours.scenario == theirs.scenario
        }
        (None, None) => true,
        (Some(_), None) | (None, Some(_)) => false,
    }
}
