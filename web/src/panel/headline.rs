//! The sentence about the cluster, and the actions that could help.

use super::button::button;
use crate::dispatch::Dispatch;
use crate::ports;
use scenario::text;
use scenario::typography::join;
use sim::{Action, LinkAction};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::WalkthroughMsg;
use view_player::PlayerMsg;
use view_player::panel::Headline;
use view_player::words::Language;
use yew::prelude::*;

/// The name of the element, which gets the focus back from the list of recoveries.
pub(crate) const HEADLINE: &str = "headline";

/// The panel. Its element stays even without a headline, because Yew 0.23 panics if a node is inserted before a
/// component that draws nothing.
pub(crate) fn panel(
    headline: Option<Rc<Headline>>,
    offers_walkthrough: bool,
    language: Language,
    dispatch: Dispatch<Msg>,
) -> Html {
    let class = headline.as_ref().map(|headline| {
        classes!(
            "health",
            headline.has_forecast().then_some("has-forecast"),
            headline.is_failing().then_some("is-in-trouble"),
            headline.is_violation.then_some("is-violation"),
            headline.definition.is_some().then_some("is-explained"),
            headline.is_outdated.then_some("is-outdated")
        )
    });
    let watch = if offers_walkthrough {
        watch_button("watch", language, &dispatch)
    } else {
        Html::default()
    };

    html! {
        <section
            data-name={HEADLINE}
            {class}
            hidden={headline.is_none()}
            aria-busy={headline.as_ref().is_some_and(|it| it.is_interim).then_some("true")}
            tabindex="-1"
            aria-label={text!(language, "health-title")}
        >
            if let Some(headline) = headline { <Contents {headline} {watch} {dispatch} /> }
        </section>
    }
}

/// The button Watch what happened.
pub(crate) fn watch_button(
    class: &'static str,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let watch = Msg::Walkthrough(WalkthroughMsg::Watch(!ports::prefers_reduced_motion()));
    button(class, text!(language, "watch"), watch, dispatch)
}

#[derive(Properties, PartialEq)]
struct Props {
    headline: Rc<Headline>,
    /// The button that follows the repairs, if any.
    watch: Html,
    dispatch: Dispatch<Msg>,
}

#[component]
fn Contents(props: &Props) -> Html {
    let Props { headline, watch, dispatch } = props;

    // A screen reader hears only the final words.
    let words = join([&headline.sentence, &headline.detail]);
    let announced = use_mut_ref(|| (headline.kind, words.clone()));
    if !headline.is_interim && announced.borrow().0 != headline.kind {
        *announced.borrow_mut() = (headline.kind, words);
    }
    let announcement = announced.borrow().1.clone();

    // The buttons that were there when the pointer or the focus came. They stay until it leaves or clicks one.
    let held = use_state_eq(|| None::<Vec<(String, PlayerMsg)>>);
    let hold = {
        let held = held.clone();
        let repairs = headline.repairs.clone();
        let is_final = !headline.is_interim;
        Callback::from(move |()| {
            if held.is_none() && is_final {
                held.set(Some(repairs.clone()));
            }
        })
    };
    let release = {
        let held = held.setter();
        Callback::from(move |()| held.set(None))
    };

    let repairs = held.as_ref().unwrap_or(&headline.repairs).iter().enumerate();
    let buttons = repairs.filter(|(_, (_, msg))| !is_heal(msg)).map(|(position, repair)| {
        let (label, msg) = repair.clone();
        let is_current = !headline.is_outdated && headline.repairs.contains(repair);
        let release = release.clone();
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            release.emit(());
            if is_current {
                dispatch.emit(msg.clone());
            }
        });
        html! {
            <button
                class={(position == 0).then_some("primary")}
                aria-disabled={(!is_current).then_some("true")}
                {onclick}
                onpointerenter={hold.reform(|_| ())}
                onfocus={hold.reform(|_| ())}
            >
                <span key={label.clone()}>{ label }</span>
            </button>
        }
    });

    html! {
        <>
            <div key="text" class="health-text" tabindex="0">
                if let Some(definition) = &headline.definition {
                    <details key={headline.sentence.clone()}>
                        <summary class="health-main">{ &headline.sentence }</summary>
                        <p class="health-other">{ definition }</p>
                    </details>
                } else {
                    <p key={headline.sentence.clone()} class="health-main">{ &headline.sentence }</p>
                }
                <p key={format!("other {}", headline.detail)} class="health-other">
                    { &headline.detail }
                </p>
            </div>
            <div
                key="repairs"
                class="repairs"
                onpointerleave={release.reform(|_| ())}
                onfocusout={release.reform(|_| ())}
            >
                { for buttons }
                { watch.clone() }
            </div>
            <p key="announcement" class="unseen" aria-live="polite">
                <span key={announcement.clone()}>{ announcement }</span>
            </p>
        </>
    }
}

/// True for a plain Heal. The ring has that button, where it stays in place while the sentence changes.
fn is_heal(msg: &PlayerMsg) -> bool {
    let is_heal = |action: &Action| matches!(action, Action::Link(LinkAction::Heal()));
    if let PlayerMsg::ActAll(actions) = msg {
        return matches!(&actions[..], [action] if is_heal(action));
    }
    matches!(msg, PlayerMsg::Act(action) if is_heal(action))
}
