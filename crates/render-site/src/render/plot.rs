//! The plot of a scenario's failover times, which is computed when the article is built.

use super::context::Context;
use super::figure::CLASS;
use super::runs;
use crate::Outcome;
use crate::files::{checked_scenario, read_text};
use maud::{Html, html};
use render_picture::{bare_plot, plot_description};
use scenario::{Language, Scenario, UnrealProfile};
use std::sync::{Arc, Mutex, PoisonError};
use view::tools::failover::{Options, Report, Study, obstacle_reason};
use view_player::stage::measures::figure::{NARROW, WIDE};

/// The studies so far. All languages of an article have the same, and each takes seconds in a development build.
static STUDIES: Mutex<Vec<(Scenario, u32, Arc<Study>)>> = Mutex::new(Vec::new());

/// The figure for a scenario file. Its `compare` line gives a second curve.
pub(super) fn figure(file: &str, caption: Option<Html>, context: Context<'_>) -> Outcome<Html> {
    let path = context.article.resolve_path(file);
    let text = read_text(&path)?;
    checked_scenario(&text, &path, 0)?;
    of_text(&text, Options::default().seeds, caption, context)
}

/// The figure for so many runs of a scenario.
pub(super) fn of_text(
    text: &str,
    seeds: u32,
    caption: Option<Html>,
    context: Context<'_>,
) -> Outcome<Html> {
    if let Some(unreal) = UnrealProfile::in_text(text) {
        return Err(unreal.refusal(Language::ENGLISH));
    }
    let scenario = scenario::parse(text).map_err(|error| error.to_string())?;
    let study = study(scenario, seeds)?;
    let fragment = study.fragment().ok_or("expected a run that fits into a link")?;

    let language = context.texts.language;
    let report = Report::of(&study, language);
    let pictures = [(WIDE, "wide"), (NARROW, "narrow")].map(|(width, class)| {
        let attributes = format!("class=\"{class}\" aria-hidden=\"true\"");
        bare_plot(&report, f64::from(width), &attributes, language)
    });

    Ok(html! {
        figure.plot {
            div class=(CLASS) {
                p.answer { b { (report.answer) } }
                @for violation in &report.violations { p.violation { (violation.text) } }
                div.picture role="img" aria-label=(plot_description(&report, language)) {
                    (Html::from_already_escaped(pictures.concat()))
                }
                @for note in &report.notes { p.answer { (note.text) } }
                p.from-here { a href=(context.playground(&fragment)) { (context.texts.get("open-plot")) } }
            }
            (runs::embed_link(&fragment, context))
            @if let Some(caption) = caption { figcaption { (caption) } }
        }
    })
}

/// The study of a scenario, with the trials of its variants. A figure has no table of sites.
fn study(scenario: Scenario, seeds: u32) -> Outcome<Arc<Study>> {
    let mut studies = STUDIES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((.., study)) =
        studies.iter().find(|(known, count, _)| *known == scenario && *count == seeds)
    {
        return Ok(Arc::clone(study));
    }

    let mut options = Options { seeds, ..Options::default() };
    if let Some(comparison) = scenario.lesson.comparison {
        options.changes.push(comparison.change);
        options.from = comparison.from;
    }
    let mut study =
        Study::new(&scenario, options).map_err(|it| obstacle_reason(it, Language::ENGLISH))?;

    study.series.truncate(study.variants().len());
    for series in &mut study.series {
        series.trials =
            (0..seeds as usize).map(|position| series.plan.play(position, false)).collect();
    }

    let study = Arc::new(study);
    studies.push((scenario, seeds, Arc::clone(&study)));
    Ok(study)
}
