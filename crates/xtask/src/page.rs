//! Building the page with Trunk.

use crate::{Outcome, offline, project, run, setup, split};
use std::env;
use std::ffi::OsString;
use std::path::PathBuf;

/// The effort for a small page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Size {
    /// The size for publication: split into downloads, each optimized by `wasm-opt`.
    Smallest,
    /// The size that comes soonest: `wasm-opt` takes longer than all else in a later build.
    Any,
}

/// Sets up what is missing and builds the page into `dist/`.
pub(crate) fn build(size: Size) -> Outcome {
    Builder::new(size)?.build()
}

/// Builds the engine alone as a wasm module, in debug and in release.
pub(crate) fn build_engine() -> Outcome {
    let target = setup::wasm_target()?;
    for profile in ["dev", "release"] {
        let mut build = run::cargo(&["build", "--package", "parity", "--lib"]);
        run::succeed(build.args(["--target", target, "--profile", profile]))?;
    }
    Ok(())
}

/// The tools that build the page.
pub(crate) struct Builder {
    trunk: PathBuf,
    path: OsString,
    /// The folder with the real `wasm-opt`, if the program is split and optimized.
    wasm_opt: Option<PathBuf>,
}

impl Builder {
    pub(crate) fn new(size: Size) -> Outcome<Builder> {
        setup::wasm_target()?;
        let trunk = setup::trunk()?;
        let wasm_opt = (size == Size::Smallest).then(setup::wasm_opt).transpose()?;
        let mut folders = vec![setup::wasm_bindgen()?, setup::stand_in::folder()?];
        let inherited = env::var_os("PATH").unwrap_or_default();
        let inherited: Vec<PathBuf> = env::split_paths(&inherited).collect();
        // Programs from PATH are found there again. Before the others, their folder could hide one
        // of the right version behind one of a wrong version.
        folders.retain(|folder| !inherited.contains(folder));
        folders.extend(inherited);
        let path = env::join_paths(folders).map_err(|why| format!("PATH: {why}"))?;
        Ok(Builder { trunk: trunk.join("trunk"), path, wasm_opt })
    }

    /// Builds the page into `dist/`.
    pub(crate) fn build(&self) -> Outcome {
        let index = project::root().join("index.html");
        if !index.is_file() {
            return Err(format!("there is no page to build: {} is missing", index.display()));
        }
        let mut trunk = run::program(&self.trunk);
        trunk.args(["build", "--release", "--skip-version-check"]).env("PATH", &self.path);
        if env::var_os("NO_COLOR").is_some() {
            // Trunk reads this as a yes or no and stops at any other value, such as the usual 1.
            trunk.env("NO_COLOR", "true");
        }
        match &self.wasm_opt {
            Some(folder) => trunk.args(["--features", "split"]).env(split::WASM_OPT, folder),
            None => trunk.env(offline::WORKED_ON, "1"),
        };
        run::succeed(&mut trunk)
    }
}
