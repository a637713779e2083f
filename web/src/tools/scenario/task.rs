//! The preview of a task with buttons, for the scenario editor and Share.

use crate::task::figure::{panel, stage, use_task};
use scenario::text;
use view::tools::TaskPreview;
use view_player::words::Language;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) text: String,
    pub(crate) language: Language,
    /// True if the figure leaves its room to a text until it is opened.
    #[prop_or_default]
    pub(crate) is_folded: bool,
    /// The content that is shown if the text has no task.
    #[prop_or_default]
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Task(props: &Props) -> Html {
    let language = props.language;
    let preview = use_memo((props.text.clone(), language), |(text, language)| {
        TaskPreview::of(text, *language)
    });
    let Some(preview) = &*preview else { return props.children.clone() };

    html! {
        <div class="task-preview">
            <ul class={classes!("task-check", (!preview.passes).then_some("is-failed"))}>
                { for preview.check.iter().map(|line| html! { <li>{ line }</li> }) }
            </ul>
            if let Some(link) = &preview.puzzle_link {
                <a href={format!("#{link}")} target="_blank">{ text!(language, "puzzle-play") }</a>
            } else {
                <Figure text={props.text.clone()} {language} is_folded={props.is_folded} />
            }
        </div>
    }
}

#[component]
fn Figure(props: &Props) -> Html {
    let (player, send) = use_task(&props.text, props.language);
    let player = player.borrow();
    let task = player.task();

    html! {
        <details open={!props.is_folded}>
            <summary>{ text!(props.language, "task-try") }</summary>
            <div class="raft-picture-of">
                { panel(&task, &task.status, &send) }
                { stage(&player).unwrap_or_default() }
            </div>
        </details>
    }
}
