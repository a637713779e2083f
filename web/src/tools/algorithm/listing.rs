//! Translates the listings to HTML. `view-player/src/drawing/listing.rs` lays them out for pictures.
//!
//! A sentence is its own key: a browser that translates the page would keep a changed text. The lines are not
//! translated and have their rows as keys, so that the next handler reuses their elements.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::panel::listing::{facts, line_class, line_text};
use crate::panel::why::reason::paragraph;
use scenario::text;
use view_player::panel::{ListingLine, ListingView, Reason};
use view_player::tools::{AlgorithmMsg, AlgorithmView, Purpose};
use view_player::words::Language;
use view_player::{Handler, LabRequest, LineState, PlayerMsg};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Clone, Copy)]
pub(super) struct Listings<'a> {
    pub(super) view: &'a AlgorithmView,
    pub(super) language: Language,
    pub(super) dispatch: &'a Dispatch,
}

impl Listings<'_> {
    pub(super) fn draw(self, sentences: Html) -> Html {
        let Self { view, language, dispatch } = self;
        if view.listings.is_empty() {
            return html! { <>{ sentences }{ self.menu(text!(language, "algorithm-handlers"), None) }</> };
        }

        html! {
            <div class="algorithm">
                if !view.headline.is_empty() {
                    <p key={view.headline.clone()} class="headline">
                        if view.is_preview { <b>{ text!(language, "pending-preview") }{ " " }</b> }
                        { &view.headline }
                        if !view.filter.is_empty() { <span class="hint">{ " " }{ &view.filter }</span> }
                    </p>
                }
                <>{ for view.listings.iter().enumerate().map(|(position, it)| self.listing(position, it)) }</>
                <>{ for view.notes.iter().map(|note| paragraph(&note.text, Some(note.rule), language, dispatch)) }</>
                { sentences }
                if view.can_strike && view.listings.iter().any(has_switch) {
                    <p class="hint strike-hint">{ text!(language, "algorithm-can-strike") }</p>
                }
            </div>
        }
    }

    /// A title that opens the list of all handlers.
    fn menu(self, title: &str, browsed: Option<Handler>) -> Html {
        let onchange = self.dispatch.reform(|event: Event| {
            PlayerMsg::Algorithm(AlgorithmMsg::Choose(
                event.target_unchecked_into::<HtmlSelectElement>().value(),
            ))
        });

        // The attribute `selected` no longer moves an option that the user has touched, so that one is replaced.
        let option = |handler: Option<Handler>| {
            let value = handler.map_or("", Handler::id);
            let text = handler.map_or(text!(self.language, "algorithm-event"), Handler::id);
            let selected = handler == browsed;
            let key = if selected { title } else { value };
            html! { <option {key} {value} {selected}>{ text }</option> }
        };

        html! {
            <div class="handler-menu">
                <><b key={title}>{ title }</b></>
                <select aria-label={text!(self.language, "algorithm-handlers")} {onchange}>
                    { for [None].into_iter().chain(Handler::ALL.map(Some)).map(option) }
                </select>
            </div>
        }
    }

    fn listing(self, position: usize, listing: &ListingView) -> Html {
        let browsed = if listing.has_values { None } else { Some(listing.handler) };
        let end = listing.lines.iter().rposition(|line| line.state.is_reached());
        let lines = listing.lines.iter().enumerate().map(|(row, line)| {
            self.line(line, (position, row), listing.has_values, end == Some(row))
        });

        html! {
            <div key={position} class={classes!("handler", listing.has_values.then_some("has-values"))}>
                <div class="handler-head">
                    { self.menu(&listing.title, browsed) }
                    <time translate="no">{ &listing.time }</time>
                </div>
                { facts(&listing.input) }
                <ol>{ for lines }</ol>
                { facts(&listing.changes) }
            </div>
        }
    }

    /// A line, by the position of its listing and its row there.
    fn line(
        self,
        line: &ListingLine,
        (position, row): (usize, usize),
        has_values: bool,
        ends_path: bool,
    ) -> Html {
        let Self { language, dispatch, .. } = self;
        let name = line.id.to_string();
        let is_chosen = line.reason.is_some();
        let choice = if is_chosen { line.id.handler.id().to_owned() } else { name.clone() };
        let can_be_struck = self.view.can_strike && line.line.can_be_disabled;
        let class = classes!(line_class(line, ends_path), can_be_struck.then_some("can-be-struck"));
        let highlight = Some((position, line.id));

        html! {
            <li key={row} {class} data-line={name} data-depth={line.line.depth.to_string()}>
                <button
                    class="handler-line"
                    translate="no"
                    aria-expanded={is_chosen.to_string()}
                    onclick={on_click(dispatch, PlayerMsg::Algorithm(AlgorithmMsg::Choose(choice)))}
                    onpointerenter={dispatch.reform(move |_| PlayerMsg::Algorithm(AlgorithmMsg::Point(highlight)))}
                    onpointerleave={dispatch.reform(|_| PlayerMsg::Algorithm(AlgorithmMsg::Point(None)))}
                    onfocus={dispatch.reform(move |_| PlayerMsg::Algorithm(AlgorithmMsg::Point(highlight)))}
                    onblur={dispatch.reform(|_| PlayerMsg::Algorithm(AlgorithmMsg::Point(None)))}
                >
                    { line_text(line, has_values, language) }
                </button>
                if let Some(reason) = &line.reason { { self.actions(line, reason) } }
            </li>
        }
    }

    /// The buttons of the chosen line, and its rule.
    fn actions(self, line: &ListingLine, reason: &Reason) -> Html {
        let Self { view, language, dispatch } = self;
        let name = line.id.to_string();
        let is_off = line.state == LineState::Disabled || line.line.is_replacement;
        let switch = if is_off {
            text!(language, "algorithm-restore")
        } else {
            text!(language, "algorithm-strike")
        };
        let (run, msg) = if view.is_searching {
            (text!(language, "algorithm-stop"), AlgorithmMsg::Choose(name.clone()))
        } else {
            (text!(language, "algorithm-run"), AlgorithmMsg::Find(name.clone(), Purpose::RunTo))
        };
        let back = AlgorithmMsg::Find(name.clone(), Purpose::BackTo);
        let counterexample = PlayerMsg::Lab(LabRequest::RunWithout(line.line.rule));

        html! {
            <div class="handler-actions">
                if view.can_run && line.state != LineState::Disabled {
                    { button("small", run, PlayerMsg::Algorithm(msg), dispatch) }
                    { button("small", text!(language, "algorithm-back"), PlayerMsg::Algorithm(back), dispatch) }
                }
                if view.can_strike && (is_off || line.line.can_be_disabled) {
                    { button("small", switch, PlayerMsg::Algorithm(AlgorithmMsg::Switch(line.line.rule)), dispatch) }
                }
                if view.offers_counterexamples && is_off {
                    { button("small", text!(language, "run-without"), counterexample, dispatch) }
                }
                <code translate="no">{ name }</code>
                { paragraph(&reason.text, Some(reason.rule), language, dispatch) }
            </div>
        }
    }
}

fn has_switch(listing: &ListingView) -> bool {
    listing.lines.iter().any(|line| line.line.can_be_disabled)
}
