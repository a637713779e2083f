//! The Undo and Redo buttons.

use super::button::{button, on_click};
use crate::dispatch::Dispatch;
use scenario::text;
use view::Chrome;
use view::msg::Msg;
use view_player::words::Language;
use yew::prelude::*;

/// The changes that can be undone and redone.
#[derive(Clone, PartialEq)]
pub(crate) struct Undo {
    /// The last change, in words.
    last_change: Option<String>,
    pub(crate) can_redo: bool,
}

impl Undo {
    pub(crate) fn of(chrome: &Chrome) -> Self {
        Self { last_change: chrome.undo.clone(), can_redo: chrome.can_redo }
    }

    /// True if there is something to undo or to redo.
    pub(crate) const fn is_possible(&self) -> bool {
        self.last_change.is_some() || self.can_redo
    }

    /// The buttons. Beside Play they have borders and keep their places, and Redo has room only for a sign.
    pub(crate) fn buttons(
        &self,
        is_beside_play: bool,
        language: Language,
        dispatch: &Dispatch<Msg>,
    ) -> Html {
        html! {
            <>
                <button
                    class={if is_beside_play { "undo" } else { "plain undo" }}
                    title={self.last_change.clone()}
                    disabled={self.last_change.is_none()}
                    onclick={on_click(dispatch, Msg::Undo)}
                >
                    { text!(language, "undo") }
                </button>
                if is_beside_play {
                    <button
                        class="icon redo"
                        aria-label={text!(language, "redo")}
                        title={text!(language, "redo")}
                        disabled={!self.can_redo}
                        onclick={on_click(dispatch, Msg::Redo)}
                    >
                        { "↷" }
                    </button>
                } else if self.can_redo {
                    { button("plain redo", text!(language, "redo"), Msg::Redo, dispatch) }
                }
            </>
        }
    }
}
