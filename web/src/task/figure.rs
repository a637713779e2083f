//! The picture and the buttons of a task, and the hook that plays it.

use crate::page::stage_parts::{clients, faults};
use crate::ports;
use crate::scene::scene;
use std::cell::RefCell;
use std::rc::Rc;
use view::msg::Msg;
use view::words::Language;
use view::{FigureMsg, TaskPlayer, TaskView};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// Plays the task in a text or a fragment. Returns its player, and the callback for its buttons.
#[hook]
pub(crate) fn use_task(run: &str, language: Language) -> (Rc<RefCell<TaskPlayer>>, Callback<Msg>) {
    let player = use_memo(run.to_owned(), |run| RefCell::new(TaskPlayer::open(run, language)));
    player.borrow_mut().set_language(language);

    let redraw = use_force_update();
    let receiver = Rc::clone(&player);
    let send = Callback::from(move |msg| {
        receiver.borrow_mut().dispatch(msg);
        redraw.force_update();
    });

    let is_moving = player.borrow().is_moving();
    use_frames(is_moving, send.clone());
    (player, send)
}

/// Sends the time of the next frame after each drawing, while the figure moves.
#[hook]
fn use_frames(is_moving: bool, send: Callback<Msg>) {
    let last_frame = use_mut_ref(|| None::<f64>);
    use_effect(move || {
        if !is_moving {
            last_frame.take();
        }
        let on_frame = Closure::<dyn FnMut(f64)>::new(move |now| {
            let elapsed = now - last_frame.replace(Some(now)).unwrap_or(now);
            let skips = ports::prefers_reduced_motion();
            send.emit(if skips { Msg::Figure(FigureMsg::Skip) } else { Msg::Tick(elapsed) });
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

/// The stage with its caption; none if it has no room for the cluster.
pub(crate) fn stage(player: &TaskPlayer) -> Option<Html> {
    let (picture, caption) = player.stage()?;
    Some(html! {
        <div class="embed is-centred has-stage has-task">
            <div class="front is-embedded">
                <p aria-live="polite">{ caption }</p>
                if let Some(row) = &picture.clients { { clients(row, &picture) } }
                { scene(&picture, &Callback::noop()) }
                { faults(&picture.footnotes()) }
            </div>
        </div>
    })
}

/// The author's buttons, and Start again.
pub(crate) fn buttons(task: &TaskView, send: &Callback<Msg>) -> Html {
    html! {
        <div class="task-buttons">
            for (position, own) in task.buttons.iter().enumerate() {
                { button(&own.label, own.disabled, FigureMsg::Click(position), send) }
            }
            { button(task.restart_label, task.clicks == 0, FigureMsg::StartAgain, send) }
        </div>
    }
}

/// A button that does nothing keeps the keyboard's focus, so it is only marked as disabled.
fn button(label: &str, is_disabled: bool, msg: FigureMsg, send: &Callback<Msg>) -> Html {
    let onclick = send.reform(move |_: MouseEvent| Msg::Figure(msg));
    html! { <button aria-disabled={is_disabled.then_some("true")} {onclick}>{ label.to_owned() }</button> }
}
