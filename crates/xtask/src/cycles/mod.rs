//! Checks that imports form no cycle, neither between files nor between the folders of a crate, and
//! prints the longest chain of folders. ARCHITECTURE.md must show the crates as they import each other.
//! Re-exports are followed to the file that defines the name.

mod layers;
mod source;

use crate::{Outcome, project};
use source::Source;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The path of a module below its crate: empty for the crate itself.
type Module = Vec<String>;

/// The imports between modules, with the imported names.
type Edges = BTreeMap<(Module, Module), BTreeSet<String>>;

/// Prints every cycle, their number, and the longest chain of folders.
pub(crate) fn check() -> Outcome {
    let mut count = 0;
    let mut longest = (String::new(), Vec::new());
    for source in crates()? {
        let files = edges(&modules(&source)?);
        let mut folders = folders(&files);
        // The store holds the state of the tools that use it, so the folder `tools` is on both sides. Its files are not.
        folders.retain(|(_, to), _| to != &["tools"]);
        for edges in [&files, &folders] {
            for cycle in cycles(edges) {
                count += 1;
                print(&source, &cycle, edges);
            }
        }
        if let Some(chain) = chain(&folders).filter(|chain| chain.len() > longest.1.len()) {
            longest = (source.display().to_string(), chain);
        }
    }
    println!("longest chain of folders, in {}: {}", longest.0, names(&longest.1, " -> "));
    println!("{count} cycles");
    if count == 0 { layers::check() } else { Err("expected no cycle of imports".into()) }
}

fn print(source: &Path, cycle: &BTreeSet<Module>, edges: &Edges) {
    println!("{}: {}", source.display(), names(cycle, " <-> "));
    for ((from, to), imported) in edges {
        if cycle.contains(from) && cycle.contains(to) {
            let imported: Vec<&str> = imported.iter().map(String::as_str).collect();
            println!("    {} -> {}: {}", name(from), name(to), imported.join(", "));
        }
    }
}

fn names<'a>(modules: impl IntoIterator<Item = &'a Module>, between: &str) -> String {
    modules.into_iter().map(name).collect::<Vec<_>>().join(between)
}

/// The imports between the folders of a crate. A file beside `lib.rs` counts as a folder.
fn folders(files: &Edges) -> Edges {
    let mut folders = Edges::new();
    for ((from, to), names) in files {
        let (from, to) = (from.iter().take(1), to.iter().take(1));
        let ends: (Module, Module) = (from.cloned().collect(), to.cloned().collect());
        if ends.0 != ends.1 && !ends.0.is_empty() {
            folders.entry(ends).or_default().extend(names.iter().cloned());
        }
    }
    folders
}

/// The longest chain of folders; none if there is a cycle or no import.
fn chain(folders: &Edges) -> Option<Vec<Module>> {
    let mut chains: BTreeMap<&Module, Vec<Module>> = BTreeMap::new();
    for _ in 0..=folders.len() {
        let mut grew = false;
        for (from, to) in folders.keys() {
            let below = chains.get(to).cloned().unwrap_or_else(|| vec![to.clone()]);
            if chains.get(from).is_none_or(|chain| chain.len() <= below.len()) {
                chains.insert(from, [vec![from.clone()], below].concat());
                grew = true;
            }
        }
        if !grew {
            return chains.into_values().max_by_key(Vec::len);
        }
    }
    None
}

fn name(module: &Module) -> String {
    if module.is_empty() { "lib".into() } else { module.join("::") }
}

