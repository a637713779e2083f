//! The text that `web/course/search.js` searches: one JSON file of sections for each language.

use super::catalog::Edition;
use super::manual::Manual;
use super::mistakes;
use super::site::page_path;
use crate::article::{Article, Kind, Text};
use pulldown_cmark::{Event, TagEnd};
use raft::Rule;
use scenario::Language;
use serde_json::{Value, json};
use view_player::{MISTAKES, Section};

/// The sections of an edition, and those of the manual, which is English in all.
pub(super) fn index(edition: &Edition, manual: &Manual) -> String {
    let language = edition.texts.language;
    let mut all = Vec::new();
    for entry in &edition.entries {
        let address = page_path(language, Some(entry.name));
        let lesson = entry.lesson.as_ref().map(|(_, lesson)| lesson.scenario.title.read(language));
        let page = json!({ "area": Section::Learn.label(language), "alias": lesson });
        let mut parts = sections(&entry.article, &address, &page);
        if entry.name == MISTAKES {
            separate_mistakes(&mut parts, language);
        }
        all.extend(parts);
    }

    for guide in manual.guides() {
        let page = json!({ "area": Section::Manual.label(language), "isForContributors": guide.is_for_contributors });
        all.extend(sections(&guide.article, &guide.path(), &page));
    }
    Value::from(all).to_string()
}

/// Makes each mistake a result of its own, because one word can name several.
fn separate_mistakes(sections: &mut Vec<Value>, language: Language) {
    // The heading of a subject has no text to find.
    sections.retain(|section| section["text"] != "");

    for section in sections {
        let anchor = section["id"].as_str().and_then(|id| id.rsplit('#').next());
        if let Some(rule) = anchor.and_then(Rule::from_id) {
            section["standsAlone"] = true.into();
            section["keywords"] = mistakes::keywords(rule, language).into();
            section["descriptions"] = mistakes::descriptions(rule).into();
        }
    }
}

/// The opening of an article and the text below each heading, each with the fields of its page.
fn sections(article: &Article, address: &str, page: &Value) -> Vec<Value> {
    let mut parts = vec![(address.to_owned(), article.title.clone(), words(&article.opening))];
    for block in &article.blocks {
        match &block.kind {
            Kind::Heading(heading) => {
                parts.push((
                    format!("{address}#{}", heading.id),
                    heading.text.plain(),
                    String::new(),
                ));
            }
            Kind::Prose(text)
            | Kind::Step { caption: text, .. }
            | Kind::Run { caption: text, .. }
            | Kind::Plot { caption: text, .. } => {
                if let Some((_, _, all)) = parts.last_mut() {
                    *all += &words(text);
                }
            }
            Kind::Anchor(_)
            | Kind::Contrast(_)
            | Kind::Counterexample(_)
            | Kind::Listing(_)
            | Kind::Question(_)
            | Kind::Fold(_)
            | Kind::End => {}
        }
    }

    let mut sections = Vec::new();
    for (id, heading, text) in parts {
        let mut section = page.clone();
        section["id"] = id.into();
        section["title"] = article.title.clone().into();
        section["heading"] = heading.into();
        section["text"] = text.split_whitespace().collect::<Vec<_>>().join(" ").into();
        sections.push(section);
    }
    sections
}

/// The words of a text, with a space after each cell, item and paragraph.
fn words(text: &Text) -> String {
    let mut spaced = text.clone();
    for (event, _) in &mut spaced.0 {
        if matches!(event, Event::End(TagEnd::TableCell | TagEnd::Item | TagEnd::Paragraph)) {
            *event = Event::SoftBreak;
        }
    }
    spaced.plain() + " "
}
