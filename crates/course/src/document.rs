//! The frame of every page: its head, its bar, its style and its script.
//!
//! The style and the script are inline, so that the first response is enough to paint the page.

use crate::figure;
use crate::site::{self, HOME, Site};
use crate::texts::Texts;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use maud::{DOCTYPE, Markup, PreEscaped, html};
use picture::internal::adaptive_colours;
use scenario::{Language, say};
use sha2::{Digest, Sha256};

const TOKENS: &str = include_str!("../../../web/styles/tokens.css");
const STYLE: &str = include_str!("../../../web/course/course.css");
const SCRIPT: &str = include_str!("../../../web/course/course.js");
const ICON: &str = "data:image/svg+xml,%3Csvg%20xmlns='http://www.w3.org/2000/svg'%20viewBox='0%200%2032%2032'%3E\
    %3Cpath%20fill='none'%20stroke='%238a9099'%20stroke-width='2'%20d='M16%208%207%2024h18Z'/%3E\
    %3Cg%20fill='%2356b4e9'%3E%3Ccircle%20cx='7'%20cy='24'%20r='5'/%3E%3Ccircle%20cx='25'%20cy='24'%20r='5'/%3E%3C/g%3E\
    %3Ccircle%20cx='16'%20cy='8'%20r='6'%20fill='%230072b2'/%3E%3C/svg%3E";

/// The facts about a page for search engines and chats.
pub(crate) struct Head<'a> {
    pub(crate) title: &'a str,
    pub(crate) description: &'a str,
    /// The name of its lesson; none for the index.
    pub(crate) lesson: Option<&'a str>,
}

pub(crate) fn page(head: &Head<'_>, main: &Markup, site: &Site, texts: &Texts) -> String {
    let language = texts.language;
    let style = compact(TOKENS) + &compact(STYLE) + &adaptive_colours(&main.0, figure::CLASS);
    let script = compact(SCRIPT);
    let policy = format!(
        "default-src 'none'; style-src {}; script-src {}; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'",
        checksum(&style),
        checksum(&script)
    );
    let page = html! {
        (DOCTYPE)
        html lang=(language.code()) data-player=(site.player_files(language).join(" ")) {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(policy);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (head.title) " · Raft Playground" }
                (metadata(head, site, language))
                link rel="icon" href=(ICON);
                style { (PreEscaped(&style)) }
                script { (PreEscaped(&script)) }
            }
            body {
                (bar(head.lesson, language))
                main { (main) }
            }
        }
    };
    page.into_string() + "\n"
}

fn metadata(head: &Head<'_>, site: &Site, language: Language) -> Markup {
    let address = |language: Language| {
        let path = site::page_address(language, head.lesson);
        site.absolute(&path).unwrap_or_else(|| format!("{HOME}{path}"))
    };
    html! {
        meta name="description" content=(head.description);
        meta property="og:type" content=(if head.lesson.is_some() { "article" } else { "website" });
        meta property="og:site_name" content="Raft Playground";
        meta property="og:title" content=(head.title);
        meta property="og:description" content=(head.description);
        @for other in Language::ALL { link rel="alternate" hreflang=(other.code()) href=(address(*other)); }
        link rel="alternate" hreflang="x-default" href=(address(Language::ENGLISH));
        @if let Some(image) = site.absolute(&site::preview_path(head.lesson)) {
            link rel="canonical" href=(address(language));
            meta property="og:url" content=(address(language));
            meta property="og:image" content=(image);
            meta property="og:image:width" content=(crate::preview::WIDTH);
            meta property="og:image:height" content=(crate::preview::HEIGHT);
            meta name="twitter:card" content="summary_large_image";
        }
    }
}

fn bar(lesson: Option<&str>, language: Language) -> Markup {
    html! {
        header.bar {
            a.brand href={ (HOME) "#start" } { "Raft Playground" }
            @if lesson.is_some() { a href="./" { (say!(language, "stage-lessons")) } }
            nav aria-label=(say!(language, "scene.language")) {
                @for other in Language::ALL {
                    a href={ (HOME) (site::page_address(*other, lesson)) } lang=(other.code())
                        hreflang=(other.code()) aria-current=[(*other == language).then_some("page")] {
                        (other.name())
                    }
                }
            }
        }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_absolute_addresses_only_with_the_url_of_its_site() {
        let texts = Texts::read(Language::KOREAN).unwrap();
        let head = Head { title: "<a> & b", description: "\"c\"", lesson: Some("snapshots") };
        let draw = |url| page(&head, &html! {}, &Site::new(String::new(), url).unwrap(), &texts);

        let relative = draw(None);
        assert!(relative.contains("<title>&lt;a&gt; &amp; b · Raft Playground</title>"));
        assert!(relative.contains("hreflang=\"zh\" href=\"../../course/zh/snapshots.html\""));
        assert!(!relative.contains("canonical") && !relative.contains("og:image"));

        let absolute = draw(Some("https://a.example/raft"));
        for expected in [
            "rel=\"canonical\" href=\"https://a.example/raft/course/ko/snapshots.html\"",
            "hreflang=\"x-default\" href=\"https://a.example/raft/course/en/snapshots.html\"",
            "content=\"https://a.example/raft/course/previews/snapshots.png\"",
        ] {
            assert!(absolute.contains(expected), "{expected}");
        }
    }
}
