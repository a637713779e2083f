//! The form in which the card edits a field.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use scenario::text;
use view_player::tools::Editing;
use view_player::words::Language;
use view_player::{CardMsg, PlayerMsg};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The form. The page moves the focus into it, and back to the card.
pub(super) fn form(editing: &Editing, language: Language, dispatch: &Dispatch) -> Html {
    let (Ok(preview) | Err(preview)) = &editing.preview;
    let is_refused = editing.preview.is_err();
    let is_wrong = is_refused && editing.new != editing.old;

    let oninput = dispatch.reform(|event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        PlayerMsg::CardMsg(CardMsg::Type(input.value()))
    });
    let keys = dispatch.clone();
    let onkeydown = move |event: KeyboardEvent| {
        // The lab's shortcuts would deliver or deselect the message.
        event.stop_propagation();
        let is_in_input = event.target_dyn_into::<HtmlInputElement>().is_some();
        match event.key().as_str() {
            "Enter" if is_in_input => keys.emit(PlayerMsg::CardMsg(CardMsg::Apply)),
            "Escape" => keys.emit(PlayerMsg::CardMsg(CardMsg::Cancel)),
            _ => {}
        }
    };

    html! {
        <div class="card-edit" {onkeydown}>
            <label translate="no">
                { editing.field.name() }
                <span>{ &editing.old }{ " →" }</span>
                <input
                    value={editing.new.clone()}
                    readonly={editing.is_fixed}
                    aria-invalid={is_wrong.to_string()}
                    autocomplete="off"
                    spellcheck="false"
                    {oninput}
                />
            </label>
            <p role="status" tabindex="0" class={is_wrong.then_some("is-refused")}>
                <span key={preview.clone()}>{ preview }</span>
            </p>
            <div>
                <button
                    class="primary small"
                    disabled={is_refused}
                    onclick={on_click(dispatch, PlayerMsg::CardMsg(CardMsg::Apply))}
                >
                    { text!(language, "edit-apply") }
                </button>
                { button("small", text!(language, "download-cancel"), PlayerMsg::CardMsg(CardMsg::Cancel), dispatch) }
                <small>{ text!(language, "edit-marks") }</small>
            </div>
        </div>
    }
}
