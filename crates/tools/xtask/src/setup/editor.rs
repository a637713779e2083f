//! The files that come from npm packages: the editors (CodeMirror), the search (MiniSearch, NLP.js) and the typeface (Inter).

use super::node;
use crate::{Outcome, project, run};
use std::path::{Path, PathBuf};

/// Installs the editor's packages, and returns their folder.
pub(crate) fn packages() -> Outcome<PathBuf> {
    node::packages(&project::root().join("web/editor"))
}

/// Writes the editors into a build.
pub(crate) fn bundle_into(build: &Path) -> Outcome {
    bundle("web/editor/index.js", &build.join("own-editor.js"))
}

/// Writes the search beside the static pages of a build.
pub(crate) fn bundle_search_into(build: &Path) -> Outcome {
    bundle("web/course/search.js", &build.join("course/search.js"))
}

/// Writes the search's classifier into a build that has the search and the static pages.
pub(crate) fn train_search_in(build: &Path) -> Outcome {
    packages()?;
    run::succeed(run::program("node").arg("web/editor/train.mjs").arg(build.join("course")))
}

/// Writes the typeface and its licence into a build.
pub(crate) fn subset_font_into(build: &Path) -> Outcome {
    packages()?;
    run::succeed(run::program("node").arg("web/editor/font.mjs").arg(build))
}

fn bundle(entry: &str, output: &Path) -> Outcome {
    packages()?;
    run::succeed(run::program("node").args(["web/editor/bundle.mjs", entry]).arg(output))
}
