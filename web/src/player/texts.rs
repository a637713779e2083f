//! The messages that wait for a language, for the lessons or for the puzzles.

use super::route::names_lesson;
use crate::downloads::{self, Failure, Request};
use crate::split::split;
use scenario::has_lessons;
use std::cell::Cell;
use view_figure::puzzle::Address;
use view_player::words::Language;
use yew::prelude::*;

/// The function that checks a puzzle's fragment. It needs the levels, which the player lacks.
type PuzzleCheck = fn(&str, Language) -> Result<(), String>;

thread_local! {
    /// That function, once it has arrived.
    pub(crate) static PUZZLE_CHECK: Cell<Option<PuzzleCheck>> = const { Cell::new(None) };
}

split!(
    puzzles,
    fn puzzle_check() -> PuzzleCheck {
        Address::check_fragment
    }
);

/// A download with texts.
#[derive(Clone, Copy)]
pub(crate) enum Texts {
    Lessons,
    Puzzles,
    Language(Language),
}

impl Texts {
    /// The lessons, if this run needs them and they have not arrived.
    pub(crate) fn for_run(run: &str) -> Option<Self> {
        if !has_lessons() && names_lesson(run) { Some(Self::Lessons) } else { None }
    }

    /// The texts of this language, if they have not arrived.
    pub(crate) fn for_language(language: Language) -> Option<Self> {
        if downloads::usable(language) == language { None } else { Some(Self::Language(language)) }
    }

    async fn download(self) -> Result<(), Failure> {
        match self {
            Self::Lessons => downloads::lessons().await,
            Self::Puzzles => puzzle_check().await.map(|check| PUZZLE_CHECK.set(Some(check))),
            Self::Language(language) => downloads::fetch_language(language).await,
        }
    }
}

/// The waiting messages, in order, and the download for the first.
pub(crate) struct Waiting<M> {
    messages: Vec<M>,
    request: Option<Request>,
}

impl<M> Default for Waiting<M> {
    fn default() -> Self {
        Self { messages: Vec::new(), request: None }
    }
}

impl<M> Waiting<M> {
    pub(crate) const fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    /// Keeps a message, and downloads what it lacks. `on_finish` gets false if the user cancels that.
    pub(crate) fn push(&mut self, msg: M, missing: Option<Texts>, on_finish: Callback<bool>) {
        self.messages.push(msg);
        if let Some(texts) = missing
            && self.request.is_none()
        {
            self.request = Request::new(
                move || texts.download(),
                move |has_arrived| on_finish.emit(has_arrived),
            );
        }
    }

    /// Ends the wait. Returns the message that has failed for lack of its texts, and those to send again.
    pub(crate) fn finish(&mut self, has_arrived: bool) -> (Option<M>, Vec<M>) {
        let mut messages = core::mem::take(self).messages.into_iter();
        let failed = if has_arrived { None } else { messages.next() };
        (failed, messages.collect())
    }
}
