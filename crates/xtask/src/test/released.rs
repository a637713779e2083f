//! The promise to programs that were written against the last release: they still compile.
//!
//! Two things are looked at. The integration tests of that release are programs that use much of what it
//! had, and must compile against today's crates. And whoever matches an enum in full, or writes a struct
//! in full, needs its parts to stay as they were, which no test does for every type.

use super::verdict::Verdict;
use crate::tree::Tree;
use crate::{Outcome, project, run};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The commit of the last release. Whoever releases another writes it there.
const COMMIT: &str = include_str!("../../released.txt");

/// The crates that no program of others is written against.
const OWN: [&str; 4] = ["peers", "xtask", "later", "web"];

/// Compares today's crates with the last release, if the clone has it.
pub(super) fn check() -> Outcome<Verdict> {
    let commit = COMMIT.trim();
    let known = run::answer(run::program("git").args(["cat-file", "-t", commit]));
    if known.is_err() {
        return Ok(Verdict::NotRun(format!("this clone lacks the last release, {commit}")));
    }
    let folder = project::root().join("target/released");
    let before = unpacked(commit, &folder)?;
    let today = Tree::read(&project::root())?;
    let changed = changed(&types(&before), &types(&today));
    if !changed.is_empty() {
        return Err(format!("programs that use these in full break:\n  {}", changed.join("\n  ")));
    }
    compile(before, today, &folder.join("tests"))?;
    Ok(Verdict::Passed)
}

/// The sources of a commit.
fn unpacked(commit: &str, folder: &Path) -> Outcome<Tree> {
    let (archive, sources) = (folder.join("sources.tar"), folder.join("sources"));
    let told = |why: std::io::Error| format!("{}: {why}", folder.display());
    if sources.exists() {
        fs::remove_dir_all(&sources).map_err(told)?;
    }
    fs::create_dir_all(&sources).map_err(told)?;
    let mut pack = run::program("git");
    pack.args(["archive", "--format=tar", "--output"]).arg(&archive).args([commit, "crates"]);
    run::answer(&mut pack)?;
    run::answer(run::program("tar").arg("-xf").arg(&archive).arg("-C").arg(&sources))?;
    Tree::read(&sources)
}

/// Compiles the integration tests of the release against today's crates.
fn compile(mut tests: Tree, mut today: Tree, copy: &Path) -> Outcome {
    let is_test =
        |place: &Path| place.components().nth(2).is_some_and(|it| it.as_os_str() == "tests");
    tests.keep(is_test);
    today.keep(|place| !is_test(place) || place.starts_with("web"));
    today.take_over(tests);
    today.write(copy)?;
    let mut check = run::cargo(&["check", "--quiet", "--workspace", "--test", "*"]);
    for crate_of_ours in OWN {
        check.args(["--exclude", crate_of_ours]);
    }
    // In the common target folder cargo would take the copy's crates for those of the project, and build
    // none of them again when the project changes.
    check.current_dir(copy).env("CARGO_TARGET_DIR", project::root().join("target/released/built"));
    run::succeed(&mut check)
}

/// The parts of the public types of each crate: variants, and fields that are written in full.
type Types = BTreeMap<String, BTreeSet<String>>;

fn types(sources: &Tree) -> Types {
    let mut types = Types::new();
    for (place, text) in sources.texts() {
        let mut folders = place.components().map(|it| it.as_os_str().to_string_lossy());
        let (Some(first), Some(name), Some(source)) =
            (folders.next(), folders.next(), folders.next())
        else {
            continue;
        };
        let is_own = OWN.contains(&name.as_ref());
        if first == "crates" && source == "src" && !is_own {
            // Types of one name in two modules of the page's model are two types.
            let module = folders.next().filter(|_| name == "view");
            let name = module.map_or(name.to_string(), |module| format!("{name}/{module}"));
            read(&name, &text, &mut types);
        }
    }
    types
}

