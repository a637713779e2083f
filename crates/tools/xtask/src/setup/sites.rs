//! MkDocs and Sphinx from PyPI, for the example sites.

use super::{cache, may_fetch};
use crate::{Outcome, project, run};
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::path::{Path, PathBuf};

/// A folder for `PYTHONPATH` with the packages in `web/sites/requirements.txt`.
pub(crate) fn site_tools() -> Outcome<PathBuf> {
    let list = project::root().join("web/sites/requirements.txt");
    let wanted = fs::read(&list)?;
    let valid = |path: &Path| {
        let mut python = run::program("python3");
        python.args(["-c", "import material, mkdocs, sphinx.builders"]).env("PYTHONPATH", path);
        path.is_dir() && run::answer(&mut python).is_ok()
    };
    let install = |part: &Path| {
        may_fetch("MkDocs with Sphinx", "pip install")?;
        let mut pip = run::program("python3");
        pip.args(["-m", "pip", "install", "--requirement"]).arg(&list).arg("--target").arg(part);
        run::answer(&mut pip).map(drop)
    };
    cache::ensure(&format!("site-tools-{:.8}", hex::encode(Sha256::digest(wanted))), valid, install)
}
