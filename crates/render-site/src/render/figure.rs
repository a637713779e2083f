//! The picture of a step, with what the lesson view shows around the stage.

use super::context::Context;
use super::key::key;
use super::prose::{first_sentence, with_servers};
use super::{clip, runs};
use crate::Outcome;
use crate::article::Span;
use crate::lesson::{Lesson, Step};
use maud::{Html, html};
use render_picture::{BareStage, FIGURE_CLASS};
use scenario::text;
use scenario::typography::colon;
use sim::Time;
use std::ops::Range;
use view_figure::figure_options;
use view_player::choice::Panel;
use view_player::panel::PinsPanel;
use view_player::stage::measures::figure::{NARROW, WIDE};
use view_player::stage::{RunTab, Scene};

/// The class of the element around the pictures.
pub(super) const CLASS: &str = "stage";

/// The figure of a step, which plays the way to it from the previous one. Without a caption, the note precedes it.
pub(super) fn step(
    lesson: &Lesson,
    number: usize,
    previous: Time,
    duration: Span,
    caption: Option<Html>,
    context: Context<'_>,
) -> Outcome<Html> {
    let texts = context.texts;
    let step = lesson.step(number, texts.language)?;
    if let Some(task) = &lesson.task
        && step.goal.is_some()
    {
        return Ok(html! {
            figure.run {
                (runs::embed(&format!("src={task}"), "", 0, context)?)
                @if let Some(caption) = caption { figcaption { (caption) } }
            }
        });
    }

    let clip = clip::of(&lesson.scenario.script, &step, previous, duration)?;
    let scene = step.scene.as_ref();
    let (first, rest) = first_sentence(&step.note);
    let address = context.playground(&lesson.step_address(number));

    Ok(html! {
        @if caption.is_none() {
            p.note { b { (with_servers(first, scene)) } (with_servers(rest, scene)) }
        }
        figure {
            @if let Some(scene) = scene {
                div class=(CLASS) {
                    (heading(&step, scene))
                    (player(lesson, number, &step, &clip, &picture(&step, scene)))
                    @if let Some([title, sentence]) = &scene.violation {
                        p.violation { b { (title) } " " (with_servers(sentence, Some(scene))) }
                    }
                    div.below {
                        (key(scene, texts))
                        p.from-here { a href=(address) { (texts.get("open-step")) } }
                    }
                }
                (runs::embed_link(&share_fragment(lesson, number, &step, &clip), context))
            } @else {
                @let options = format!("src={} start={} panels=cluster,logs", lesson.address, step.time);
                (runs::embed(&options, "", 0, context)?)
            }
            @if let Some(caption) = caption { figcaption { (caption) } }
        }
        @if let Some([task, conclusion]) = &step.goal {
            p { b { (text!(texts.language, "your-turn")) } " " a href=(address) { (task) } }
            @if !conclusion.is_empty() {
                details.fold { summary { (texts.get("reveal")) } p { (conclusion) } }
            }
        }
    })
}

/// The fragment that gives Share this step, with the range that its figure plays.
fn share_fragment(lesson: &Lesson, number: usize, step: &Step, clip: &Range<Time>) -> String {
    let until = if clip.end == step.time { None } else { Some(clip.end) };
    let options = figure_options(&[Panel::Stage], Some(clip.start), until);
    format!("{};{}", lesson.step_address(number), options.join(";"))
}

/// The element that replaces a picture with the player after a click; the picture alone if no time has passed.
fn player(lesson: &Lesson, number: usize, step: &Step, clip: &Range<Time>, picture: &Html) -> Html {
    if clip.is_empty() {
        return picture.clone();
    }

    let runs = step.scene.as_ref().and_then(|scene| scene.runs.as_ref());
    let is_second_run = runs.is_some_and(|[_, second]| second.is_shown);
    html! {
        raft-playground src={ (lesson.address) @if is_second_run { ";second-run" } ";figure." (number) }
            panels="stage" start=(clip.start.to_string()) end=(clip.end.to_string()) speed="fit" load="click" {
            div class=(FIGURE_CLASS) { (picture) }
        }
    }
}

fn picture(step: &Step, scene: &Scene) -> Html {
    let svg = |width: f32, class: &str| {
        let stage = BareStage::new(scene, f64::from(width));
        Html::from_already_escaped(
            stage.element(&format!("class=\"{class}\" aria-hidden=\"true\"")),
        )
    };
    html! {
        div.picture role="img" aria-label=(description(scene)) {
            (svg(WIDE, "wide"))
            (svg(NARROW, "narrow"))
        }
        @if let Some(pinned) = &step.pinned { (pins(pinned)) }
    }
}

/// The lines above the picture: its run, and that run's departures from Raft.
fn heading(step: &Step, scene: &Scene) -> Html {
    let shown_run = scene.runs.iter().flatten().find(|run| run.is_shown);
    html! {
        @if let Some(run) = shown_run { (run_name(run)) }
        @if let Some(list) = &step.modifications {
            p.modified { (text!(scene.language, "modified-raft")) (colon(scene.language)) (list) }
        }
    }
}

/// The picture in words.
fn description(scene: &Scene) -> String {
    let mut parts: Vec<String> = scene.stage.servers.iter().map(|it| scene.describe(it)).collect();
    if let Some(clients) = &scene.clients {
        let colon = colon(scene.language);
        for card in &clients.cards {
            let name = &clients.name;
            parts
                .push(format!("{name} → {}{colon}{}, {}", card.server, card.request, card.outcome));
        }
    }
    parts.join("; ")
}

/// The name of the run that the picture shows. A figure cannot switch to the other one, so it has no tabs.
fn run_name(run: &RunTab) -> Html {
    html! {
        p.run-name {
            b { (run.name) } " "
            @if run.is_violated { small.violated { "✕ " (run.summary) } }
        }
    }
}

fn pins(pinned: &PinsPanel) -> Html {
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
