//! The list of all articles in one language.

use super::catalog::{Edition, Entry};
use super::site::HOME;
use crate::texts::Texts;
use maud::{Html, html};
use scenario::text;

pub(super) fn index(Edition { texts, entries }: &Edition, description: &str) -> Html {
    html! {
        header.title {
            h1 { (texts.get("index-title")) }
            p.about { (description) }
        }
        @for chapter in entries.chunk_by(|one, other| one.chapter == other.chapter) {
            section.chapter {
                h2 { (chapter[0].chapter) }
                @let items = html! { @for entry in chapter { (item(entry, texts)) } };
                @if let Some((number, _)) = chapter[0].lesson {
                    ol start=(number) { (items) }
                } @else {
                    ul { (items) }
                }
            }
        }
        p.guide { a href={ (HOME) "#lab;lessons" } { (text!(texts.language, "course-user-lessons")) } }
    }
}

/// An article, with the sections to which its author gave an id.
fn item(Entry { name, article, .. }: &Entry, texts: &Texts) -> Html {
    html! {
        li data-lesson=(name) {
            a href={ (name) ".html" } { (article.title) }
            small.done hidden { " ✓ " (texts.get("done")) }
            p.sections {
                @for heading in article.headings().filter(|it| it.has_written_id) {
                    a href={ (name) ".html#" (heading.id) } { (heading.text.plain()) }
                }
            }
        }
    }
}
