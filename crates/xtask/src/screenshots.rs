//! `cargo xtask screenshots`: the pictures of the page in `docs/`.

use crate::page::{self, Size};
use crate::{Outcome, project, run, setup};

/// Builds the page and captures it.
pub(crate) fn write() -> Outcome {
    page::build(Size::Smallest)?;
    setup::test_packages()?;
    let script = project::browser_tests().join("screenshots.mjs");
    run::succeed(run::program("node").arg(script).env("CHROME", setup::headless()?))
}
