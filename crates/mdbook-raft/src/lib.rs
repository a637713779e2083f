//! Turns a book's fences into runs of Raft: an element that plays, with a picture of its moment
//! inside for paper, other readers, and browsers without scripts.
//!
//! # Invariants
//!
//! - A fence that cannot be read is an error with the book's file and line; no book is made that
//!   shows another run than it says.
//! - A figure's link opens the same run in the page
//!   (`its_link_shows_the_same_run_at_the_same_moment`).

mod chapter;
mod fence;
mod markup;

use chapter::Chapter;
use serde_json::Value;
use std::path::PathBuf;

/// The settings of a book for all its fences.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Book {
    /// The address of the playground, if the fences should play.
    pub(crate) playground: Option<String>,
    /// True if the renderer writes pages for a browser.
    pub(crate) is_html: bool,
    pub(crate) language: String,
    /// The folder of the sources, for errors.
    pub(crate) source: String,
    /// The folder of `book.toml`.
    pub(crate) root: PathBuf,
}

/// From mdBook's `[context, book]` the book with its fences replaced, both as JSON.
///
/// # Errors
/// Every mistake of every fence, with file, line and column.
pub fn preprocess(input: &str) -> Result<String, Vec<String>> {
    let wrong =
        |why: &str| vec![format!("mdbook-raft: expected [context, book] as JSON, found {why}")];
    let value: Value = serde_json::from_str(input).map_err(|error| wrong(&error.to_string()))?;
    let Value::Array(mut both) = value else { return Err(wrong("something else")) };
    let (Some(mut book), Some(context), None) = (both.pop(), both.pop(), both.pop()) else {
        return Err(wrong("another number of values"));
    };
    let mut errors = Vec::new();
    replace(&mut book, &of(&context)?, &mut errors);
    if errors.is_empty() { Ok(book.to_string()) } else { Err(errors) }
}

fn of(context: &Value) -> Result<Book, Vec<String>> {
    let config = &context["config"];
    let configured = &config["preprocessor"]["raft"]["playground"];
    let host =
        configured.as_str().filter(|it| it.starts_with("http") || it.starts_with(['.', '/']));
    let playground = host.map(|host| format!("{}/", host.trim_end_matches('/')));
    if playground.is_none() && !configured.is_null() {
        let key = "book.toml: preprocessor.raft.playground";
        return Err(vec![format!("{key}: expected an address, found {configured}")]);
    }
    let language = config["book"]["language"].as_str().unwrap_or_default().to_owned();
    Ok(Book {
        playground,
        is_html: context["renderer"] == "html",
        language,
        source: config["book"]["src"].as_str().unwrap_or("src").to_owned(),
        root: PathBuf::from(context["root"].as_str().unwrap_or(".")),
    })
}

/// Every chapter, however deep: mdBook has called the list of them by two names so far.
fn replace(value: &mut Value, book: &Book, errors: &mut Vec<String>) {
    match value {
        Value::Array(all) => all.iter_mut().for_each(|one| replace(one, book, errors)),
        Value::Object(fields) => {
            if let Some(Value::Object(chapter)) = fields.get_mut("Chapter") {
                let path =
                    ["source_path", "path"].iter().find_map(|key| chapter.get(*key)?.as_str());
                let file =
                    path.map_or(book.source.clone(), |path| format!("{}/{path}", book.source));
                if let Some(Value::String(text)) = chapter.get_mut("content") {
                    let written = std::fs::read_to_string(book.root.join(&file)).ok();
                    let chapter = Chapter { file: &file, written: written.as_deref(), book };
                    match chapter.replaced(text) {
                        Ok(replaced) => *text = replaced,
                        Err(found) => errors.extend(found),
                    }
                }
            }
            for field in fields.values_mut() {
                replace(field, book, errors);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
