//! Node and the packages of the browser tests.

use super::{apt, may_fetch};
use crate::{Outcome, project, run};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The oldest version that all locked packages support.
const OLDEST: (u32, u32) = (20, 19);

/// The version of Node, which is installed if the system can.
pub(crate) fn node() -> Outcome<String> {
    installed_version().or_else(|why| {
        let mut policy = run::program("apt-cache");
        policy.env("LC_ALL", "C").args(["policy", "nodejs"]);
        let check = || check_candidate(&run::answer(&mut policy)?);
        apt::install_if("Node", &["nodejs", "npm"], check)
            .map_err(|apt| format!("{why}; {apt}. Install it from https://nodejs.org"))?;
        installed_version()
    })
}

/// Checks the version that `apt-cache policy` offers, so that an old one is not installed in vain.
fn check_candidate(policy: &str) -> Outcome {
    let candidate = policy.lines().find_map(|it| it.trim().strip_prefix("Candidate: "));
    let candidate = candidate.unwrap_or("(none)");
    let version = candidate.split_once(':').map_or(candidate, |(_epoch, version)| version);
    match major_minor(version) {
        Some(release) if OLDEST <= release => Ok(()),
        Some(_) | None => Err(format!("apt-get offers only version {version}")),
    }
}

/// The version of Node that is there already.
fn installed_version() -> Outcome<String> {
    let expected = format!("Node {}.{} or later with npm is needed", OLDEST.0, OLDEST.1);
    let version = run::answer(run::program("node").arg("--version"));
    let version = version.map_err(|why| format!("{expected}: {why}"))?;
    let version = version.trim().trim_start_matches('v');
    if major_minor(version).is_none_or(|release| release < OLDEST) {
        return Err(format!("{expected}, found {version}"));
    }
    run::answer(run::npm().arg("--version")).map_err(|why| format!("{expected}: {why}"))?;
    Ok(version.to_string())
}

/// Installs the packages in `web/tests/package-lock.json`, unless they are installed already.
pub(crate) fn test_packages() -> Outcome<PathBuf> {
    packages(&project::browser_tests())
}

/// Installs the locked packages of a folder, unless they are installed already.
pub(super) fn packages(folder: &Path) -> Outcome<PathBuf> {
    let lock = folder.join("package-lock.json");
    let lock = fs::read_to_string(&lock).map_err(|error| format!("{}: {error}", lock.display()))?;
    let modules = folder.join("node_modules");
    // npm removes the folder before it installs, so what the stamp says was installed to its end.
    let stamp = modules.join(".installed-from");
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(modules);
    }
    node()?;
    may_fetch(&format!("{} as locked", modules.display()), "npm ci")?;
    run::succeed(npm(folder).args(["ci", "--ignore-scripts"]))?;
    fs::write(&stamp, lock).map_err(|error| format!("{}: {error}", stamp.display()))?;
    Ok(modules)
}

/// `npm` in `folder`, without messages about anything else.
pub(super) fn npm(folder: &Path) -> Command {
    let mut npm = run::npm();
    npm.arg("--prefix").arg(folder).args(["--no-audit", "--no-fund", "--no-update-notifier"]);
    npm
}

/// `20.11` of `20.11.1`.
fn major_minor(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.split('.').map(|number| number.parse().ok());
    Some((numbers.next()??, numbers.next()??))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_recent_candidate_is_installed() {
        let check =
            |it| check_candidate(&format!("nodejs:\n  Installed: (none)\n  Candidate: {it}\n"));
        assert_eq!(check("20.19.2+dfsg-1").and(check("1:22.1.0-1nodesource1")), Ok(()));
        assert!(check("18.20.4+dfsg-1~deb12u1").is_err_and(|it| it.contains("18.20.4")));
        assert!(check("(none)").is_err() && check_candidate("").is_err());
    }

    #[test]
    fn a_release_is_compared_by_its_numbers() {
        assert_eq!(major_minor("20.9.0"), Some((20, 9)));
        assert!(major_minor("20.9.0") < major_minor("20.11.1"));
        assert!(major_minor("20.11.1") < major_minor("22.0.0"));
        assert_eq!(major_minor("next"), None);
    }
}
