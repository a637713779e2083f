//! The meaning of the shapes in the ring and of the entries in the logs.

use crate::panel::glossary::{DefinitionKeys, named};
use crate::panel::shape;
use scenario::{rows, text};
use sim::MessageKind;
use view_player::drawing::icons;
use view_player::geometry::shapes::shape_id;
use view_player::panel::{ClusterPanel, FaultMark};
use view_player::words::Language;
use yew::prelude::*;

/// The whole legend, behind a button.
pub(crate) fn menu(cluster: &ClusterPanel, is_log: bool, language: Language) -> Html {
    html! {
        <details class="dropdown legend-menu">
            <summary>{ text!(language, "legend-title") }</summary>
            <div>
                if !is_log {
                    { shapes(&cluster.marks(), cluster.has_snapshots, language) }
                    <p>{ text!(language, "arc-hint") }</p>
                }
                <p class="legend term-0">{ entries(language, is_log) }</p>
                <p>{ text!(language, "legend-term") }</p>
            </div>
        </details>
    }
}

/// The borders and marks of entries.
fn entries(language: Language, is_log: bool) -> Html {
    html! {
        <>
            <span>
                { swatch("is-committed") }
                { named("committed", text!(language, "legend-solid"), DefinitionKeys::Tab, language) }
            </span>
            <span>{ swatch("is-dashed") }{ text!(language, "legend-dashed") }</span>
            if !is_log {
                <span>{ swatch("is-writing") }{ text!(language, "legend-hatched") }</span>
            }
            <span>{ swatch("is-conflict") }{ text!(language, "legend-conflict") }</span>
        </>
    }
}

fn swatch(class: &'static str) -> Html {
    html! { <i class={classes!("swatch", class)} /> }
}

/// The meaning of each shape.
fn shapes(marks: &[FaultMark], has_snapshots: bool, language: Language) -> Html {
    const KINDS: [MessageKind; 7] = [
        MessageKind::VoteRequest,
        MessageKind::Vote,
        MessageKind::VoteDenial,
        MessageKind::Heartbeat,
        MessageKind::Entries,
        MessageKind::Acknowledgement,
        MessageKind::Rejection,
    ];

    html! {
        <ul class="shapes">
            { for KINDS.into_iter().map(|kind| message_item(kind, language)) }
            if has_snapshots { { message_item(MessageKind::Snapshot, language) } }
            { for marks.iter().map(|mark| mark_item(*mark, language)) }
        </ul>
    }
}

fn message_item(kind: MessageKind, language: Language) -> Html {
    html! {
        <li>
            <svg class="term-none" viewBox="-13 -10 26 20" aria-hidden="true">
                <use href={format!("#{}", shape_id(kind))} />
            </svg>
            { language.part(rows!("message"), kind.id(), 1) }
        </li>
    }
}

fn mark_item(mark: FaultMark, language: Language) -> Html {
    html! {
        <li key={mark.id()}>
            <svg viewBox="-17 -12 34 24" aria-hidden="true">
                { shape::draw(&icons::fault(mark)) }
            </svg>
            { language.part(rows!("mark"), mark.id(), 0) }
        </li>
    }
}
