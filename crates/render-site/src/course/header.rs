//! The header of the website, with the side navigation and the search. `web/src/site.rs` draws the same in the page.

use super::site::page_address;
use crate::article::Article;
use crate::texts::Texts;
use maud::{Html, html};
use pulldown_cmark::HeadingLevel;
use scenario::{Language, text};
use view_player::Section;

/// The place of a page in the website.
pub(super) struct Header<'a> {
    pub(super) texts: &'a Texts,
    /// The way to the playground's folder.
    pub(super) home: &'a str,
    pub(super) section: Section,
    /// The address of this page in each of its languages, from that folder.
    pub(super) translations: Vec<(Language, String)>,
    /// The links to the other pages of its section.
    pub(super) side: Html,
}

impl Header<'_> {
    pub(super) fn markup(&self) -> Html {
        let language = self.texts.language;
        html! {
            header.site {
                a.site-brand href={ (self.home) "#start" } { "Raft Playground" }
                details.site-menu { summary aria-label=(text!(language, "scene.site-menu")) {} }
                div.site-fold {
                    nav.site-links aria-label=(text!(language, "scene.site")) {
                        @for section in Section::MAIN {
                            a href=(self.address(section)) aria-current=[(section == self.section).then_some("true")] {
                                (section.label(language))
                            }
                        }
                    }
                    (self.preferences())
                    nav.side aria-label=(self.texts.get("contents")) { (self.side) }
                }
                a.site-search href=(self.address(Section::Search)) { span { (Section::Search.label(language)) } }
            }
            (self.search())
        }
    }

    fn address(&self, section: Section) -> String {
        match section.page() {
            Some(page) => format!("{}{}{page}", self.home, page_address(self.texts.language, None)),
            None => format!("{}{}", self.home, section.fragment().unwrap_or_default()),
        }
    }

    fn preferences(&self) -> Html {
        let language = self.texts.language;
        html! {
            div.site-preferences {
                @for (other, address) in &self.translations {
                    a href={ (self.home) (address) } lang=(other.code()) hreflang=(other.code())
                        aria-current=[(*other == language).then_some("page")] { (other.name()) }
                }
                button.theme type="button" aria-label=(text!(language, "scene.colours")) {}
            }
        }
    }

    /// The empty dialog, which takes typing while `search.js` loads.
    fn search(&self) -> Html {
        let texts = self.texts;
        let label = Section::Search.label(texts.language);
        html! {
            dialog.search aria-label=(label) data-none=(texts.get("search-none"))
                data-count=(texts.get("search-count")) data-failed=(texts.get("search-failed")) {
                div.search-field {
                    input type="text" enterkeyhint="search" aria-label=(label) placeholder=(label) autocomplete="off";
                    button type="button" { (text!(texts.language, "close")) }
                }
                p role="status" { (texts.get("search-loading")) }
                div.search-results {}
            }
        }
    }
}

/// A link of the side navigation. That of the current page is followed by the page's sections.
pub(super) fn side_link(label: &str, href: &str, current: Option<&Article>) -> Html {
    let headings = current.into_iter().flat_map(Article::headings);
    html! {
        a href=(href) aria-current=[current.map(|_| "page")] { (label) }
        @for heading in headings.filter(|it| it.level == HeadingLevel::H2) {
            a.part href={ "#" (heading.id) } { (heading.text.plain()) }
        }
    }
}
