//! The editors of exercises and scenarios: CodeMirror from npm, bundled by esbuild.

use super::node;
use crate::{Outcome, project, run};
use std::path::{Path, PathBuf};

/// Installs the editor's packages, and returns their folder.
pub(crate) fn packages() -> Outcome<PathBuf> {
    node::packages(&project::root().join("web/editor"))
}

/// Writes the bundle into a build.
pub(crate) fn bundle_into(build: &Path) -> Outcome {
    packages()?;
    run::succeed(run::program("node").arg("web/editor/bundle.mjs").arg(build))
}
