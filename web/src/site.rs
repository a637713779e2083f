//! The header of the website. `crates/render-site/src/course/header.rs` writes the same for the static pages.

use crate::ports;
use raft::Rule;
use scenario::text;
use view::Route;
use view_player::words::Language;
use view_player::{MISTAKES, Section};
use yew::prelude::*;

/// The product's name, the links, and the menu into which the links and these preferences fold.
pub(crate) fn navigation(current: Option<Section>, preferences: Html, language: Language) -> Html {
    html! {
        <>
            { brand() }
            <details class="site-menu">
                <summary aria-label={text!(language, "scene.site-menu")} />
            </details>
            <div class="site-fold">
                { links(Section::MAIN.map(|section| link(section, current, "", language)), language) }
                <div class="site-preferences">{ preferences }</div>
            </div>
            { link(Section::Search, current, "site-search", language) }
        </>
    }
}

/// The product's name, which leads to the first screen.
pub(crate) fn brand() -> Html {
    html! { <a class="site-brand" href="#start">{ "Raft" }<span>{ " Playground" }</span></a> }
}

/// The row with a link for each of the main sections.
pub(crate) fn links(links: [Html; Section::MAIN.len()], language: Language) -> Html {
    html! { <nav class="site-links" aria-label={text!(language, "scene.site")}>{ for links }</nav> }
}

/// The two parts of Practice.
pub(crate) fn practice_tabs(current: Route, language: Language) -> Html {
    html! {
        <div class="site-tabs">
            <a href="#puzzle" aria-current={(current == Route::Puzzle).then_some("true")}>
                { text!(language, "practice-puzzles") }
            </a>
            <a href="#own" aria-current={(current == Route::Exercise).then_some("true")}>
                { text!(language, "practice-exercises") }
            </a>
        </div>
    }
}

/// The link to a section. The styles hide one that needs the static pages, if this copy has none.
pub(crate) fn link(
    section: Section,
    current: Option<Section>,
    class: &'static str,
    language: Language,
) -> Html {
    let href = section_href(section, language);
    html! {
        <a
            class={classes!(class, section.fragment().is_none().then_some("needs-pages"))}
            {href}
            data-page={section.page()}
            aria-current={(current == Some(section)).then_some("true")}
        >
            <span>{ section.label(language) }</span>
        </a>
    }
}

/// The static page of a section, or else its place in the playground.
pub(crate) fn section_href(section: Section, language: Language) -> Option<String> {
    match section.fragment() {
        Some(fragment)
            if section.page().is_none() || ports::reachable_course(language).is_none() =>
        {
            Some(fragment.to_owned())
        }
        Some(_) | None => page_address(section.page()?, language),
    }
}

/// A question mark that opens this part of the manual, in a new tab because an imported log would not survive Back.
pub(crate) fn help_link(part: &str, language: Language) -> Html {
    let Some(manual) = Section::Manual.page().and_then(|page| page_address(page, language)) else {
        return Html::default();
    };

    let label = text!(language, "in-manual");
    html! {
        <a class="manual-link" href={manual + part} target="_blank" aria-label={label} title={label}>{ "?" }</a>
    }
}

/// The link to the mistake that disabling a rule makes; nothing in a copy without the articles. It opens a new tab,
/// because an embed has no room for a page.
pub(crate) fn mistake_link(rule: Rule, language: Language) -> Html {
    let Some(folder) = ports::reachable_course(language) else { return Html::default() };

    let href = format!("{folder}{MISTAKES}.html#{}", rule.id());
    html! { <a class="mistake-link" {href} target="_blank">{ text!(language, "read-mistake") }</a> }
}

/// The address of a page beside the articles; none in a copy without them.
pub(crate) fn page_address(page: &str, language: Language) -> Option<String> {
    Some(ports::course_folder(language)? + page)
}
