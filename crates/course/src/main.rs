//! `course FOLDER [URL]` adds the course's static pages to a built playground. `cargo xtask build` runs it.
//!
//! # Layout
//!
//! `lesson.rs` plays a lesson, and keeps what the lesson view shows at each step. `article.rs` and `index.rs` turn that
//! into pages, inside the frame of `document.rs`. `site.rs` knows the addresses and the playground around them.
//! The style and the script are in `web/course`, and the texts in each language's `course.txt`.
//!
//! # Invariants
//!
//! - A step's picture is that of the address behind its "Play from here" (`web/tests/course.test.mjs`).
//! - The same sources give the same bytes, on every machine (`cargo xtask test reproducible`).

#![allow(
    clippy::float_arithmetic,
    reason = "places in a picture are floats; nothing of a run depends on them"
)]

mod article;
mod document;
mod figure;
mod index;
mod lesson;
mod preview;
mod prose;
mod site;
mod texts;

use lesson::{Entry, Lesson};
use scenario::Language;
use site::Site;
use std::path::Path;
use std::process::ExitCode;
use std::{fs, thread};
use texts::Texts;

/// The result of an operation that can fail. The error is a sentence for the user.
type Outcome<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let outcome = match &arguments[..] {
        [folder] => build(Path::new(folder), None),
        [folder, url] => build(Path::new(folder), Some(url)),
        _ => Err("expected a built playground's folder, and optionally its URL".to_owned()),
    };
    if let Err(why) = outcome {
        eprintln!("error: {why}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn build(folder: &Path, url: Option<&str>) -> Outcome {
    // `index.htm` stays as it was built, for packages of the player alone.
    let built = folder.join("index.htm");
    let page = fs::read_to_string(&built).map_err(|why| format!("{}: {why}", built.display()))?;
    let site = Site::new(page, url)?;

    thread::scope(|scope| {
        let start = |language: &Language| {
            let (site, language) = (&site, *language);
            scope.spawn(move || write_language(folder, site, language))
        };
        let threads: Vec<_> = Language::ALL.iter().map(start).collect();
        threads.into_iter().try_for_each(|it| it.join().map_err(|_| "a thread panicked")?)
    })?;
    if let Some(sitemap) = site.sitemap() {
        write(folder, "sitemap.xml", sitemap.as_bytes())?;
        write(folder, &site::preview_path(None), &preview::of_playground()?)?;
    }
    write(folder, "index.html", site.playground()?.as_bytes())
}

fn write_language(folder: &Path, site: &Site, language: Language) -> Outcome {
    let texts = Texts::read(language)?;
    let entries = Entry::all(language);
    write(
        folder,
        &site::page_path(language, None),
        index::page(&entries, site, &texts).as_bytes(),
    )?;
    for (place, entry) in entries.iter().enumerate() {
        let lesson = Lesson::play(entry.name, language)?;
        let page = article::page(&lesson, &entries, place, site, &texts);
        write(folder, &site::page_path(language, Some(entry.name)), page.as_bytes())?;
        if site.has_url() && language == Language::ENGLISH {
            let image = preview::of_lesson(&lesson, &format!("{} / {}", place + 1, entries.len()))?;
            write(folder, &site::preview_path(Some(entry.name)), &image)?;
        }
    }
    Ok(())
}

fn write(folder: &Path, path: &str, contents: &[u8]) -> Outcome {
    let file = folder.join(path);
    let failed = |why: std::io::Error| format!("{}: {why}", file.display());
    fs::create_dir_all(file.parent().unwrap_or(folder)).map_err(failed)?;
    fs::write(&file, contents).map_err(failed)
}
