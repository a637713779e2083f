//! The folder of the built page.

use crate::Outcome;
use crate::arguments::Built;
use std::env;
use std::path::PathBuf;

/// The folder of the built page: as given, beside this program, or in a checkout.
pub(crate) fn folder(asked: &Built) -> Outcome<PathBuf> {
    let is_page = |folder: &PathBuf| folder.join("index.html").is_file();
    if let Some(folder) = &asked.folder {
        let wrong = || format!("{}: expected a built page, found no index.html", folder.display());
        return Some(folder.clone()).filter(is_page).ok_or_else(wrong);
    }
    let program = env::current_exe().ok().and_then(|it| it.canonicalize().ok());
    let beside = program.iter().flat_map(|program| program.ancestors().skip(1).take(3));
    let places =
        beside.flat_map(|folder| [folder.join("share/raft-lab/page"), folder.join("dist")]);
    places.chain([PathBuf::from("dist")]).find(is_page).ok_or_else(|| {
        "no built page was found: run `cargo xtask build` in a checkout, and pass its dist folder with --page"
            .to_owned()
    })
}
