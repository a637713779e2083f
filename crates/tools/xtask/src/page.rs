//! Building the page with Trunk.

use crate::{Outcome, lock, project, run, setup, split};
use anyhow::{Context, anyhow, bail};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::{env, thread};

/// A way to build the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// The published page: split into downloads, each optimized by `wasm-opt`.
    Release,
    /// One large program that is compiled incrementally, so that an edit shows within seconds.
    Development,
}

impl Profile {
    /// Cargo's name for it.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Profile::Release => "published",
            Profile::Development => "page",
        }
    }

    /// The folder of this build for everything but `serve`, which has its own.
    pub(crate) fn folder(self) -> PathBuf {
        match self {
            Profile::Release => project::dist(),
            Profile::Development => project::root().join("target/test-page"),
        }
    }

    /// The options for the features of the page, which Cargo and Trunk spell alike.
    fn features(self) -> &'static [&'static str] {
        match self {
            Profile::Release => &["--features", "split"],
            Profile::Development => &[],
        }
    }
}

/// Sets up what is missing, and builds the page into the profile's folder.
pub(crate) fn build(profile: Profile) -> Outcome {
    Builder::new(profile)?.build(&profile.folder())
}

/// Compiles the page's crates, which is most of its build.
pub(crate) fn compile(profile: Profile) -> Outcome {
    let mut build = run::cargo(&["build", "--package", "web", "--profile", profile.name()]);
    run::succeed(build.args(["--target", setup::wasm_target()?]).args(profile.features()))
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
    profile: Profile,
    trunk: PathBuf,
    path: OsString,
}

impl Builder {
    /// Sets up the tools, and meanwhile compiles the page's crates, which need none of them.
    pub(crate) fn new(profile: Profile) -> Outcome<Builder> {
        thread::scope(|scope| {
            let builder = scope.spawn(|| Builder::set_up(profile));
            compile(profile)?;
            builder.join().map_err(|_| anyhow!("the set-up of the page's tools panicked"))?
        })
    }

    fn set_up(profile: Profile) -> Outcome<Builder> {
        let mut folders = vec![setup::wasm_bindgen()?];
        let trunk = setup::trunk()?.join("trunk");
        setup::website_packages()?;
        let inherited = env::var_os("PATH").unwrap_or_default();
        let inherited: Vec<PathBuf> = env::split_paths(&inherited).collect();
        // Programs from PATH are found there again. Before the others, their folder could hide one
        // of the right version behind one of a wrong version.
        folders.retain(|folder| !inherited.contains(folder));
        folders.extend(inherited);
        let path = env::join_paths(folders).context("PATH")?;
        Ok(Builder { profile, trunk, path })
    }

    /// Builds the page into this folder.
    pub(crate) fn build(&self, folder: &Path) -> Outcome {
        let index = project::root().join("index.html");
        if !index.is_file() {
            bail!("there is no page to build: {} is missing", index.display());
        }
        let mut trunk = run::program(&self.trunk);
        trunk.args(["build", "--skip-version-check", "--dist"]).arg(folder);
        trunk.args(self.profile.features()).env("PATH", &self.path);
        if env::var_os("NO_COLOR").is_some() {
            // Trunk reads this as a yes or no and stops at any other value, such as the usual 1.
            trunk.env("NO_COLOR", "true");
        }
        trunk.args(["--cargo-profile", self.profile.name()]);
        if self.profile == Profile::Release {
            trunk.arg("--release").env(split::WASM_OPT, setup::wasm_opt()?);
        }

        // All builds of the page in this checkout share intermediate files.
        let _lock = lock::acquire("page", "waiting for another build of the page")?;
        run::succeed(&mut trunk)
    }
}
