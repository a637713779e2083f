//! The browser in which the page is tested, and a font for its Korean and Chinese text.

use super::{apt, may_fetch, node, path};
use crate::{Outcome, project, report, run};
use anyhow::{Context, anyhow, ensure};
use fs_err as fs;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

const NAMES: [&str; 5] =
    ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
const PLACES: [&str; 2] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
/// The same browser without a window: it opens a page in half the time.
const WITHOUT_WINDOW: [&str; 2] = ["chromium-headless-shell", "chrome-headless-shell"];
const CJK_FONT: &str = "fonts-noto-cjk";

/// The program to test in: `$CHROME`, one that the system has, or one that is installed now.
pub(crate) fn chromium() -> Outcome<PathBuf> {
    if let Some(chosen) = env::var_os("CHROME").filter(|chosen| !chosen.is_empty()) {
        let chosen = PathBuf::from(chosen);
        ensure!(chosen.is_file(), "expected a browser at CHROME, found nothing at {chosen:?}");
        return Ok(chosen);
    }
    if let Some(found) = on_this_system() {
        cjk_font();
        return Ok(found);
    }
    if let Some(fetched) = fetched_by_playwright() {
        return Ok(fetched);
    }
    let by_apt = || {
        apt::install("Chromium", &["chromium", CJK_FONT])?;
        on_this_system().context("apt-get installed chromium, but it does not start")
    };
    // Ubuntu's package is only a launcher for a snap, which fails in containers and without snapd.
    let is_ubuntu = fs::read_to_string("/etc/os-release").is_ok_and(|it| it.contains("ubuntu"));
    let [first, second]: [&dyn Fn() -> Outcome<PathBuf>; 2] =
        if is_ubuntu { [&fetch_by_playwright, &by_apt] } else { [&by_apt, &fetch_by_playwright] };
    first().or_else(|one| second().map_err(|other| anyhow!("{one:#}; {other:#}")))
}

/// The program for the tests before a commit: one without a window, if it can be had.
pub(crate) fn headless() -> Outcome<PathBuf> {
    if env::var_os("CHROME").is_some_and(|chosen| !chosen.is_empty()) {
        return chromium();
    }
    let [package, _] = WITHOUT_WINDOW;
    let is_known = || run::answer(run::program("apt-cache").args(["show", package])).is_ok();
    // A Chromium with a window serves too, so a package that this system does not know is not looked for.
    if on_path(&WITHOUT_WINDOW).is_none()
        && (on_this_system().is_none() || is_known())
        && let Err(why) = apt::install("Chromium without a window", &[package, CJK_FONT])
    {
        report::note(&format!("{why:#}"));
    }
    let Some(found) = on_path(&WITHOUT_WINDOW) else { return chromium() };
    cjk_font();
    Ok(found)
}

fn on_this_system() -> Option<PathBuf> {
    on_path(&NAMES).or_else(|| PLACES.iter().map(PathBuf::from).find(|path| starts(path)))
}

fn on_path(names: &[&str]) -> Option<PathBuf> {
    names.iter().filter_map(|name| path::find_any(&[name])).find(|path| starts(path))
}

/// True if the browser prints its version. A file of the right name may be a launcher without a browser.
fn starts(browser: &Path) -> bool {
    run::answer(run::program(browser).arg("--version")).is_ok()
}

/// Installs a font for Korean and Chinese. Without it the tests run, but draw boxes.
fn cjk_font() {
    let fonts = run::answer(run::program("fc-list").args([":lang=ko|zh-cn", "family"]));
    if fonts.is_ok_and(|fonts| fonts.trim().is_empty())
        && let Err(why) = apt::install("a font for Korean and Chinese", &[CJK_FONT])
    {
        report::note(&format!("{why:#}"));
    }
}

fn fetch_by_playwright() -> Outcome<PathBuf> {
    node::test_packages()?;
    may_fetch("Chromium", "playwright-core install chromium")?;
    run::succeed(&mut playwright_command(&["install", "chromium"]))?;
    if fetched_by_playwright().is_none() {
        install_libraries()?;
    }

    cjk_font();
    fetched_by_playwright().context("Playwright's Chromium does not start; run `npx playwright-core install-deps chromium` in web/tests")
}

/// Installs the system libraries that Playwright's Chromium links. Its own `--with-deps` would not ask, and may
/// remove packages.
fn install_libraries() -> Outcome {
    const WHAT: &str = "a library of Chromium";
    let mut packages = missing_libraries();
    if packages.is_empty() {
        // A new system has no package lists, from which Playwright could name them.
        apt::update(WHAT)?;
        packages = missing_libraries();
    }
    apt::install(WHAT, &packages.iter().map(String::as_str).collect::<Vec<_>>())
}

/// The packages that Playwright lists as missing, each on an indented line. It fails if there are any.
fn missing_libraries() -> Vec<String> {
    let output = playwright_command(&["install-deps", "--dry-run", "chromium"]).output();
    let list = output.map(|output| output.stdout).unwrap_or_default();
    let list = String::from_utf8_lossy(&list);
    list.lines().filter_map(|line| line.strip_prefix("  ")).map(str::to_owned).collect()
}

fn playwright_command(arguments: &[&str]) -> Command {
    let mut command = run::program("node");
    command.arg(playwright().join("cli.js")).args(arguments);
    command
}

fn fetched_by_playwright() -> Option<PathBuf> {
    let library = playwright();
    if !library.is_dir() {
        return None;
    }
    let ask = "console.log(require(process.argv[1]).chromium.executablePath())";
    let location = run::answer(run::program("node").args(["-e", ask]).arg(library)).ok()?;
    let path = Path::new(location.trim());
    starts(path).then(|| path.to_path_buf())
}

fn playwright() -> PathBuf {
    project::browser_tests().join("node_modules/playwright-core")
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_launcher_that_fails_is_no_browser() {
        assert!(starts(Path::new("true")));
        assert!(!starts(Path::new("false")));
        assert!(!starts(Path::new("/no/such/browser")));
    }
}
