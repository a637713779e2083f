//! The packages in `target/package`: the engine and the player for npm, and the archives of the player, the
//! website and `raft-lab`.

use crate::page::{self, Profile};
use crate::{Outcome, notices, project, report, run, setup, site, workspace};
use anyhow::{Context, anyhow, bail};
use fs_err as fs;
use std::path::{Path, PathBuf};
use std::{env, thread};

/// The name of the bindings, which the package's files use.
const ENGINE: &str = "engine";
/// The folder of the page, relative to the one that contains `bin/raft-lab`.
const LAB_PAGE: &str = "share/raft-lab/page";

/// A way to build the programs in the packages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Programs {
    /// As they are published.
    Optimized,
    /// From the crates that the quick tier has compiled, to test the packages.
    Unoptimized,
}

impl Programs {
    /// Cargo's profile for the WebAssembly.
    fn wasm_profile(self) -> &'static str {
        match self {
            Programs::Optimized => "release",
            Programs::Unoptimized => Profile::Development.name(),
        }
    }
}

/// The folder of the built package.
pub(crate) fn folder() -> PathBuf {
    project::root().join("target/package").join(ENGINE)
}

/// Builds the page and all packages.
pub(crate) fn build() -> Outcome {
    site::build(&site::Options::default())?;
    from_dist(Programs::Optimized)
}

/// Checks that a release's tag names the version of its packages.
pub(crate) fn check_tag(tag: &str) -> Outcome {
    let expected = concat!("v", env!("CARGO_PKG_VERSION"));
    if tag != expected {
        bail!(
            "expected the tag {expected}, found {tag:?}: change the version in Cargo.toml, or the tag"
        );
    }
    report::note(&format!("the tag {tag} matches the version"));
    Ok(())
}

/// Builds all packages, with the page that is in `dist/`.
pub(crate) fn from_dist(programs: Programs) -> Outcome {
    if !project::dist().join("manual/index.html").is_file() {
        bail!("expected the website in dist/, found none: run `cargo xtask build` first");
    }

    website()?;

    compile_modules(programs)?;

    // `wasm-opt` and the linking of `raft-lab` each use one processor for a minute.
    thread::scope(|scope| {
        let for_npm = scope.spawn(|| engine(programs).and_then(|()| player(programs)));
        lab(programs)?;
        for_npm.join().map_err(|_| anyhow!("the build of the npm packages panicked"))?
    })
}

/// Compiles the WebAssembly of the npm packages, which does not need the page.
pub(crate) fn compile_modules(programs: Programs) -> Outcome {
    // Cargo omits link-time optimization for a crate that is also built as an `rlib`.
    for package in ["npm-engine", "render-embed"] {
        let mut build = run::cargo(&["rustc", "--lib", "--crate-type", "cdylib"]);
        build.args(["--profile", programs.wasm_profile()]);
        run::succeed(build.args(["--target", setup::wasm_target()?, "--package", package]))?;
    }
    Ok(())
}

/// Installs `raft-lab` as `cargo install` does, and the page where it looks for it.
pub(crate) fn install() -> Outcome {
    let named = ["CARGO_INSTALL_ROOT", "CARGO_HOME"].into_iter().find_map(env::var_os);
    let root = named.map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let root = root.and_then(|it| std::path::absolute(it).ok());
    let root = root.context("expected a folder in CARGO_INSTALL_ROOT, CARGO_HOME or HOME")?;
    page::build(Profile::Release)?;
    let mut install = run::cargo(&["install", "--locked", "--force", "--path", "crates/raft-lab"]);
    run::succeed(install.arg("--root").arg(&root))?;
    let page = root.join(LAB_PAGE);
    empty(&page)?;
    site::copy_player(&page)?;
    report::note(&format!("installed raft-lab and its page in {}", root.display()));
    Ok(())
}

/// The page as an npm package with its command and plugins, and as a plain archive.
fn player(programs: Programs) -> Outcome {
    let packages = project::root().join("target/package");
    let player = packages.join("player");
    empty(&player)?;
    written_files("web/player", &player)?;
    empty(&player.join("types"))?;
    written_files("web/player/types", &player.join("types"))?;
    fs::copy(project::root().join("LICENSE.md"), player.join("LICENSE.md"))?;
    site::copy_player(&player.join("page"))?;
    bindings("render-embed", programs, &player.join(ENGINE))?;
    setup::node()?;
    for package in [&player, &folder()] {
        setup::licenses::copy_to(package)?;
        let mut pack = run::npm();
        run::answer(pack.current_dir(package).args(["pack", "--pack-destination"]).arg(&packages))?;
    }
    let name = format!("raft-playground-{}", env!("CARGO_PKG_VERSION"));
    empty(&packages.join(&name))?;
    site::copy_player(&packages.join(&name))?;
    archive(&name)
}

/// The playground with the course and the manual, for any file server.
fn website() -> Outcome {
    let name = format!("raft-website-{}", env!("CARGO_PKG_VERSION"));
    let folder = project::root().join("target/package").join(&name);
    empty(&folder)?;
    site::copy_all(&project::dist(), &folder)?;
    archive(&name)
}

