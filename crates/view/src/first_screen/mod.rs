//! The first screen: one cluster, one sentence, one thing to do, and four questions.
//!
//! [`Msg`] changes the [`FirstScreen`], and a [`FirstScreenView`] says what there is to show.

mod caption;
mod live;
mod questions;
mod view;

pub use view::{FirstScreenView, QuestionButton};
pub use view_player::stage::{Button, ButtonKind, ButtonPosition};

use live::LiveCluster;
use playback::{Playback, Visit};
use questions::{GuidedRun, QUESTIONS};
use raft::NodeId;
use sim::{Action, ClientAction, Command, Script, Target, Time, TimedAction};
use view_player::choice::Theme;
use view_player::words::Language;

/// The fragment of the address.
pub const ADDRESS: &str = "start";
/// The milliseconds for which the first paint moves before the program is there.
pub const PRERENDERED_MS: f64 = 4_400.0;

/// Something that the user did, or the time that passed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Msg {
    /// Milliseconds of real time.
    Tick(f64),
    /// The one button.
    Act,
    /// A server was clicked.
    Server(NodeId),
    /// The place right of so many columns was clicked.
    CutAfterColumn(usize),
    /// The value in the headline was clicked.
    Write,
    /// Pause or Play.
    TogglePause,
    /// From the beginning.
    Restart,
    /// Open a question, by its number from 0.
    OpenQuestion(usize),
    /// Leave the question.
    Leave,
    /// Another language.
    SetLanguage(Language),
    /// Other colours.
    SetTheme(Theme),
}

/// The first screen.
#[derive(Clone, Debug)]
pub struct FirstScreen {
    live: LiveCluster,
    question: Option<OpenQuestion>,
    answered: [bool; 4],
    is_paused: bool,
    language: Language,
    theme: Theme,
}

/// An open question.
#[derive(Clone, Debug)]
struct OpenQuestion {
    number: usize,
    is_over: bool,
    run: QuestionRun,
}

#[derive(Clone, Debug)]
enum QuestionRun {
    Guided(Box<GuidedRun>),
    Free(Box<LiveCluster>),
}

/// Five servers that remember x = 1.
fn initial_cluster(seed: u64) -> LiveCluster {
    let command = Command::Put { key: "x".into(), value: "1".into() };
    let action = Action::from(ClientAction::from_operation(Target::Leader, command));
    let actions = vec![TimedAction { at: Time::ms(400), events_before: 0, action }];
    // With this seed a click within the first 600 ms of the run elects a leader at the first try.
    LiveCluster::new(Script { seed, actions, ..Script::default() }, Time::ms(500))
}

/// The number of the question that a fragment names, from 0.
pub(crate) fn question(fragment: &str) -> Option<usize> {
    match fragment.strip_prefix(ADDRESS)?.as_bytes() {
        [b'/', digit @ b'1'..=b'4'] | [b'/', digit @ b'1'..=b'4', b'?' | b'&' | b';', ..] => {
            Some(usize::from(digit - b'1'))
        }
        _ => None,
    }
}

const SEED: u64 = 5;
const FREE_SEED: u64 = 7;

impl FirstScreen {
    /// The screen from its beginning.
    #[must_use]
    pub fn new(language: Language, theme: Theme) -> Self {
        let live = initial_cluster(SEED);
        Self { live, question: None, answered: [false; 4], is_paused: false, language, theme }
    }

    /// Handles a message.
    pub fn update(&mut self, msg: Msg) {
        let language = self.language;
        match msg {
            Msg::Tick(ms) => self.tick(ms),
            Msg::Act => self.act(),
            Msg::Server(id) => {
                if let Some(live) = self.cluster() {
                    live.toggle_server(id, language);
                }
            }
            Msg::CutAfterColumn(columns) => {
                if let Some(OpenQuestion { run: QuestionRun::Free(live), is_over: false, .. }) =
                    &mut self.question
                {
                    live.cut(columns, language);
                }
            }
            Msg::Write => {
                if let Some(live) = self.cluster() {
                    live.write(language);
                }
            }
            Msg::TogglePause => self.is_paused = !self.is_paused,
            Msg::Restart => match self.question.as_ref().map(|question| question.number) {
                Some(number) => self.open(number),
                None => self.live = initial_cluster(SEED),
            },
            Msg::OpenQuestion(number) => self.open(number),
            Msg::Leave => self.question = None,
            Msg::SetLanguage(language) => self.language = language,
            Msg::SetTheme(theme) => self.theme = theme,
        }
        if !matches!(msg, Msg::Tick(_) | Msg::TogglePause | Msg::SetLanguage(_) | Msg::SetTheme(_))
        {
            self.is_paused = false;
        }
    }

