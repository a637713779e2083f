//! Pins, and notes that the user adds to a run.

use crate::playback::Playback;
use crate::state::lesson::Lesson;
use scenario::limits::{MAX_NOTES, MAX_TEXT_BYTES};
use scenario::{Highlight, Language, Moment, Note, Pin, Scenario};
use sim::{BranchId, Time};

impl Playback {
    /// The pins of the scenario's last `pin` line, with its moment.
    fn written_pins(&self) -> Option<(Moment, Vec<Pin>)> {
        let now = Moment { at: self.timeline.now(), after: u32::MAX };
        self.lesson().filter(|it| !it.is_closed)?.scenario.lesson.pins_at(now)
    }

    /// The pins that the user chose, if they still hold: they do until another `pin` line applies.
    #[must_use]
    pub fn chosen_pins(&self) -> Option<&[Pin]> {
        let (replaces, pins) = self.pins.as_ref()?;
        (*replaces == self.written_pins().map(|(moment, _)| moment)).then_some(pins)
    }

    /// The values that are pinned at this moment.
    #[must_use]
    pub fn pins(&self) -> Vec<Pin> {
        let written = || self.written_pins().map(|(_, pins)| pins).unwrap_or_default();
        self.chosen_pins().map_or_else(written, <[Pin]>::to_vec)
    }

    /// Replaces the pins.
    pub fn set_pins(&mut self, pins: Vec<Pin>) {
        let (moment, written) = self.written_pins().unzip();
        self.pins = (written.unwrap_or_default() != pins).then_some((moment, pins));
    }

    /// The note about this branch at exactly this time.
    #[must_use]
    pub fn note_here(&self) -> Option<Note> {
        self.scenario().notes.into_iter().rfind(|it| it.moment.at == self.timeline.now())
    }

    /// Makes `lesson` the notes about the current branch, and shelves those about another one.
    fn replace_notes(&mut self, lesson: Option<Lesson>) {
        let old = core::mem::replace(&mut self.lesson, lesson);
        if self.lesson_is_left() {
            self.other_lessons.insert(self.lesson_branch, old.filter(|old| old.name.is_none()));
        }
        self.lesson_branch = self.user_branch();
    }

    /// Shows the notes about the current branch, or else those of the nearest branch that it has left. True if the
    /// notes have changed.
    pub fn restore_notes(&mut self) -> bool {
        let mut branch = self.user_branch();
        while branch != self.lesson_branch {
            if let Some(lesson) = self.other_lessons.remove(&branch) {
                self.swap_notes(branch, lesson);
                return true;
            }
            let Some((parent, ..)) = self.timeline.branches()[branch.0].parent() else { break };
            branch = parent;
        }
        false
    }

    fn swap_notes(&mut self, home: BranchId, lesson: Option<Lesson>) {
        self.other_lessons.insert(self.lesson_branch, core::mem::replace(&mut self.lesson, lesson));
        self.lesson_branch = home;
    }

    /// Continues this moment with a scenario, on a new branch with its notes and its title. The other branches
    /// keep their own notes, or none. True if that is possible: not during a comparison, or with too many branches.
    pub fn branch_to(&mut self, scenario: &Scenario) -> bool {
        if self.pair.is_some() || self.timeline.branch_to(scenario.script.clone()).is_err() {
            return false;
        }
        self.leave_passage();
        self.swap_notes(self.user_branch(), Lesson::of(scenario.clone(), 0));
        for other in (0..self.lesson_branch.0).map(BranchId) {
            if self.other_lessons.get(&other).is_none() {
                self.other_lessons.insert(other, None);
            }
        }
        self.go_to_note(0);
        true
    }

    /// Sets the title of the user's own scenario. A run without one becomes one.
    pub fn write_title(&mut self, language: Language, title: &str) {
        if let Some(lesson) = self.lesson.as_mut().filter(|lesson| lesson.name.is_none()) {
            let scenario = &mut lesson.scenario;
            scenario.title = core::mem::take(&mut scenario.title).with(language, title);
            return;
        }

        let mut scenario = self.scenario();
        scenario.title = scenario.title.with(language, title);
        scenario.end = scenario.default_end();
        self.replace_notes(Lesson::of(scenario, 0));
    }

    /// Adds these notes to the current branch, each at its time and with its marks.
    pub fn write_notes(&mut self, language: Language, notes: Vec<(Time, String, Vec<Highlight>)>) {
        let mut scenario = self.scenario();
        for (time, text, marks) in notes {
            let moment = Moment::new(time);
            scenario.add_note(moment, language, &text);
            let all = &mut scenario.lesson.marks;
            let position = all.partition_point(|(at, _)| *at <= moment);
            all.splice(position..position, marks.into_iter().map(|mark| (moment, mark)));
        }
        scenario.end = scenario.end.max(scenario.last_named());
        self.replace_notes(Lesson::of(scenario, 0));
    }

    /// Sets the note at this moment, with the current pins; an empty text removes it. Other branches keep
    /// their notes. True if that is within the limits of scenarios; otherwise nothing changes.
    pub fn write_note(&mut self, language: Language, text: &str) -> bool {
        let moment = self.note_here().map_or(Moment::new(self.timeline.now()), |it| it.moment);
        let mut scenario = self.scenario();
        let had_default_end =
            self.lesson.as_ref().is_none_or(|it| it.scenario.end == it.scenario.default_end());
        scenario.add_note(moment, language, "");
        let position = scenario.notes.partition_point(|it| it.moment < moment);
        let note = &mut scenario.notes[position];
        note.text = core::mem::take(&mut note.text).with(language, text);
        if MAX_TEXT_BYTES < note.text.read(language).len() || MAX_NOTES < scenario.notes.len() {
            return false;
        }
        let Scenario { notes, lesson: teaching, .. } = &mut scenario;
        let is_needed =
            teaching.question_at(moment).is_some() || teaching.goal_at(moment).is_some();
        if notes[position].text.is_empty() && !is_needed {
            notes.remove(position);
            teaching.marks.retain(|(at, _)| *at != moment);
        } else if let Some(pins) = self.chosen_pins() {
            teaching.marks.retain(|(at, it)| *at != moment || !matches!(it, Highlight::Pin(_)));
            let pins = pins.iter().copied().map(Some).chain(pins.is_empty().then_some(None));
            let end = teaching.marks.partition_point(|(at, _)| *at <= moment);
            teaching.marks.splice(end..end, pins.map(|it| (moment, Highlight::Pin(it))));
            // Before the first `pin` line, the user's choice remains.
            self.pins.take_if(|(replaces, _)| replaces.is_some());
        }
        scenario.end = if had_default_end {
            scenario.default_end()
        } else {
            scenario.end.max(scenario.last_named())
        };
        self.replace_notes(Lesson::of(scenario, position));
        true
    }
}
