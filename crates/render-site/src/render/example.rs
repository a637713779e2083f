//! A code block of the manual: in colour, with a Copy button, and beside its result.
//!
//! A word on the block's first line asks for the result: `live` for the figure of its scenario or its element, and
//! `plot=100` for its outages over so many seeds. GitHub ignores these words.

use super::context::Context;
use super::highlight::highlight;
use super::{code, plot, runs};
use crate::Outcome;
use maud::{Html, html};
use render_embed::percent_encode;

const HEADER: &str = "raft-scenario 1";

/// Draws a block that starts in this line. `info` is the rest of that line.
pub(super) fn example(info: &str, text: &str, line: usize, context: Context<'_>) -> Outcome<Html> {
    let scenario = scenario_in(text);
    let written_language = info.split_whitespace().next().unwrap_or("text");
    let language = if scenario.is_some() { "raft-scenario" } else { written_language };
    let result = result(info, text, line, context)?;
    let texts = context.texts;

    Ok(html! {
        div.example {
            div.source {
                div.source-bar {
                    (code::file_name(info))
                    @if let Some(scenario) = &scenario {
                        a.in-lab href=(context.playground(&format!("scenario/{};text", percent_encode(scenario)))) {
                            @if is_puzzle(scenario) { "Play the puzzle" } @else { (texts.get("open-lab")) }
                        }
                    }
                    button.copy type="button" aria-live="polite" { "Copy" }
                }
                pre tabindex="0" { code class={ "language-" (language) } { (highlight(text, language)) } }
            }
            (result)
        }
    })
}

fn result(info: &str, text: &str, line: usize, context: Context<'_>) -> Outcome<Html> {
    let located = |why: &str| context.article.error(line, why);
    let scenario =
        scenario_in(text).ok_or_else(|| located("expected a valid scenario in this block"));

    if let Some(seeds) = info.split_whitespace().find_map(|word| word.strip_prefix("plot=")) {
        let seeds =
            seeds.parse().map_err(|_| located("expected a number of seeds, as in plot=100"))?;
        return plot::of_text(&scenario?, seeds, None, context).map_err(|why| located(&why));
    }
    if !info.split_whitespace().any(|word| word == "live") {
        return Ok(html! {});
    }

    let embed = match attributes_in(text) {
        Some(attributes) => runs::embed(attributes, "", line, context)?,
        None => runs::embed("", &scenario?, line, context)?,
    };
    Ok(html! { figure.run { (embed) } })
}

/// The complete scenario in a block: alone, or in an example of Markdown.
fn scenario_in(text: &str) -> Option<String> {
    let lines =
        text.lines().skip_while(|line| line.trim() != HEADER && !line.starts_with("# embed:"));
    let own: Vec<&str> = lines.take_while(|line| !line.trim().starts_with("```")).collect();

    let scenario = own.join("\n");
    scenario::parse_built_in(&scenario).ok()?;
    Some(scenario)
}

fn is_puzzle(scenario: &str) -> bool {
    scenario::parse(scenario).is_ok_and(|scenario| scenario.is_puzzle())
}

/// The attributes of the element in an example of HTML.
fn attributes_in(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once("<raft-playground ")?;
    Some(rest.split_once('>')?.0)
}
