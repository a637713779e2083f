//! The styles of the page as one file: many files compress two kilobytes worse, and are as
//! many requests more. Trunk asks for it before each build (`Trunk.toml`).

use crate::{Outcome, layouts, minify, project};
use fs_err as fs;

/// In the order in which they apply.
const FILES: [&str; 32] = [
    "tokens",
    "layout",
    "controls",
    "cluster",
    "panels",
    "logs",
    "timeline",
    "start",
    "skeleton",
    "site",
    "front",
    "measures",
    "scene",
    "painted",
    "drawer",
    "menu",
    "broken",
    "learning",
    "narrow",
    "card",
    "tablet",
    "compare",
    "own-log",
    "embed",
    "telling",
    "annotations",
    "figure",
    "manual",
    "health",
    "story",
    "editor",
    "download",
];

/// The files in `tools`, which are downloaded with the tools, and apply after all others.
const OF_TOOLS: [&str; 9] =
    ["share", "compare", "drawer", "learning", "film", "own-log", "editor", "trials", "task"];

/// The styles that only the tools need.
pub(crate) fn of_tools() -> Outcome<String> {
    join("web/styles/tools", &OF_TOOLS)
}

/// The files in `algorithm`, which are downloaded with its code.
const OF_ALGORITHM: [&str; 2] = ["listing", "layout"];

/// The styles that only the algorithm needs.
pub(crate) fn of_algorithm() -> Outcome<String> {
    join("web/styles/algorithm", &OF_ALGORITHM)
}

/// The files in `puzzles`.
const OF_PUZZLES: [&str; 4] = ["screen", "board", "embed", "task"];

/// The styles of the puzzle screen, which shows a listing too.
pub(crate) fn of_puzzles() -> Outcome<String> {
    Ok(of_algorithm()? + &join("web/styles/puzzles", &OF_PUZZLES)?)
}

/// Concatenates and minifies these files of a folder.
fn join(folder: &str, names: &[&str]) -> Outcome<String> {
    let mut all = String::new();
    for name in names {
        all += &read(folder, name)?;
    }
    minify::styles(&layouts::expand(all))
}

fn read(folder: &str, name: &str) -> Outcome<String> {
    let file = project::root().join(folder).join(name).with_extension("css");
    Ok(fs::read_to_string(&file)?)
}

/// Writes `target/page.css`, if that changes it.
pub(crate) fn write() -> Outcome {
    let all = join("web/styles", &FILES)?;
    let page = project::root().join("target/page.css");
    if fs::read_to_string(&page).is_ok_and(|old| old == all) {
        return Ok(());
    }
    Ok(fs::write(&page, all)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FOLDERS: [(&str, &[&str]); 4] = [
        ("web/styles", &FILES),
        ("web/styles/tools", &OF_TOOLS),
        ("web/styles/algorithm", &OF_ALGORITHM),
        ("web/styles/puzzles", &OF_PUZZLES),
    ];

    #[test]
    fn every_size_query_has_a_name() {
        for (folder, names) in FOLDERS {
            // `measures.css` is generated from the sizes of the pictures.
            for file in names.iter().filter(|name| **name != "measures") {
                for line in read(folder, file).unwrap().lines().filter(|it| it.contains("@media")) {
                    assert!(!line.contains("width") && !line.contains("height"), "{file}: {line}");
                    assert!(!layouts::expand(line.to_owned()).contains("--"), "{file}: {line}");
                }
            }
        }
    }

    #[test]
    fn no_file_of_styles_is_forgotten() {
        for (folder, names) in FOLDERS {
            let mut there: Vec<String> = fs::read_dir(project::root().join(folder))
                .unwrap()
                .flatten()
                .filter(|entry| entry.path().is_file())
                .map(|entry| entry.path().file_stem().unwrap().to_string_lossy().into_owned())
                .collect();
            let mut named = names.to_vec();
            there.sort();
            named.sort_unstable();
            assert_eq!(there, named);
        }
    }
}
