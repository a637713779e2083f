//! Paths in the repository, and settings from the environment.

use crate::Outcome;
use anyhow::Context;
use fs_err as fs;
use std::env;
use std::path::{Path, PathBuf};

/// The folder of the workspace.
pub(crate) fn root() -> PathBuf {
    // Cargo says at run time where this crate is. The place known at compile time serves a program
    // that is started without cargo; it is wrong when the build folder is shared or was moved.
    let here = env::var("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
    let root = Path::new(&here).ancestors().nth(3);
    root.expect("crates/tools/xtask is three folders below the workspace").to_path_buf()
}

/// The folder of each crate, including the page's.
pub(crate) fn crate_folders() -> Vec<PathBuf> {
    let mut folders = vec![root().join("web")];
    for parent in ["crates", "crates/tools"] {
        let entries = fs::read_dir(root().join(parent)).into_iter().flatten().flatten();
        folders.extend(entries.map(|entry| entry.path()));
    }

    // `crates/tools` has no manifest, and neither has what is left of a deleted crate.
    folders.retain(|folder| folder.join("Cargo.toml").is_file());
    folders.sort();
    folders
}

/// True if the network must not be used.
pub(crate) fn offline() -> bool {
    env::var_os("RAFT_PLAYGROUND_OFFLINE").is_some_and(|value| value != "0" && !value.is_empty())
}

/// The folder of the published page.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// The folder of the browser tests and their packages.
pub(crate) fn browser_tests() -> PathBuf {
    root().join("web/tests")
}

/// The version of `package` in `Cargo.lock`.
pub(crate) fn locked_version(package: &str) -> Outcome<String> {
    let lock = root().join("Cargo.lock");
    let text = fs::read_to_string(&lock)?;
    version_in(&text, package).context(format!("{package} is not in {}", lock.display()))
}

fn version_in(lock: &str, package: &str) -> Option<String> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name).skip(1);
    let version = lines.next()?.strip_prefix("version = \"")?.strip_suffix('"')?;
    Some(version.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_of_a_package_is_read_from_the_lock_file() {
        let lock = "[[package]]\nname = \"web-sys\"\nversion = \"0.3.1\"\n\n\
                    [[package]]\nname = \"web\"\nversion = \"0.1.0\"\n";
        assert_eq!(version_in(lock, "web"), Some("0.1.0".into()));
        assert_eq!(version_in(lock, "yew"), None);
    }
}
