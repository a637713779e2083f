//! The page of a lesson.

use crate::document::{self, Head};
use crate::figure::figure;
use crate::lesson::{Entry, Lesson, Question, Step};
use crate::prose::{answer, first_sentence, with_servers};
use crate::site::{self, HOME, Site};
use crate::texts::Texts;
use maud::{Markup, html};
use scenario::internal::typography::join;
use scenario::{Language, say};
use view::internal::sources;

/// The address of each source, by the start of its name in a `see` line.
const SOURCES: [(&str, &str); 9] = [
    ("§", "https://raft.github.io/raft.pdf"),
    ("thesis", "https://github.com/ongardie/dissertation"),
    ("Howard, Mortier", "https://arxiv.org/abs/2004.05074"),
    (
        "Howard, Abraham",
        "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/",
    ),
    ("Cloudflare", "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/"),
    ("Jepsen: NATS 2.12.1", "https://jepsen.io/analyses/nats-2.12.1"),
    ("TiKV issue 15035", "https://github.com/tikv/tikv/issues/15035"),
    (
        "etcd: bootstrap.go",
        "https://github.com/etcd-io/etcd/blob/main/server/etcdserver/bootstrap.go",
    ),
    (
        "hashicorp/raft: RecoverCluster",
        "https://pkg.go.dev/github.com/hashicorp/raft#RecoverCluster",
    ),
];

/// The page of the lesson at this place among the entries.
pub(crate) fn page(
    lesson: &Lesson,
    entries: &[Entry],
    place: usize,
    site: &Site,
    texts: &Texts,
) -> String {
    let entry = &entries[place];
    let count = lesson.steps.len();
    let address = |step: usize| format!("{HOME}#{}", site::fragment(entry.name, step));
    let position = texts.with("position", &[("number", &(place + 1)), ("all", &entries.len())]);
    let length = texts.with("length", &[("minutes", &entry.minutes), ("steps", &count)]);
    let description = join([texts.question(entry.name), &entry.about]);
    let main = html! {
        header.title {
            p.kicker { (position) " · " (entry.chapter) }
            h1 { (entry.title) }
            p.about { (description) }
            p.start { a.button.play href=(address(1)) { (texts.get("play")) } " " small { (length) } }
        }
        ol.steps data-lesson=(entry.name) {
            @for number in 1..=count {
                li id={ "step-" (number) } { (step(&lesson.steps, number - 1, &address(number), texts)) }
            }
        }
        section.try {
            div { h2 { (texts.get("try")) } p { (texts.get("try-how")) } }
            a.button href={ (address(count)) ";lab" } { (texts.get("open-lab")) }
        }
        section.sources {
            h2 { (texts.get("sources")) }
            ul { @for it in sources::split(&lesson.sources) { li { (source(it, texts.language)) } } }
        }
        nav.neighbours aria-label=(texts.get("more-lessons")) {
            @if let Some(previous) = place.checked_sub(1).map(|it| &entries[it]) {
                (neighbour(previous, "prev", texts.get("previous")))
            }
            @if let Some(next) = entries.get(place + 1) { (neighbour(next, "next", texts.get("next"))) }
        }
    };
    let head = Head { title: &entry.title, description: &description, lesson: Some(entry.name) };
    document::page(&head, &main, site, texts)
}

/// A note with its picture, and its question or its goal.
fn step(steps: &[Step], place: usize, address: &str, texts: &Texts) -> Markup {
    let step = &steps[place];
    let asked = place.checked_sub(1).and_then(|it| steps[it].question.as_ref());
    let (first, rest) = first_sentence(&step.note);
    let language = texts.language;
    html! {
        @if let Some(question) = asked { p.asked { (question.text) } }
        p.note { b { (with_servers(first, &step.scene)) } (with_servers(rest, &step.scene)) }
        (figure(step))
        @if let Some(goal) = &step.goal {
            p.goal { b { (say!(language, "your-turn")) } " " (with_servers(goal, &step.scene)) }
        }
        p.from-here { a.play href=(address) { (texts.get("play-from-here")) } }
        @if !step.words.is_empty() {
            dl.words {
                @for word in &step.words {
                    dt { (word.forms(language).next().unwrap_or_default()) }
                    dd { (word.says(language)) }
                }
            }
        }
        @if let (Some(it), Some(next)) = (&step.question, steps.get(place + 1)) {
            (question(it, step, next, place, texts))
        }
    }
}

/// A question whose answers unfold. Paper cannot unfold, so it gets the right answer by itself.
fn question(question: &Question, step: &Step, next: &Step, place: usize, texts: &Texts) -> Markup {
    let reason = with_servers(answer(&next.note), &next.scene);
    html! {
        section.question {
            h2 { (with_servers(&question.text, &step.scene)) }
            @for (label, is_right) in &question.answers {
                @let verdict = if *is_right { "right" } else { "wrong" };
                details class=(verdict) name={ "question-" (place + 1) } {
                    summary { (label) }
                    p { b { (texts.get(verdict)) } " " (reason) }
                }
            }
            p.hint { (texts.get("choose")) }
            p.printed { (reason) }
        }
    }
}

fn source(source: &str, language: Language) -> Markup {
    let name = sources::name(source, language);
    let address = SOURCES.iter().find(|(start, _)| source.starts_with(start));
    html! {
        @if let Some((_, address)) = address { a href=(address) { (name) } } @else { (name) }
    }
}

fn neighbour(entry: &Entry, relation: &str, label: &str) -> Markup {
    html! {
        a rel=(relation) href={ (entry.name) ".html" } {
            small { (label) } " " b { (entry.title) } " " span { (entry.about) }
        }
    }
}
