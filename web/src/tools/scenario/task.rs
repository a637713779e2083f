//! The preview of a task with buttons, for the scenario editor and Share.

use crate::page::stage_parts::clients;
use crate::ports;
use crate::scene::scene;
use scenario::say;
use std::cell::RefCell;
use view::intent::Intent;
use view::internal::{FigureMsg, TaskPreview, TaskView};
use view::msg::Msg;
use view::words::Language;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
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
        TaskPreview::of(text, *language).map(RefCell::new)
    });

    let redraw = use_force_update();
    let receiver = preview.clone();
    let send = Callback::from(move |intent| {
        if let Some(preview) = &*receiver {
            preview.borrow_mut().dispatch(intent);
            redraw.force_update();
        }
    });
    use_frames((*preview).as_ref().is_some_and(|it| it.borrow().is_moving()), send.clone());

    let Some(preview) = &*preview else { return props.children.clone() };
    let preview = preview.borrow();
    html! {
        <div class="task-preview">
            <ul class={classes!("task-check", (!preview.passes).then_some("is-failed"))}>
                { for preview.check.iter().map(|line| html! { <li>{ line }</li> }) }
            </ul>
            if let Some(link) = &preview.puzzle_link {
                <a href={format!("#{link}")} target="_blank">{ say!(language, "puzzle-play") }</a>
            } else {
                <details open={!props.is_folded}>
                    <summary>{ say!(language, "task-try") }</summary>
                    { controls(&preview.task(), &send) }
                    { stage(&preview) }
                </details>
            }
        </div>
    }
}

/// Sends the time of the next frame after each drawing, while the figure moves.
#[hook]
fn use_frames(is_moving: bool, send: Callback<Intent>) {
    let last_frame = use_mut_ref(|| None::<f64>);
    use_effect(move || {
        if !is_moving {
            last_frame.take();
        }
        let on_frame = Closure::<dyn FnMut(f64)>::new(move |now| {
            let elapsed = now - last_frame.replace(Some(now)).unwrap_or(now);
            let skips = ports::prefers_reduced_motion();
            send.emit(if skips {
                Intent::Figure(FigureMsg::Skip)
            } else {
                Msg::Tick(elapsed).into()
            });
        });

        let mut handle = None;
        if is_moving {
            handle =
                ports::window().request_animation_frame(on_frame.as_ref().unchecked_ref()).ok();
        }
        move || {
            if let Some(handle) = handle {
                drop(ports::window().cancel_animation_frame(handle));
            }
            drop(on_frame);
        }
    });
}

fn stage(preview: &TaskPreview) -> Html {
    let Some((picture, details, caption)) = preview.stage() else { return Html::default() };
    html! {
        <div class="embed is-centred has-stage has-task">
            <div class="front is-embedded">
                <p aria-live="polite">{ caption }</p>
                if let Some(row) = &details.clients { { clients(row, &picture) } }
                { scene(&picture, &details, &Callback::noop()) }
            </div>
        </div>
    }
}

fn controls(task: &TaskView, send: &Callback<Intent>) -> Html {
    let button = |label: &str, is_disabled: bool, msg: FigureMsg| {
        let onclick = send.reform(move |_: MouseEvent| Intent::Figure(msg));
        html! { <button aria-disabled={is_disabled.then_some("true")} {onclick}>{ label.to_owned() }</button> }
    };
    let buttons = task.buttons.iter().zip(0..);
    html! {
        <>
            <p role="status">
                if task.won { { "✓ " } }
                { &task.says }
            </p>
            <div class="task-buttons">
                { for buttons.map(|(it, position)| button(&it.label, it.disabled, FigureMsg::Click(position))) }
                { button(task.again, task.clicks == 0, FigureMsg::StartAgain) }
            </div>
        </>
    }
}
