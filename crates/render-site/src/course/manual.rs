//! The manual: the files that `docs/README.md` lists, as pages of the website.

use super::catalog::Catalog;
use super::glossary;
use super::header::{Header, side_link};
use super::site::{Site, docs_folder};
use crate::article::{Article, Kind, Text, decoded};
use crate::render::document::Head;
use crate::render::{Context, document};
use crate::texts::Texts;
use crate::{Outcome, files, render};
use maud::{Html, html};
use pulldown_cmark::{Event, Tag, TagEnd};
use std::path::Path;
use view_player::Section;

/// The way from a page to the playground.
const HOME: &str = "../";
/// The list of contents.
const CONTENTS: &str = "README.md";
/// The id of its heading above the pages that users do not need.
const CONTRIBUTORS: &str = "for-contributors";
/// The links out of `docs` that have a page on the website.
const GALLERY: &str = "../web/gallery";
const TYPES: &str = "../web/embed.d.ts";
const ARTICLES: &str = "../crates/scenario/lessons/";

/// The pages, with the list of contents first.
pub(super) struct Manual(Vec<Guide>);

/// One file of `docs`.
pub(super) struct Guide {
    file: String,
    pub(super) article: Article,
    pub(super) is_for_contributors: bool,
}

impl Guide {
    fn read(file: &str, is_for_contributors: bool) -> Outcome<Self> {
        Ok(Self {
            file: file.to_owned(),
            article: Article::read(&docs_folder().join(file))?,
            is_for_contributors,
        })
    }

    /// The paths of its pictures, below `docs`.
    fn pictures(&self) -> Vec<&str> {
        let mut paths = Vec::new();
        for block in &self.article.blocks {
            let Kind::Prose(text) = &block.kind else { continue };
            for (event, _) in &text.0 {
                if let Event::Start(Tag::Image { dest_url, .. }) = event {
                    paths.push(&**dest_url);
                }
            }
        }
        paths
    }

    fn page_name(&self) -> String {
        self.file.replace(CONTENTS, "index.md").replace(".md", ".html")
    }

    /// The path of its page in the website.
    pub(super) fn path(&self) -> String {
        format!("manual/{}", self.page_name())
    }
}

impl Manual {
    pub(super) fn read() -> Outcome<Self> {
        let contents = Guide::read(CONTENTS, false)?;
        let mut guides = Vec::new();
        let mut is_for_contributors = false;
        for block in &contents.article.blocks {
            if let Kind::Heading(heading) = &block.kind {
                is_for_contributors = heading.id == CONTRIBUTORS;
            }
            let Kind::Prose(text) = &block.kind else { continue };
            for (_, file) in links(text)
                .into_iter()
                .filter(|(_, file)| file != GALLERY && file != glossary::FILE)
            {
                guides.push(Guide::read(&file, is_for_contributors)?);
            }
        }

        guides.insert(0, contents);
        Ok(Self(guides))
    }

    /// The pages apart from the list of contents.
    pub(super) fn guides(&self) -> &[Guide] {
        &self.0[1..]
    }

    /// Writes all pages and their pictures into a built playground.
    pub(super) fn write(&self, to: &Path, catalog: &Catalog, site: &Site) -> Outcome {
        for guide in &self.0 {
            files::write(to, &guide.path(), self.page(guide, catalog, site)?.as_bytes())?;
            for picture in guide.pictures() {
                files::write(
                    to,
                    &format!("manual/{picture}"),
                    &files::read(&docs_folder().join(picture))?,
                )?;
            }
        }
        files::write(to, "manual/gallery.html", self.gallery(to, catalog)?.as_bytes())
    }

    fn page(&self, guide: &Guide, catalog: &Catalog, site: &Site) -> Outcome<String> {
        let texts = &catalog.0[0].texts;
        let article = &guide.article;
        let context = Context {
            article,
            lesson: None,
            texts,
            home: HOME,
            is_manual: true,
            pages: &|link| self.resolve(link, catalog),
            warn: &|warning| eprintln!("{warning}"),
        };

        let body = html! {
            (self.header(&guide.file, article, catalog)?)
            main.manual { (render::body(context, &html! {})?) }
            footer { p { (texts.get("source-file")) " " code { "docs/" (guide.file) } } }
        };
        let extra = html! {
            @if let Some(address) = site.absolute(&guide.path()) { link rel="canonical" href=(address); }
        };
        Ok(framed(&article.title, &article.opening.plain(), texts, extra, &body))
    }

