//! A single npm package whose files a build copies, kept with the other tools.

use super::node::{self, npm};
use super::{cache, may_fetch};
use crate::{Outcome, run};
use std::path::{Path, PathBuf};

pub(super) struct NpmPackage<'a> {
    /// The name in progress messages and in the cache.
    pub(super) tool: &'a str,
    pub(super) name: &'a str,
    pub(super) version: &'a str,
    /// The files that a complete installation has.
    pub(super) files: &'a [&'a str],
}

impl NpmPackage<'_> {
    /// The folder of the package, which is installed if it is missing.
    pub(super) fn folder(&self) -> Outcome<PathBuf> {
        let Self { tool, name, version, files } = self;
        let package = |path: &Path| path.join("node_modules").join(name);
        let is_valid = |path: &Path| files.iter().all(|file| package(path).join(file).is_file());
        let install = |part: &Path| {
            node::node()?;
            may_fetch(tool, &format!("installing the npm package {name}"))?;
            let mut npm = npm(part);
            npm.args(["install", "--no-save", "--ignore-scripts"]);
            run::succeed(npm.arg(format!("{name}@{version}")))
        };

        let path = cache::ensure(&format!("{tool}-{version}"), is_valid, install)?;
        Ok(package(&path))
    }
}
