//! The explanation of the run: its story, or its last records by the algorithm or in sentences.

pub(crate) mod reason;

use super::button::{choice, on_click};
use super::drawing::Drawing;
use super::pair::{label, run_label};
use super::term_class;
use crate::dispatch::Dispatch;
use crate::tools::tool::{Slot, Tools};
use reason::paragraph;
use scenario::text;
use std::rc::Rc;
use view_player::panel::RunNames;
use view_player::tools::{AlgorithmView, StoryMsg, StoryView};
use view_player::words::Language;
use view_player::{PlayerMsg, WhyView};
use yew::prelude::*;

/// The panel Why.
#[derive(PartialEq)]
pub(crate) struct Why {
    pub(crate) contents: Contents,
    /// The algorithm, if it is shown and its code has arrived.
    pub(crate) algorithm: Option<Rc<AlgorithmView>>,
    /// False for a run whose records have only sentences.
    pub(crate) has_handlers: bool,
    pub(crate) pair: Option<Rc<RunNames>>,
    /// The second fact about the cluster, for a window in which its sentence has no room for it.
    pub(crate) fact: String,
    pub(crate) tools: Tools,
    /// The sentence in place of an empty list.
    pub(crate) hint: &'static str,
    /// True for an imported log. Its sentences start with a server's name, which keeps its case.
    pub(crate) is_log: bool,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

/// The list in Why.
#[derive(PartialEq)]
pub(crate) enum Contents {
    /// The story; none until its code has arrived.
    Story(Option<Rc<StoryView>>),
    /// The last records, and true if lost messages are among them; none if no message was lost.
    Records(Rc<Vec<view_player::panel::RecordExplanation>>, Option<bool>),
}

impl Drawing for Why {
    fn draw(&self) -> Html {
        let Self { contents, pair, is_log, language, dispatch, .. } = self;
        let is_story = matches!(contents, Contents::Story(_));
        let records = if self.has_handlers {
            text!(language, "why-algorithm")
        } else {
            text!(language, "why-every-event")
        };
        let show_records = |does| PlayerMsg::Story(StoryMsg::ShowRecords(does));

        html! {
            <section
                class={classes!("panel", "why", is_log.then_some("of-log"))}
                aria-label={label(text!(language, "panel.why"), pair.as_deref())}
            >
                <div class="panel-head">
                    <h2>{ text!(language, "panel.why") }</h2>
                    { run_label(pair.as_deref()) }
                    if let (&Contents::Records(_, Some(is_on)), false) = (contents, self.has_listing()) {
                        { choice("plain small losses", text!(language, "why-losses"), is_on, PlayerMsg::ShowLosses(!is_on), dispatch) }
                    }
                    <div class="seek why-views">
                        <div>
                            { choice("", text!(language, "why-story"), is_story, show_records(false), dispatch) }
                            { choice("", records, !is_story, show_records(true), dispatch) }
                        </div>
                    </div>
                </div>
                if let Some(view) = &self.algorithm {
                    { self.tools.view(Slot::Algorithm(view, &self.list()), *language, dispatch) }
                } else {
                    { self.list() }
                }
            </section>
        }
    }
}

impl Why {
    fn has_listing(&self) -> bool {
        self.algorithm.as_ref().is_some_and(|view| !view.listings.is_empty())
    }

    fn list(&self) -> Html {
        let Self { is_log, language, ref dispatch, .. } = *self;
        let fact = html! {
            if !self.fact.is_empty() { <p key={self.fact.clone()} class="other-fact">{ &self.fact }</p> }
        };

        match &self.contents {
            Contents::Story(None) => fact,
            Contents::Records(..) if self.has_listing() => fact,
            Contents::Story(Some(view)) if !view.rows.is_empty() => {
                self.tools.view(Slot::Story(view, &fact), language, dispatch)
            }
            Contents::Records(whys, _) if !whys.is_empty() => html! {
                <>
                    { fact }
                    { in_full(&whys[0], is_log, language, dispatch) }
                    <ol class="records">{ for whys[1..].iter().map(|why| earlier(why, dispatch)) }</ol>
                </>
            },
            Contents::Story(_) | Contents::Records(..) => html! {
                <>
                    { fact }
                    <p class="hint">{ self.hint }</p>
                </>
            },
        }
    }
}

fn earlier(why: &view_player::panel::RecordExplanation, dispatch: &Dispatch) -> Html {
    html! {
        <li key={why.record} class={term_class(why.term)}>
            <button class="earlier" onclick={on_click(dispatch, PlayerMsg::SeekRecord(why.record))}>
                <time translate="no">{ &why.time }</time>
                <span>{ &why.headline }</span>
            </button>
        </li>
    }
}

/// The newest record in full. The record is its key: a browser that translates the page wraps texts
/// in elements of its own, and a text that only changed would stay translated.
fn in_full(
    why: &view_player::panel::RecordExplanation,
    is_log: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let detail = html! { <p class="detail" translate="no">{ &why.message_fields }</p> };
    html! {
        <article key={why.record} tabindex="0" class={classes!("newest", term_class(why.term))}>
            <p class="headline">{ &why.headline }</p>
            { for why.reasons.iter().map(|it| paragraph(&it.text, Some(it.rule), language, dispatch)) }
            if is_log {
                { detail }
            } else if !why.message_fields.is_empty() {
                <details><summary>{ text!(language, "why-fields") }</summary>{ detail }</details>
            }
        </article>
    }
}

/// The violation, or else the newest row or record, for an embed without Why.
pub(crate) fn why_line(why: &WhyView) -> Html {
    let panel = &why.panel;
    if let Some(violation) = &panel.violation {
        return html! {
            <p class="panel why-line is-broken" key={violation.title.clone()}>
                <b class="headline">{ "✗ " }{ &violation.title }</b>
                <span>{ &violation.text }</span>
            </p>
        };
    }

    let row = why.story.as_ref().and_then(|story| story.rows.first());
    let (term, headline) = match (row, panel.records.first()) {
        (Some(row), _) => (row.term, &row.sentence),
        (None, Some(why)) => (why.term, &why.headline),
        (None, None) => return Html::default(),
    };
    html! {
        <p class={classes!("panel", "why-line", term_class(term))} key={headline.clone()}>
            <b class="headline">{ headline }</b>
        </p>
    }
}
