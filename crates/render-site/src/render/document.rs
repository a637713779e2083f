//! The frame of every page: its head, its style and its script.
//!
//! The style and the script are inline, so that the first response is enough to paint the page.

use super::figure;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use maud::{DOCTYPE, Html, html};
use render_picture::adaptive_colours;
use scenario::Language;
use sha2::{Digest, Sha256};

const TOKENS: &str = include_str!("../../../../web/styles/tokens.css");
const STYLE: &str = include_str!("../../../../web/course/course.css");
const HEADER: &str = include_str!("../../../../web/styles/site.css");
const WEBSITE: &str = include_str!("../../../../web/course/website.css");
const FIGURES: &str = include_str!("../../../../web/course/figures.css");
const SCRIPT: &str = include_str!("../../../../web/course/course.js");
/// The additions for the pages of the manual.
const MANUAL_STYLE: &str = include_str!("../../../../web/course/manual.css");
const ICON: &str = "data:image/svg+xml,%3Csvg%20xmlns='http://www.w3.org/2000/svg'%20viewBox='0%200%2032%2032'%3E\
    %3Cpath%20fill='none'%20stroke='%238a9099'%20stroke-width='2'%20d='M16%208%207%2024h18Z'/%3E\
    %3Cg%20fill='%2356b4e9'%3E%3Ccircle%20cx='7'%20cy='24'%20r='5'/%3E%3Ccircle%20cx='25'%20cy='24'%20r='5'/%3E%3C/g%3E\
    %3Ccircle%20cx='16'%20cy='8'%20r='6'%20fill='%230072b2'/%3E%3C/svg%3E";

/// The facts about a page for browsers, search engines and chats.
pub(crate) struct Head<'a> {
    pub(crate) title: &'a str,
    pub(crate) description: &'a str,
    pub(crate) language: Language,
    /// The address of the playground's folder.
    pub(crate) home: &'a str,
    /// The files in that folder to fetch in the background.
    pub(crate) prefetched: &'a [&'a str],
    /// Further elements.
    pub(crate) extra: Html,
}

pub(crate) fn page(head: &Head<'_>, body: &Html) -> String {
    let body = body.clone().into_string();
    let mut style = compact(TOKENS)
        + &compact(STYLE)
        + &compact(HEADER)
        + &compact(WEBSITE)
        + &compact(FIGURES)
        + &adaptive_colours(&body, figure::CLASS);
    if body.contains("<main class=\"manual") {
        style += &compact(MANUAL_STYLE);
    }

    let script = compact(SCRIPT);
    let page = html! {
        (DOCTYPE)
        html lang=(head.language.code()) data-playground=(head.home) data-player=(head.prefetched.join(" ")) {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(policy(&style, &script, &body));
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (head.title) " · Raft Playground" }
                meta name="description" content=(head.description);
                meta property="og:title" content=(head.title);
                meta property="og:description" content=(head.description);
                (head.extra)
                link rel="icon" href=(ICON);
                style { (Html::from_already_escaped(style)) }
                script { (Html::from_already_escaped(script)) }
            }
            body { (Html::from_already_escaped(body)) }
        }
    };
    page.into_string() + "\n"
}

/// The policy that allows the page's own style and script, the styles of its pictures, and the player.
fn policy(style: &str, script: &str, body: &str) -> String {
    let pictures = body.split("<style>").skip(1).filter_map(|rest| rest.split("</style>").next());
    let styles: Vec<String> = [style].into_iter().chain(pictures).map(checksum).collect();
    format!(
        "default-src 'none'; style-src 'self' {}; script-src 'self' {}; frame-src 'self'; img-src 'self' data:; \
         connect-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'",
        styles.join(" "),
        checksum(script)
    )
}

/// A style sheet or a script without its indentation, its empty lines and its comments on lines of their own.
fn compact(source: &str) -> String {
    let is_comment =
        |line: &str| line.starts_with("//") || line.starts_with("/*") && line.ends_with("*/");
    let lines = source.lines().map(str::trim).filter(|line| !line.is_empty() && !is_comment(line));
    lines.flat_map(|line| [line, "\n"]).collect()
}

fn checksum(text: &str) -> String {
    format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(text)))
}