/// Reads the types of a file as rustfmt writes them: a type begins and ends at the margin, and each of its
/// parts is four places in.
fn read(of: &str, text: &str, types: &mut Types) {
    let mut inside: Option<(String, bool)> = None;
    let mut has_default = false;
    for line in text.lines() {
        if line.starts_with("#[derive(") {
            has_default = line.contains("Default");
        }
        let begins = |kind| line.strip_prefix(kind).filter(|_| line.ends_with('{'));
        if let Some(rest) = begins("pub enum ") {
            inside = Some((format!("{of}: enum {}", word(rest)), true));
        } else if let Some(rest) = begins("pub struct ") {
            let name = word(rest);
            let grows = has_default || text.contains(&format!("impl Default for {name}"));
            inside = (!grows).then(|| (format!("{of}: struct {name}"), false));
        } else if line == "}" {
            inside = None;
        }
        if !line.starts_with(['#', '/', ' ']) {
            has_default = false;
        }
        let Some((name, is_enum)) = &inside else { continue };
        let parts = types.entry(name.clone()).or_default();
        let Some(part) =
            line.strip_prefix("    ").filter(|it| !it.starts_with([' ', '/', '#', '}', ')']))
        else {
            continue;
        };
        match (is_enum, part.strip_prefix("pub ")) {
            (true, _) => parts.insert(word(part).into()),
            (false, Some(field)) => parts.insert(word(field).into()),
            // A struct with a field of its own is written by its crate alone.
            (false, None) => parts.insert(PRIVATE.into()),
        };
    }
}

/// The sign for fields that no program can write.
const PRIVATE: &str = "(private)";

fn word(text: &str) -> &str {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap_or(text)
}

/// The changes that break a program which names all parts of a type.
fn changed(before: &Types, today: &Types) -> Vec<String> {
    let mut changed = Vec::new();
    for (name, parts) in before.iter().filter(|(_, parts)| !parts.contains(PRIVATE)) {
        let Some(now) = today.get(name) else { continue };
        let more = now.difference(parts).map(|part| format!("{name} has a new part, {part}"));
        let fewer = parts.difference(now).map(|part| format!("{name} has lost {part}"));
        changed.extend(more.chain(fewer));
    }
    changed
}

#[cfg(test)]
mod tests {
    use super::*;

    const BEFORE: &str = "\
/// A colour.
pub enum Colour {
    /// Red.
    Red,
    Blue(u8),
    Other {
        name: String,
    },
}

#[derive(Clone, Default)]
pub struct Settings {
    pub a: u8,
}

pub struct Message {
    pub from: u8,
}

pub struct Cluster {
    pub size: u8,
    own: u8,
}
";

    fn told(now: &str) -> Vec<String> {
        let (mut before, mut today) = (Types::new(), Types::new());
        read("raft", BEFORE, &mut before);
        read("raft", now, &mut today);
        changed(&before, &today)
    }

    #[test]
    fn the_same_types_break_nobody() {
        assert!(told(BEFORE).is_empty());
    }

    #[test]
    fn a_new_variant_or_a_new_field_of_a_struct_written_in_full_is_told() {
        let new = BEFORE.replace("    Blue(u8),", "    Blue(u8),\n    Green,");
        assert_eq!(told(&new), ["raft: enum Colour has a new part, Green"]);
        let new = BEFORE.replace("    pub from: u8,", "    pub from: u8,\n    pub to: u8,");
        assert_eq!(told(&new), ["raft: struct Message has a new part, to"]);
        let new = BEFORE.replace("    Blue(u8),\n", "");
        assert_eq!(told(&new), ["raft: enum Colour has lost Blue"]);
    }

    #[test]
    fn a_struct_with_a_default_or_a_field_of_its_own_may_grow() {
        let new = BEFORE.replace("    pub a: u8,", "    pub a: u8,\n    pub b: u8,");
        assert!(told(&new.replace("    own: u8,", "    own: u8,\n    pub more: u8,")).is_empty());
    }
}
