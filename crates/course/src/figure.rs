//! The picture of a step, with what the lesson view shows around the stage.

use crate::lesson::Step;
use crate::prose::with_servers;
use maud::{Markup, PreEscaped, html};
use picture::internal::BareStage;
use scenario::internal::typography::colon;
use view::internal::measures::figure::{NARROW, WIDE};
use view::internal::{Pinned, RunTab};

/// The class of the element around the pictures.
pub(crate) const CLASS: &str = "picture";

pub(crate) fn figure(step: &Step) -> Markup {
    let svg = |width: f32, class: &str| {
        let stage = BareStage::new(&step.scene, &step.annotations, f64::from(width));
        PreEscaped(stage.element(&format!("class=\"{class}\" aria-hidden=\"true\"")))
    };
    html! {
        figure {
            @if let Some(runs) = &step.annotations.runs { (tabs(runs)) }
            div class=(CLASS) role="img" aria-label=(description(step)) {
                (svg(WIDE, "wide"))
                (svg(NARROW, "narrow"))
            }
            @if let Some(pinned) = &step.pinned { (pins(pinned)) }
            @if let Some([title, sentence]) = &step.annotations.violation {
                p.violation { b { (title) } " " (with_servers(sentence, &step.scene)) }
            }
        }
    }
}

/// The picture in words.
fn description(step: &Step) -> String {
    // A reader of an article cannot click a server.
    let scene = view::stage::Scene { is_free: false, ..step.scene.clone() };
    let mut parts: Vec<String> = scene.stage.servers.iter().map(|it| scene.describe(it)).collect();
    if let Some(clients) = &step.annotations.clients {
        let colon = colon(scene.language);
        for card in &clients.cards {
            let name = &clients.name;
            parts
                .push(format!("{name} → {}{colon}{}, {}", card.server, card.request, card.outcome));
        }
    }
    parts.join("; ")
}

/// The names of the two runs, of which the picture shows one.
fn tabs(runs: &[RunTab; 2]) -> Markup {
    html! {
        p.runs {
            @for run in runs {
                span.shown[run.is_shown] aria-current=[run.is_shown.then_some("true")] {
                    b { (run.name) } " " small.violated[run.is_violated] {
                        @if run.is_violated { "✕ " }
                        (run.summary)
                    }
                }
            }
        }
    }
}

fn pins(pinned: &Pinned) -> Markup {
    html! {
        @if !pinned.variables.is_empty() {
            table {
                thead { tr { td {} @for id in &pinned.servers { th scope="col" { (id.to_string()) } } } }
                tbody {
                    @for variable in &pinned.variables {
                        tr {
                            th scope="row" { (variable.name) }
                            @for (value, _) in &variable.values { td { (value) } }
                        }
                    }
                }
            }
        }
        @for card in &pinned.cards {
            p.card { b { (card.ends) } " " code { (card.text) } " " (card.state) }
        }
    }
}
