//! The addresses of the manual whose text is now on another page. `web/course/course.js` follows their links.

use crate::article::Article;
use maud::{Markup, html};

/// Each file that has lost sections, with the file that has them under the same headings.
pub(super) const MOVED: [(&str, &str); 3] = [
    ("glossary.md", "languages.md"),
    ("link-format.md", "link-encoding.md"),
    ("playground.md", "playground-reference.md"),
];

/// For each section of `new` that `old` lacks, a link with that section's id. Only the one in the address is shown.
pub(super) fn links(old: &Article, new: &Article, new_address: &str) -> Markup {
    let remaining = old.anchors();
    html! {
        @for heading in new.headings().filter(|heading| !remaining.contains(&heading.id)) {
            a.moved id=(heading.id) href={ (new_address) "#" (heading.id) } {
                (new.title) ": " (heading.text.plain())
            }
        }
    }
}
