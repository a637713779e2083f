//! The first screen: one cluster, one sentence, one thing to do, and four questions.
//!
//! [`Msg`] changes the [`Start`], and a [`View`] says what there is to show.

mod live;
mod questions;
mod view;

pub use crate::stage::{Button, Kind, Place};
pub use view::{Door, View};

use crate::state::choice::Theme;
use crate::text::words::Language;
use live::Live;
use playback::{Playback, Visit};
use questions::{Played, QUESTIONS};
use raft::NodeId;
use sim::{Action, ClientAction, Command, Script, Target, Time, TimedAction};

/// The fragment of the address.
pub const ADDRESS: &str = "start";
/// The milliseconds for which the first paint moves before the program is there.
pub const PAINTED_MS: f64 = 4_400.0;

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
    Between(usize),
    /// The value in the headline was clicked.
    Write,
    /// Pause or Play.
    Pause,
    /// From the beginning.
    Again,
    /// Open a question, by its number from 0.
    Door(usize),
    /// Leave the question.
    Leave,
    /// Another language.
    Speak(Language),
    /// Other colours.
    Paint(Theme),
}

/// The first screen.
#[derive(Clone, Debug)]
pub struct Start {
    live: Live,
    door: Option<Open>,
    answered: [bool; 4],
    is_paused: bool,
    language: Language,
    theme: Theme,
}

/// An open question.
#[derive(Clone, Debug)]
struct Open {
    number: usize,
    is_over: bool,
    room: Room,
}

#[derive(Clone, Debug)]
enum Room {
    Played(Box<Played>),
    Free(Box<Live>),
}

/// Five servers that remember x = 1.
fn greeting(seed: u64) -> Live {
    let command = Command::Put { key: "x".into(), value: "1".into() };
    let action = Action::from(ClientAction::from_operation(Target::Leader, command));
    let actions = vec![TimedAction { at: Time::ms(400), after: 0, action }];
    // With this seed a click within the first 600 ms of the run elects a leader at the first try.
    Live::new(Script { seed, actions, ..Script::default() }, Time::ms(500))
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

impl Start {
    /// The screen from its beginning.
    #[must_use]
    pub fn new(language: Language, theme: Theme) -> Self {
        let live = greeting(SEED);
        Self { live, door: None, answered: [false; 4], is_paused: false, language, theme }
    }

    /// Handles a message.
    pub fn update(&mut self, msg: Msg) {
        let language = self.language;
        match msg {
            Msg::Tick(ms) => self.tick(ms),
            Msg::Act => self.act(),
            Msg::Server(id) => {
                if let Some(live) = self.cluster() {
                    live.press(id, language);
                }
            }
            Msg::Between(columns) => {
                if let Some(Open { room: Room::Free(live), is_over: false, .. }) = &mut self.door {
                    live.cut(columns, language);
                }
            }
            Msg::Write => {
                if let Some(live) = self.cluster() {
                    live.write(language);
                }
            }
            Msg::Pause => self.is_paused = !self.is_paused,
            Msg::Again => match self.door.as_ref().map(|question| question.number) {
                Some(number) => self.open(number),
                None => self.live = greeting(SEED),
            },
            Msg::Door(number) => self.open(number),
            Msg::Leave => self.door = None,
            Msg::Speak(language) => self.language = language,
            Msg::Paint(theme) => self.theme = theme,
        }
        if !matches!(msg, Msg::Tick(_) | Msg::Pause | Msg::Speak(_) | Msg::Paint(_)) {
            self.is_paused = false;
        }
    }

    /// The cluster that anybody may break now.
    fn cluster(&mut self) -> Option<&mut Live> {
        match &mut self.door {
            None => Some(&mut self.live),
            Some(Open { room: Room::Free(live), is_over: false, .. }) => Some(live),
            Some(_) => None,
        }
    }

    fn tick(&mut self, ms: f64) {
        if self.is_paused {
            return;
        }
        match &mut self.door {
            None => self.live.tick(ms, self.language),
            Some(Open { room: Room::Free(live), .. }) => live.tick(ms, self.language),
            Some(Open { room: Room::Played(played), number, is_over }) => {
                let Some((passages, _)) = QUESTIONS.get(*number) else { return };
                let was_playing = played.is_playing;
                played.tick(ms, passages);
                if was_playing && !played.is_playing && played.done == passages.len() {
                    *is_over = true;
                    if let Some(answered) = self.answered.get_mut(*number) {
                        *answered = true;
                    }
                }
            }
        }
    }

    fn act(&mut self) {
        let Some(question) = &mut self.door else { return self.live.act(self.language) };
        if question.is_over {
            let next = (1..4).map(|step| (question.number + step) % 4);
            let next = next.into_iter().find(|it| !self.answered.get(*it).is_some_and(|it| *it));
            return match next {
                Some(next) => self.open(next),
                None => self.door = None,
            };
        }
        match &mut question.room {
            Room::Free(_) => {
                question.is_over = true;
                if let Some(answered) = self.answered.get_mut(question.number) {
                    *answered = true;
                }
            }
            Room::Played(played) => {
                if let Some((passages, _)) = QUESTIONS.get(question.number) {
                    played.press(passages);
                }
            }
        }
    }

    fn open(&mut self, number: usize) {
        let Some((passages, _)) = QUESTIONS.get(number) else { return };
        let room = match Played::open(passages) {
            Some(played) => Room::Played(Box::new(played)),
            None => Room::Free(Box::new(greeting(FREE_SEED))),
        };
        self.door = Some(Open { number, is_over: false, room });
    }

    /// The address of the screen: `start`, or `start/2` for the second question.
    #[must_use]
    pub fn address(&self) -> String {
        self.door
            .as_ref()
            .map_or(ADDRESS.to_owned(), |question| format!("{ADDRESS}/{}", question.number + 1))
    }

    /// Opens the question that an address names, or leaves the open one. The open one is not restarted.
    pub fn open_address(&mut self, fragment: &str) {
        match question(fragment) {
            Some(number) if self.door.as_ref().is_some_and(|door| door.number == number) => {}
            Some(number) => self.update(Msg::Door(number)),
            None => self.door = None,
        }
    }

    /// The run that is shown.
    #[must_use]
    pub fn playback(&self) -> &Playback {
        match &self.door {
            None => &self.live.play,
            Some(Open { room: Room::Played(played), .. }) => &played.play,
            Some(Open { room: Room::Free(live), .. }) => &live.play,
        }
    }

    /// The same run for the lab, as it is kept beside its address.
    #[must_use]
    pub fn visit(&self) -> Visit {
        self.playback().visit()
    }

    /// The language and the colours.
    #[must_use]
    pub const fn wears(&self) -> (Language, Theme) {
        (self.language, self.theme)
    }

    /// True if it changes with time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        !self.is_paused
            && match &self.door {
                None => true,
                Some(Open { room: Room::Played(played), .. }) => played.is_playing,
                Some(Open { is_over, .. }) => !is_over,
            }
    }
}
