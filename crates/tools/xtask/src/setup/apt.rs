//! Packages of a Debian-like system.
//!
//! Invariant: the system is changed only with the user's [`Consent`], and no package is ever removed.

use super::{may_fetch, path};
use crate::{Outcome, run};
use anyhow::{Context, anyhow, bail};
use fs_err as fs;
use std::env;
use std::io::{IsTerminal, Write, stdin, stdout};
use std::path::Path;
use std::process::Command;
use std::sync::Mutex;

const INSTALL: [&str; 4] = ["install", "-y", "--no-install-recommends", "--no-remove"];

/// The commands that the user has declined. Several steps may need the same package.
static DECLINED: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// The user's permission to change the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Consent {
    /// The user is at a terminal, and decides each time.
    Ask,
    /// The machine is there to be set up: a container, or a CI runner.
    Implied,
    /// Nobody can be asked.
    Missing,
}

impl Consent {
    const fn of(has_terminal: bool, is_root: bool, is_ci: bool) -> Self {
        if has_terminal {
            Self::Ask
        } else if is_root || is_ci {
            Self::Implied
        } else {
            Self::Missing
        }
    }

    fn current() -> Self {
        let has_terminal = stdin().is_terminal() && stdout().is_terminal();
        let is_ci = env::var("CI").is_ok_and(|value| !matches!(&*value, "" | "0" | "false"));
        Self::of(has_terminal, is_root(), is_ci)
    }
}

/// Installs these packages, which make up `what`.
pub(super) fn install(what: &str, packages: &[&str]) -> Outcome {
    install_if(what, packages, || Ok(()))
}

/// Installs these packages if `check` accepts the updated package lists.
pub(super) fn install_if(
    what: &str,
    packages: &[&str],
    check: impl FnOnce() -> Outcome,
) -> Outcome {
    let arguments = [&INSTALL, packages].concat();
    require_consent(what, &arguments)?;

    // A list that is out of date names packages that are no longer there.
    run::answer(apt_get().arg("update"))?;
    check()?;
    run::answer(apt_get().args(arguments))?;
    Ok(())
}

/// Updates the package lists, in order to find `what`.
pub(super) fn update(what: &str) -> Outcome {
    require_consent(what, &["update"])?;
    run::answer(apt_get().arg("update"))?;
    Ok(())
}

/// Unpacks one package, which has `what`, into a folder; the system stays as it is.
pub(super) fn unpack(what: &str, package: &str, into: &Path) -> Outcome {
    if path::find_any(&["apt-get"]).is_none() || path::find_any(&["dpkg-deb"]).is_none() {
        bail!("{what} cannot be had: there is no apt-get or no dpkg-deb here");
    }
    may_fetch(what, &format!("apt-get download {package}"))?;
    let download = || {
        run::answer(run::program("apt-get").args(["-qq", "download", package]).current_dir(into))
    };
    // A list that is missing or out of date names no package that can be had; to renew it takes more
    // rights than to read it.
    if download().is_err() {
        update(what)?;
        download()?;
    }
    let archive = fs::read_dir(into)?;
    let archive = archive.flatten().map(|entry| entry.path()).find(|path| path.is_file());
    let archive = archive.context(format!("apt-get downloaded no {package}"))?;
    run::answer(run::program("dpkg-deb").arg("-x").args([archive.as_path(), into]))?;
    Ok(fs::remove_file(&archive)?)
}

/// Checks that `apt-get` may run with these arguments. The error has the command for the user to run.
fn require_consent(what: &str, arguments: &[&str]) -> Outcome {
    if path::find_any(&["apt-get"]).is_none() {
        bail!("{what} was not installed: there is no apt-get here");
    }
    let sudo = if is_root() { "" } else { "sudo " };
    let command = format!("{sudo}apt-get {}", arguments.join(" "));
    may_fetch(what, &command)?;

    let is_allowed = match Consent::current() {
        Consent::Ask => ask(&command),
        Consent::Implied => true,
        Consent::Missing => false,
    };
    if is_allowed { Ok(()) } else { Err(anyhow!("{what} was not installed; run `{command}`")) }
}

/// Asks whether the command that was just shown may run. Anything but yes declines.
fn ask(command: &str) -> bool {
    let mut declined = DECLINED.lock().expect("no question panics");
    if declined.iter().any(|known| known == command) {
        return false;
    }

    print!("   Run this command? [y/N] ");
    let mut answer = String::new();
    let is_read = stdout().flush().and_then(|()| stdin().read_line(&mut answer)).is_ok();
    let is_allowed = is_read && matches!(&*answer.trim().to_lowercase(), "y" | "yes");
    if !is_allowed {
        declined.push(command.to_owned());
    }
    is_allowed
}

fn apt_get() -> Command {
    let mut command = run::program(if is_root() { "env" } else { "sudo" });
    if !is_root() {
        // Only a user at a terminal can type a password.
        if Consent::current() != Consent::Ask {
            command.arg("-n");
        }
        command.arg("env");
    }
    command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"]);
    command
}

fn is_root() -> bool {
    run::answer(run::program("id").arg("-u")).is_ok_and(|id| id.trim() == "0")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_is_always_asked() {
        for (is_root, is_ci) in [(false, false), (true, false), (false, true)] {
            assert_eq!(Consent::of(true, is_root, is_ci), Consent::Ask);
        }
    }

    #[test]
    fn without_a_terminal_only_root_and_ci_install() {
        assert_eq!(Consent::of(false, true, false), Consent::Implied);
        assert_eq!(Consent::of(false, false, true), Consent::Implied);
        assert_eq!(Consent::of(false, false, false), Consent::Missing);
    }
}