    /// The player's gallery, within the website. The player keeps its own, which needs no other page.
    fn gallery(&self, playground: &Path, catalog: &Catalog) -> Outcome<String> {
        let page = files::read_text(&playground.join("gallery.html"))?;
        let (head, rest) = page.split_once("<main>").ok_or("expected <main> in gallery.html")?;
        let (main, _) = rest.split_once("</main>").ok_or("expected </main> in gallery.html")?;

        let body = html! {
            (self.header(GALLERY, &Article::default(), catalog)?)
            main.manual.gallery { (Html::from_already_escaped(main.replace("href=\"./", "href=\"../"))) }
        };
        let extra = html! {
            // The names of its files have the version of the build.
            @for file in head.split('"') {
                @if file.ends_with(".css") { link rel="stylesheet" href={ (HOME) (file) }; }
                @if file.ends_with(".js") { script defer src={ (HOME) (file) } {} }
            }
        };
        let description = "Live examples of every option for embedding a Raft run.";
        Ok(framed("Embed gallery", description, &catalog.0[0].texts, extra, &body))
    }

    fn header(&self, current: &str, article: &Article, catalog: &Catalog) -> Outcome<Html> {
        let side = html! {
            @for block in &self.0[0].article.blocks {
                @if let Kind::Heading(heading) = &block.kind {
                    b { (heading.text.plain()) }
                } @else if let Kind::Prose(text) = &block.kind {
                    @for (label, file) in links(text) {
                        (side_link(&label, &self.resolve(&file, catalog)?, (file == current).then_some(article)))
                    }
                }
            }
        };
        let texts = &catalog.0[0].texts;
        Ok(Header { texts, home: HOME, section: Section::Manual, translations: Vec::new(), side }
            .markup())
    }

    /// The address of a link in `docs`. A file of the repository that the website lacks is an error.
    fn resolve(&self, link: &str, catalog: &Catalog) -> Outcome<String> {
        if link == GALLERY {
            return Ok("gallery.html".to_owned());
        }
        if link == TYPES {
            return Ok(format!("{HOME}embed.d.ts"));
        }
        if link.starts_with(ARTICLES) || link.starts_with(glossary::FILE) {
            let article = link.trim_start_matches(ARTICLES);
            return Ok(format!("{HOME}course/en/{}", catalog.resolve(article, &catalog.0[0])?));
        }

        let (file, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
        match self.0.iter().find(|guide| guide.file == file) {
            Some(guide)
                if fragment.is_empty()
                    || guide.article.anchors().contains(&decoded(&fragment[1..])) =>
            {
                Ok(guide.page_name() + fragment)
            }
            Some(_) | None => {
                Err(format!("expected a file or its section, such as lab.md#install, found {link}"))
            }
        }
    }
}

fn framed(title: &str, description: &str, texts: &Texts, extra: Html, body: &Html) -> String {
    let head =
        Head { title, description, language: texts.language, home: HOME, prefetched: &[], extra };
    document::page(&head, body)
}

/// The text and the destination of each link.
fn links(text: &Text) -> Vec<(String, String)> {
    let mut links = Vec::new();
    for (position, (event, _)) in text.0.iter().enumerate() {
        if let Event::Start(Tag::Link { dest_url, .. }) = event {
            let inside = text.0[position..]
                .iter()
                .take_while(|(event, _)| *event != Event::End(TagEnd::Link));
            links.push((Text(inside.cloned().collect()).plain(), dest_url.to_string()));
        }
    }
    links
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_for_users_is_a_page_and_a_dead_link_is_an_error() {
        let manual = Manual::read().unwrap();
        let catalog = Catalog::read().unwrap();
        for guide in &manual.0 {
            manual.page(guide, &catalog, &Site::new(String::new(), None).unwrap()).unwrap();
        }

        let files = std::fs::read_dir(docs_folder())
            .unwrap()
            .map(|it| it.unwrap().file_name().into_string().unwrap());
        let mut omitted: Vec<_> = files
            .filter(|file| file.ends_with(".md") && manual.0.iter().all(|it| it.file != *file))
            .collect();
        omitted.sort();
        assert_eq!(omitted, ["glossary.md", "layout.md", "map.md", "recipes.md"]);

        assert_eq!(manual.resolve("embed.md#mkdocs", &catalog).unwrap(), "embed.html#mkdocs");
        for link in ["embed.md#mkdoc", "embeds.md", "../crates/nothing", "../README.md"] {
            assert!(manual.resolve(link, &catalog).is_err(), "{link}");
        }
    }
}
