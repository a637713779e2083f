//! Sources in memory, for a copy of them in another folder.
//!
//! Invariant: a file that is the same stays untouched, so that a build in the copy begins where the last
//! one ended.

use crate::Outcome;
use std::collections::BTreeMap;
use std::fs;
use std::io::Result;
use std::path::{Path, PathBuf};

/// The folders that no build reads, or that it creates itself.
const LEFT_OUT: [&str; 4] = ["target", "dist", "node_modules", ".git"];

/// The files of a folder by their places in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tree(BTreeMap<PathBuf, Vec<u8>>);

impl Tree {
    /// Reads a folder without what a build makes.
    pub(crate) fn read(folder: &Path) -> Outcome<Tree> {
        let mut tree = Tree::default();
        tree.add(folder, Path::new("")).map_err(|why| format!("{}: {why}", folder.display()))?;
        Ok(tree)
    }

    fn add(&mut self, folder: &Path, below: &Path) -> Result<()> {
        for entry in fs::read_dir(folder.join(below))? {
            let entry = entry?;
            let place = below.join(entry.file_name());
            if LEFT_OUT.iter().any(|left_out| entry.file_name() == *left_out) {
                continue;
            }
            if entry.file_type()?.is_dir() {
                self.add(folder, &place)?;
            } else {
                self.0.insert(place, fs::read(entry.path())?);
            }
        }
        Ok(())
    }

    /// Leaves only the files whose places are wanted.
    pub(crate) fn keep(&mut self, wanted: impl Fn(&Path) -> bool) {
        self.0.retain(|place, _| wanted(place));
    }

    /// Changes the text of the file at a place.
    pub(crate) fn edit(
        &mut self,
        place: &str,
        change: impl FnOnce(&str) -> Outcome<String>,
    ) -> Outcome {
        let bytes = self.0.get_mut(Path::new(place)).ok_or(format!("{place} is missing"))?;
        let changed = change(&String::from_utf8_lossy(bytes))?;
        *bytes = changed.into_bytes();
        Ok(())
    }

    /// Makes the folder hold these files and no others, but for what a build made there.
    pub(crate) fn write(&self, folder: &Path) -> Outcome {
        self.replace(folder).map_err(|why| format!("{}: {why}", folder.display()))
    }

    fn replace(&self, folder: &Path) -> Result<()> {
        fs::create_dir_all(folder)?;
        let mut before = Tree::default();
        before.add(folder, Path::new(""))?;
        for place in before.0.keys().filter(|place| !self.0.contains_key(*place)) {
            fs::remove_file(folder.join(place))?;
            // Cargo takes a folder without a manifest for a broken crate. One with files in it stays.
            for above in place.ancestors().skip(1).filter(|above| *above != Path::new("")) {
                let _ = fs::remove_dir(folder.join(above));
            }
        }
        for (place, bytes) in self.0.iter().filter(|(place, it)| before.0.get(*place) != Some(it)) {
            let place = folder.join(place);
            if let Some(above) = place.parent() {
                fs::create_dir_all(above)?;
            }
            fs::write(place, bytes)?;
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
        let folder = std::env::temp_dir().join(format!("tree-{}", std::process::id()));
        let files = [("src/same", "1"), ("src/changed", "2"), ("crate/src/gone", "3")];
        let mut tree = Tree(files.map(|(place, text)| (place.into(), text.into())).into());
        tree.write(&folder).expect("it can be written");
        fs::create_dir(folder.join("target")).expect("it can be made");
        fs::write(folder.join("target/built"), "4").expect("it can be written");
        let old = SystemTime::UNIX_EPOCH;
        let same = fs::File::options().append(true).open(folder.join("src/same"));
        same.and_then(|file| file.set_modified(old)).expect("it can be dated");

        tree.keep(|place| place != Path::new("crate/src/gone"));
        tree.edit("src/changed", |text| Ok(format!("{text}!"))).expect("it is there");
        tree.write(&folder).expect("it can be written again");

        let dated = fs::metadata(folder.join("src/same")).and_then(|it| it.modified());
        assert_eq!(dated.expect("it is there"), old, "it was written again");
        assert_eq!(fs::read(folder.join("src/changed")).expect("it is there"), b"2!");
        assert!(!folder.join("crate").exists());
        assert!(folder.join("target/built").exists());
        assert_eq!(Tree::read(&folder), Ok(tree));
        fs::remove_dir_all(&folder).expect("it can be deleted");
    }
}
