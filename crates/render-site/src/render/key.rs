//! The key of a picture: the meaning of each symbol in it.

use crate::texts::Texts;
use maud::{Html, html};
use render_picture::message_symbol;
use scenario::{rows, text};
use view_player::stage::Scene;

pub(super) fn key(scene: &Scene, texts: &Texts) -> Html {
    let language = texts.language;
    let stage = &scene.stage;
    let entries = || stage.servers.iter().flat_map(|server| &server.log);
    let mut kinds: Vec<_> = stage.flights.iter().map(|flight| flight.kind).collect();
    kinds.sort_by_key(|kind| kind.id());
    kinds.dedup();

    html! {
        p.key {
            span { (texts.get("key-colour")) }
            @for kind in kinds {
                span { (Html::from_already_escaped(message_symbol(kind))) (language.part(rows!("message"), kind.id(), 1)) }
            }
            @if stage.flights.iter().any(|flight| flight.will_be_lost) {
                span { b { "✕ " } (texts.get("key-lost")) }
            }
            @if !stage.cuts.is_empty() { span { i.cut {} (texts.get("key-partition")) } }
            @if entries().any(|entry| entry.is_writing) { span { i.hatched {} (texts.get("key-writing")) } }
            @if entries().any(|entry| entry.conflicts) {
                span { s { (texts.get("key-entry")) } " " (text!(language, "legend-conflict")) }
            }
        }
    }
}
