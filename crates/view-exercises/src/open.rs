//! Opens an exercise, by its name or from a link.

use crate::cells::Cells;
use crate::exercise::{EXERCISES, Exercise};
use crate::job::Work;
use crate::share::apply_diff;
use crate::state::{Effect, ExerciseState, Help, Notice, Phase, SavedExercise, SearchState};
use crate::trial::printed;
use scenario::link::LinkError;
use scenario::{OpenError, OpenedRun, RunSource, link};
use sim::Time;
use view_player::stage::StageSize;

/// The name of the exercise and the link in `own/NAME/LINK`. Either may be empty.
fn name_and_link(fragment: &str) -> (&str, &str) {
    let path = fragment.split(['?', '&']).next().unwrap_or_default();
    let mut parts = path.splitn(3, '/').skip(1);
    let name = parts.next().unwrap_or_default();
    let link = parts.next().unwrap_or_default();

    // An address that is copied from a sentence may end with punctuation.
    (name.trim_end_matches(|letter: char| !letter.is_alphanumeric()), link)
}

impl ExerciseState {
    /// Opens `own`, `own/2` or `own/2/LINK`. `saved` returns what the browser has stored for an exercise.
    pub fn open(
        fragment: &str,
        threads: u32,
        saved: impl Fn(&Exercise) -> SavedExercise,
    ) -> (Self, Vec<Effect>) {
        let fragment = scenario::unescaped(fragment);
        let (name, link) = name_and_link(&fragment);

        let exercise = Exercise::named(name).unwrap_or(&EXERCISES[0]);
        let saved = saved(exercise);
        let mut state = Self {
            exercise,
            code: saved.code.clone().unwrap_or_else(|| exercise.template.to_owned()),
            cells: Cells::default(),
            revision: 0,
            tried_code: String::new(),
            inserted_code: exercise.template.to_owned(),
            saved,
            earlier: Vec::new(),
            is_unsaved: false,
            keeps_vote: false,
            is_from_link: false,
            link: None,
            phase: Phase::Editing,
            replay: None,
            search: SearchState::default(),
            help: Help::default(),
            syntax_error: None,
            notice: None,
            threads,
        };
        state.rewind();

        let mut requests = Vec::new();
        if !name.is_empty() && Exercise::named(name).is_none() {
            state.notice = Some(Notice::Text(scenario::key!("exercise.no-such-exercise")));
        } else if !link.is_empty() {
            let opened = state.open_link(link, &mut requests);
            state.notice = opened.err().map(Notice::Link);
        }

        state.cells.set_code(&state.code, exercise.is_whole_server());
        (state, requests)
    }

    /// Takes over the code of a share link, and starts to play its run.
    fn open_link(&mut self, text: &str, out: &mut Vec<Effect>) -> Result<(), LinkError> {
        let (link, shown) = match scenario::open(text) {
            Ok(OpenedRun { run: RunSource::Link(link), view_options: shown, .. }) => (link, shown),
            Err(OpenError::Link(error)) => return Err(error),
            Ok(_) | Err(_) => return Err(LinkError::Typo),
        };

        // An exercise's link reuses the fields of a lesson: `text` is the diff of the code, and `note` is the end of
        // the run in milliseconds.
        let lesson_fields = link.lesson.as_ref().ok_or(LinkError::Typo)?;
        let code =
            apply_diff(self.exercise.template, &lesson_fields.text).ok_or(LinkError::Typo)?;
        let code = code.replace("\r\n", "\n").replace('\r', "\n");
        self.is_from_link = code != self.code;
        self.code = code;

        let end = Time::ms(u64::from(lesson_fields.note)).max(link.moment.time);
        let is_for_lab =
            !shown.is_empty() || usize::from(link.script.settings.servers) > StageSize::MAX_COLUMNS;
        let work = if is_for_lab { Work::PlayAll } else { Work::Play };
        self.start(Phase::Running, [work(printed(link.script.clone(), end))], out);
        self.link = Some((link, is_for_lab));
        Ok(())
    }

    /// Goes to the moment of a link, once its run has been played.
    pub(super) fn seek_to_link(&mut self, out: &mut Vec<Effect>) {
        if self.report().is_none() {
            return;
        }
        let Some((link, is_for_lab)) = self.link.take() else { return };
        let Some(replay) = &mut self.replay else { return };

        // A link from before the first run has no moment of its own.
        if (1..=replay.play.record()).contains(&link.moment.record) {
            if link.moment.record < replay.play.record() {
                replay.play.seek(playback::Destination::Record(link.moment.record));
            }
            if link.compare(replay.play.timeline().world()) != link::Replay::Same {
                self.notice = Some(Notice::Text(scenario::key!("exercise.other-run")));
            }
        }

        if is_for_lab {
            self.open_lab(out);
        }
    }
}
