//! The articles of the course, in all languages.

use super::site::page_address;
use super::{glossary, mistakes};
use crate::Outcome;
use crate::article::Article;
use crate::lesson::Lesson;
use crate::texts::Texts;
use scenario::lessons::heading_of;
use scenario::{Language, lessons};
use std::path::{Path, PathBuf};
use view_player::MISTAKES;

/// The articles without a lesson: one before the lessons, and one after them, which the mistakes follow.
pub(super) const OVERVIEW: &str = "how-raft-works";
const REFERENCE: &str = "raft-on-one-page";

/// The editions of all languages, English first.
pub(super) struct Catalog(pub(super) Vec<Edition>);

/// The course in one language.
pub(super) struct Edition {
    pub(super) texts: Texts,
    pub(super) entries: Vec<Entry>,
}

/// One page.
pub(super) struct Entry {
    pub(super) name: &'static str,
    pub(super) chapter: String,
    /// Its lesson, with its number in the course.
    pub(super) lesson: Option<(usize, Lesson)>,
    pub(super) article: Article,
}

/// The folder with the lessons and their articles.
pub(super) fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("scenario").join("lessons")
}

/// `old-entry.md`, `old-entry.ko.md`.
pub(super) fn file_name(name: &str, language: Language) -> String {
    if language == Language::ENGLISH {
        format!("{name}.md")
    } else {
        format!("{name}.{}.md", language.code())
    }
}

impl Catalog {
    pub(super) fn read() -> Outcome<Self> {
        let editions = Language::ALL.iter().map(|language| Edition::read(&folder(), *language));
        Ok(Self(editions.collect::<Outcome<_>>()?))
    }

    /// The paths of all pages.
    pub(super) fn addresses(&self) -> Vec<String> {
        let mut addresses = Vec::new();
        for Edition { texts, entries } in &self.0 {
            addresses.push(page_address(texts.language, None));
            addresses.extend(entries.iter().map(|it| page_address(texts.language, Some(it.name))));
        }
        addresses
    }

    /// The address of `NAME.md#ID` from a page of this edition. A target without a translation is the English one.
    pub(super) fn resolve(&self, link: &str, from: &Edition) -> Outcome<String> {
        let (file, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
        let name = file.strip_suffix(".md").unwrap_or_default();
        for (edition, folder) in [(from, ""), (&self.0[0], "../en/")] {
            let Some(entry) = edition.find(name) else { continue };
            if fragment.is_empty() || entry.article.anchors().iter().any(|id| *id == fragment[1..])
            {
                return Ok(format!("{folder}{name}.html{fragment}"));
            }
        }
        Err(format!(
            "expected an article or its section, such as old-entry.md#step-3, found {link}"
        ))
    }
}

impl Edition {
    /// Reads the articles of a language. A lesson without one gets its notes, and an overview is left out.
    pub(super) fn read(folder: &Path, language: Language) -> Outcome<Self> {
        let texts = Texts::read(language)?;
        let mut entries = Vec::new();
        if let Some(article) = read_article(&folder.join(file_name(OVERVIEW, language)))? {
            let chapter = texts.get("start-here").to_owned();
            entries.push(Entry { name: OVERVIEW, chapter, lesson: None, article });
        }

        for (number, listed) in (1..).zip(lessons::ALL) {
            let name = listed.name;
            let lesson = Lesson::built_in(name)?;
            let article = read_article(&folder.join(file_name(name, language)))?
                .unwrap_or_else(|| Article::of_notes(&lesson.scenario, &texts));
            let chapter = heading_of(listed, language).to_owned();
            entries.push(Entry { name, chapter, lesson: Some((number, lesson)), article });
        }

        let chapter = texts.get("reference").to_owned();
        if let Some(article) = read_article(&folder.join(file_name(REFERENCE, language)))? {
            entries.push(Entry {
                name: REFERENCE,
                chapter: chapter.clone(),
                lesson: None,
                article,
            });
        }
        if let Some(mut article) = read_article(&folder.join(file_name(MISTAKES, language)))? {
            let lesson_title = |name: &str| {
                entries.iter().find(|it| it.name == name).map(|it| it.article.title.clone())
            };
            mistakes::add_to(&mut article, &lesson_title, &texts)?;
            entries.push(Entry { name: MISTAKES, chapter: chapter.clone(), lesson: None, article });
        }
        entries.push(Entry {
            name: "glossary",
            chapter,
            lesson: None,
            article: glossary::article(&texts)?,
        });
        Ok(Self { texts, entries })
    }

    pub(super) fn find(&self, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.name == name)
    }
}

/// The article in a file, if that exists.
fn read_article(file: &Path) -> Outcome<Option<Article>> {
    if !file.exists() {
        return Ok(None);
    }
    let article = Article::read(file)?;
    if article.title.is_empty() || article.opening.0.is_empty() {
        return Err(article.error(1, "expected `# A title`, and a paragraph that answers it"));
    }
    Ok(Some(article))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lesson_view_has_the_title_of_each_article() {
        for Edition { texts, entries } in Catalog::read().unwrap().0 {
            for entry in entries.iter().filter(|entry| entry.lesson.is_some()) {
                let title = texts.language.find(scenario::rows!("article"), entry.name, "");
                assert_eq!(title, Some(&*entry.article.title), "update lab.txt");
            }
        }
    }
}
