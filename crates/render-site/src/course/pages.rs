//! The pages of the course: an article or the index, with the navigation around it.

use super::catalog::{Catalog, Edition, Entry, OVERVIEW, file_name};
use super::header::{Header, side_link};
use super::index::index;
use super::site::{HOME, Site, repository};
use super::{guides, preview, site};
use crate::render::document::Head;
use crate::render::{Context, document};
use crate::{Outcome, render};
use maud::{Html, html};
use scenario::{Language, lessons};
use view_player::Section;

/// The writer of one edition's pages.
pub(super) struct Pages<'a> {
    pub(super) catalog: &'a Catalog,
    pub(super) edition: &'a Edition,
    pub(super) site: &'a Site,
}

impl Pages<'_> {
    pub(super) fn index(&self) -> String {
        let texts = &self.edition.texts;
        let description = texts.with("index-about", &[("all", &lessons::ALL.len())]);
        self.page(None, texts.get("index-title"), &description, &index(self.edition, &description))
    }

    /// The page of the folder `course`, which leads to the index of each language.
    pub(super) fn languages_page(&self) -> String {
        let texts = &self.edition.texts;
        let title = texts.get("index-title");
        let header = Header {
            texts,
            home: "../",
            section: Section::Learn,
            translations: Vec::new(),
            side: html! {},
        };
        let body = html! {
            (header.markup())
            main {
                h1 { (title) }
                ul {
                    @for edition in &self.catalog.0 {
                        @let language = edition.texts.language;
                        li lang=(language.code()) {
                            a href={ (language.code()) "/" } { (language.name()) ": " (edition.texts.get("index-title")) }
                        }
                    }
                }
            }
        };
        let description = &texts.with("index-about", &[("all", &lessons::ALL.len())]);
        let language = texts.language;
        let extra = html! {};
        document::page(
            &Head { title, description, language, home: "../", prefetched: &[], extra },
            &body,
        )
    }

    /// The article at this place among the entries.
    pub(super) fn article(&self, position: usize) -> Outcome<String> {
        let Edition { texts, entries } = self.edition;
        let entry = &entries[position];
        let article = &entry.article;
        let pages: render::Pages<'_> = &|link| self.catalog.resolve(link, self.edition);
        let lesson = entry.lesson.as_ref().map(|(_, lesson)| lesson);

        let kicker = html! {
            p.kicker {
                @if let Some((number, _)) = entry.lesson {
                    (texts.with("position", &[("number", &number), ("all", &lessons::ALL.len())]))
                    " · " (entry.chapter) " · "
                    a href=(pages(&format!("{OVERVIEW}.md"))?) { (texts.get("new-to-raft")) }
                } @else {
                    (entry.chapter)
                }
            }
        };
        let main = html! {
            (render::body(Context { article, lesson, texts, home: HOME, is_manual: false, pages, warn: &|it| eprintln!("{it}") }, &kicker)?)
            (guides::link(entry.name, texts))
            nav.neighbours aria-label=(texts.get("more-lessons")) {
                @if position > 0 { (neighbour(&entries[position - 1], "prev", texts.get("previous"))) }
                @if let Some(next) = entries.get(position + 1) { (neighbour(next, "next", texts.get("next"))) }
            }
        };
        Ok(self.page(Some(entry), &article.title, &article.opening.plain(), &main))
    }

    fn page(&self, entry: Option<&Entry>, title: &str, description: &str, main: &Html) -> String {
        let language = self.edition.texts.language;
        let prefetched = &self.site.player_files(language);
        let extra = self.metadata(entry);
        let body = html! {
            (self.header(entry))
            main { (main) }
            (self.footer(entry))
        };
        document::page(&Head { title, description, language, home: HOME, prefetched, extra }, &body)
    }

    /// The languages that have this article, or the index.
    fn languages(&self, name: Option<&str>) -> Vec<Language> {
        let editions = self.catalog.0.iter();
        let having = editions.filter(|it| name.is_none_or(|name| it.find(name).is_some()));
        having.map(|edition| edition.texts.language).collect()
    }

    fn metadata(&self, entry: Option<&Entry>) -> Html {
        let name = entry.map(|it| it.name);
        let lesson = entry.filter(|it| it.lesson.is_some()).map(|it| it.name);
        let address = |language: Language| {
            let path = site::page_address(language, name);
            self.site.absolute(&path).unwrap_or_default()
        };
        let own = address(self.edition.texts.language);
        html! {
            meta property="og:type" content=(if name.is_some() { "article" } else { "website" });
            meta property="og:site_name" content="Raft Playground";
            meta property="og:locale" content=(self.edition.texts.get("locale"));
            // Search engines and chats accept only absolute addresses.
            @if let Some(image) = self.site.absolute(&site::preview_path(lesson)) {
                @for other in self.languages(name) { link rel="alternate" hreflang=(other.code()) href=(address(other)); }
                link rel="alternate" hreflang="x-default" href=(address(Language::ENGLISH));
                link rel="canonical" href=(own);
                meta property="og:url" content=(own);
                meta property="og:image" content=(image);
                meta property="og:image:alt" content=(self.edition.texts.get("preview-alt"));
                meta property="og:image:width" content=(preview::WIDTH);
                meta property="og:image:height" content=(preview::HEIGHT);
                meta name="twitter:card" content="summary_large_image";
            }
        }
    }

    fn header(&self, entry: Option<&Entry>) -> Html {
        let Edition { texts, entries } = self.edition;
        let name = entry.map(|it| it.name);
        let link = |other: &Entry| {
            let label = match &other.lesson {
                Some((number, _)) => format!("{number}. {}", other.article.title),
                None => texts.get(&format!("short.{}", other.name)).to_owned(),
            };
            side_link(
                &label,
                &format!("{}.html", other.name),
                (name == Some(other.name)).then_some(&other.article),
            )
        };

        // Of the lessons, only the current chapter is listed.
        let listed = entries.iter().filter(|other| {
            other.name != OVERVIEW
                && (other.lesson.is_none() || entry.is_some_and(|it| it.chapter == other.chapter))
        });
        let side = html! {
            b { (Section::Learn.label(texts.language)) }
            @if let Some(overview) = self.edition.find(OVERVIEW) { (link(overview)) }
            a href="./" aria-current=[entry.is_none().then_some("page")] {
                (texts.with("all-lessons", &[("all", &lessons::ALL.len())]))
            }
            @for other in listed { (link(other)) }
        };

        let translations =
            self.languages(name).into_iter().map(|it| (it, site::page_address(it, name))).collect();
        Header { texts, home: HOME, section: Section::Learn, translations, side }.markup()
    }

    /// The origin of the text, and the way to correct it.
    fn footer(&self, entry: Option<&Entry>) -> Html {
        let texts = &self.edition.texts;
        let written = entry.filter(|it| it.article.file.is_some());
        html! {
            footer {
                @if texts.language != Language::ENGLISH { p { (texts.get("translated")) } }
                @if let Some(entry) = written {
                    p { (texts.get("source-file")) " " code { "crates/scenario/lessons/" (file_name(entry.name, texts.language)) } }
                }
                @if let Some(repository) = repository() {
                    p { a href={ (repository) "/issues" } { (texts.get("report-error")) } }
                }
            }
        }
    }
}

