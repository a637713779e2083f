//! The sections of the website, which the header of every screen lists.
//!
//! `Section` lists the header's links, and `web/styles/site.css` has its styles. `web/src/site.rs` draws it in the
//! page, and `render-site/src/course/header.rs` in the static pages. A copy of the player has no `data-course`
//! attribute, and so omits the links to those.

use crate::text::words::Language;
use scenario::text;

/// The first word in the address of a puzzle.
pub const PUZZLES: &str = "puzzle";

/// The name of the page that lists the mistakes, each under the id of its rule.
pub const MISTAKES: &str = "mistakes";

/// A link of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The articles and the lessons.
    Learn,
    /// The lab.
    Lab,
    /// The puzzles and the exercises.
    Practice,
    /// The log import.
    Import,
    /// The manual.
    Manual,
    /// The search, which stands apart from the others.
    Search,
}

impl Section {
    /// The sections beside the product's name, in order.
    pub const MAIN: [Self; 5] =
        [Self::Learn, Self::Lab, Self::Practice, Self::Import, Self::Manual];

    /// The text of the link.
    #[must_use]
    pub fn label(self, language: Language) -> &'static str {
        match self {
            Self::Learn => text!(language, "scene.site-learn"),
            Self::Lab => text!(language, "scene.site-lab"),
            Self::Practice => text!(language, "scene.site-practice"),
            Self::Import => text!(language, "scene.site-import"),
            Self::Manual => text!(language, "scene.site-manual"),
            Self::Search => text!(language, "scene.site-search"),
        }
    }

    /// The static page, relative to the articles of a language. A copy of the player alone lacks it.
    #[must_use]
    pub const fn page(self) -> Option<&'static str> {
        match self {
            Self::Learn => Some("how-raft-works.html"),
            Self::Manual => Some("../../manual/"),
            Self::Search => Some("#search"),
            Self::Lab | Self::Practice | Self::Import => None,
        }
    }

    /// The address in the playground, for a section that has no static page or can do without it.
    #[must_use]
    pub const fn fragment(self) -> Option<&'static str> {
        match self {
            Self::Learn => Some("#lab;lessons"),
            Self::Lab => Some("#lab"),
            Self::Practice => Some("#puzzle"),
            Self::Import => Some("#lab;log"),
            Self::Manual | Self::Search => None,
        }
    }
}
