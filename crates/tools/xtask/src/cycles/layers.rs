//! The layers of the crates, as ARCHITECTURE.md shows them: who imports whom.

use crate::{Outcome, project};
use anyhow::anyhow;
use fs_err as fs;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

const FILE: &str = "ARCHITECTURE.md";
/// The fence around the layers in that file.
const FENCE: &str = "```";

/// The crates that each crate imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

/// Compares the first block of ARCHITECTURE.md with the imports between the crates.
pub(super) fn check() -> Outcome {
    let expected = diagram(&imports()?);
    let file = project::root().join(FILE);
    let text = fs::read_to_string(&file)?;
    let found = text.split(FENCE).nth(1).unwrap_or_default();
    if found.trim() == expected.trim() {
        return Ok(());
    }
    Err(anyhow!("expected the layers as they are in the first block of {FILE}:\n{expected}"))
}

fn imports() -> Outcome<Imports> {
    let folders = project::crate_folders();
    let named = |folder: &Path| folder.file_name().map(|it| it.to_string_lossy().into_owned());
    let names: BTreeSet<String> = folders.iter().filter_map(|folder| named(folder)).collect();
    let mut imports = Imports::new();
    for folder in &folders {
        let file = folder.join("Cargo.toml");
        let manifest = fs::read_to_string(&file)?;
        let imported = dependencies(&manifest).into_iter().filter(|name| names.contains(name));
        imports.extend(named(folder).map(|name| (name, imported.collect())));
    }
    Ok(imports)
}

/// The names of the dependencies in a manifest, without those of tests and builds.
fn dependencies(manifest: &str) -> Vec<String> {
    let mut is_in = false;
    let mut names = Vec::new();
    for line in manifest.lines() {
        if line.starts_with('[') {
            let section = line.trim_end_matches(']');
            is_in = section.ends_with("dependencies") && !section.ends_with("-dependencies");
        } else if is_in && let Some((name, _)) = line.split_once([' ', '=']) {
            names.push(name.to_owned());
        }
    }
    names
}

/// One line for each crate that imports others, from the top. Crates that an imported one imports in turn
/// are left out.
fn diagram(imports: &Imports) -> String {
    let below = |name: &String| reached(imports, name);
    let mut lines: Vec<(usize, String)> = Vec::new();
    for (name, direct) in imports.iter().filter(|(_, direct)| !direct.is_empty()) {
        let implied: BTreeSet<String> = direct.iter().flat_map(below).collect();
        let shown: Vec<&str> =
            direct.iter().filter(|it| !implied.contains(*it)).map(String::as_str).collect();
        lines.push((height(imports, name), format!("{name:<17}► {}", shown.join(", "))));
    }
    lines.sort_by(|a, b| b.0.cmp(&a.0).then_with(|| a.1.cmp(&b.1)));
    lines.into_iter().map(|(_, line)| line + "\n").collect()
}

/// Every crate below this one.
fn reached(imports: &Imports, name: &String) -> BTreeSet<String> {
    let direct = imports.get(name).into_iter().flatten();
    direct.flat_map(|it| reached(imports, it).into_iter().chain([it.clone()])).collect()
}

/// The length of the longest way down.
fn height(imports: &Imports, name: &String) -> usize {
    let direct = imports.get(name).into_iter().flatten();
    direct.map(|it| 1 + height(imports, it)).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_crate_names_those_that_it_alone_imports() {
        let of = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let imports: Imports = [
            ("raft".to_owned(), of(&[])),
            ("sim".to_owned(), of(&["raft"])),
            ("view".to_owned(), of(&["raft", "sim"])),
        ]
        .into();
        assert_eq!(diagram(&imports), "view             ► sim\nsim              ► raft\n");
    }

    #[test]
    fn dependencies_of_tests_are_none() {
        let manifest = "[package]\nname = \"a\"\n[dependencies]\nsim = { workspace = true }\n\
            [target.'cfg(x)'.dependencies]\nraft={}\n[dev-dependencies]\nview = \"1\"\n";
        assert_eq!(dependencies(manifest), ["sim", "raft"]);
    }
}
