//! A teacher's own lesson as a folder for any static host.

mod earlier;

use crate::article::{Article, decoded};
use crate::files::{checked_scenario, read_text};
use crate::lesson::Lesson;
use crate::render::document::Head;
use crate::render::{Context, document};
use crate::texts::Texts;
use crate::{Outcome, files, render};
use earlier::EarlierArticle;
use maud::html;
use output_files::{File, Replaces};
use scenario::{Language, Scenario};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Component, Path};

/// The folder of the player beside the page.
const HOME: &str = "raft/";

/// The sources and the destination of an article.
#[derive(Clone, Copy, Debug)]
pub struct Publication<'a> {
    /// The scenario file.
    pub lesson: &'a Path,
    /// The Markdown file. Without one, the article has the lesson's notes.
    pub text: Option<&'a Path>,
    /// The language of the page. The default is the first one that the lesson's notes have.
    pub language: Option<Language>,
    /// The folder of the built playground.
    pub player: &'a Path,
    /// The folder to write.
    pub output: &'a Path,
}

/// An article, ready to be written.
#[derive(Debug)]
struct Page {
    html: String,
    /// The contents of the local files that it links to, by their paths.
    attachments: BTreeMap<String, Vec<u8>>,
    warnings: Vec<String>,
}

/// Writes `index.html`, the files that it links to, and a copy of the player. Returns the warnings.
///
/// # Errors
/// The mistakes in the sources, each with its file and line, or the file that is in the way. Nothing is written then.
pub fn publish(publication: Publication<'_>) -> Outcome<Vec<String>> {
    let Publication { lesson, text, language, player, output } = publication;
    let Page { html, attachments, warnings } = page(lesson, text, language)?;
    let index = output.join("index.html");
    let earlier = EarlierArticle::at(&index, &html)?;

    let mut files = player_files(player, &output.join(HOME))?;
    for (path, contents) in attachments {
        let replaces =
            if earlier.links_to(&path) { Replaces::EarlierVersion } else { Replaces::Nothing };
        files.push(File::new(output.join(path), contents, replaces));
    }
    files.push(File::new(index, html, Replaces::EarlierVersion));

    // A file that is there already needs no permission. It may be the teacher's own, if the folder has the sources.
    files.retain(|file| !fs::read(&file.path).is_ok_and(|old| old == file.contents));
    let inputs: Vec<&Path> = text.into_iter().chain([lesson]).collect();
    output_files::write(&files, &inputs)?;
    Ok(warnings)
}

fn page(file: &Path, text: Option<&Path>, language: Option<Language>) -> Outcome<Page> {
    let lesson = Lesson::own(checked_scenario(&read_text(file)?, file, 0)?);
    if lesson.step_count() == 0 {
        let why = "expected a lesson with a note (add a line `note TEXT` after an action)";
        return Err(format!("{}:1: {why}", file.display()));
    }
    let language = language.unwrap_or_else(|| first_language(&lesson.scenario));
    let texts = &Texts::read(language)?;

    let mut article = match text {
        Some(text) => Article::read(text)?,
        None => Article::of_notes(&lesson.scenario, texts),
    };
    let file_name = file.file_stem().unwrap_or_default().to_string_lossy();
    let titles = [&article.title, lesson.scenario.title.read(language), &file_name];
    let title = titles.into_iter().find(|it| !it.is_empty()).unwrap_or_default().to_owned();
    article.title = title;

    let attachments = RefCell::new(BTreeMap::new());
    let warnings = RefCell::new(Vec::new());
    let context = Context {
        article: &article,
        lesson: Some(&lesson),
        texts,
        home: HOME,
        is_manual: false,
        pages: &|link| {
            attachments.borrow_mut().extend(attachment(link, &article)?);
            Ok(link.to_owned())
        },
        warn: &|warning| warnings.borrow_mut().push(warning),
    };

    let body = html! { main { (render::body(context, &html! {})?) } };
    let head = Head {
        title: &article.title,
        description: &article.opening.plain(),
        language,
        home: HOME,
        prefetched: &[],
        extra: earlier::identity(file),
    };
    let html = document::page(&head, &body);
    Ok(Page { html, attachments: attachments.take(), warnings: warnings.take() })
}

fn first_language(scenario: &Scenario) -> Language {
    // A note without a language code counts as English, whatever its script.
    let unmarked: String =
        scenario.notes.iter().filter_map(|it| it.text.get(Language::ENGLISH)).collect();
    for (code, script) in [("ko", '가'..='힣'), ("zh", '一'..='鿿')] {
        let in_script = unmarked.chars().filter(|letter| script.contains(letter)).count();
        if in_script * 4 > unmarked.chars().count() {
            return Language::from_code(code).unwrap_or_default();
        }
    }

    let has_note =
        |language: &Language| scenario.notes.iter().any(|it| it.text.get(*language).is_some());
    Language::ALL.iter().copied().find(has_note).unwrap_or_default()
}

/// The path and the contents of the local file that a link names. None for a link that leaves the article's folder,
/// where the teacher's site may have anything.
fn attachment(link: &str, article: &Article) -> Outcome<Option<(String, Vec<u8>)>> {
    if link.starts_with('/') || link.starts_with("../") {
        return Ok(None);
    }

    let file = earlier::file_of(link);
    let path = decoded(file);
    let lowercase = path.to_lowercase();
    let is_inside = Path::new(&path).components().all(|it| matches!(it, Component::Normal(_)));
    // A Markdown file would be published with its comments.
    if !is_inside || path.contains(':') || lowercase.ends_with(".md") {
        return Err(format!(
            "expected a URL, a local file other than Markdown, or a path that starts with / or ../, found {link:?}"
        ));
    }
    if lowercase == "index.html" || lowercase.starts_with(HOME) {
        return Err(format!("{path} would replace the article or its player; rename it"));
    }
    Ok(Some((path, files::read(&article.resolve_path(file))?)))
}

/// The files of the playground without the course. They replace those of an earlier copy.
fn player_files(from: &Path, to: &Path) -> Outcome<Vec<File>> {
    let index = to.join("index.html");
    let has_copy = fs::read_to_string(&index).is_ok_and(|page| page.contains(" data-run=\"\""));
    let replaces = if has_copy { Replaces::EarlierVersion } else { Replaces::Nothing };

    // The course links itself into `index.html`, and leaves this copy as it was.
    let mut copies = vec![File::new(index, files::read(&from.join("index.htm"))?, replaces)];
    let entries = fs::read_dir(from).map_err(|error| format!("{}: {error}", from.display()))?;
    for entry in entries.flatten() {
        let file = entry.path();
        let is_of_website = entry.file_name() == "index.html"
            || file.extension().is_some_and(|extension| extension == "br" || extension == "xml");
        if file.is_file() && !is_of_website {
            copies.push(File::new(to.join(entry.file_name()), files::read(&file)?, replaces));
        }
    }
    Ok(copies)
}

#[cfg(test)]
mod tests;
