//! The figure of the run that breaks without a rule.
//!
//! One page has them all, so their pictures are files of their own, which load when the reader gets near.

use super::context::Context;
use super::{clip, runs};
use crate::Outcome;
use crate::lesson::finish_figure_seek;
use maud::{Html, html};
use raft::Rule;
use render_embed::percent_encode;
use render_picture::{FIGURE_CLASS, FigureImages};
use scenario::{Claim, Language, Scenario, Text, corpus};
use sim::Time;
use view_figure::embed::EmbedOptions;
use view_figure::figure_options;
use view_player::choice::Panel;

/// A run, at the moment of its harm.
struct Counterexample {
    title: String,
    /// The fragment that opens that moment.
    link: String,
    from: Time,
    end: Time,
    images: FigureImages,
}

/// The picture that a click plays, and the links that open its run.
pub(super) fn figure(rule: Rule, context: Context<'_>) -> Outcome<Html> {
    let texts = context.texts;
    let Counterexample { title, link, from, end, images } =
        Counterexample::of(rule, texts.language)?;
    let FigureImages { description, wide, narrow } = images;
    let [wide_path, narrow_path] = paths(rule);
    let share_options = figure_options(&[Panel::Stage], Some(from), None).join(";");

    Ok(html! {
        figure.run.counterexample {
            raft-playground src=(link) title=(title) panels="stage"
                from=(from.to_string()) end=(end.to_string()) load="click" {
                picture class=(FIGURE_CLASS) {
                    source media="(width <= 600px)" srcset=(narrow_path) width=(narrow.width) height=(narrow.height);
                    img src=(wide_path) width=(wide.width) height=(wide.height) loading="lazy" alt=(description);
                }
            }
            div.below {
                p.from-here { a href=(context.playground(&link)) { (texts.get("open-harm")) } }
                (runs::embed_link(&format!("{link};{share_options}"), context))
            }
        }
    })
}

/// The files of the picture, each with its path from the page.
pub(crate) fn files(rule: Rule, language: Language) -> Outcome<[(String, String); 2]> {
    let images = Counterexample::of(rule, language)?.images;
    let [wide, narrow] = paths(rule);
    Ok([(wide, images.wide.svg), (narrow, images.narrow.svg)])
}

fn paths(rule: Rule) -> [String; 2] {
    ["wide", "narrow"].map(|layout| format!("{}/{}.{layout}.svg", view_player::MISTAKES, rule.id()))
}

impl Counterexample {
    fn of(rule: Rule, language: Language) -> Outcome<Self> {
        let text = corpus::run_without(rule).ok_or(format!("{} has no run", rule.id()))?;
        let mut scenario = scenario::parse(text).map_err(|error| error.to_string())?;
        let from = clip::opening(&scenario.script);
        let end = time_of_harm(&scenario);

        // The titles of all languages would double the length of the link.
        let title = scenario.title.read(language).to_owned();
        scenario.title =
            Text::english(scenario.title.read(Language::ENGLISH)).with(language, &title);

        let options = format!("embed&panels=stage&from={from}&end={end}");
        let embed =
            EmbedOptions::of(&options).ok_or(format!("expected options, found {options}"))?;
        let fragment = format!("scenario/{}", percent_encode(&scenario::print(&scenario)));
        let mut figure = view_figure::Figure::open("", &fragment, embed, language);
        finish_figure_seek(&mut figure);

        let link = figure
            .player()
            .link()
            .map_err(|_| format!("the run without {} has no link", rule.id()))?;
        Ok(Self { title, link, from, end, images: FigureImages::of(&figure) })
    }
}

/// The time of the last violation that a scenario expects, or else its end.
fn time_of_harm(scenario: &Scenario) -> Time {
    match scenario.expectations.last().map(|expectation| &expectation.claim) {
        Some(Claim::Violates(time, _)) => *time,
        Some(Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) | Claim::Always(_)) | None => {
            scenario.end
        }
    }
}