/// The `src` folder of every crate.
fn crates() -> Outcome<Vec<PathBuf>> {
    let folder = project::root().join("crates");
    let entries = fs::read_dir(&folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    let mut all: Vec<PathBuf> = entries.flatten().map(|entry| entry.path().join("src")).collect();
    all.push(project::root().join("web/src"));
    all.retain(|src| src.is_dir());
    all.sort();
    Ok(all)
}

fn modules(src: &Path) -> Outcome<BTreeMap<Module, Source>> {
    let mut found = BTreeMap::new();
    let mut folders = vec![src.to_path_buf()];
    while let Some(folder) = folders.pop() {
        let describe_error = |why: std::io::Error| format!("{}: {why}", folder.display());
        for entry in fs::read_dir(&folder).map_err(describe_error)?.flatten() {
            let file = entry.path();
            if file.is_dir() {
                folders.push(file);
            } else if file.extension().is_some_and(|kind| kind == "rs")
                && !file.ends_with("tests.rs")
            {
                let text = fs::read_to_string(&file).map_err(describe_error)?;
                found.insert(module(src, &file), Source::of(&text));
            }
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

fn edges(sources: &BTreeMap<Module, Source>) -> Edges {
    let mut edges = Edges::new();
    for (from, source) in sources {
        for path in source.imports.iter().filter_map(|path| absolute(from, path, sources)) {
            let Some(to) = defined(&path, sources, 0) else { continue };
            if to != *from && !to.is_empty() {
                let names = edges.entry((from.clone(), to)).or_default();
                names.extend(path.last().cloned());
            }
        }
    }
    edges
}

/// A path from the crate on; none if it leads into another crate.
fn absolute(here: &Module, path: &[String], sources: &BTreeMap<Module, Source>) -> Option<Module> {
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
fn defined(path: &[String], sources: &BTreeMap<Module, Source>, depth: u8) -> Option<Module> {
    let cut = (0..=path.len()).rev().find(|cut| sources.contains_key(&path[..*cut]))?;
    let module = path[..cut].to_vec();
    let rest = &path[cut..];
    let handed = rest.first().and_then(|name| sources.get(&module)?.hands_on.get(name));
    match handed.and_then(|handed| absolute(&module, handed, sources)) {
        Some(handed) if depth < 8 => defined(&[&handed, &rest[1..]].concat(), sources, depth + 1),
        Some(_) | None => Some(module),
    }
}

/// Modules that reach each other.
fn cycles(edges: &Edges) -> Vec<BTreeSet<Module>> {
    let mut reach: BTreeMap<&Module, BTreeSet<&Module>> = BTreeMap::new();
    for (from, to) in edges.keys() {
        reach.entry(from).or_default().insert(to);
    }
    loop {
        let farther: Vec<(&Module, &Module)> = reach
            .iter()
            .flat_map(|(from, to)| to.iter().filter_map(|by| Some((*from, reach.get(by)?))))
            .flat_map(|(from, to)| to.iter().map(move |to| (from, *to)))
            .filter(|(from, to)| !reach[from].contains(to))
            .collect();
        if farther.is_empty() {
            break;
        }
        for (from, to) in farther {
            reach.entry(from).or_default().insert(to);
        }
    }
    let mut found: Vec<BTreeSet<Module>> = Vec::new();
    for (from, to) in reach.iter().filter(|(from, to)| to.contains(*from)) {
        let back = |other: &&&Module| reach.get(**other).is_some_and(|back| back.contains(from));
        let cycle: BTreeSet<Module> = to.iter().filter(back).map(|one| (*one).clone()).collect();
        if !found.contains(&cycle) {
            found.push(cycle);
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(files: &[(&str, &str)]) -> Vec<BTreeSet<Module>> {
        fn module(name: &str) -> Module {
            name.split("::").map(String::from).collect()
        }
        let sources = files.iter().map(|(name, text)| (module(name), Source::of(text)));
        cycles(&edges(&sources.collect()))
    }

    #[test]
    fn two_files_that_import_each_other_are_a_circle_and_a_way_down_is_none() {
        let cycle = [("a", "use crate::b::B;"), ("b", "fn f() -> crate::a::A { todo!() }")];
        assert_eq!(found(&cycle).len(), 1);
        assert!(
            found(&[("a", "use crate::b::{B, c::{C, D}};"), ("b", ""), ("b::c", "")]).is_empty()
        );
    }

    #[test]
    fn a_parent_that_hands_names_on_is_seen_through_and_one_that_defines_is_not() {
        let child = ("a::b", "use super::c::C; use super::D;");
        let handing = ("a", "mod b; mod c; mod d; pub use b::B; pub use d::D;");
        assert!(found(&[handing, child, ("a::c", ""), ("a::d", "")]).is_empty());
        let defining = ("a", "mod b; use b::B; pub struct D;");
        assert_eq!(found(&[defining, child]).len(), 1);
    }

    #[test]
    fn folders_that_import_each_other_are_a_circle_although_their_files_are_none() {
        let files = [
            ("a", "mod x; mod y;"),
            ("b", "mod z;"),
            ("a::x", "use crate::b::z::Z;"),
            ("a::y", ""),
            ("b::z", "use crate::a::y::Y;"),
        ];
        let sources = files.iter().map(|(name, text)| {
            (name.split("::").map(String::from).collect::<Module>(), Source::of(text))
        });
        let files = edges(&sources.collect());
        assert!(cycles(&files).is_empty());
        assert_eq!(cycles(&folders(&files)).len(), 1);
        assert_eq!(chain(&folders(&files)), None);
    }

    #[test]
    fn the_longest_chain_of_folders_is_found() {
        let edge = |from: &str, to: &str| ((vec![from.into()], vec![to.into()]), BTreeSet::new());
        let folders = Edges::from([edge("a", "b"), edge("a", "c"), edge("b", "c"), edge("c", "d")]);
        let chain: Vec<String> = chain(&folders).unwrap_or_default().concat();
        assert_eq!(chain, ["a", "b", "c", "d"]);
    }

    #[test]
    fn a_word_in_a_comment_a_text_or_a_test_imports_nothing() {
        let text = "// use crate::b::B;\nconst A: &str = \"use crate::b::B;\";\n\
                    #[cfg(test)]\nmod tests { use crate::b::B; }";
        assert!(found(&[("a", text), ("b", "use crate::a::A;")]).is_empty());
    }
}
