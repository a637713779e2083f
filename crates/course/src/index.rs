//! The list of all lessons in one language.

use crate::document::{self, Head};
use crate::lesson::Entry;
use crate::site::Site;
use crate::texts::Texts;
use maud::html;
use scenario::say;

pub(crate) fn page(entries: &[Entry], site: &Site, texts: &Texts) -> String {
    let title = texts.get("index-title");
    let description = texts.with("index-about", &[("all", &entries.len())]);
    let numbered: Vec<(usize, &Entry)> = (1..).zip(entries).collect();
    let main = html! {
        header.title {
            h1 { (title) }
            p.about { (description) }
        }
        @for chapter in numbered.chunk_by(|one, other| one.1.chapter == other.1.chapter) {
            section.chapter {
                h2 { (chapter[0].1.chapter) }
                ol start=(chapter[0].0) {
                    @for (_, entry) in chapter {
                        li data-lesson=(entry.name) {
                            a href={ (entry.name) ".html" } { (texts.question(entry.name)) }
                            " "
                            small {
                                (entry.title) " · "
                                (say!(texts.language, "course-minutes", minutes = entry.minutes))
                                span.done hidden { " · ✓ " (texts.get("done")) }
                            }
                        }
                    }
                }
            }
        }
    };
    document::page(&Head { title, description: &description, lesson: None }, &main, site, texts)
}
