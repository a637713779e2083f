//! The rows of the story.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::panel::term_class;
use crate::panel::why::reason::paragraph;
use scenario::text;
use view_player::tools::{StoryMsg, StoryRow, StoryView};
use view_player::words::Language;
use view_player::{PlayerMsg, RowReason, RowStep};
use web_sys::Element;
use yew::prelude::*;

/// The distance from the end of the list at which earlier rows are added, in pixels.
const NEAR_END: i32 = 80;

/// The list. It grows when it is scrolled to its end, or by a button where the page scrolls instead.
pub(super) fn draw(
    story: &StoryView,
    preface: Html,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let has_earlier = story.has_earlier;
    let sender = dispatch.clone();
    let onscroll = move |event: Event| {
        let list: Element = event.target_unchecked_into();
        let rest = list.scroll_height() - list.scroll_top() - list.client_height();
        if has_earlier && rest < NEAR_END {
            sender.emit(PlayerMsg::Story(StoryMsg::ShowEarlier));
        }
    };

    html! {
        <div class="story-rows" {onscroll}>
            { preface }
            if let Some(limit) = &story.limit { <p class="hint">{ limit }</p> }
            <ol>{ for story.rows.iter().map(|it| row(it, language, dispatch)) }</ol>
            if has_earlier {
                { button("plain go", text!(language, "story-earlier"), PlayerMsg::Story(StoryMsg::ShowEarlier), dispatch) }
            }
        </div>
    }
}

fn row(row: &StoryRow, language: Language, dispatch: &Dispatch) -> Html {
    let is_open = row.reason.is_some();
    let toggle = StoryMsg::Open(if is_open { None } else { Some(row.position) });
    let (name, rest) = row.sentence.split_at(row.name_length);
    let class = classes!(
        "story-row",
        term_class(row.term),
        row.is_harmful.then_some("is-harmful"),
        row.is_later.then_some("is-later"),
        is_open.then_some("is-open")
    );

    // The sentence is its own key: a browser that translates the page would keep a changed text.
    html! {
        <li key={row.key} {class}>
            <button
                class="earlier"
                aria-expanded={is_open.to_string()}
                onclick={on_click(dispatch, PlayerMsg::Story(toggle))}
            >
                <time translate="no">{ &row.time }</time>
                <span>
                    <span key={row.sentence.clone()} class="sentence"><b>{ name }</b>{ rest }</span>
                    { " " }
                    <small>{ row.contents }</small>
                </span>
            </button>
            if let Some(it) = &row.reason { { reason(it, row.handler, language, dispatch) } }
        </li>
    }
}

fn reason(
    reason: &RowReason,
    handler: Option<u64>,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let go = PlayerMsg::Story(StoryMsg::Seek(reason.record));
    html! {
        <div class="story-reason">
            { for reason.paragraphs.iter().map(|(text, rule)| paragraph(text, *rule, language, dispatch)) }
            { button("plain go", text!(language, "story-go"), go, dispatch) }
            if let Some(record) = handler {
                { button("plain go", text!(language, "story-handler"), PlayerMsg::Story(StoryMsg::ShowHandler(record)), dispatch) }
            }
            if reason.has_more {
                { paragraph(text!(language, "story-omitted"), None, language, dispatch) }
            }
            { for reason.steps.iter().map(|it| step(it, handler == Some(it.record), dispatch)) }
        </div>
    }
}

/// An event within a row. The chosen one is that of Show the algorithm.
fn step(step: &RowStep, is_chosen: bool, dispatch: &Dispatch) -> Html {
    html! {
        <button class="earlier" aria-current={is_chosen.then_some("step")} onclick={on_click(dispatch, PlayerMsg::Story(StoryMsg::Seek(step.record)))}>
            <time translate="no">{ &step.time }</time>
            <span>{ &step.sentence }</span>
        </button>
    }
}
