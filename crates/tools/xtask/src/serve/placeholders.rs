//! The pages that stand in for the articles and the manual while those are being built.

use crate::{Outcome, project};
use std::path::Path;
use std::{fs, io};

const PAGE: &str = "<!doctype html><html lang=\"en\"><meta name=\"color-scheme\" content=\"light dark\">\
    <title>Raft Playground</title><link rel=\"icon\" href=\"data:,\"><h1>This page is still being built</h1>\
    <p>It will appear by itself. The terminal of <code>cargo xtask serve</code> shows the progress, and any error.</p>\
    <script>setTimeout(() => location.reload(), 2000)</script>";

/// Gives each static page a placeholder, and lets the playground in this folder link to them.
pub(super) fn write(folder: &Path) -> Outcome {
    let root = project::root();

    let contents = fs::read_to_string(root.join("docs/README.md"))?;
    let guides = contents.split(['(', ')']).filter_map(|link| link.strip_suffix(".md"));
    write_each(&folder.join("manual"), guides.chain(["index", "gallery"]))?;

    let files = fs::read_dir(root.join("crates/scenario/lessons"))?;
    let files: Vec<String> =
        files.flatten().map(|file| file.file_name().display().to_string()).collect();
    for language in fs::read_dir(root.join("crates/scenario/src/languages"))? {
        let code = language?.file_name();
        let articles = files
            .iter()
            .filter_map(|file| file.strip_suffix(".md"))
            .filter(|name| !name.contains('.'));
        write_each(&folder.join("course").join(code), articles.chain(["index", "glossary"]))?;
    }

    let index = folder.join("index.html");
    let page = fs::read_to_string(&index)?;
    Ok(fs::write(index, page.replacen("<html ", "<html data-course=\"course/\" ", 1))?)
}

fn write_each<'a>(folder: &Path, names: impl Iterator<Item = &'a str>) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for name in names {
        fs::write(folder.join(format!("{name}.html")), PAGE)?;
    }
    Ok(())
}
