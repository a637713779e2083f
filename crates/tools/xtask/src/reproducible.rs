//! The page built once more, from a copy of the sources in another folder: the same bytes must come.
//!
//! What a reader gets is what the sources say, whoever built it, and wherever.

use crate::tree::Tree;
use crate::{Outcome, project, report, run};
use anyhow::{Context, anyhow, bail};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Child;
use walkdir::WalkDir;

/// A second build that is under way beside other work. What it says goes into a file.
pub(crate) struct SecondBuild {
    copy: PathBuf,
    log: PathBuf,
    build: Child,
}

impl SecondBuild {
    /// Copies the sources and begins to build them. What was built there before is used again: other
    /// people's crates take most of the time, and say nothing new.
    pub(crate) fn begin() -> Outcome<SecondBuild> {
        let copy = project::root().join("target/once-more");
        Tree::read(&project::root())?.write(&copy)?;
        let log_path = copy.with_extension("log");
        let log = File::create(&log_path)?;
        let errors = log.try_clone()?;
        let mut build = run::cargo(&["xtask", "build"]);
        build.current_dir(&copy).env_remove("CARGO_TARGET_DIR").stdout(log).stderr(errors);
        let build = build.spawn()?;
        Ok(SecondBuild { copy, log: log_path, build })
    }

    /// Waits for its end, and compares it with `dist/`.
    pub(crate) fn compare(mut self) -> Outcome {
        let ended = self.build.wait().context("the second build")?;
        if !ended.success() {
            let text = fs::read_to_string(&self.log).unwrap_or_default();
            bail!("the second build ended with {ended}:\n{text}");
        }
        compare(&self.copy)
    }
}

impl Drop for SecondBuild {
    /// Nothing continues after the tests have ended.
    fn drop(&mut self) {
        if matches!(self.build.try_wait(), Ok(None)) {
            report::note("waiting for the second build");
            // A build that cannot be waited for has ended.
            let _ = self.build.wait();
        }
    }
}

/// Compares the page built in the copy with `dist/`.
fn compare(copy: &Path) -> Outcome {
    let first = project::dist();
    if !first.join("index.html").is_file() {
        bail!("expected a page in dist/, found none: run `cargo xtask build` first");
    }
    let second = copy.join("dist");
    let names = files(&first)?;
    let others = files(&second)?;
    if let Some(name) = names.symmetric_difference(&others).next() {
        bail!("only one of two builds made {name}");
    }
    let read = |folder: &Path, name: &str| {
        fs::read(folder.join(name)).map_err(|error| anyhow!("{name}: {error}"))
    };
    for name in &names {
        if read(&first, name)? != read(&second, name)? {
            bail!("two builds made different bytes of {name}");
        }
    }
    report::note(&format!("two builds in two folders made the same {} files", names.len()));
    Ok(())
}

/// The paths of the files in a folder and its subfolders.
fn files(folder: &Path) -> Outcome<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for entry in WalkDir::new(folder) {
        let entry = entry?;
        if !entry.file_type().is_dir() {
            names.insert(entry.path().strip_prefix(folder)?.to_string_lossy().into_owned());
        }
    }
    Ok(names)
}
