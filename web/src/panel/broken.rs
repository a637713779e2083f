//! The explanation of a broken property: each step is a moment to go to.

use super::drawing::Drawing;
use super::term_class;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use scenario::internal::typography::colon;
use scenario::say;
use std::rc::Rc;
use view::frame::{BrokenView, LineView, StepKind, StepView};
use view::msg::{Copied, DrawerMsg, Msg};
use view::words::Language;
use yew::prelude::*;

/// The panel that replaces the last events while a broken property is explained.
#[derive(PartialEq)]
pub(crate) struct Broken {
    pub(crate) broken: Rc<BrokenView>,
    /// True if a log shows it, to which no link leads.
    pub(crate) is_log: bool,
    /// The number of edits before the violation.
    pub(crate) edits: usize,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Broken {
    fn draw(&self) -> Html {
        let Self { broken, is_log, edits, language, dispatch } = self;
        let close = say!(language, "broke-close");
        let entries = broken
            .entries
            .iter()
            .map(|entry| html! { <p key={entry.clone()} class="holds">{ entry }</p> });
        let steps = broken.steps.iter().map(|step| {
            html! {
                <li key={step.record} class={step_class(step)}>{ step_contents(step, *language, dispatch) }</li>
            }
        });

        let replay = match edits {
            0 => say!(language, "broke-again"),
            1 => say!(language, "broke-without-edit"),
            _ => say!(language, "broke-without-edits"),
        };
        let copy_link = Msg::Drawer(DrawerMsg::Copy(Copied::Link));

        html! {
            <section class="panel why broken" aria-label={say!(language, "panel.why")}>
                <div class="panel-head">
                    <h2>{ say!(language, "panel.why") }</h2>
                    <button
                        class="plain close"
                        aria-label={close}
                        title={close}
                        onclick={on_click(dispatch, Msg::CloseAccount)}
                    >
                        { "×" }
                    </button>
                </div>
                <div class="account" tabindex="0" role="group" aria-label={broken.title.clone()}>
                    <div class="verdict" key={broken.title.clone()} role="alert">
                        <p class="breaks">
                            <span aria-hidden="true">{ "✗ " }</span>
                            { &broken.title }
                        </p>
                        <p class="headline">{ &broken.says }</p>
                        <p class="promise">
                            { broken.sentence }
                            { " " }
                            <span class="section">{ broken.section }</span>
                        </p>
                    </div>
                    { for entries }
                    <p class="told" key={broken.told.clone()}>{ &broken.told }</p>
                    <ol>{ for steps }</ol>
                    if let Some((cause, section)) = broken.cause {
                        <p class="cause">
                            <b>{ say!(language, "log-cause") }</b>
                            { " " }
                            { cause }
                            { " " }
                            <span class="section">{ section }</span>
                        </p>
                    }
                </div>
                <div class="decide">
                    if broken.can_play_again {
                        { button("primary", replay, Msg::PlayAgain, dispatch) }
                    }
                    if let Some((place, property)) = broken.next {
                        <button
                            key={property}
                            class="primary"
                            onclick={on_click(dispatch, Msg::Drawer(DrawerMsg::ShowBroken(place)))}
                        >
                            { say!(language, "log-next", property = property) }
                        </button>
                    }
                    if !*is_log { { button("", say!(language, "copy-link"), copy_link, dispatch) } }
                </div>
            </section>
        }
    }
}

fn step_class(step: &StepView) -> Classes {
    classes!(
        "step",
        term_class(step.term),
        step_kind_class(step.kind),
        step.is_here.then_some("is-here")
    )
}

/// The class of a step's shape.
pub(crate) const fn step_kind_class(kind: StepKind) -> &'static str {
    match kind {
        StepKind::Rule => "is-rule",
        StepKind::Fault => "is-fault",
        StepKind::Break => "is-break",
    }
}

fn step_contents(step: &StepView, language: Language, dispatch: &Dispatch) -> Html {
    let record = step.record;
    html! {
        <>
            <b class="place" aria-hidden="true">{ step.number }</b>
            <div>
                <button
                    class="earlier"
                    aria-current={step.is_here.then_some("step")}
                    onclick={on_click(dispatch, Msg::SeekRecord(record))}
                >
                    <time translate="no">{ &step.time }</time>
                    <span>{ &step.headline }</span>
                    if let Some(LineView { number, .. }) = &step.line {
                        <span key={number.clone()} class="section">{ number }</span>
                    } else {
                        <span class="section">{ step.section }</span>
                    }
                </button>
                if let Some(LineView { text: [before, marked, after], .. }) = &step.line {
                    <code class="source" key={format!("{before}{marked}{after}")} translate="no">
                        { before }
                        <mark>{ marked }</mark>
                        { after }
                    </code>
                }
                if let Some((is_off, keeps)) = &step.off {
                    <p class="missed"><b>{ is_off }</b>{ colon(language) }{ *keeps }</p>
                }
            </div>
        </>
    }
}
