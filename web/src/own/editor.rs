//! The editor: a field, and a coloured copy of its text behind it. Its keys are in `web/own/own-editor.js`.

use crate::markup::html;
use view::words::Language;
use web_sys::HtmlTextAreaElement;
use workshop::{Line, Mark, Msg, Workshop, listing, text};
use yew::prelude::*;

pub(super) fn editor(
    workshop: &Workshop,
    mark: Option<&Mark>,
    language: Language,
    tell: &Callback<Msg>,
) -> Html {
    let title = text(language, &format!("cell-{}", workshop.exercise().name));
    let oninput = tell.reform(|event: InputEvent| {
        Msg::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let wrong = mark.filter(|mark| mark.is_wrong);
    let about = wrong.map_or_else(
        || text(language, "keys"),
        |it| format!("{} {}: {}", text(language, "line"), it.line, it.says),
    );
    let line = |(pieces, number): (Line, u32)| {
        let mark = mark.filter(|mark| mark.line == number);
        html! {
            <div class={mark.map(|it| if it.is_wrong { "is-blamed" } else { "is-next" })}>
                { for pieces.into_iter().map(|(class, piece)| html! { <span {class}>{ piece }</span> }) }
                if let Some(mark) = mark.filter(|it| !it.says.is_empty()) { <b>{ &mark.says }</b> }
            </div>
        }
    };
    html! {
        <>
            <div class="own-cell"><h2>{ &title }</h2><span><kbd>{ "Ctrl" }</kbd>{ " " }<kbd>{ "Enter" }</kbd>{ " " }{ text(language, "runs-it") }</span></div>
            <div class="own-code" translate="no">
                <div>
                    <div class="own-lines" aria-hidden="true">{ for listing(workshop.code()).into_iter().zip(1..).map(line) }</div>
                    <textarea aria-label={title.clone()} aria-description={about} aria-invalid={wrong.map(|_| "true")} wrap="off"
                        spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" value={workshop.code().to_owned()} {oninput} />
                </div>
            </div>
        </>
    }
}
