//! The field for a note at the current moment.

use super::button::button;
use crate::dispatch::Dispatch;
use scenario::text;
use view::msg::Msg;
use view_player::words::Language;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The name of the field.
pub(crate) const FIELD: &str = "note-field";
/// The name of the button that opens it.
pub(crate) const BUTTON: &str = "add-note";

/// The form. Enter saves, because a note is one paragraph.
pub(crate) fn note_form(
    (text, moment): &(String, String),
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let oninput = dispatch.reform(|event: InputEvent| {
        Msg::TypeNote(Some(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
    });
    let keys = dispatch.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !crate::ports::is_for_ime(&event) {
            event.prevent_default();
            keys.emit(Msg::SaveNote);
        }
    });

    html! {
        <section class="note-form" aria-label={text!(language, "note-text")}>
            <textarea
                data-name={FIELD}
                aria-label={text!(language, "note-text")}
                placeholder={text!(language, "note-text")}
                rows="3"
                value={text.to_owned()}
                {oninput}
                {onkeydown}
            />
            { button("primary", text!(language, "note-save"), Msg::SaveNote, dispatch) }
            { button("", text!(language, "note-cancel"), Msg::TypeNote(None), dispatch) }
            <span key={moment.clone()} class="hint">
                { text!(language, "note-moment", moment = moment) }
            </span>
        </section>
    }
}
