//! The tests in browsers.

use super::Counts;
use crate::{Outcome, package, project, run, setup};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The time limit for the tests of one file, in milliseconds: a test that hangs must not hide the
/// others.
const LIMIT: &str = "--test-timeout=900000";

/// Runs the tests of the page in Chromium.
pub(super) fn page(counts: &mut Counts) -> Outcome {
    let mut node = node(&project::browser_tests(), setup::headless()?)?;
    run::read(&mut node, |line| counts.read_node(line))
}

/// Runs the tests of what is published besides the page, and of the page in other browsers.
pub(super) fn published(counts: &mut Counts) -> Outcome {
    if !package::folder().join("package.json").is_file() {
        let first = "run `cargo xtask package` first";
        return Err(format!("expected a package in target/package/engine, found none: {first}"));
    }
    run::succeed(&mut run::cargo(&["build", "--package", "mdbook-raft"]))?;
    let mut node = node(&project::browser_tests().join("release"), setup::chromium()?)?;
    // Without these the tests that need them are skipped, and counted so.
    if let Ok(folder) = setup::mdbook() {
        node.env("MDBOOK", folder.join("mdbook"));
    }
    for (name, place) in [
        ("FIREFOX", setup::firefox()),
        ("WEBKIT", setup::webkit()),
        ("SITE_TOOLS", setup::site_tools()),
    ] {
        if let Ok(place) = place {
            node.env(name, place);
        }
    }
    run::read(&mut node, |line| counts.read_node(line))
}

/// Builds and opens all example sites. The release tests leave out Sphinx, Docusaurus and Hugo.
pub(crate) fn sites() -> Outcome {
    package::build()?;
    setup::test_packages()?;
    let mut node = run::program("node");
    node.args(["--test", "--test-reporter=spec", "web/tests/release/sites.test.mjs"]);
    node.env("CHROME", setup::chromium()?).env("SITE_TOOLS", setup::site_tools()?);
    run::succeed(node.env("SITES", "mkdocs,sphinx,vitepress,docusaurus,hugo,revealjs"))
}

/// Node with the tests of this folder, for this Chromium.
fn node(folder: &Path, chromium: PathBuf) -> Outcome<Command> {
    setup::node()?;
    setup::test_packages()?;
    if !project::dist().join("index.html").is_file() {
        return Err("expected a page in dist/, found none: run `cargo xtask build` first".into());
    }
    let mut node = run::program("node");
    node.args(["--test", "--test-reporter=spec", LIMIT, &concurrency()]);
    node.args(test_files(folder)?).env("CHROME", chromium);
    Ok(node)
}

/// One file of tests more than there are processors: each waits for its browser, and for runs that play.
/// Node would leave one processor free.
fn concurrency() -> String {
    let processors = std::thread::available_parallelism().map_or(2, usize::from);
    format!("--test-concurrency={}", processors + 1)
}

/// The files `*.test.mjs` in this folder. Older Nodes do not look for a pattern themselves.
fn test_files(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    let files = entries.flatten().map(|entry| entry.path());
    let mut files: Vec<PathBuf> =
        files.filter(|file| file.to_string_lossy().ends_with(".test.mjs")).collect();
    files.sort();
    if files.is_empty() { Err(format!("no tests in {}", folder.display())) } else { Ok(files) }
}
