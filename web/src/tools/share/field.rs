//! A text with its Copy button.

use crate::ports;
use scenario::text;
use view_player::words::Language;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The name of the field.
    pub(super) label: &'static str,
    pub(super) text: String,
    /// The label of the button.
    pub(super) action: &'static str,
    pub(super) language: Language,
    /// True if it has several lines.
    #[prop_or_default]
    pub(super) is_block: bool,
    /// True if it gets the focus and the filled button.
    #[prop_or_default]
    pub(super) is_first: bool,
}

#[component]
pub(super) fn CopyField(props: &Props) -> Html {
    let Props { label, text, action, language, is_block, is_first } = props;
    let field = use_node_ref();
    let copied = use_state_eq(|| None::<String>);
    let copy = {
        let text = text.clone();
        let field = field.clone();
        let copied = copied.setter();
        move |_: MouseEvent| {
            let copied = copied.clone();
            let done = text.clone();
            let field = field.cast::<Element>();
            // If the browser refuses, the text is selected, so that a key can copy it.
            ports::copy(
                &text,
                move || copied.set(Some(done.clone())),
                move || {
                    let _ = field.as_ref().map(ports::focus);
                },
            );
        }
    };
    let is_copied = copied.as_ref() == Some(text);
    let sentence = if is_copied { text!(language, "copied") } else { action };
    html! {
        <>
            if *is_block {
                <textarea
                    ref={field}
                    aria-label={*label}
                    readonly=true
                    rows="2"
                    spellcheck="false"
                    value={text.clone()}
                />
            } else {
                <input
                    ref={field}
                    aria-label={*label}
                    type="text"
                    readonly=true
                    autofocus={*is_first}
                    value={text.clone()}
                />
            }
            <button class={classes!("copy", is_first.then_some("primary"))} onclick={copy}>
                <span key={sentence}>{ sentence }</span>
            </button>
            <span class="unseen" role="status">{ if is_copied { sentence } else { "" } }</span>
        </>
    }
}
