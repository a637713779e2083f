//! Node and the npm packages of the website and of its tests.

use super::{apt, may_fetch};
use crate::{Outcome, project, run};
use anyhow::{anyhow, bail};
use fs_err as fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The oldest supported major version.
const OLDEST: u32 = 26;

/// The version of Node, which is installed if the system can.
pub(crate) fn node() -> Outcome<String> {
    installed_version().or_else(|why| {
        let mut policy = run::program("apt-cache");
        policy.env("LC_ALL", "C").args(["policy", "nodejs"]);
        let check = || check_candidate(&run::answer(&mut policy)?);
        apt::install_if("Node", &["nodejs", "npm"], check)
            .map_err(|apt| anyhow!("{why:#}; {apt:#}. Install it from https://nodejs.org"))?;
        installed_version()
    })
}

/// Checks the version that `apt-cache policy` offers, so that an old one is not installed in vain.
fn check_candidate(policy: &str) -> Outcome {
    let candidate = policy.lines().find_map(|it| it.trim().strip_prefix("Candidate: "));
    let candidate = candidate.unwrap_or("(none)");
    let version = candidate.split_once(':').map_or(candidate, |(_epoch, version)| version);
    match major_version(version) {
        Some(major) if major >= OLDEST => Ok(()),
        Some(_) | None => Err(anyhow!("apt-get offers only version {version}")),
    }
}

/// The version of Node that is there already.
fn installed_version() -> Outcome<String> {
    let expected = format!("Node {OLDEST} or later with npm is needed");
    let version = run::answer(run::program("node").arg("--version"));
    let version = version.map_err(|why| anyhow!("{expected}: {why:#}"))?;
    let version = version.trim().trim_start_matches('v');
    if major_version(version).is_none_or(|major| major < OLDEST) {
        bail!("{expected}, found {version}");
    }
    run::answer(run::npm().arg("--version")).map_err(|why| anyhow!("{expected}: {why:#}"))?;
    Ok(version.to_string())
}

/// Installs the packages in `web/tests/package-lock.json`, unless they are installed already.
pub(crate) fn test_packages() -> Outcome<PathBuf> {
    packages(&project::browser_tests())
}

/// The same for `web/package-lock.json`: the bundler, the editor, QuickJS, the search and the typeface.
pub(crate) fn website_packages() -> Outcome<PathBuf> {
    packages(&project::root().join("web"))
}

/// Installs the locked packages of a folder, unless they are installed already.
pub(super) fn packages(folder: &Path) -> Outcome<PathBuf> {
    let lock = folder.join("package-lock.json");
    let lock = fs::read_to_string(&lock)?;
    let modules = folder.join("node_modules");
    // npm removes the folder before it installs, so what the stamp says was installed to its end.
    let stamp = modules.join(".installed-from");
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(modules);
    }
    node()?;
    may_fetch(&format!("{} as locked", modules.display()), "npm ci")?;
    run::succeed(npm(folder).args(["ci", "--ignore-scripts"]))?;
    fs::write(&stamp, lock)?;
    Ok(modules)
}

/// `npm` in `folder`, without messages about anything else.
pub(super) fn npm(folder: &Path) -> Command {
    let mut npm = run::npm();
    npm.arg("--prefix").arg(folder).args(["--no-audit", "--no-fund", "--no-update-notifier"]);
    npm
}

/// `26` of `26.1.0`.
fn major_version(version: &str) -> Option<u32> {
    version.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_recent_candidate_is_installed() {
        let check =
            |it| check_candidate(&format!("nodejs:\n  Installed: (none)\n  Candidate: {it}\n"));
        check("26.1.0+dfsg-1").and(check("1:100.1.0-1nodesource1")).unwrap();
        assert!(
            check("24.20.4+dfsg-1~deb12u1").is_err_and(|it| format!("{it:#}").contains("24.20.4"))
        );
        assert!(check("(none)").is_err() && check_candidate("").is_err());
    }
}
