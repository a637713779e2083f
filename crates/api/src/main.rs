//! `api RELEASED CURRENT LISTS`: compares two folders of rustdoc JSON, and checks that the lists of
//! public items in the third are current. `UPDATE=1` rewrites the lists.
//!
//! `docs/compatibility.md` has the rules; `cargo xtask test released` runs this program.

mod surface;

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn main() -> ExitCode {
    let folders: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let objections = match &folders[..] {
        [released, current, lists] => check(released, current, lists),
        _ => Err("expected three folders: RELEASED CURRENT LISTS".into()),
    };
    let objections = objections.unwrap_or_else(|why| vec![why.to_string()]);
    for it in &objections {
        eprintln!("{it}");
    }
    if objections.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn check(released: &Path, current: &Path, lists: &Path) -> Result<Vec<String>, Box<dyn Error>> {
    let old = crates(released)?;
    let mut objections = Vec::new();
    let mut renames = surface::Renames::new();
    for file in crates(current)? {
        renames.extend(surface::renames(&current.join(file))?);
    }
    for file in old.union(&crates(current)?) {
        let before = old
            .contains(file)
            .then(|| surface::read(&released.join(file), &renames))
            .transpose()?;
        let now = surface::read(&current.join(file), &renames)?;
        objections.extend(surface::objections(&before.unwrap_or_default(), &now));
        let listed = now.keys().filter(|it| !it.starts_with("impl"));
        let text: String = listed.flat_map(|it| [it, "\n"]).collect();
        let list = lists.join(file).with_extension("txt");
        if std::env::var_os("UPDATE").is_some() {
            fs::write(list, text)?;
        } else if fs::read_to_string(&list).ok() != Some(text) {
            let fix = "run `UPDATE=1 cargo xtask test released` and review the difference";
            objections.push(format!("{} is out of date: {fix}", list.display()));
        }
    }
    Ok(objections)
}

/// The names of the JSON files in a folder.
fn crates(folder: &Path) -> Result<BTreeSet<PathBuf>, Box<dyn Error>> {
    let names = fs::read_dir(folder)?.flatten().map(|it| PathBuf::from(it.file_name()));
    let names: BTreeSet<_> = names.filter(|it| it.extension() == Some("json".as_ref())).collect();
    if names.is_empty() {
        return Err(format!("{}: expected rustdoc JSON, found none", folder.display()).into());
    }
    Ok(names)
}
