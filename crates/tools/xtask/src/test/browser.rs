//! The tests in browsers.

use super::Counts;
use crate::page::{self, Profile};
use crate::{Outcome, package, project, report, run, setup, workspace};
use anyhow::{anyhow, bail};
use fs_err as fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Paths that show that a test file runs `raft-lab`: the program, and the module that renders figures with it.
const CLI_MARKS: [&str; 2] = ["debug/raft-lab", "support/figures.mjs"];

/// The time limit for the tests of one file, in milliseconds: a test that hangs must not hide the
/// others.
const LIMIT: &str = "--test-timeout=900000";

/// The end of the name of a file with tests.
const SUFFIX: &str = ".test.mjs";
/// The files about what only the release page has: the course, downloads, a service worker's list and a size.
const OF_RELEASE_PAGE: [&str; 6] = ["course", "downloads", "offline", "size", "upgrade", "website"];
/// The files of `web/tests/release` that need a site generator.
const OF_GENERATORS: [&str; 2] = ["book", "sites"];
/// The file there that needs Firefox and WebKit.
const OF_OTHER_BROWSERS: &str = "browsers";

/// What happens to the tests with the options `SLOW` of `web/tests/support/sample.mjs`.
#[derive(Clone, Copy)]
pub(super) enum SlowTests {
    Run,
    Skip,
}

impl SlowTests {
    fn pass_to(self, node: &mut Command) {
        let value = match self {
            SlowTests::Run => "run",
            SlowTests::Skip => "skip",
        };
        node.env("RAFT_PLAYGROUND_SLOW", value);
    }
}

/// Runs this share of the repeated cases of these files in Chromium. The release page has been built by its own step.
pub(super) fn page(
    files: &[PathBuf],
    profile: Profile,
    percent: u64,
    slow_tests: SlowTests,
    counts: &mut Counts,
) -> Outcome {
    let mut node = prepare(files, profile)?;
    node.env(test_scale::VARIABLE, percent.to_string());
    slow_tests.pass_to(&mut node);
    run::read(node.args(files), |line| counts.read_node(line))
}

/// Builds what these files need, and returns the command that runs them once they are added to it.
pub(super) fn prepare(files: &[PathBuf], profile: Profile) -> Outcome<Command> {
    if profile == Profile::Development {
        page::build(profile)?;
    }
    let names_cli = |text: String| CLI_MARKS.iter().any(|mark| text.contains(mark));
    let runs_cli = |file| fs::read_to_string(file).is_ok_and(names_cli);
    if files.iter().any(runs_cli) {
        workspace::build_program("raft-lab")?;
    }
    node(profile, setup::headless()?)
}

/// The files of `web/tests` that these words name, as `drawer` or by their paths; all if there is no word.
pub(super) fn files_named(words: &[String]) -> Outcome<Vec<PathBuf>> {
    let all = test_files(&project::browser_tests())?;
    if words.is_empty() {
        return Ok(all);
    }
    let mut files = Vec::new();
    for word in words {
        let Some(file) = all.iter().find(|file| name_of(file) == name_of(Path::new(word))) else {
            let names: Vec<&str> = all.iter().map(|file| name_of(file)).collect();
            let names = names.join(", ");
            bail!("expected a step or a file of web/tests ({names}), found {word:?}");
        };
        files.push(file.clone());
    }
    Ok(files)
}

/// True if one of these files cannot run on the development page.
pub(super) fn need_release_page(files: &[PathBuf]) -> bool {
    files.iter().any(|file| OF_RELEASE_PAGE.contains(&name_of(file)))
}

/// `drawer` of `web/tests/drawer.test.mjs`.
fn name_of(file: &Path) -> &str {
    let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    name.trim_end_matches(SUFFIX)
}

/// Runs the tests of what is published besides the page.
pub(super) fn published(slow_tests: SlowTests, counts: &mut Counts) -> Outcome {
    require_packages()?;
    let mut node =
        release_tests(|name| !OF_GENERATORS.contains(&name) && name != OF_OTHER_BROWSERS)?;
    slow_tests.pass_to(&mut node);
    run::read(&mut node, |line| counts.read_node(line))
}

/// Installs the site generators, and tests the player in their sites.
pub(super) fn generators(counts: &mut Counts) -> Outcome {
    require_packages()?;
    workspace::build_program("mdbook-raft")?;

    let mut node = release_tests(|name| OF_GENERATORS.contains(&name))?;
    pass_tool(&mut node, "MDBOOK", setup::mdbook().map(|folder| folder.join("mdbook")));
    pass_tool(&mut node, "SITE_TOOLS", setup::site_tools());
    run::read(&mut node, |line| counts.read_node(line))
}

/// Installs Firefox and WebKit, and tests the page in them.
pub(super) fn other_browsers(counts: &mut Counts) -> Outcome {
    let mut node = release_tests(|name| name == OF_OTHER_BROWSERS)?;
    pass_tool(&mut node, "FIREFOX", setup::firefox());
    pass_tool(&mut node, "WEBKIT", setup::webkit());
    run::read(&mut node, |line| counts.read_node(line))
}

fn require_packages() -> Outcome {
    if package::folder().join("package.json").is_file() {
        return Ok(());
    }
    let first = "run `cargo xtask package` first";
    Err(anyhow!("expected a package in target/package/engine, found none: {first}"))
}

/// The command that runs the wanted files of `web/tests/release`.
fn release_tests(is_wanted: fn(&str) -> bool) -> Outcome<Command> {
    let mut files = test_files(&project::browser_tests().join("release"))?;
    files.retain(|file| is_wanted(name_of(file)));

    let mut node = node(Profile::Release, setup::chromium()?)?;
    node.args(files);
    Ok(node)
}

/// Tells the tests where a tool is. Without it, those that need it are skipped, and counted so.
fn pass_tool(node: &mut Command, variable: &str, tool: Outcome<PathBuf>) {
    match tool {
        Ok(path) => {
            node.env(variable, path);
        }
        Err(why) => report::note(&format!("{why:#}")),
    }
}

/// Builds and opens all example sites. The step `sites` leaves out Sphinx, Docusaurus, Starlight and Hugo.
pub(crate) fn sites() -> Outcome {
    package::build()?;
    setup::test_packages()?;
    let mut node = run::program("node");
    node.args(["--test", "--test-reporter=spec", "web/tests/release/sites.test.mjs"]);
    node.env("CHROME", setup::chromium()?).env("SITE_TOOLS", setup::site_tools()?);
    run::succeed(node.env("SITES", "mkdocs,sphinx,vitepress,docusaurus,starlight,hugo,revealjs"))
}

/// Node's test runner, for this build of the page and this Chromium.
fn node(profile: Profile, chromium: PathBuf) -> Outcome<Command> {
    setup::node()?;
    setup::test_packages()?;
    if !profile.folder().join("index.html").is_file() {
        bail!("expected a page in dist/, found none: run `cargo xtask build` first");
    }
    let mut node = run::program("node");
    node.args(["--test", "--test-reporter=spec", LIMIT, &concurrency()]);
    node.env("CHROME", chromium).env("PAGE", profile.folder());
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
    let entries = fs::read_dir(folder)?;
    let files = entries.flatten().map(|entry| entry.path());
    let mut files: Vec<PathBuf> =
        files.filter(|file| file.to_string_lossy().ends_with(SUFFIX)).collect();
    files.sort();
    if files.is_empty() { Err(anyhow!("no tests in {}", folder.display())) } else { Ok(files) }
}
