//! The editor: for each cell a field, and a coloured copy of its text behind it. Its keys are in
//! `web/own/own-editor.js`.

use crate::markup::html;
use crate::panel::button::tells;
use view::words::Language;
use web_sys::HtmlTextAreaElement;
use workshop::{CellView, Line, Mark, Msg, Sheet, Tone, text};
use yew::prelude::*;

pub(super) fn editor(sheet: &Sheet<'_>, language: Language, tell: &Callback<Msg>) -> Html {
    let cell = |(place, cell): (usize, &CellView<'_>)| {
        html! {
            <>
                <h2 class="own-cell">
                    <button class="plain" aria-expanded={cell.is_open.to_string()} onclick={tells(tell, Msg::Fold(place))}>
                        { &cell.title }<em>{ &cell.note }</em>
                    </button>
                </h2>
                { field(cell, &sheet.marks, language, &tell.reform(move |text| Msg::Type(place, text))) }
            </>
        }
    };
    html! { <>{ for sheet.cells.iter().enumerate().map(cell) }</> }
}

/// The code of a cell. A closed one is only hidden, so that the browser can still undo in it.
fn field(
    cell: &CellView<'_>,
    marks: &[Mark],
    language: Language,
    write: &Callback<String>,
) -> Html {
    let oninput = write
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let numbers = cell.first..cell.first + cell.lines.len() as u32;
    let wrong = marks.iter().find(|it| it.tone == Tone::Wrong && numbers.contains(&it.line));
    let about = wrong.map_or_else(
        || text(language, "keys"),
        |it| format!("{} {}: {}", text(language, "line"), it.line, it.says),
    );
    let line = |((pieces, is_given), number): (&(Line, bool), u32)| {
        let mark = marks.iter().find(|mark| mark.line == number);
        let look = mark.map(|it| match it.tone {
            Tone::Answers => "is-next",
            Tone::Right => "is-proven",
            Tone::Wrong => "is-blamed",
        });
        html! {
            <div class={look.or(is_given.then_some("is-given"))} data-line={number.to_string()}>
                { for pieces.iter().map(|(class, piece)| html! { <span class={*class}>{ piece }</span> }) }
                if let Some(mark) = mark.filter(|it| !it.says.is_empty()) { <b>{ &mark.says }</b> }
            </div>
        }
    };
    html! {
        <div class={classes!("own-code", (!cell.is_open).then_some("is-folded"), (cell.lines.len() < 6).then_some("is-few"))} translate="no">
            <div>
                <div class="own-lines" aria-hidden="true">{ for cell.lines.iter().zip(numbers.clone()).map(line) }</div>
                <textarea key={cell.edition.to_string()} aria-label={cell.title.clone()} aria-description={about} aria-invalid={wrong.map(|_| "true")} wrap="off"
                    spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" value={cell.text.to_owned()} {oninput} />
            </div>
        </div>
    }
}
