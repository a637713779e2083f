//! The files that `raft-lab` writes.
//!
//! # Invariants
//!
//! `crates/raft-lab/tests/suite/outputs.rs` tests them through each command.
//!
//! - A file is replaced in one step, so a failure leaves the old one whole.
//! - An input is never replaced, and any other file only as its [`Replaces`] allows.
//! - If one file is refused, none is written.

mod file_type;

use file_type::FileType;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// A file to write.
#[derive(Clone, Debug)]
pub struct File {
    /// The path. Missing folders are created.
    pub path: PathBuf,
    /// The whole contents.
    pub contents: Vec<u8>,
    /// The existing file that it may replace.
    pub replaces: Replaces,
}

/// The existing file that an output may replace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replaces {
    /// None.
    Nothing,
    /// One that is empty, or whose contents have the type of the new ones.
    SameType,
    /// Any, because the caller has read it and knows it to be an earlier version.
    EarlierVersion,
}

impl File {
    /// Creates the description of a file.
    pub fn new(path: impl Into<PathBuf>, contents: impl Into<Vec<u8>>, replaces: Replaces) -> Self {
        Self { path: path.into(), contents: contents.into(), replaces }
    }

    /// The reason why it must not be written, if there is one.
    fn objection(&self, inputs: &[&Path]) -> io::Result<Option<String>> {
        let Ok(old) = fs::metadata(&self.path) else {
            let target = fs::read_link(&self.path).ok();
            return Ok(
                target.map(|it| format!("is a link to {}, which does not exist", it.display()))
            );
        };
        if old.is_dir() {
            return Ok(Some("is a folder".to_owned()));
        }
        if !old.is_file() {
            return Ok(None);
        }

        // Opening a named pipe would wait for its writer.
        let mut files = inputs.iter().filter(|input| input.is_file());
        if files.any(|input| same_file::is_same_file(input, &self.path).unwrap_or(false)) {
            return Ok(Some("is an input of this command".to_owned()));
        }
        // A rename needs only the permission of the folder.
        if old.permissions().readonly() {
            return Ok(Some("is read-only".to_owned()));
        }

        Ok(match self.replaces {
            Replaces::Nothing => Some("already exists".to_owned()),
            Replaces::SameType if old.len() > 0 => match FileType::of(&self.contents) {
                Some(new) if FileType::of_file(&self.path)? == Some(new) => None,
                Some(new) => Some(format!("already exists, and is not {new}")),
                None => Some("already exists".to_owned()),
            },
            Replaces::SameType | Replaces::EarlierVersion => None,
        })
    }

    fn write(&self) -> io::Result<()> {
        // A device or a pipe, such as `/dev/stdout`, cannot be replaced.
        let old = fs::metadata(&self.path).ok();
        if old.as_ref().is_some_and(|old| !old.is_file()) {
            return fs::write(&self.path, &self.contents);
        }

        // A symbolic link stays, and its target is replaced.
        let path = match old {
            Some(_) => self.path.canonicalize()?,
            None => std::path::absolute(&self.path)?,
        };
        let folder = path.parent().unwrap_or(&path);
        fs::create_dir_all(folder)?;

        // `create_new` gives the permissions of any new file, whereas those of a temporary one are private.
        let mut temporary =
            tempfile::Builder::new().make_in(folder, |path| fs::File::create_new(path))?;
        if let Some(old) = &old {
            temporary.as_file().set_permissions(old.permissions())?;
        }
        temporary.as_file_mut().write_all(&self.contents)?;

        if old.is_some() {
            temporary.as_file().sync_all()?;
            temporary.persist(&path)?;
        } else {
            temporary.persist_noclobber(&path)?;
        }
        Ok(())
    }
}

/// Writes the outputs of a command that has read these inputs.
///
/// # Errors
/// A sentence that names the first file that must not be replaced, or could not be written.
pub fn write(files: &[File], inputs: &[&Path]) -> Result<(), String> {
    let failed = |file: &File, error: io::Error| format!("{}: {error}", file.path.display());
    for file in files {
        if let Some(objection) = file.objection(inputs).map_err(|error| failed(file, error))? {
            let path = file.path.display();
            return Err(format!("{path}: {objection}; choose another name, or move it away"));
        }
    }

    for file in files {
        file.write().map_err(|error| failed(file, error))?;
    }
    Ok(())
}

/// Creates an empty file in the temporary folder that only this user can read. [`write`] keeps that permission.
///
/// # Errors
/// The reason why it could not be created.
pub fn private_file(prefix: &str, suffix: &str) -> io::Result<PathBuf> {
    let file = tempfile::Builder::new().prefix(prefix).suffix(suffix).tempfile()?;
    Ok(file.into_temp_path().keep()?)
}
