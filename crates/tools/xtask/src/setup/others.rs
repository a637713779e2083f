//! Firefox, and the engine of Safari: a few tests run in them as well.

use super::{apt, path};
use crate::Outcome;
use anyhow::Context;
use std::env;
use std::path::PathBuf;

/// The program `$FIREFOX`, one that the system has, or one that is installed now.
pub(crate) fn firefox() -> Outcome<PathBuf> {
    const NAMES: [&str; 2] = ["firefox-esr", "firefox"];
    const PLACE: &str = "/Applications/Firefox.app/Contents/MacOS/firefox";
    let found = || {
        let usual = Some(PathBuf::from(PLACE)).filter(|path| path.is_file());
        chosen("FIREFOX").or_else(|| path::find_any(&NAMES)).or(usual)
    };
    installed("Firefox", &["firefox-esr"], found)
}

/// WebKitGTK's small browser; its driver and a screen for it are on PATH then.
pub(crate) fn webkit() -> Outcome<PathBuf> {
    let found = || {
        let has = |name| path::find_any(&[name]).is_some();
        let path = || {
            let folders = ["x86_64-linux-gnu", "aarch64-linux-gnu"].map(PathBuf::from);
            let versions = ["webkit2gtk-4.1", "webkit2gtk-4.0", "webkitgtk-6.0"];
            let mut paths = folders.iter().flat_map(|folder| {
                versions.map(|version| {
                    PathBuf::from("/usr/lib").join(folder).join(version).join("MiniBrowser")
                })
            });
            paths.find(|path| path.is_file())
        };
        let browser = chosen("WEBKIT").or_else(path);
        if has("WebKitWebDriver") && has("Xvfb") { browser } else { None }
    };
    installed("WebKit", &["webkit2gtk-driver", "xvfb"], found)
}

fn chosen(variable: &str) -> Option<PathBuf> {
    env::var_os(variable).map(PathBuf::from).filter(|path| path.is_file())
}

fn installed(
    what: &str,
    packages: &[&str],
    found: impl Fn() -> Option<PathBuf>,
) -> Outcome<PathBuf> {
    if let Some(found) = found() {
        return Ok(found);
    }
    apt::install(what, packages)?;
    found().context(format!("apt-get installed {what}, but it is not where it was expected"))
}
