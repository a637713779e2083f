//! Watch what happened: the story as a lesson. It plays in a store of its own, so the run cannot change.
//!
//! `Narrator::walkthrough` chooses rows and words them as notes. The inner store plays a copy of the run with those
//! notes, so links, visits and Undo never see them. Each step has a `StepFocus` from its events, which the stage
//! marks (`stage/focus.rs`).

use super::state::{Moment, Pace};
use crate::state::choice::{FocusTarget, Tab};
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::stage::Screen;
use crate::state::store::Store;
use playback::Health;
use playback::messages::{Narrator, StoryStep};
use scenario::typography::reading_length;
use scenario::{Highlight, StageDetail};
use sim::Time;

/// The time for a look at the picture of a step, and for each letter of its text, in milliseconds.
const LOOK_MS: f64 = 1_200.0;
const LETTER_MS: f64 = 45.0;
/// The factor by which the way to the next step is faster than in a lesson.
const FASTER: f64 = 2.0;

impl Store {
    /// Opens the walkthrough at a step, counted from 0.
    pub(super) fn watch(&mut self, step: usize, is_automatic: bool) -> Option<Effect> {
        if !self.has_walkthrough() {
            return None;
        }
        self.player.pause();

        let mut inner = self.at_story_end();
        let end = inner.moment();
        let steps = inner.steps();
        inner.playback.write_notes(self.language, notes(&steps));
        inner.step_focuses = steps.iter().map(|step| step.focus.clone()).collect();
        inner.story.pace = Some(Pace { end, is_automatic, read_ms: 0.0 });
        inner.show_notes();
        inner.enter(Screen::Stage);
        inner.playback.go_to_note(step.min(steps.len() - 1));
        inner.stop_at_end();

        self.walkthrough = Some(Box::new(inner));
        Some(Effect::Focus(FocusTarget::Lesson))
    }

    /// Adds the steps to the run as notes, and shows them.
    pub(super) fn turn_steps_into_notes(&mut self) -> Option<Effect> {
        if !self.has_walkthrough() {
            return None;
        }
        let steps = self.at_story_end().steps();
        self.playback.write_notes(self.language, notes(&steps));
        self.playback.show_note_at(self.playback.now());
        self.undo_history.revision += 1;
        self.scenario.verdicts = None;

        self.dialogs.close();
        self.plan_stage();
        self.show_panel(Tab::Lesson);
        Some(Effect::Focus(FocusTarget::Lesson))
    }

    /// Passes a message to the open walkthrough.
    pub(super) fn control_walkthrough(&mut self, msg: Msg) -> Option<Effect> {
        let inner = self.walkthrough.as_mut()?;
        let step = inner.playback.lesson()?.note_index;
        let pace = inner.story.pace.as_mut()?;

        match msg {
            Msg::SetLanguage(language) => {
                let is_automatic = pace.is_automatic;
                self.language = language;
                self.watch(step, is_automatic);
                return None;
            }
            Msg::Tick(ms) => inner.follow_pace(ms),
            Msg::PlayOrPause => inner.toggle_pace(),
            msg => {
                // A reader who turns the steps, or asks about a word, keeps their own pace.
                pace.is_automatic = false;
                inner.dispatch(msg);
            }
        }
        inner.stop_at_end();
        if inner.playback.lesson()?.note_index == step { None } else { Some(Effect::UpdateAddress) }
    }

    /// A copy of the run at the moment at which its story ends. Share tells it up to the moment that it shares.
    fn at_story_end(&self) -> Self {
        let received = if self.dialogs.open.is_some() { None } else { self.story.received };
        let Moment { time, record } = received.unwrap_or_else(|| self.story_end());

        let mut playback = self.playback.clone();
        playback.end_comparison();
        playback.seek_within(time, record);

        let tools = self.toolbox.for_another_run();
        let mut copy =
            Self::with_playback(playback, String::new(), self.language, self.theme, tools);
        copy.layout = self.layout.for_another_run();
        copy.player.pause();
        copy
    }

    /// The steps up to the current moment.
    fn steps(&mut self) -> Vec<StoryStep> {
        // The last step is written once, so it waits for the forecast.
        while self.is_forecasting() {
            self.resume_work();
        }

        let state = self.report(&Health::of(self.timeline().world())).without_numbers();
        Narrator::of(&self.playback, self.language).walkthrough(self.timeline(), &state)
    }

    /// Plays towards the next step, or waits until this one has been read.
    fn follow_pace(&mut self, ms: f64) {
        if self.is_moving() {
            self.dispatch(Msg::Tick(FASTER * ms));

            // A violation pauses a run, but a step is going to tell it.
            if self.playback.passage().is_some() {
                self.player.play();
            }
            return;
        }

        let (Some(pace), Some(lesson)) = (&mut self.story.pace, self.playback.lesson()) else {
            return;
        };
        let text = lesson.scenario.notes[lesson.note_index].text.read(self.language);
        pace.read_ms += ms;
        if pace.is_automatic && pace.read_ms >= LOOK_MS + LETTER_MS * reading_length(text) as f64 {
            pace.read_ms = 0.0;
            self.dispatch(Msg::NextNote);
        }
    }

    /// Pauses, or continues at once. After the last step, it starts again.
    fn toggle_pace(&mut self) {
        let was_playing = self.needs_ticks();
        let Some(pace) = &mut self.story.pace else { return };
        pace.is_automatic = !was_playing;
        pace.read_ms = 0.0;

        if was_playing {
            self.player.pause();
        } else if self.playback.now() >= pace.end.time {
            self.playback.go_to_note(0);
        } else if self.playback.passage().is_some() {
            self.player.play();
        } else {
            self.next_note();
        }
    }

    /// Shows exactly the shared moment in the last step: later records can have the same time.
    fn stop_at_end(&mut self) {
        if let Some(pace) = &mut self.story.pace
            && self.playback.now() >= pace.end.time
        {
            pace.is_automatic = false;
            self.playback.seek_within(pace.end.time, pace.end.record);
        }
    }
}

/// The steps as notes. Each has `mark` lines, so that the stage guesses nothing from its words.
fn notes(steps: &[StoryStep]) -> Vec<(Time, &str, Vec<Highlight>)> {
    let mut notes = Vec::new();
    for StoryStep { time, text, focus } in steps {
        let mut marks: Vec<Highlight> =
            focus.marked_entries.iter().map(|(id, index)| Highlight::Entry(*id, *index)).collect();
        if marks.is_empty() {
            marks.push(Highlight::Nothing);
        }
        if !focus.deleted.is_empty() {
            marks.push(Highlight::Indexes);
        }
        if !focus.requests.is_empty() || focus.has_unsent_request {
            marks.push(Highlight::Client);
        }
        marks.extend([StageDetail::Store, StageDetail::Reply].map(Highlight::Hide));
        notes.push((*time, text.as_str(), marks));
    }
    notes
}