/// Packs a folder of `target/package`, with our licences, as a `.tar.gz` beside it.
fn archive(name: &str) -> Outcome {
    let packages = project::root().join("target/package");
    setup::licenses::copy_to(&packages.join(name))?;

    let mut tar = run::program("tar");
    tar.current_dir(packages);
    run::succeed(tar.arg("-czf").arg(format!("{name}.tar.gz")).arg(name))
}

/// Packs `raft-lab` without the page.
pub(crate) fn program() -> Outcome {
    archive(&program_folder(Programs::Optimized)?)
}

/// Packs `raft-lab` with the page.
fn lab(programs: Programs) -> Outcome {
    let name = program_folder(programs)?;
    site::copy_player(&project::root().join("target/package").join(&name).join(LAB_PAGE))?;
    archive(&name)
}

/// Builds `raft-lab` into a folder of `target/package`, with its man pages and completions. Returns the folder's name.
fn program_folder(programs: Programs) -> Outcome<String> {
    let target = match programs {
        Programs::Optimized => {
            run::succeed(&mut run::cargo(&["build", "--release", "--package", "raft-lab"]))?;
            "target/release"
        }
        Programs::Unoptimized => {
            workspace::build_program("raft-lab")?;
            "target/debug"
        }
    };

    let root = project::root();
    let program = format!("raft-lab{}", env::consts::EXE_SUFFIX);
    let built = root.join(target).join(&program);
    let version = env!("CARGO_PKG_VERSION");
    let arch = env::consts::ARCH;
    let os = env::consts::OS;
    let name = format!("raft-lab-{version}-{arch}-{os}");
    let folder = root.join("target/package").join(&name);
    empty(&folder)?;
    fs::create_dir_all(folder.join("bin"))?;
    fs::copy(&built, folder.join("bin").join(&program))?;
    run::succeed(run::program(&built).arg("generate").arg(folder.join("share")))?;
    notices::write("raft-lab", "host-tuple", &folder)?;
    Ok(name)
}

pub(crate) fn engine(programs: Programs) -> Outcome {
    let folder = folder();
    bindings("npm-engine", programs, &folder)?;
    without_browser(&folder.join(format!("{ENGINE}.d.ts")))?;
    written_files("crates/npm-engine/package", &folder)
}

/// Writes the WebAssembly of a built crate into a folder, with its JavaScript bindings and its licences.
fn bindings(package: &str, programs: Programs, folder: &Path) -> Outcome {
    let target = setup::wasm_target()?;
    let bindgen = setup::wasm_bindgen()?;
    let file = format!("{}/{}.wasm", programs.wasm_profile(), package.replace('-', "_"));
    let module = project::root().join("target").join(target).join(file);
    empty(folder)?;
    let mut bind = run::program(bindgen.join("wasm-bindgen"));
    bind.args(["--target", "web", "--out-name", ENGINE, "--out-dir"]).arg(folder).arg(&module);
    run::succeed(&mut bind)?;

    if programs == Programs::Optimized {
        let bound = folder.join(format!("{ENGINE}_bg.wasm"));
        let mut shrink = run::program(setup::wasm_opt()?.join("wasm-opt"));
        shrink.args(["-Oz", "--enable-bulk-memory", "--enable-nontrapping-float-to-int"]);
        run::succeed(shrink.arg(&bound).arg("-o").arg(&bound))?;
    }
    notices::write(package, target, folder)
}

/// Cuts the types of the loading functions: they name types of the browser, and `index.d.ts` has the
/// function that programs call.
fn without_browser(types: &Path) -> Outcome {
    let text = fs::read_to_string(types)?;
    let end = text.find("export type InitInput").unwrap_or(text.len());
    Ok(fs::write(types, &text[..end])?)
}

/// Copies the package's hand-written files, with the workspace's version.
fn written_files(source: &str, folder: &Path) -> Outcome {
    let source = project::root().join(source);
    for file in fs::read_dir(&source)?.flatten() {
        let from = file.path();
        if from.is_dir() {
            continue;
        }
        let text = fs::read_to_string(&from)?;
        let text = text.replace("\"VERSION\"", &format!("{:?}", env!("CARGO_PKG_VERSION")));
        let to = folder.join(file.file_name());
        fs::write(&to, text)?;
    }
    Ok(())
}

fn empty(folder: &Path) -> Outcome {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(error.into()),
        Ok(()) | Err(_) => Ok(fs::create_dir_all(folder)?),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_tag_of_the_workspace_version_is_accepted() {
        let version = project::locked_version("raft-lab").unwrap();
        check_tag(&format!("v{version}")).unwrap();
        for tag in ["", "v999.0.0", &version, &format!("v{version}-rc.1")] {
            assert!(check_tag(tag).unwrap_err().to_string().contains("Cargo.toml"), "{tag}");
        }
    }
}
