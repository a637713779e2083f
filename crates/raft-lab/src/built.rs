//! The folder of the built page.

use crate::Result;
use crate::arguments::PageOption;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The folder of the built page: as given, beside this program, in an installed player, or in a checkout.
pub(crate) fn folder(args: &PageOption) -> Result<PathBuf> {
    if let Some(folder) = &args.folder {
        if is_page(folder) {
            return Ok(folder.clone());
        }
        let has_index = folder.join("index.html").is_file();
        let found = if has_index { "another site's index.html" } else { "no index.html" };
        return Err(format!("{}: expected a built page, found {found}", folder.display()));
    }

    let program = env::current_exe().and_then(|path| path.canonicalize()).unwrap_or_default();
    if let Some(folder) = candidates(&program).into_iter().find(|folder| is_page(folder)) {
        return Ok(folder);
    }

    let others = "Or install the player's npm package, or pass the page's folder with --page.";
    let advice = installation_advice(&program);
    Err(format!("this command needs the web page, which is not installed. {advice}\n{others}"))
}

/// The folders in which the page may be, in the order of preference.
fn candidates(program: &Path) -> Vec<PathBuf> {
    let mut folders = Vec::new();
    for parent in program.ancestors().skip(1).take(3) {
        folders.push(parent.join("share/raft-lab/page"));
        folders.push(parent.join("dist"));
    }

    let current = env::current_dir().unwrap_or_default();
    for project in current.ancestors() {
        folders.push(project.join("node_modules/@raft-playground/player/page"));
    }

    // A global npm installation links its command to the package's `cli.js`.
    for bin in env::split_paths(&env::var_os("PATH").unwrap_or_default()) {
        if let Ok(script) = bin.join("raft-playground").canonicalize() {
            folders.push(script.with_file_name("page"));
        }
    }

    folders.push(current.join("dist"));
    folders
}

/// True if the folder has the playground's `index.html`, and not that of another project.
fn is_page(folder: &Path) -> bool {
    let index = fs::read_to_string(folder.join("index.html")).unwrap_or_default();
    index.contains(r#" data-run="" data-home=""#)
}

/// The command that installs the page. `cargo install --git` keeps the checkout that it built from.
fn installation_advice(program: &Path) -> String {
    let checkout = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2);
    if let Some(checkout) = checkout
        && checkout.join("Trunk.toml").is_file()
        && let Some(bin) = program.parent()
        && bin.ends_with("bin")
        && let Some(root) = bin.parent()
    {
        return format!(
            "To install it, run:\n  (cd '{}' && CARGO_INSTALL_ROOT='{}' cargo xtask install)",
            checkout.display(),
            root.display()
        );
    }
    "Run `cargo xtask install` in a checkout.".to_owned()
}