fn neighbour(entry: &Entry, relation: &str, label: &str) -> Html {
    html! {
        a rel=(relation) href={ (entry.name) ".html" } { small { (label) } " " b { (entry.article.title) } }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::article::Kind;

    /// The questions that only the lesson view asks, because their article's opening or task has the answer.
    const GIVEN_AWAY: &[(&str, usize)] = &[
        ("back-from-isolation", 4),
        ("clean-election", 4),
        ("conflicting-logs", 4),
        ("cut-off-leader", 3),
        ("figure-7", 3),
        ("figure-8-in-paxos", 3),
        ("first-on-disk", 2),
        ("forced-recovery", 2),
        ("lossy-link", 3),
        ("majorities", 4),
        ("newer-leader", 3),
        ("newer-leader", 5),
        ("old-entry", 3),
        ("real-systems", 3),
        ("short-log-leads", 3),
        ("snapshots", 2),
        ("snapshots", 4),
        ("three-roles", 4),
        ("two-data-centres", 3),
        ("up-to-date-log", 2),
        ("vote-during-lease", 3),
        ("way-of-a-command", 1),
        ("where-raft-stops", 2),
        ("why-consensus", 2),
    ];

    #[test]
    fn an_article_asks_each_question_of_its_lesson_before_the_figure_that_answers_it() {
        for entry in &Catalog::read().unwrap().0[0].entries {
            let Some((_, lesson)) = &entry.lesson else { continue };
            for (step, note) in (1..).zip(&lesson.scenario.notes) {
                let kinds = entry.article.blocks.iter().map(|block| &block.kind);
                let is_asked = kinds
                    .take_while(|it| !matches!(it, Kind::Step { lesson: None, number, .. } if *number > step))
                    .any(|it| matches!(it, Kind::Question(number) if *number == step));
                let has_question = lesson.scenario.lesson.question_at(note.moment).is_some();
                let place = (entry.name, step);
                assert_eq!(is_asked, has_question && !GIVEN_AWAY.contains(&place), "{place:?}");
            }
        }
    }

    fn korean(catalog: &Catalog, name: &str, url: Option<&str>) -> String {
        let edition = &catalog.0[1];
        let position = edition.entries.iter().position(|it| it.name == name).unwrap();
        let site = &Site::new(String::new(), url).unwrap();
        Pages { catalog, edition, site }.article(position).unwrap()
    }

    #[test]
    fn a_page_has_absolute_addresses_only_with_the_url_of_its_site() {
        let catalog = Catalog::read().unwrap();
        let relative = korean(&catalog, "snapshots", None);
        assert!(
            relative.contains("\"og:locale\" content=\"ko_KR\"") && !relative.contains("alternate")
        );
        assert!(!relative.contains("canonical") && !relative.contains("og:image"));

        let absolute = korean(&catalog, "snapshots", Some("https://a.example/raft"));
        for expected in [
            "rel=\"canonical\" href=\"https://a.example/raft/course/ko/snapshots.html\"",
            "hreflang=\"x-default\" href=\"https://a.example/raft/course/en/snapshots.html\"",
            "content=\"https://a.example/raft/course/previews/snapshots.png\"",
        ] {
            assert!(absolute.contains(expected), "{expected}");
        }
    }

    #[test]
    fn a_language_without_articles_has_the_notes_and_links_to_the_english_overview() {
        let mut catalog = Catalog::read().unwrap();
        catalog.0[1] = Edition::read("no-articles".as_ref(), Language::KOREAN).unwrap();

        let page = korean(&catalog, "snapshots", None);
        assert!(page.contains("<h1>스냅샷</h1>") && page.contains("id=\"step-6\""));
        assert!(page.contains("href=\"../en/how-raft-works.html\""));
        assert!(!catalog.addresses().contains(&"course/ko/how-raft-works.html".to_owned()));
    }

    /// The milliseconds for which the element with these attributes plays.
    fn playing_time(tag: &str) -> u32 {
        let attribute =
            |name: &str| Some(tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0);
        let options = ["start", "from", "end", "speed"]
            .map(|name| attribute(name).map(|it| format!("&{name}={it}")));
        let query: String = options.into_iter().flatten().collect();
        let embed = view_figure::embed::EmbedOptions::of(&format!("embed{query}")).unwrap();
        let mut figure =
            view_figure::Figure::open("", attribute("src").unwrap(), embed, Language::ENGLISH);
        crate::lesson::finish_figure_seek(&mut figure);

        figure.dispatch(view_player::PlayerMsg::PlayOrPause);
        let mut ms = 0;
        while figure.player().is_moving() && ms < 20_000 {
            figure.dispatch(view_player::PlayerMsg::Tick(20.0));
            ms += 20;
        }
        assert_eq!(Some(&*figure.player().timeline().now().to_string()), attribute("end"), "{tag}");
        ms
    }

    #[test]
    #[ignore = "slow"]
    fn every_recording_plays_to_its_end_in_two_to_twelve_seconds() {
        let catalog = &Catalog::read().unwrap();
        let pages = Pages {
            catalog,
            edition: &catalog.0[0],
            site: &Site::new(String::new(), None).unwrap(),
        };
        let mut times = Vec::new();
        for (position, entry) in pages.edition.entries.iter().enumerate() {
            let page = pages.article(position).unwrap();
            let recordings =
                page.split("<raft-playground").skip(1).filter(|it| !it.contains("raft-task"));
            times.extend(
                recordings.map(|it| (entry.name, playing_time(it.split_once('>').unwrap().0))),
            );
        }

        assert!(times.len() > 100, "{}", times.len());
        times.retain(|(_, ms)| !(2_000..=12_000).contains(ms));
        assert_eq!(times, []);
    }

    #[test]
    fn a_link_needs_its_article_and_its_section() {
        let catalog = Catalog::read().unwrap();
        let resolve = |link| catalog.resolve(link, &catalog.0[0]);
        assert_eq!(resolve("old-entry.md#step-6").as_deref(), Ok("old-entry.html#step-6"));
        for link in ["old-entry.md#step-7", "old-entries.md", "old-entry", ""] {
            assert!(resolve(link).is_err(), "{link}");
        }
    }

    #[test]
    fn the_reference_links_to_the_counterexample_of_every_rule() {
        let folder = crate::course::catalog::folder();
        let reference = std::fs::read_to_string(folder.join("raft-on-one-page.md")).unwrap();
        let files = std::fs::read_dir(folder.join("../corpus/rules")).unwrap();
        let mut names: Vec<String> =
            files.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
        names.retain(|name| name.ends_with(".raft"));
        assert!(names.len() >= 35);

        names.retain(|name| !reference.contains(&format!("(../corpus/rules/{name})")));
        assert!(names.is_empty(), "{names:?}");
    }
}
