//! Minification of scripts and styles, by esbuild.

use crate::{Outcome, offline, project, run, setup};
use fs_err as fs;

/// The scripts that are not modules.
const CLASSIC: [&str; 4] = ["embed.js", "embed-file.js", "embed-task.js", "gallery.js"];

/// Minifies the scripts of a build. Those of a development build stay as they are written.
pub(crate) fn write() -> Outcome {
    if std::env::var_os(offline::IN_DEVELOPMENT).is_some() {
        return Ok(());
    }
    let stage = offline::stage()?;
    for entry in fs::read_dir(&stage)? {
        let path = entry?.path();
        if path.extension().is_some_and(|it| it == "js") {
            let is_classic = CLASSIC.iter().any(|name| path.ends_with(name));
            // A classic script is read in the encoding of its page, which may be another site's. As a bundle it has a
            // scope of its own, in which esbuild shortens more.
            let format: &[&str] =
                if is_classic { &["--charset=ascii", "--bundle"] } else { &["--format=esm"] };
            let text = fs::read_to_string(&path)?;
            fs::write(&path, minified(&text, "js", format)?)?;
        }
    }
    Ok(())
}

/// Minifies a classic script.
pub(crate) fn script(text: &str) -> Outcome<String> {
    minified(text, "js", &[])
}

/// Returns a module together with the modules that it imports.
pub(crate) fn bundle(file: &std::path::Path) -> Outcome<String> {
    let mut esbuild = run::program(setup::editor::packages()?.join(".bin/esbuild"));
    run::answer(esbuild.arg(file).args(["--bundle", "--format=esm", "--minify"]))
}

/// Minifies a stylesheet.
pub(crate) fn styles(text: &str) -> Outcome<String> {
    minified(text, "css", &[])
}

/// Removes the comments and the indentation of a page, whose scripts and styles are minified already.
pub(crate) fn markup(page: &str) -> String {
    let mut parts = page.split("<!--");
    let first = parts.next().unwrap_or_default();
    let page = parts
        .fold(first.to_owned(), |page, part| page + part.split_once("-->").map_or("", |it| it.1));
    page.lines()
        .map(str::trim_start)
        .filter(|line| !line.is_empty())
        .flat_map(|line| [line, "\n"])
        .collect()
}

fn minified(text: &str, extension: &str, options: &[&str]) -> Outcome<String> {
    let esbuild = setup::editor::packages()?.join(".bin/esbuild");
    let file = project::root().join("target/minify").with_extension(extension);
    fs::create_dir_all(project::root().join("target"))?;
    fs::write(&file, text)?;
    let mut minify = run::program(esbuild);
    minify.arg(&file).args(["--minify", "--charset=utf8"]).args(options);
    Ok(run::answer(&mut minify)?.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_loses_its_comments_and_indentation() {
        assert_eq!(
            markup("<p>\n  <!-- a\n b -->\n  <b>x</b> y<!-- c --></p>"),
            "<p>\n<b>x</b> y</p>\n"
        );
    }
}
