//! The runs of an article besides its lesson: `raft` blocks, and links to scenario files.

use super::clip;
use super::context::Context;
use crate::files::{checked_scenario, read_text};
use crate::lesson::Lesson;
use crate::{Outcome, lesson};
use maud::{Html, html};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use render_embed::{FigureSource, Source};
use scenario::{Language, ViewOption};
use std::path::Path;
use view_player::PlayerMsg;

/// The embed of a `raft` block that starts in this line, once its expectations have passed, and its link to Share.
pub(super) fn embed(options: &str, text: &str, line: usize, context: Context<'_>) -> Outcome<Html> {
    let article = context.article;
    let read = |src: &str| {
        let file = article.resolve_path(src);
        let text = read_text(&file)?;
        checked_scenario(&text, &file, 0)?;
        Ok(Some((src.to_owned(), text.into_bytes())))
    };
    let page = render_embed::Context {
        playground: Some(context.home),
        language: context.texts.language.code(),
        read: &read,
    };
    let source = Source { attributes: &[], info: &format!("load=click speed=fit {options}"), text };
    let mut figure = FigureSource::new(source, page).map_err(|errors| {
        let errors = errors.iter().map(|it| article.error(line + it.line, &it.message));
        errors.collect::<Vec<_>>().join("\n")
    })?;
    if figure.picture.is_empty() {
        return Err(article.error(line, format!("expected a local file, found {}", figure.src)));
    }

    for warning in &figure.warnings {
        (context.warn)(warning.located(&article.path().display().to_string(), line));
    }

    let has_scenario = text.lines().map(str::trim).any(|it| !it.is_empty() && !it.starts_with('#'));
    if has_scenario {
        checked_scenario(text, article.path(), line)?;
    }
    figure.stop_at_outcome();
    let start_tag = figure.start_tag(&without_comments(&figure.src));
    Ok(html! {
        (Html::from_already_escaped(format!("{start_tag}{}</raft-playground>", figure.picture)))
        @if let Some(fragment) = &figure.share_fragment { (embed_link(fragment, context)) }
    })
}

/// The link that opens Share with the figure that this fragment names. The manual shows the code of its figures instead.
pub(super) fn embed_link(fragment: &str, context: Context<'_>) -> Html {
    let address = context.playground(&format!("{fragment};{}", ViewOption::Share.name()));
    html! {
        @if !context.is_manual {
            p.embed-figure { a href=(address) { (context.texts.get("embed-figure")) } }
        }
    }
}

/// An embed's `src` with its scenario in canonical form, which leaves out the author's comments.
fn without_comments(src: &str) -> String {
    let Some(encoded) = src.strip_prefix("scenario/") else { return src.to_owned() };
    let Ok(scenario) = scenario::parse(&percent_decode_str(encoded).decode_utf8_lossy()) else {
        return src.to_owned();
    };
    format!("scenario/{}", utf8_percent_encode(&scenario::print(&scenario), NON_ALPHANUMERIC))
}

/// The fragment that opens a scenario file at its first note, or else just before its first action.
pub(super) fn opening(file: &Path) -> Outcome<String> {
    let run = Lesson::own(checked_scenario(&read_text(file)?, file, 0)?);
    if run.step_count() > 0 {
        return Ok(run.address);
    }

    let mut player = lesson::open(&run.address, Language::ENGLISH);
    player.dispatch(PlayerMsg::Seek(clip::opening(&run.scenario.script)));
    lesson::finish_seek(&mut player);
    Ok(player.link().unwrap_or(run.address))
}
