//! Sources in memory, for a copy of them in another folder.
//!
//! Invariant: a file that is the same stays untouched, so that a build in the copy begins where the last
//! one ended.

use crate::Outcome;
use anyhow::Context;
use fs_err as fs;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The folders that no build reads, or that it creates itself.
const LEFT_OUT: [&str; 4] = ["target", "dist", "node_modules", ".git"];

/// The files of a folder by their places in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tree(BTreeMap<PathBuf, Vec<u8>>);

impl Tree {
    /// Reads a folder without what a build makes.
    pub(crate) fn read(folder: &Path) -> Outcome<Tree> {
        let mut tree = Tree::default();
        let is_read = |entry: &DirEntry| !LEFT_OUT.iter().any(|name| entry.file_name() == *name);
        for entry in WalkDir::new(folder).min_depth(1).into_iter().filter_entry(is_read) {
            let entry = entry?;
            if !entry.file_type().is_dir() {
                tree.0.insert(entry.path().strip_prefix(folder)?.into(), fs::read(entry.path())?);
            }
        }
        Ok(tree)
    }

    /// Leaves only the files whose places are wanted.
    pub(crate) fn keep(&mut self, wanted: impl Fn(&Path) -> bool) {
        self.0.retain(|path, _| wanted(path));
    }

    /// Changes the text of the file at a place.
    pub(crate) fn edit(
        &mut self,
        location: &str,
        change: impl FnOnce(&str) -> Outcome<String>,
    ) -> Outcome {
        let bytes =
            self.0.get_mut(Path::new(location)).context(format!("{location} is missing"))?;
        let changed = change(&String::from_utf8_lossy(bytes))?;
        *bytes = changed.into_bytes();
        Ok(())
    }

    /// Makes the folder hold these files and no others, but for what a build made there.
    pub(crate) fn write(&self, folder: &Path) -> Outcome {
        fs::create_dir_all(folder)?;
        let before = Tree::read(folder)?;
        for path in before.0.keys().filter(|path| !self.0.contains_key(*path)) {
            fs::remove_file(folder.join(path))?;
            // Cargo takes a folder without a manifest for a broken crate. One with files in it stays.
            for above in path.ancestors().skip(1).filter(|above| *above != Path::new("")) {
                let _ = fs::remove_dir(folder.join(above));
            }
        }
        for (path, bytes) in self.0.iter().filter(|(path, it)| before.0.get(*path) != Some(it)) {
            let path = folder.join(path);
            if let Some(above) = path.parent() {
                fs::create_dir_all(above)?;
            }
            fs::write(path, bytes)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::SystemTime;

    #[test]
    fn a_copy_is_brought_up_to_date_and_keeps_what_was_built_there() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = temporary.path().to_owned();
        let files = [("src/same", "1"), ("src/changed", "2"), ("crate/src/gone", "3")];
        let mut tree = Tree(files.map(|(location, text)| (location.into(), text.into())).into());
        tree.write(&folder).expect("it can be written");
        fs::create_dir(folder.join("target")).expect("it can be made");
        fs::write(folder.join("target/built"), "4").expect("it can be written");
        let old = SystemTime::UNIX_EPOCH;
        let same = fs::File::options().append(true).open(folder.join("src/same"));
        same.and_then(|file| file.set_modified(old)).expect("it can be dated");

        tree.keep(|path| path != Path::new("crate/src/gone"));
        tree.edit("src/changed", |text| Ok(format!("{text}!"))).expect("it is there");
        tree.write(&folder).expect("it can be written again");

        let dated = fs::metadata(folder.join("src/same")).and_then(|it| it.modified());
        assert_eq!(dated.expect("it is there"), old, "it was written again");
        assert_eq!(fs::read(folder.join("src/changed")).expect("it is there"), b"2!");
        assert!(!folder.join("crate").exists());
        assert!(folder.join("target/built").exists());
        assert_eq!(Tree::read(&folder).unwrap(), tree);
    }
}
