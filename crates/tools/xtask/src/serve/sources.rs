//! The sources of the page, and whether they changed.
//!
//! Looking again and again needs no dependency, and works on any file system.

use crate::project;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use walkdir::WalkDir;

/// The places of the sources in the workspace.
const PLACES: [&str; 8] = [
    "index.html",
    "Trunk.toml",
    "Cargo.toml",
    "Cargo.lock",
    "crates",
    "docs",
    "web",
    "rust-toolchain.toml",
];
/// Folders in which nothing is a source of the page.
const NOT_SOURCES: [&str; 6] = ["node_modules", "tests", "target", "benches", "xtask", "dist"];

/// The modification time of each source.
pub(super) struct Sources(BTreeMap<PathBuf, SystemTime>);

impl Sources {
    pub(super) fn scan() -> Sources {
        let root = project::root();
        let mut sources = Sources(BTreeMap::new());
        for location in PLACES {
            sources.scan_path(&root.join(location));
        }
        sources
    }

    /// Adds the sources in `location`. A file that is removed meanwhile is skipped.
    fn scan_path(&mut self, path: &Path) {
        let hidden = |name: &str| name.starts_with('.') || NOT_SOURCES.contains(&name);
        let walk = WalkDir::new(path).follow_links(true).into_iter();
        for entry in walk.filter_entry(|it| !hidden(&it.file_name().to_string_lossy())).flatten() {
            if !entry.file_type().is_dir()
                && let Ok(written) = entry.path().metadata().and_then(|data| data.modified())
            {
                self.0.insert(entry.into_path(), written);
            }
        }
    }

    /// The sources that were written, added or removed since `before`, below the workspace.
    pub(super) fn changes_since(&self, before: &Sources) -> Vec<PathBuf> {
        let written = self.0.keys().filter(|&path| before.0.get(path) != self.0.get(path));
        let removed = before.0.keys().filter(|&path| !self.0.contains_key(path));
        let changed = written.chain(removed);
        changed.map(|it| it.strip_prefix(project::root()).unwrap_or(it).to_path_buf()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sources(places: &[(&str, u64)]) -> Sources {
        let second = |n| SystemTime::UNIX_EPOCH + std::time::Duration::from_secs(n);
        Sources(places.iter().map(|&(location, n)| (location.into(), second(n))).collect())
    }

    #[test]
    fn a_change_is_a_file_that_was_written_added_or_removed() {
        let before = sources(&[("a", 1), ("b", 1)]);
        let change = |now: &[(&str, u64)]| sources(now).changes_since(&before).pop();
        assert_eq!(change(&[("a", 1), ("b", 1)]), None);
        assert_eq!(change(&[("a", 1), ("b", 2)]), Some("b".into()));
        assert_eq!(change(&[("a", 1), ("b", 1), ("c", 1)]), Some("c".into()));
        assert_eq!(change(&[("b", 1)]), Some("a".into()));
    }

    #[test]
    fn the_sources_of_the_page_are_seen_and_ours_are_not() {
        let seen = Sources::scan();
        let below = |location: &str| seen.0.contains_key(&project::root().join(location));
        assert!(below("web/Cargo.toml") && below("crates/raft/Cargo.toml") && below("Cargo.lock"));
        assert!(!below("crates/tools/xtask/Cargo.toml"));
    }
}
