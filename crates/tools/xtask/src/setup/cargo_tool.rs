//! Tools written in Rust: prebuilt if possible, otherwise built from source.

use super::archive::Archive;
use super::{cache, may_fetch, path};
use crate::{Outcome, project, report, run};
use anyhow::{Context, anyhow};
use fs_err as fs;
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};

/// The latest version that conda-forge has built. Compiling Trunk takes longer than the page.
const TRUNK: &str = "0.21.14";
/// The version of mdBook, for the tests of the preprocessor.
const MDBOOK: &str = "0.5.4";
/// The profile for a tool that is built from source: it runs for seconds, and people wait for its
/// build.
const QUICK_BUILD: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "0"),
];
/// The folder in which an archive is unpacked, or a tool of ours is built.
const DOWNLOAD: &str = "download";
/// The programs that install packages of conda-forge, the fastest first.
const CONDA: [&str; 3] = ["micromamba", "mamba", "conda"];

/// The folder with `trunk`.
pub(crate) fn trunk() -> Outcome<PathBuf> {
    let archive = platform().map(|(arch, _, system)| {
        let base = "https://github.com/trunk-rs/trunk/releases/download";
        let url = format!("{base}/v{TRUNK}/trunk-{arch}-{system}.tar.gz");
        Archive { url, checksum_ending: Some(".sha256") }
    });
    CargoTool {
        program: "trunk",
        version: TRUNK.into(),
        version_text: format!("trunk {TRUNK}"),
        source: Source::Registry { options: &[] },
        archive,
        conda: Some("trunk"),
    }
    .ensure()
}

/// The folder with `mdbook`, built without its server and search.
pub(crate) fn mdbook() -> Outcome<PathBuf> {
    let archive = platform().map(|(arch, portable, _)| mdbook_archive(arch, portable));
    CargoTool {
        program: "mdbook",
        version: MDBOOK.into(),
        version_text: format!("mdbook v{MDBOOK}"),
        source: Source::Registry { options: &["--no-default-features"] },
        archive,
        conda: None,
    }
    .ensure()
}

/// mdBook's archive, which has no published checksum. For arm64 Linux there is only a musl build.
fn mdbook_archive(arch: &str, system: &str) -> Archive {
    let base = "https://github.com/rust-lang/mdBook/releases/download";
    let system = system.replace("-gnu", "-musl");
    let url = format!("{base}/v{MDBOOK}/mdbook-v{MDBOOK}-{arch}-{system}.tar.gz");
    Archive { url, checksum_ending: None }
}

/// The folder with `wasm-bindgen`, which must be of the very version that the page links.
pub(crate) fn wasm_bindgen() -> Outcome<PathBuf> {
    let version = project::locked_version("wasm-bindgen")?;
    let archive = platform().map(|(arch, portable, _)| {
        let base = "https://github.com/wasm-bindgen/wasm-bindgen/releases/download";
        let url = format!("{base}/{version}/wasm-bindgen-{version}-{arch}-{portable}.tar.gz");
        Archive { url, checksum_ending: Some(".sha256sum") }
    });
    CargoTool {
        program: "wasm-bindgen",
        version_text: format!("wasm-bindgen {version}"),
        version,
        source: Source::Workspace { package: "bindgen" },
        archive,
        conda: None,
    }
    .ensure()
}

/// The names of this machine in release archives: the processor, the most portable system name, and
/// the most usual one.
fn platform() -> Option<(&'static str, &'static str, &'static str)> {
    match (ARCH, OS) {
        ("x86_64", "linux") => Some((ARCH, "unknown-linux-musl", "unknown-linux-gnu")),
        ("aarch64", "linux") => Some((ARCH, "unknown-linux-gnu", "unknown-linux-gnu")),
        ("x86_64" | "aarch64", "macos") => Some((ARCH, "apple-darwin", "apple-darwin")),
        _ => None,
    }
}

/// The sources of a tool, for a machine without a prebuilt one. Their dependencies are locked.
enum Source {
    /// The package of the program's name on crates.io, with these options for `cargo install`.
    Registry { options: &'static [&'static str] },
    /// A package of ours, with a program of its name.
    Workspace { package: &'static str },
}

