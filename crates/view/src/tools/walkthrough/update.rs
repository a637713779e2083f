//! Watch what happened: the story as a lesson. It plays in a player of its own, so the run cannot change.
//!
//! `Narrator::walkthrough` chooses rows and words them as notes. That player has a copy of the run with those
//! notes, so links, visits and Undo never see them. Each step has a `StepFocus` from its events, which the stage
//! marks (`stage/focus.rs`).

use super::state::{Walkthrough, WalkthroughMsg};
use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::state::stage::{surroundings, toggle_word};
use playback::Health;
use playback::messages::{Narrator, StoryStep};
use scenario::typography::reading_length;
use scenario::{Highlight, StageDetail};
use sim::Time;
use view_player::choice::FocusTarget;
use view_player::stage::Screen;
use view_player::tools::Moment;
use view_player::{Player, PlayerMsg, StageSubject};

/// The time for a look at the picture of a step, and for each letter of its text, in milliseconds.
const LOOK_MS: f64 = 1_200.0;
const LETTER_MS: f64 = 45.0;
/// The factor by which the way to the next step is faster than in a lesson.
const FASTER: f64 = 2.0;

/// Handles a message. `end` is the moment up to which the story is told; none if the run has no story.
pub(crate) fn handle(
    state: &mut Option<Box<Walkthrough>>,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: WalkthroughMsg,
    end: Option<Moment>,
) -> Option<Effect> {
    let mut copy = copy_at(player, end?);
    let (step, is_automatic) = match msg {
        WalkthroughMsg::Watch(plays) => (0, plays),
        WalkthroughMsg::ResumeWatching(step) => (step, false),
        WalkthroughMsg::TurnIntoNotes => {
            requests.push(Request::WriteNotes(notes(&steps(&mut copy))));
            requests.push(Request::CloseDialog);
            return Some(Effect::Focus(FocusTarget::Lesson));
        }
    };

    *state = Some(Box::new(Walkthrough::open(copy, step, is_automatic)));
    requests.push(Request::Pause);
    Some(Effect::Focus(FocusTarget::Lesson))
}

/// Handles a message to the player that the open walkthrough has taken.
pub(crate) fn control(
    state: &mut Walkthrough,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: PlayerMsg,
    end: Option<Moment>,
) -> Option<Effect> {
    let step = state.step()?;
    match msg {
        PlayerMsg::SetLanguage(language) => {
            requests.push(Request::SetLanguage(language));
            let mut copy = copy_at(player, end?);
            copy.language = language;
            *state = Walkthrough::open(copy, step, state.is_automatic);
        }
        PlayerMsg::Tick(ms) => state.tick(ms),
        PlayerMsg::PlayOrPause => state.play_or_pause(),
        // A reader who turns the steps, or asks about a word, keeps their own pace.
        PlayerMsg::ExplainTerm(word) if state.screen() != Screen::Lab => {
            state.is_automatic = false;
            toggle_word(&mut state.word, word, &state.player);
        }
        msg => {
            state.is_automatic = false;
            state.player.dispatch(msg);
        }
    }

    state.stop_at_end();
    if state.step()? == step { None } else { Some(Effect::UpdateAddress) }
}

/// A player with a copy of the run, at this moment.
fn copy_at(player: &Player, Moment { time, record }: Moment) -> Player {
    let mut playback = player.playback.clone();
    playback.end_comparison();
    playback.seek_within(time, record);

    let mut copy = Player::new(playback, player.language, player.toolbox.for_another_run());
    copy.defers_work = player.defers_work;
    copy.layout = player.layout.for_another_run();
    copy
}

impl Walkthrough {
    /// Tells the story up to this player's moment, from this step.
    fn open(mut player: Player, step: usize, is_automatic: bool) -> Self {
        let end = player.moment();
        let steps = steps(&mut player);
        player.playback.write_notes(player.language, notes(&steps));
        player.stage.subject =
            StageSubject::Walkthrough(steps.iter().map(|step| step.focus.clone()).collect());
        player.show_notes();
        player.playback.go_to_note(step.min(steps.len() - 1));

        let mut walkthrough = Self { player, end, is_automatic, read_ms: 0.0, word: None };
        walkthrough.player.set_surroundings(surroundings(walkthrough.screen(), false));
        walkthrough.stop_at_end();
        walkthrough
    }

    /// Plays the step, or waits until it has been read.
    fn tick(&mut self, ms: f64) {
        let player = &mut self.player;
        if player.is_moving() {
            player.dispatch(PlayerMsg::Tick(FASTER * ms));
            // A violation pauses a run, but a step is going to tell it.
            if player.playback.passage().is_some() {
                player.pace.play();
            }
            return;
        }

        let Some(lesson) = player.playback.lesson() else { return };
        let text = lesson.scenario.notes[lesson.note_index].text.read(player.language);
        self.read_ms += ms;
        if self.is_automatic && self.read_ms >= LOOK_MS + LETTER_MS * reading_length(text) as f64 {
            self.read_ms = 0.0;
            player.dispatch(PlayerMsg::NextNote);
        }
    }

    fn play_or_pause(&mut self) {
        let was_playing = self.is_playing();
        self.is_automatic = !was_playing;
        self.read_ms = 0.0;

        let player = &mut self.player;
        if was_playing {
            player.pace.pause();
        } else if player.playback.now() >= self.end.time {
            player.playback.go_to_note(0);
        } else if player.playback.passage().is_some() {
            player.pace.play();
        } else {
            player.next_note();
        }
    }

    /// Stays at the record of the story's end, although its time may have later ones.
    fn stop_at_end(&mut self) {
        if self.player.playback.now() >= self.end.time {
            self.is_automatic = false;
            self.player.playback.seek_within(self.end.time, self.end.record);
        }
    }
}

/// The steps of the story up to the player's moment.
fn steps(player: &mut Player) -> Vec<StoryStep> {
    // The last step is written once, so it waits for the forecast.
    while player.is_forecasting() {
        player.resume_work();
    }

    let state = player.report(&Health::of(player.timeline().world())).without_numbers();
    Narrator::of(&player.playback, player.language).walkthrough(player.timeline(), &state)
}

/// The steps as notes. Each has `mark` lines, so that the stage guesses nothing from its words.
fn notes(steps: &[StoryStep]) -> Vec<(Time, String, Vec<Highlight>)> {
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
        notes.push((*time, text.clone(), marks));
    }
    notes
}
