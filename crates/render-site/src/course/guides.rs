//! The mistakes, puzzles, guides and tools that continue the subject of an article.

use super::mistakes;
use super::site::HOME;
use crate::texts::Texts;
use maud::{Html, html};
use view_figure::puzzle::{Address, LEVELS};
use view_player::MISTAKES;

/// The key of each link's text, its address, and the articles that have it.
const GUIDES: [(&str, &str, &[&str]); 4] = [
    (
        "guide-deployment",
        "manual/deployment.html",
        &["split-votes", "majorities", "changing-members", "real-systems", "two-data-centres"],
    ),
    ("guide-import", "#lab;log", &["back-from-isolation", "where-raft-stops", "lossy-link"]),
    (
        "guide-algorithm",
        "manual/algorithm.html",
        &["clean-election", "up-to-date-log", "conflicting-logs"],
    ),
    ("guide-own", "manual/own-raft.html", &["first-on-disk", "raft-on-one-page"]),
];

pub(super) fn link(article: &str, texts: &Texts) -> Html {
    let guide = GUIDES.iter().find(|(.., articles)| articles.contains(&article));
    let rules = mistakes::of_lesson(article);
    html! {
        @if !rules.is_empty() {
            p.guide { (texts.get("guide-mistakes")) }
            ul {
                @for &rule in rules {
                    li { a href={ (MISTAKES) ".html#" (rule.id()) } { (mistakes::title(rule, texts.language)) } }
                }
            }
        }
        @for level in LEVELS.iter().filter(|level| level.lesson == article) {
            p.guide {
                a href={ (HOME) "#" (Address::new(level.name, &[]).to_string()) } {
                    (texts.with("guide-puzzle", &[("title", &level.title(texts.language))]))
                }
            }
        }
        @if let Some((key, address, _)) = guide {
            p.guide { a href={ (HOME) (address) } { (texts.get(key)) } }
        }
    }
}
