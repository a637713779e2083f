//! The article that an output folder has already. Only the same lesson may replace it, and the files that it links to.

use crate::Outcome;
use crate::article::decoded;
use maud::{Html, html};
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;

const FILE_NAME: &str = "name=\"raft-lesson\" content=\"";
const SOURCE: &str = "name=\"raft-source\" content=\"";

/// The HTML of an earlier article about the same lesson; empty if there is none.
pub(super) struct EarlierArticle(String);

impl EarlierArticle {
    /// Reads the page at this path, which `new` is to replace.
    ///
    /// # Errors
    /// The page is not ours, or is about another lesson.
    pub(super) fn at(path: &Path, new: &str) -> Outcome<Self> {
        if !path.exists() {
            return Ok(Self(String::new()));
        }

        let old = String::from_utf8_lossy(&crate::files::read(path)?).into_owned();
        let path = path.display();
        if !old.contains(FILE_NAME) {
            return Err(format!("{path} is another page; choose a new folder with -o"));
        }
        if !is_same_lesson(&old, new) {
            let title = unescaped(title(&old).unwrap_or_default());
            let fix = "give each lesson its own folder with -o, or delete that file";
            return Err(format!("{path} is the article “{title}” of another lesson; {fix}"));
        }
        Ok(Self(old))
    }

    /// True if it links to the local file with this path, which was therefore copied with it.
    pub(super) fn links_to(&self, path: &str) -> bool {
        let mut links =
            [" href=\"", " src=\""].into_iter().flat_map(|name| self.0.split(name).skip(1));
        links.any(|rest| {
            let link = unescaped(rest.split('"').next().unwrap_or_default());
            decoded(file_of(&link)) == path
        })
    }
}

/// The tags by which a later run recognizes the article of this lesson file.
pub(super) fn identity(lesson: &Path) -> Html {
    // `week1/lesson.raft` is the same in every checkout. It is hashed because the folder's name may be private.
    let path = fs::canonicalize(lesson).unwrap_or_default();
    let mut hash = Sha256::new();
    for part in path.iter().rev().take(2) {
        hash.update(part.as_encoded_bytes());
    }

    html! {
        meta name="raft-lesson" content=(lesson.file_stem().unwrap_or_default().to_string_lossy());
        meta name="raft-source" content=(hex::encode(&hash.finalize()[..8]));
    }
}

/// The path in a link to a local file, still encoded.
pub(super) fn file_of(link: &str) -> &str {
    link.split(['#', '?']).next().unwrap_or_default().trim_start_matches("./")
}

/// True if both articles come from one file, or from files with the same name and title.
fn is_same_lesson(old: &str, new: &str) -> bool {
    let old_source = between(old, SOURCE, '"');
    if old_source == between(new, SOURCE, '"') {
        return true;
    }

    // Without a title of its own, an article has its file's name, which tells two lessons apart no better.
    let name = between(new, FILE_NAME, '"');
    let is_other_untitled = old_source.is_some() && title(new) == name;
    between(old, FILE_NAME, '"') == name && title(old) == title(new) && !is_other_untitled
}

fn title(page: &str) -> Option<&str> {
    between(page, "<h1>", '<')
}

fn between<'a>(page: &'a str, start: &str, end: char) -> Option<&'a str> {
    page.split_once(start)?.1.split(end).next()
}

fn unescaped(html: &str) -> String {
    html_escape::decode_html_entities(html).into_owned()
}
