//! The explanation of recent events.

use super::button::{choice, on_click};
use super::drawing::Drawing;
use super::pair::{label, whose};
use super::part::Part;
use super::term_class;
use crate::dispatch::Dispatch;
use scenario::say;
use view::frame::{Frame, Names, Reason, Why};
use view::intent::Intent;
use view::msg::{DrawerMsg, Msg};
use view::words::Language;
use yew::prelude::*;

/// The newest in full, and then the last few: as many lines as there is room for, none of them cut.
#[derive(PartialEq)]
pub(crate) struct Whys {
    pub(crate) whys: Part<Vec<Why>>,
    pub(crate) pair: Part<Option<Names>>,
    /// The second fact about the cluster, for a window in which its sentence has no room for it.
    pub(crate) fact: String,
    /// True if lost messages are listed; none if there are none.
    pub(crate) shows_losses: Option<bool>,
    pub(crate) is_manual: bool,
    /// True for an imported log. Its sentences start with a server's name, which keeps its case.
    pub(crate) is_log: bool,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Whys {
    fn draw(&self) -> Html {
        let Self { whys, pair, fact, shows_losses, is_manual, is_log, language, dispatch } = self;
        let earlier = |why: &Why| {
            let record = why.record;
            html! {
                <li key={record} class={term_class(why.term)}>
                    <button class="earlier" onclick={on_click(dispatch, Msg::SeekRecord(record))}>
                        <time translate="no">{ &why.time }</time>
                        <span>{ &why.headline }</span>
                    </button>
                </li>
            }
        };
        html! {
            <section
                class={classes!("panel", "why", is_log.then_some("of-log"))}
                aria-label={label(say!(language, "panel.why"), pair.as_ref())}
            >
                <div class="panel-head">
                    <h2>{ say!(language, "panel.why") }</h2>
                    { whose(pair.as_ref()) }
                    if let Some(is_on) = *shows_losses {
                        { choice("plain small losses", say!(language, "why-losses"), is_on, Intent::ShowLosses(!is_on), dispatch) }
                    }
                </div>
                if !fact.is_empty() { <p key={fact.clone()} class="other-fact">{ fact }</p> }
                if let Some((newest, others)) = whys.split_first() {
                    { in_full(newest, *is_log, *language, dispatch) }
                    <ol>{ for others.iter().map(earlier) }</ol>
                } else {
                    <p class="hint">
                        { if *is_manual { say!(language, "why-empty-manual") } else { say!(language, "why-empty") } }
                    </p>
                }
            </section>
        }
    }
}

/// The newest record in full. The record is its key: a browser that translates the page wraps texts
/// in elements of its own, and a text that only changed would stay translated.
fn in_full(why: &Why, is_log: bool, language: Language, dispatch: &Dispatch) -> Html {
    let reason = |Reason { text, section, rule }: &Reason| {
        let show = on_click(dispatch, Msg::Drawer(DrawerMsg::ShowRule(*rule)));
        html! {
            <p>
                { text }
                { " " }
                <button class="section link" onclick={show}>{ cited(section, language) }</button>
            </p>
        }
    };
    let detail = html! { <p class="detail" translate="no">{ &why.detail }</p> };
    html! {
        <article key={why.record} tabindex="0" class={classes!("newest", term_class(why.term))}>
            <p class="headline">{ &why.headline }</p>
            { for why.reasons.iter().map(reason) }
            if is_log {
                { detail }
            } else if !why.detail.is_empty() {
                <details><summary>{ say!(language, "why-fields") }</summary>{ detail }</details>
            }
        </article>
    }
}

/// The newest in one line, for while the drawer has the place of the others.
pub(crate) fn why_line(frame: &Frame, language: Language) -> Html {
    if let Some(broken) = &frame.broken {
        return html! {
            <p class="panel why-line is-broken" key={broken.title.clone()}>
                <b class="headline">{ "✗ " }{ &broken.title }</b>
                <span>{ &broken.says }</span>
            </p>
        };
    }
    let Some(why) = frame.why.first() else { return Html::default() };
    let reason = why.reasons.first();
    html! {
        <p class={classes!("panel", "why-line", term_class(why.term))} key={why.record}>
            <span class="heading">{ say!(language, "panel.why") }</span>
            <b class="headline">{ &why.headline }</b>
            if let Some(Reason { text, section, .. }) = reason {
                <span>
                    { text }
                    { " " }
                    <span class="section">{ cited(section, language) }</span>
                </span>
            }
        </p>
    }
}

/// A section with the name of its source in this language.
pub(crate) fn cited(section: &str, language: Language) -> String {
    section.replace("thesis", say!(language, "thesis"))
}
