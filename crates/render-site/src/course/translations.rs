//! Tests that each translated article follows the English one.
//!
//! A translation's front matter has `source:` and the checksum of the English file that it translates.

use super::catalog::Catalog;
use crate::article::{Article, Kind, Text};
use crate::files::read_text;
use pulldown_cmark::{Event, Tag};
use sha2::{Digest, Sha256};

/// The parts of a text that no language changes: its links, and the number of its items and cells.
fn shape(text: &Text) -> String {
    let mut links = Vec::new();
    let mut parts = 0;
    for (event, _) in &text.0 {
        if let Event::Start(Tag::Link { dest_url, .. }) = event {
            links.push(dest_url.to_string());
        } else if let Event::Start(Tag::Item | Tag::TableCell | Tag::CodeBlock(_)) = event {
            parts += 1;
        }
    }
    // Word order differs between languages.
    links.sort();
    format!("{parts} items and the links {links:?}")
}

/// Each block without its words, with its line.
fn outline(article: &Article) -> Vec<(String, usize)> {
    let mut outline = vec![(shape(&article.opening), 1)];
    for block in &article.blocks {
        let described = match &block.kind {
            Kind::Heading(it) if it.has_written_id => format!("{} #{}", it.level, it.id),
            Kind::Heading(it) => it.level.to_string(),
            Kind::Prose(text) => format!("text with {}", shape(text)),
            Kind::Step { lesson, number, span: duration, caption } => {
                format!("step {lesson:?} {number} {duration:?} with {}", shape(caption))
            }
            Kind::Run { options, scenario, caption } => {
                format!("raft {options} {scenario} with {}", shape(caption))
            }
            Kind::Plot { file, caption } => format!("plot {file} with {}", shape(caption)),
            Kind::Fold(_) => "a fold".to_owned(),
            kind @ (Kind::Anchor(_)
            | Kind::Contrast(_)
            | Kind::Counterexample(_)
            | Kind::Listing(_)
            | Kind::Question(_)
            | Kind::End) => {
                format!("{kind:?}")
            }
        };
        outline.push((described, block.line));
    }
    outline.push(("the end".to_owned(), article.blocks.last().map_or(1, |it| it.line)));
    outline
}

/// The first difference between a translation and the English article.
fn drift(english: &Article, translation: &Article) -> Option<String> {
    for ((expected, _), (found, line)) in outline(english).into_iter().zip(outline(translation)) {
        if expected != found {
            return Some(translation.error(line, format!("expected {expected}, found {found}")));
        }
    }

    let checksum = hex::encode(Sha256::digest(read_text(english.path()).unwrap()));
    let source = format!("source: {}", &checksum[..12]);
    if read_text(translation.path()).unwrap().lines().any(|line| line == source) {
        return None;
    }
    Some(translation.error(
        2,
        format!("the English text has changed; translate the change, and write `{source}`"),
    ))
}

#[test]
fn every_translation_has_the_outline_of_todays_english_article() {
    let catalog = Catalog::read().unwrap();
    let mut drifts = Vec::new();
    for entry in catalog.0[1..].iter().flat_map(|edition| &edition.entries) {
        if entry.article.file.is_some() {
            drifts.extend(drift(&catalog.0[0].find(entry.name).unwrap().article, &entry.article));
        }
    }
    assert!(drifts.is_empty(), "{}", drifts.join("\n"));
}

#[test]
fn a_change_on_either_side_is_reported() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path().to_owned();
    let changed = |name: &str, old: &str, new: &str| {
        let text = read_text(&super::catalog::folder().join(name)).unwrap();
        assert!(text.contains(old), "{old}");
        crate::files::write(&folder, name, text.replacen(old, new, 1).as_bytes()).unwrap();
        Article::read(&folder.join(name)).unwrap()
    };

    let english = changed("old-entry.md", "\n", "\r\n");
    assert_eq!(drift(&english, &changed("old-entry.ko.md", "리더", "지도자")), None);
    for (old, new) in [
        ("{{step 2", "{{step 3"),
        ("(asked-twice.md", "(snapshots.md"),
        ("\n## ", "\n### "),
        ("\n## ", "\nMore.\n\n## "),
        ("tasks/figure-8", "runs/another"),
    ] {
        let found = drift(&english, &changed("old-entry.ko.md", old, new));
        assert!(found.is_some_and(|it| it.contains("expected")), "{new}");
    }

    let found =
        drift(&changed("old-entry.md", "cannot", "can"), &changed("old-entry.ko.md", "", ""));
    assert!(found.unwrap().contains("old-entry.ko.md:2: the English text has changed"));
}

#[test]
fn runs_are_files_and_no_emphasis_is_left_as_asterisks() {
    for edition in Catalog::read().unwrap().0 {
        for article in edition.entries.iter().map(|it| &it.article) {
            assert!(!article.opening.plain().contains('*'), "{:?}", article.file);
            for block in &article.blocks {
                if let Kind::Run { scenario, .. } = &block.kind {
                    assert!(scenario.is_empty(), "{}", article.error(block.line, "use src="));
                } else if let Kind::Prose(text) = &block.kind {
                    assert!(
                        !text.plain().contains('*'),
                        "{}",
                        article.error(block.line, "a bare *")
                    );
                }
            }
        }
    }
}
