//! The exercises: a [`workshop::Sheet`] drawn with Yew, and the messages that go back.

mod draw;
mod editor;
mod kept;
mod screen;
mod threads;

pub(crate) use screen::{Own, Props};
pub(crate) use threads::work;

use crate::ports;

/// True if the address names an exercise.
pub(crate) fn is_asked() -> bool {
    let (_, fragment) = ports::address();
    let rest = fragment.strip_prefix(view::foreign::ADDRESS);
    rest.is_some_and(|rest| !rest.bytes().next().is_some_and(|it| it.is_ascii_alphanumeric()))
}
