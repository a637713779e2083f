//! Each relative link in the manual leads to a file, and to a heading if it names one.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::fs;
use std::path::{Path, PathBuf};

/// The anchors that GitHub gives the headings of a text.
fn anchors(text: &str) -> Vec<String> {
    let mut slugs: Vec<String> = Vec::new();
    let mut is_in_heading = false;
    for event in Parser::new(text) {
        if let Event::Start(Tag::Heading { .. }) = event {
            slugs.push(String::new());
            is_in_heading = true;
        } else if let Event::End(TagEnd::Heading(_)) = event {
            is_in_heading = false;
        } else if let Event::Text(words) | Event::Code(words) = event
            && is_in_heading
        {
            let words = words.to_lowercase().replace(' ', "-");
            let kept = words.chars().filter(|it| it.is_alphanumeric() || "-_".contains(*it));
            slugs.last_mut().unwrap().extend(kept);
        }
    }

    // A repeated heading gets a number.
    let mut anchors = Vec::new();
    for (position, slug) in slugs.iter().enumerate() {
        let earlier = slugs[..position].iter().filter(|it| *it == slug).count();
        anchors.push(if earlier == 0 { slug.clone() } else { format!("{slug}-{earlier}") });
    }
    anchors
}

/// The targets of the links and images in a text, without those on other sites.
fn targets(text: &str) -> Vec<String> {
    let mut targets = Vec::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event {
            targets.push(dest_url.to_string());
        } else if let Event::Html(html) | Event::InlineHtml(html) = event
            && let Some((_, rest)) = html.split_once("<img src=\"")
        {
            targets.push(rest.split('"').next().unwrap().to_owned());
        }
    }
    targets.retain(|target| !target.contains("://"));
    targets
}

/// The dead links of a text that stands in this folder.
fn dead_links(text: &str, folder: &Path) -> Vec<String> {
    let is_dead = |target: &String| {
        let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
        if anchor.is_empty() {
            return !folder.join(file).exists();
        }
        let other = fs::read_to_string(folder.join(file)).unwrap_or_default();
        !anchors(if file.is_empty() { text } else { &other }).iter().any(|it| it == anchor)
    };
    targets(text).into_iter().filter(is_dead).collect()
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn the_manual_has_no_dead_link() {
    let mut dead = Vec::new();
    let mut count = 0;
    for folder in ["", "docs", "crates/raft", "crates/npm-engine/package", "web/player"] {
        let folder = root().join(folder);
        for entry in fs::read_dir(&folder).unwrap() {
            let file = entry.unwrap().path();
            if file.extension().is_some_and(|it| it == "md") {
                let text = fs::read_to_string(&file).unwrap();
                count += targets(&text).len();
                dead.extend(dead_links(&text, &folder).into_iter().map(|it| (file.clone(), it)));
            }
        }
    }
    assert_eq!(dead, []);
    assert!(count > 200, "only {count} links were found");
}

#[test]
fn a_missing_file_or_heading_is_found_and_an_unusual_heading_is_accepted() {
    let text = "# What `render` does?\n# TLA+\n# TLA+\n```\n# code\n[a](code.md)\n```\n\
        [a](#what-render-does) [b](#tla-1) [c](docs/lab.md#install) [d](docs) [e](https://a.example/#x)\n\n\
        | a |\n| - |\n| [f](#code) |\n\n![g](absent.png) [h](docs/embed.md#pictures) <img src=\"b.png\">";
    assert_eq!(
        dead_links(text, &root()),
        ["#code", "absent.png", "docs/embed.md#pictures", "b.png"]
    );
}