struct CargoTool {
    program: &'static str,
    version: String,
    /// The version as the program prints it.
    version_text: String,
    source: Source,
    /// The published archive for this machine, if there is one.
    archive: Option<Archive>,
    /// The name of its package in conda-forge, if that has this version.
    conda: Option<&'static str>,
}

impl CargoTool {
    fn ensure(&self) -> Outcome<PathBuf> {
        let text = self.version_text.as_str();
        if let Some(folder) = path::find(self.program, text) {
            return Ok(folder);
        }
        let name = format!("{}-{}", self.program, self.version);
        let valid = |path: &Path| path::answers(&self.binary(path), text);
        let install = |part: &Path| {
            may_fetch(text, "looking for a prebuilt one")?;
            if let Err(why) = self.download(part, text) {
                report::note(&format!("no prebuilt {text} ({why:#})"));
                let conda = self.conda.map(|package| self.install_by_conda(package, part, text));
                if let Some(Err(why)) = &conda {
                    report::note(&format!("none from conda-forge either ({why:#})"));
                }
                if conda.is_none_or(|outcome| outcome.is_err()) {
                    report::note(&format!("building {text} from source, which takes a while"));
                    self.build(part)?;
                }
            }
            // Archives and packages leave one, whether they served or not.
            let _ = fs::remove_dir_all(part.join(DOWNLOAD));
            Ok(())
        };
        cache::ensure(&name, valid, install).map(|path| path.join("bin"))
    }

    fn binary(&self, path: &Path) -> PathBuf {
        path.join("bin").join(format!("{}{EXE_SUFFIX}", self.program))
    }

    /// Puts the program of the release archive into `part`, if it is there and runs here.
    fn download(&self, part: &Path, text: &str) -> Outcome {
        let archive = self.archive.as_ref().context("none is published for this machine")?;
        let work = part.join(DOWNLOAD);
        archive.unpack_into(&work)?;

        let file = format!("{}{EXE_SUFFIX}", self.program);
        let unpacked = find_below(&work, &file).context("it is not in its archive")?;
        self.take(&unpacked, part, text)
    }

    /// Puts the program of its package in conda-forge into `part`, if one of the installers is here.
    fn install_by_conda(&self, package: &str, part: &Path, text: &str) -> Outcome {
        let conda = path::find_any(&CONDA).context("micromamba, mamba and conda are missing")?;
        let work = part.join(DOWNLOAD).join("conda");
        let mut create = run::program(conda);
        create.args(["create", "--yes", "--quiet", "--override-channels", "--channel"]);
        create.args(["conda-forge", "--prefix"]).arg(&work);
        run::answer(create.arg(format!("{package}={}", self.version)))?;
        self.take(&work.join("bin").join(self.program), part, text)
    }

    /// Moves an unpacked program to its place, and tries it there.
    fn take(&self, unpacked: &Path, part: &Path, text: &str) -> Outcome {
        let binary = self.binary(part);
        fs::create_dir_all(part.join("bin")).and_then(|()| fs::rename(unpacked, &binary))?;
        if path::answers(&binary, text) { Ok(()) } else { Err(anyhow!("it does not run here")) }
    }

    /// Builds the program into `part`.
    fn build(&self, part: &Path) -> Outcome {
        match self.source {
            Source::Registry { options } => {
                let mut install = run::cargo(&["install", "--locked", "--force", self.program]);
                install.args(["--version", &self.version]).args(options).envs(QUICK_BUILD);
                run::succeed(install.arg("--root").arg(part))
            }
            Source::Workspace { package } => {
                // In a folder of its own, it does not wait for the lock of another build.
                let folder = part.join(DOWNLOAD).join("target");
                let mut build = run::cargo(&["build", "--locked", "--profile", "tool"]);
                run::succeed(build.args(["--package", package, "--target-dir"]).arg(&folder))?;
                let built = folder.join("tool").join(format!("{package}{EXE_SUFFIX}"));
                self.take(&built, part, &self.version_text)
            }
        }
    }
}

/// An archive holds its program at the top or one folder deeper.
fn find_below(folder: &Path, file: &str) -> Option<PathBuf> {
    let entries = fs::read_dir(folder).ok()?.flatten().map(|entry| entry.path());
    let mut paths = vec![folder.join(file)];
    paths.extend(entries.map(|entry| entry.join(file)));
    paths.into_iter().find(|path| path.is_file())
}