    /// The cluster that anybody may break now.
    fn cluster(&mut self) -> Option<&mut LiveCluster> {
        match &mut self.question {
            None => Some(&mut self.live),
            Some(OpenQuestion { run: QuestionRun::Free(live), is_over: false, .. }) => Some(live),
            Some(_) => None,
        }
    }

    fn tick(&mut self, ms: f64) {
        if self.is_paused {
            return;
        }
        match &mut self.question {
            None => self.live.tick(ms, self.language),
            Some(OpenQuestion { run: QuestionRun::Free(live), .. }) => live.tick(ms, self.language),
            Some(OpenQuestion { run: QuestionRun::Guided(guided), number, is_over }) => {
                let Some((passages, _)) = QUESTIONS.get(*number) else { return };
                let was_playing = guided.is_playing;
                guided.tick(ms, passages);
                if was_playing && !guided.is_playing && guided.done == passages.len() {
                    *is_over = true;
                    if let Some(answered) = self.answered.get_mut(*number) {
                        *answered = true;
                    }
                }
            }
        }
    }

    fn act(&mut self) {
        let Some(question) = &mut self.question else { return self.live.act(self.language) };
        if question.is_over {
            let next = (1..4).map(|step| (question.number + step) % 4);
            let next = next.into_iter().find(|it| !self.answered.get(*it).is_some_and(|it| *it));
            return match next {
                Some(next) => self.open(next),
                None => self.question = None,
            };
        }
        match &mut question.run {
            QuestionRun::Free(_) => {
                question.is_over = true;
                if let Some(answered) = self.answered.get_mut(question.number) {
                    *answered = true;
                }
            }
            QuestionRun::Guided(guided) => {
                if let Some((passages, _)) = QUESTIONS.get(question.number) {
                    guided.play_next(passages);
                }
            }
        }
    }

    fn open(&mut self, number: usize) {
        let Some((passages, _)) = QUESTIONS.get(number) else { return };
        let run = match GuidedRun::open(passages) {
            Some(guided) => QuestionRun::Guided(Box::new(guided)),
            None => QuestionRun::Free(Box::new(initial_cluster(FREE_SEED))),
        };
        self.question = Some(OpenQuestion { number, is_over: false, run });
    }

    /// The address of the screen: `start`, or `start/2` for the second question.
    #[must_use]
    pub fn address(&self) -> String {
        self.question
            .as_ref()
            .map_or(ADDRESS.to_owned(), |question| format!("{ADDRESS}/{}", question.number + 1))
    }

    /// Opens the question that an address names, or leaves the open one. The open one is not restarted.
    pub fn open_address(&mut self, fragment: &str) {
        match question(fragment) {
            Some(number)
                if self.question.as_ref().is_some_and(|question| question.number == number) => {}
            Some(number) => self.update(Msg::OpenQuestion(number)),
            None => self.question = None,
        }
    }

    /// The run that is shown.
    #[must_use]
    pub fn playback(&self) -> &Playback {
        match &self.question {
            None => &self.live.playback,
            Some(OpenQuestion { run: QuestionRun::Guided(guided), .. }) => &guided.playback,
            Some(OpenQuestion { run: QuestionRun::Free(live), .. }) => &live.playback,
        }
    }

    /// The same run for the lab, as it is kept beside its address.
    #[must_use]
    pub fn visit(&self) -> Visit {
        let mut visit = self.playback().visit_without_texts();
        match &self.question {
            None => visit.undo.clone_from(&self.live.undo),
            Some(OpenQuestion { run: QuestionRun::Free(live), .. }) => {
                visit.undo.clone_from(&live.undo);
            }
            Some(OpenQuestion { run: QuestionRun::Guided(_), .. }) => {}
        }
        visit
    }

    /// The language and the colours.
    #[must_use]
    pub const fn preferences(&self) -> (Language, Theme) {
        (self.language, self.theme)
    }

    /// True if it changes with time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        !self.is_paused
            && match &self.question {
                None => true,
                Some(OpenQuestion { run: QuestionRun::Guided(guided), .. }) => guided.is_playing,
                Some(OpenQuestion { is_over, .. }) => !is_over,
            }
    }
}
