//! The picture and the buttons of a task, and the hook that plays it.

use crate::player::stage_parts::{clients, faults};
use crate::ports;
use crate::scene::scene;
use std::cell::RefCell;
use std::rc::Rc;
use view_figure::{FigureMsg, TaskPlayer, TaskView};
use view_player::PlayerMsg;
use view_player::words::Language;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// Plays the task in a text or a fragment. Returns its player, and the callback for its buttons.
#[hook]
pub(crate) fn use_task(
    run: &str,
    language: Language,
) -> (Rc<RefCell<TaskPlayer>>, Callback<FigureMsg>) {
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
fn use_frames(is_moving: bool, send: Callback<FigureMsg>) {
    let last_frame = use_mut_ref(|| None::<f64>);
    use_effect(move || {
        if !is_moving {
            last_frame.take();
        }
        let on_frame = Closure::<dyn FnMut(f64)>::new(move |now| {
            let elapsed = now - last_frame.replace(Some(now)).unwrap_or(now);
            let skips = ports::prefers_reduced_motion();
            send.emit(if skips { FigureMsg::Skip } else { PlayerMsg::Tick(elapsed).into() });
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

/// The task's sentence and its buttons, in the markup of `web/styles/task.css`.
pub(crate) fn panel(task: &TaskView, sentence: &str, send: &Callback<FigureMsg>) -> Html {
    let class = classes!(
        "raft-task",
        task.won.then_some("raft-won"),
        task.missed.then_some("raft-missed"),
        task.stuck.then_some("raft-stuck"),
        (task.clicks > 0).then_some("raft-touched")
    );
    let on_click = |msg: FigureMsg| send.reform(move |_: MouseEvent| msg.clone());

    html! {
        <span {class} role="group" aria-label={task.goal.clone()} data-ready="">
            <span class="raft-lines" data-goal={task.goal.clone()}>
                <span class="raft-says" role="status">{ sentence.to_owned() }</span>
                <span class="raft-then">{ &task.conclusion }</span>
            </span>
            <span class="raft-buttons">
                for (position, button) in task.buttons.iter().enumerate() {
                    // A button that does nothing keeps the keyboard's focus, so it is only marked as disabled.
                    <button
                        aria-disabled={button.disabled.then_some("true")}
                        onclick={on_click(FigureMsg::Click(position))}
                    >
                        { &button.label }
                    </button>
                }
                <button
                    class="raft-again"
                    aria-label={task.restart_label}
                    onclick={on_click(FigureMsg::StartAgain)}
                >
                    { task.restart_label }
                </button>
            </span>
        </span>
    }
}
