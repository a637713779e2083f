//! `licenses.txt` of a built package: our licence, and those of the crates that it links.

use crate::{Outcome, project, run};
use anyhow::Context;
use fs_err as fs;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The lowercase prefixes of file names that hold a licence or a notice.
const PREFIXES: [&str; 5] = ["license", "licence", "copying", "copyright", "notice"];

/// A third-party crate.
struct Dependency {
    /// The name and the version.
    name: String,
    /// The SPDX expression.
    license: String,
    /// The contents of its licence files.
    texts: BTreeSet<String>,
}

/// Writes the file for `package`, as built for `target`, into `folder`.
pub(crate) fn write(package: &str, target: &str, folder: &Path) -> Outcome {
    let ours = read(&project::root().join("LICENSE.md"))?;
    let text = format!("{ours}\n{}", render(&dependencies(package, target)?));
    let file = folder.join("licenses.txt");
    Ok(fs::write(&file, text)?)
}

/// The linked crates, without those that only run at build time.
fn dependencies(package: &str, target: &str) -> Outcome<Vec<Dependency>> {
    let mut tree = run::cargo(&["tree", "--package", package, "--target", target]);
    let tree = run::answer(tree.args(["--edges", "normal,no-proc-macro", "--prefix", "none"]))?;
    let linked: BTreeSet<(&str, &str)> = tree
        .lines()
        .filter_map(|line| line.split_once(" v"))
        .filter_map(|(name, rest)| Some((name, rest.split(' ').next()?)))
        .collect();
    let mut metadata = run::cargo(&["metadata", "--format-version", "1"]);
    let metadata = run::answer(metadata.args(["--filter-platform", target]))?;
    let metadata: Value = serde_json::from_str(&metadata).context("cargo metadata")?;
    let mut all = Vec::new();
    for (name, version) in linked {
        let mut packages = metadata["packages"].as_array().into_iter().flatten();
        let found = packages.find(|it| it["name"] == name && it["version"] == version);
        let found = found.context(format!("cargo metadata lacks {name} {version}"))?;
        if found["source"].is_null() {
            continue;
        }
        let manifest = Path::new(found["manifest_path"].as_str().unwrap_or_default());
        let files = license_files(&manifest.with_file_name(""), 1);
        all.push(Dependency {
            name: format!("{name} {version}"),
            license: found["license"].as_str().unwrap_or("see its licence file").to_owned(),
            texts: files.iter().map(|file| read(file)).collect::<Outcome<_>>()?,
        });
    }
    Ok(all)
}

/// The licence files in a folder and `depth` levels below it, where bundled C sources have theirs.
fn license_files(folder: &Path, depth: u8) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if path.is_dir() {
            files.extend(depth.checked_sub(1).into_iter().flat_map(|it| license_files(&path, it)));
        } else if PREFIXES.iter().any(|it| name.starts_with(it)) && !name.ends_with(".rs") {
            files.push(path);
        }
    }
    files
}

fn read(file: &Path) -> Outcome<String> {
    let bytes = fs::read(file)?;
    Ok(String::from_utf8_lossy(&bytes).replace("\r\n", "\n"))
}

/// The list of crates, then each distinct text once, under the crates that ship it.
fn render(dependencies: &[Dependency]) -> String {
    let mut list = String::from("## Third-party Rust crates in this package\n\n");
    let mut users: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for Dependency { name, license, texts } in dependencies {
        let remark = if texts.is_empty() { " (the crate ships no licence file)" } else { "" };
        list += &format!("{name}: {license}{remark}\n");
        for text in texts {
            users.entry(text.trim()).or_default().push(name);
        }
    }
    let texts = users.iter().map(|(text, names)| format!("\n### {}\n\n{text}\n", names.join(", ")));
    list + &texts.collect::<String>()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn linked_crates_are_listed_with_their_texts_but_not_build_tools_or_our_own() {
        let text = render(&dependencies("raft-lab", "host-tuple").unwrap());
        let lists = |name: &str| text.lines().any(|line| line.starts_with(&format!("{name} ")));
        assert!(lists("clap") && lists("rquickjs-sys"), "{text}");
        assert!(!lists("serde_derive") && !lists("cc") && !lists("snapbox") && !lists("sim"));
        assert!(text.contains("Fabrice Bellard"), "QuickJS is bundled in rquickjs-sys");
        assert!(!text.contains("registry/src"), "a build must not depend on its folder");
    }
}
