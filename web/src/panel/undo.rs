//! The Undo and Redo buttons.

use super::button::{button, on_click, sign_button};
use crate::dispatch::Dispatch;
use scenario::say;
use view::intent::Intent;
use view::internal::Chrome;
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

/// The changes that can be undone and redone.
#[derive(Clone, PartialEq)]
pub(crate) struct Undo {
    /// The last change, in words.
    last_change: Option<String>,
    pub(crate) can_redo: bool,
}

impl Undo {
    /// None if there is neither. Undo stays while there is Redo, or one click too many on it would redo.
    pub(crate) fn of(chrome: &Chrome) -> Option<Self> {
        let last_change = chrome.header.undo.clone();
        if last_change.is_none() && !chrome.can_redo {
            return None;
        }
        Some(Self { last_change, can_redo: chrome.can_redo })
    }

    /// The buttons. Beside Play they have borders, and Redo has room only for a sign.
    pub(crate) fn buttons(
        &self,
        is_beside_play: bool,
        language: Language,
        dispatch: &Dispatch,
    ) -> Html {
        html! {
            <>
                <button
                    class={if is_beside_play { "undo" } else { "plain undo" }}
                    title={self.last_change.clone()}
                    disabled={self.last_change.is_none()}
                    onclick={on_click(dispatch, Msg::Undo)}
                >
                    { say!(language, "undo") }
                </button>
                if self.can_redo && is_beside_play {
                    { sign_button("icon redo", say!(language, "redo"), "↷", Intent::Redo, dispatch) }
                } else if self.can_redo {
                    { button("plain redo", say!(language, "redo"), Intent::Redo, dispatch) }
                }
            </>
        }
    }
}
