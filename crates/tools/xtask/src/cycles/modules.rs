//! The modules of each crate, and the one that defines an item.

use super::source::Source;
use crate::Outcome;
use fs_err as fs;
use std::collections::BTreeMap;
use std::path::Path;
use walkdir::WalkDir;

/// The path of a module below its crate: empty for the crate itself.
pub(super) type Module = Vec<String>;

pub(super) fn name(module: &Module) -> String {
    if module.is_empty() { "lib".into() } else { module.join("::") }
}

pub(super) fn modules(src: &Path) -> Outcome<BTreeMap<Module, Source>> {
    let mut found = BTreeMap::new();
    for entry in WalkDir::new(src) {
        let file = entry?.into_path();
        if file.extension().is_some_and(|kind| kind == "rs") && !file.ends_with("tests.rs") {
            found.insert(module(src, &file), Source::of(&fs::read_to_string(&file)?));
        }
    }
    Ok(found)
}

fn module(src: &Path, file: &Path) -> Module {
    let below = file.strip_prefix(src).unwrap_or(file).with_extension("");
    let mut parts: Module = below.iter().map(|part| part.to_string_lossy().into_owned()).collect();
    if parts.last().is_some_and(|last| ["mod", "lib", "main"].contains(&last.as_str())) {
        parts.pop();
    }
    parts
}

/// A path from the crate on; none if it leads into another crate.
pub(super) fn absolute(
    here: &Module,
    path: &[String],
    sources: &BTreeMap<Module, Source>,
) -> Option<Module> {
    let mut at = here.clone();
    let mut rest = path;
    match path.first().map(String::as_str)? {
        "crate" => (at, rest) = (Module::new(), &path[1..]),
        "self" => rest = &path[1..],
        "super" => {
            while rest.first().is_some_and(|part| part == "super") {
                at.pop();
                rest = &rest[1..];
            }
        }
        first if sources.get(here)?.children.contains(first) => {}
        _ => return None,
    }
    Some([at.as_slice(), rest].concat())
}

/// The module that defines the item at `path`, found through re-exports.
pub(super) fn defined(
    path: &[String],
    sources: &BTreeMap<Module, Source>,
    depth: u8,
) -> Option<Module> {
    let cut = (0..=path.len()).rev().find(|cut| sources.contains_key(&path[..*cut]))?;
    let module = path[..cut].to_vec();
    let rest = &path[cut..];
    let handed = rest.first().and_then(|name| sources.get(&module)?.reexports.get(name));
    match handed.and_then(|handed| absolute(&module, handed, sources)) {
        Some(handed) if depth < 8 => defined(&[&handed, &rest[1..]].concat(), sources, depth + 1),
        Some(_) | None => Some(module),
    }
}
