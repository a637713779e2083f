//! The static pages of the website: the built-in course, the manual and their search.

mod catalog;
mod glossary;
mod guides;
mod header;
mod index;
mod manual;
mod mistakes;
mod pages;
mod preview;
mod search;
mod site;
#[cfg(test)]
mod translations;

use crate::Outcome;
use crate::article::Kind;
use crate::files::{checked_scenario, read_text, write};
use crate::render::counterexample;
use catalog::{Catalog, Entry};
use manual::{Guide, Manual};
use pages::Pages;
use scenario::{Language, lessons};
use site::Site;
use std::path::Path;
use std::thread;

/// Adds all pages to the built playground in a folder, which is published at `url`.
///
/// # Errors
/// The mistakes in the articles, each with its file and line.
pub fn build(folder: &Path, url: Option<&str>) -> Outcome {
    let site = read_site(folder, url)?;
    let catalog = Catalog::read()?;
    for lesson in lessons::ALL {
        let file = catalog::folder().join(lesson.name).with_extension("raft");
        checked_scenario(&read_text(&file)?, &file, 0)?;
    }
    let manual = Manual::read()?;
    write_pages(folder, &site, &catalog, &manual, None)?;
    let english = Pages { catalog: &catalog, edition: &catalog.0[0], site: &site };
    write(folder, "course/index.html", english.languages_page().as_bytes())?;

    let mut addresses = catalog.addresses();
    addresses.extend(manual.guides().iter().map(Guide::path));
    if let Some(sitemap) = site.sitemap(&addresses) {
        write(folder, "sitemap.xml", sitemap.as_bytes())?;
        write(folder, &site::preview_path(None), &preview::of_playground()?)?;
        for (number, lesson) in catalog.0[0].entries.iter().filter_map(|it| it.lesson.as_ref()) {
            let image = preview::of_lesson(lesson, &format!("{number} / {}", lessons::ALL.len()))?;
            write(folder, &site::preview_path(lesson.name()), &image)?;
        }
    }
    write(folder, "index.html", site.playground()?.as_bytes())
}

/// Writes one article or the `manual`, and the indexes, again.
///
/// # Errors
/// The mistakes in that article, each with its file and line.
pub fn rebuild(folder: &Path, name: &str) -> Outcome {
    write_pages(folder, &read_site(folder, None)?, &Catalog::read()?, &Manual::read()?, Some(name))
}

fn read_site(folder: &Path, url: Option<&str>) -> Outcome<Site> {
    // `index.htm` stays as it was built, for packages of the player alone.
    Site::new(read_text(&folder.join("index.htm"))?, url)
}

/// Writes the manual and the search, and then each language on a thread of its own.
fn write_pages(
    folder: &Path,
    site: &Site,
    catalog: &Catalog,
    manual: &Manual,
    only: Option<&str>,
) -> Outcome {
    // The manual's plots take seconds, for which the author of an article need not wait.
    if only.is_none_or(|name| name == "manual") {
        manual.write(folder, catalog, site)?;
    }
    for edition in &catalog.0 {
        let path = site::page_address(edition.texts.language, None) + "search.json";
        write(folder, &path, search::index(edition, manual).as_bytes())?;
    }

    thread::scope(|scope| {
        let mut threads = Vec::new();
        for edition in &catalog.0 {
            let pages = Pages { catalog, edition, site };
            threads.push(scope.spawn(move || write_edition(folder, &pages, only)));
        }
        threads.into_iter().try_for_each(|it| it.join().map_err(|_| "a thread panicked")?)
    })
}

fn write_edition(folder: &Path, pages: &Pages<'_>, only: Option<&str>) -> Outcome {
    let language = pages.edition.texts.language;
    write(folder, &site::page_path(language, None), pages.index().as_bytes())?;

    let mut errors = Vec::new();
    for (position, entry) in pages.edition.entries.iter().enumerate() {
        if only.is_some_and(|name| name != entry.name) {
            continue;
        }
        write_pictures(folder, entry, language)?;
        match pages.article(position) {
            Ok(page) => {
                write(folder, &site::page_path(language, Some(entry.name)), page.as_bytes())?
            }
            Err(why) => errors.push(why),
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(errors.join("\n")) }
}

/// Writes the pictures that an article does not have inline.
fn write_pictures(folder: &Path, entry: &Entry, language: Language) -> Outcome {
    let home = site::page_address(language, None);
    for block in &entry.article.blocks {
        let Kind::Counterexample(rule) = block.kind else { continue };
        for (path, svg) in counterexample::files(rule, language)? {
            write(folder, &format!("{home}{path}"), svg.as_bytes())?;
        }
    }
    Ok(())
}
