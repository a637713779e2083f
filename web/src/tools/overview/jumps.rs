//! The jumps between notable events.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use scenario::text;
use view_player::PlayerMsg;
use view_player::choice::JumpTarget;
use view_player::words::Language;
use yew::prelude::*;

/// The buttons that go to the previous and the next election, commit and fault.
pub(super) fn jumps(language: Language, dispatch: &Dispatch) -> Html {
    let election_labels = [
        text!(language, "elections"),
        text!(language, "previous-election"),
        text!(language, "next-election"),
    ];
    let commit_labels = [
        text!(language, "commits"),
        text!(language, "previous-commit"),
        text!(language, "next-commit"),
    ];
    let fault_labels = [
        text!(language, "faults"),
        text!(language, "previous-fault"),
        text!(language, "next-fault"),
    ];

    html! {
        <div class="jumps">
            { jump(JumpTarget::Election, election_labels, dispatch) }
            { jump(JumpTarget::Commit, commit_labels, dispatch) }
            { jump(JumpTarget::Fault, fault_labels, dispatch) }
        </div>
    }
}

/// The arrows to the previous and the next event of a kind, with its name between them.
fn jump(jump: JumpTarget, [name, before, after]: [&'static str; 3], dispatch: &Dispatch) -> Html {
    html! {
        <span class="jump">
            { arrow(jump, false, before, dispatch) }
            <span class="of">{ name }</span>
            { arrow(jump, true, after, dispatch) }
        </span>
    }
}

fn arrow(jump: JumpTarget, forward: bool, label: &'static str, dispatch: &Dispatch) -> Html {
    let path = if forward { "m2 1 4 4-4 4" } else { "M6 1 2 5l4 4" };
    html! {
        <button
            class="plain arrow"
            aria-label={label}
            title={label}
            onclick={on_click(dispatch, PlayerMsg::Jump(jump, forward))}
        >
            <svg viewBox="0 0 8 10" aria-hidden="true"><path d={path} /></svg>
        </button>
    }
}
