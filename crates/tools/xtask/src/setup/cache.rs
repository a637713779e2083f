//! The folder of the user in which tools are kept, one folder for each tool and version.
//!
//! Invariant: a folder appears under its own name only when it is complete and was tried.

use crate::Outcome;
use anyhow::{Context, bail};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::{env, io};

/// The folder `name`, which `install` fills if it is not there or not `valid`.
pub(super) fn ensure(
    name: &str,
    valid: impl Fn(&Path) -> bool,
    install: impl FnOnce(&Path) -> Outcome,
) -> Outcome<PathBuf> {
    ensure_in(&home()?, name, valid, install)
}

fn ensure_in(
    home: &Path,
    name: &str,
    valid: impl Fn(&Path) -> bool,
    install: impl FnOnce(&Path) -> Outcome,
) -> Outcome<PathBuf> {
    let path = home.join(name);
    if valid(&path) {
        return Ok(path);
    }
    let part = home.join(format!(".{name}.part"));
    let _lock = lock(home, name)?;
    if valid(&path) {
        return Ok(path); // someone else installed it while we waited
    }
    remove(&part).and_then(|()| fs::create_dir_all(&part))?;
    install(&part)?;
    if !valid(&part) {
        bail!("{name} was installed but does not answer as it should");
    }
    remove(&path).and_then(|()| fs::rename(&part, &path))?;
    Ok(path)
}

/// `$XDG_CACHE_HOME/raft-playground`, by default in `~/.cache`.
pub(super) fn home() -> Outcome<PathBuf> {
    let absolute = |name: &str| env::var_os(name).map(PathBuf::from).filter(|p| p.is_absolute());
    absolute("XDG_CACHE_HOME")
        .or_else(|| absolute("HOME").map(|home| home.join(".cache")))
        .map(|cache| cache.join("raft-playground"))
        .context("expected a folder in XDG_CACHE_HOME or HOME, found neither")
}

/// Two at once would install over each other. The lock is gone when its owner is, however it went.
fn lock(home: &Path, name: &str) -> io::Result<File> {
    fs::create_dir_all(home)?;
    let file = File::create(home.join(format!(".{name}.lock")))?;
    file.lock()?;
    Ok(file)
}

fn remove(path: &Path) -> io::Result<()> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        Ok(()) | Err(_) => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use anyhow::anyhow;

    /// An empty folder of this test, which is removed when the test is over.
    struct Home(tempfile::TempDir);

    impl Home {
        fn new() -> Home {
            Home(tempfile::tempdir().unwrap())
        }

        /// Ensures a tool that is valid if its file says `whole`; installing it writes `text`.
        fn ensure(&self, text: &str, outcome: Outcome) -> Outcome<PathBuf> {
            let valid = |path: &Path| fs::read(path.join("tool")).is_ok_and(|it| it == b"whole");
            let install = |part: &Path| {
                fs::write(part.join("tool"), text).unwrap();
                outcome
            };
            ensure_in(self.0.path(), "tool-1", valid, install)
        }
    }

    #[test]
    fn a_tool_is_installed_once() {
        let home = Home::new();
        let path = home.0.path().join("tool-1");
        assert_eq!(home.ensure("whole", Ok(())).unwrap(), path.clone());
        assert_eq!(home.ensure("never", Err(anyhow!("it was installed again"))).unwrap(), path);
    }

    #[test]
    fn half_a_tool_is_never_there_under_its_name() {
        let home = Home::new();
        assert_eq!(
            home.ensure("half", Err(anyhow!("cut off"))).unwrap_err().to_string(),
            "cut off"
        );
        assert!(!home.0.path().join("tool-1").exists());
        assert!(home.ensure("half", Ok(())).unwrap_err().to_string().contains("does not answer"));
        assert!(!home.0.path().join("tool-1").exists());
        assert!(home.ensure("whole", Ok(())).is_ok());
    }

    #[test]
    fn a_tool_that_does_not_answer_is_replaced() {
        let home = Home::new();
        fs::create_dir_all(home.0.path().join("tool-1")).unwrap();
        fs::write(home.0.path().join("tool-1/tool"), "spoilt").unwrap();
        assert_eq!(home.ensure("whole", Ok(())).unwrap(), home.0.path().join("tool-1"));
        assert_eq!(fs::read(home.0.path().join("tool-1/tool")).unwrap(), b"whole");
    }
}
