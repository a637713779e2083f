//! The rows that led to a violation. Each is a moment to go to.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click, sign_button};
use crate::panel::term_class;
use scenario::text;
use view_player::PlayerMsg;
use view_player::panel::{LineView, StepKind, StepView};
use view_player::tools::{ViolationMsg, ViolationView};
use view_player::words::Language;
use yew::prelude::*;

#[derive(Clone, Copy)]
pub(super) struct Panel<'a> {
    pub(super) view: &'a ViolationView,
    pub(super) language: Language,
    pub(super) dispatch: &'a Dispatch,
}

impl Panel<'_> {
    pub(super) fn draw(self) -> Html {
        let Self { view, language, dispatch } = self;
        let violation = &view.violation;
        let class =
            classes!("panel", "why", "broken", view.is_in_headline.then_some("is-in-headline"));

        // A disabled rule is explained once, at its oldest row.
        let rule = |row: &StepView| row.skipped_rule.as_ref().map(|skipped_rule| skipped_rule.rule);
        let explained = |row: &StepView| view.rows.iter().rfind(|other| rule(other) == rule(row));
        let rows = view.rows.iter().map(|row| self.row(row, explained(row) == Some(row)));

        html! {
            <section {class} aria-label={text!(language, "panel.why")}>
                <div class="panel-head"><h2>{ text!(language, "panel.why") }</h2></div>
                { sign_button("plain close", text!(language, "violation-close"), "×", PlayerMsg::CloseViolation, dispatch) }
                <div class="account" tabindex="0" role="group" aria-label={violation.title.clone()}>
                    { self.verdict() }
                    { self.heading() }
                    <ol>{ for rows }</ol>
                    if let Some((cause, section)) = violation.cause {
                        <p class="cause">
                            <b>{ text!(language, "log-cause") }</b>
                            { " " }
                            { cause }
                            { " " }
                            <span class="section">{ section }</span>
                        </p>
                    }
                </div>
            </section>
        }
    }

    /// The property and what is wrong. Where the headline has room for both, a stylesheet hides them.
    fn verdict(self) -> Html {
        let Self { view, language, dispatch } = self;
        let violation = &view.violation;
        let replay = if view.is_in_headline { None } else { view.replay };

        html! {
            <div class="verdict" key={violation.title.clone()} role="alert">
                <details>
                    <summary class="breaks">{ &violation.title }</summary>
                    <p class="promise">
                        { violation.sentence }
                        { " " }
                        <span class="section">{ violation.section }</span>
                    </p>
                </details>
                <p class="headline">{ &violation.text }</p>
                if let Some(label) = replay {
                    { button("plain go", label, PlayerMsg::Violation(ViolationMsg::Replay), dispatch) }
                }
                if let Some((position, property)) = violation.next {
                    <button
                        class="plain go"
                        onclick={on_click(dispatch, PlayerMsg::ShowViolation(position))}
                    >
                        { text!(language, "log-next", property = property) }
                    </button>
                }
            </div>
        }
    }

    /// The button that switches between the story and the whole chain, and the sentence about the rows.
    fn heading(self) -> Html {
        let Self { view, language, dispatch } = self;
        let switch = view.shows_chain.map(|shows_chain| {
            let label = if shows_chain {
                text!(language, "violation-show-story")
            } else {
                text!(language, "violation-show-chain")
            };
            button(
                "plain go",
                label,
                PlayerMsg::Violation(ViolationMsg::ShowChain(!shows_chain)),
                dispatch,
            )
        });
        let entries =
            if view.shows_chain == Some(true) { &view.violation.entries[..] } else { &[] };

        html! {
            <>
                <p class="told"><span key={view.heading.clone()}>{ &view.heading }</span>{ for switch }</p>
                <>{ for entries.iter().map(|entry| html! { <p key={entry.clone()} class="holds">{ entry }</p> }) }</>
            </>
        }
    }

    fn row(self, row: &StepView, explains_rule: bool) -> Html {
        let Self { view, language, dispatch } = self;
        // The whole chain counts a repair among the faults too.
        let is_harmful = row.kind == StepKind::Fault && view.shows_chain != Some(true);
        let class = classes!(
            "step",
            term_class(row.term),
            is_harmful.then_some("is-fault"),
            row.is_here.then_some("is-here")
        );
        let show_handler = PlayerMsg::Violation(ViolationMsg::ShowHandler(row.record));
        let skipped_rule = if explains_rule { row.skipped_rule.as_ref() } else { None };

        html! {
            <li key={row.record} {class}>
                <button
                    class="earlier"
                    aria-current={row.is_here.then_some("step")}
                    onclick={on_click(dispatch, PlayerMsg::SeekRecord(row.record))}
                >
                    <time translate="no">{ &row.time }</time>
                    <span key={row.headline.clone()}>{ &row.headline }</span>
                    if let Some(LineView { number, .. }) = &row.line {
                        <span key={number.clone()} class="section">{ number }</span>
                    }
                </button>
                if let Some(LineView { text: [before, marked, after], .. }) = &row.line {
                    <code class="source" key={format!("{before}{marked}{after}")} translate="no">
                        { before }
                        <mark>{ marked }</mark>
                        { after }
                    </code>
                }
                if let Some(skipped_rule) = skipped_rule {
                    <p class="missed">
                        <b>{ &skipped_rule.without }</b>
                        { " " }
                        { &skipped_rule.with }
                        { " " }
                        if view.has_handlers {
                            { button("plain go", text!(language, "story-handler"), show_handler, dispatch) }
                        }
                    </p>
                }
            </li>
        }
    }
}
