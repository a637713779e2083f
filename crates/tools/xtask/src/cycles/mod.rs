//! Checks that imports form no cycle, neither between files nor between the folders of a crate, and
//! prints the longest chain of folders. ARCHITECTURE.md must show the crates as they import each other.
//! Re-exports are followed to the file that defines the name.

mod layers;
mod modules;
mod source;

use crate::{Outcome, project};
use anyhow::bail;
use modules::{Module, absolute, defined, modules, name};
use source::Source;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The imports between modules, with the imported names.
type Edges = BTreeMap<(Module, Module), BTreeSet<String>>;

/// Prints every cycle, their number, and the longest chain of folders.
pub(crate) fn check() -> Outcome {
    let mut count = 0;
    let mut longest = (String::new(), Vec::new());
    let sources = project::crate_folders().into_iter().map(|folder| folder.join("src"));
    for source in sources.filter(|source| source.is_dir()) {
        let files = edges(&modules(&source)?);
        let mut layered = files.clone();
        layered.retain(|(from, to), _| !is_to_tool_state(from, to));
        let mut folders = folders(&layered);
        if source.ends_with("web/src") {
            // The page downloads its tools, which are built from the page's own parts.
            folders.retain(|(_, to), _| to != &["tools"]);
        }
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
    if count > 0 {
        bail!("expected no cycle of imports");
    }

    layers::check()
}

/// True for the only imports that may point upwards. The player or the lab in `state` holds the state, the messages and the
/// tasks of the tools that use it, so a tool's `state.rs` is as low as its owner.
fn is_to_tool_state(from: &Module, to: &Module) -> bool {
    let is_of_store = from.first().is_some_and(|folder| folder == "state");
    let is_to_tool = to.first().is_some_and(|folder| folder == "tools");
    let is_to_state = to.last().is_some_and(|file| file == "state");
    is_to_tool && (is_of_store || is_to_state)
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
    fn two_files_that_import_each_other_are_a_cycle_and_a_one_way_import_is_none() {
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
    fn folders_that_import_each_other_are_a_cycle_although_their_files_are_none() {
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
    fn below_the_tools_only_the_store_imports_more_than_their_state() {
        let allows = |from: &str, to: &str| {
            let [from, to] = [from, to].map(|it| it.split("::").map(String::from).collect());
            is_to_tool_state(&from, &to)
        };
        assert!(allows("state::effect", "tools::find::finder"));
        assert!(allows("panel::keys", "tools::find::state"));
        assert!(!allows("panel::why", "tools::story::view"));
        assert!(!allows("state::store", "panel::state"));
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
