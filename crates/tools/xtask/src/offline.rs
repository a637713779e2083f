//! The service worker's list of files, with their lengths and checksums. Trunk calls it after each
//! build (`Trunk.toml`).

use crate::{Outcome, project};
use anyhow::Context;
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::path::{Path, PathBuf};

/// The variable with that folder.
const STAGE: &str = "TRUNK_STAGING_DIR";
/// Set during development: the service worker then keeps nothing, and deletes what it kept.
pub(crate) const IN_DEVELOPMENT: &str = "RAFT_PLAYGROUND_WORKED_ON";
/// The start of each name that the service worker does not keep: itself, types for editors, and the large files of the
/// exercises, which few readers need.
const NOT_CACHED: [&str; 4] = ["worker.js", "embed.d.ts", "quickjs", "own-editor"];
/// A copy of the page, which it does not keep either.
const COPY: &str = "index.htm";

/// The folder in which Trunk assembles a build.
pub(crate) fn stage() -> Outcome<PathBuf> {
    let stage = std::env::var_os(STAGE).context(format!("{STAGE} is not set; Trunk sets it"))?;
    Ok(stage.into())
}

/// Writes `worker.js` into the build. That of a release is minified with `minify`.
pub(crate) fn write(minify: fn(&str) -> Outcome<String>) -> Outcome {
    let stage = stage()?;
    // `embed.js` loads this copy from hosts that redirect both `raft/` and `raft/index.html` to `raft`.
    let copy = fs::copy(stage.join("index.html"), stage.join(COPY));
    copy?;
    let source = project::root().join("web/worker.js");
    let program = fs::read_to_string(&source)?;

    let script = if std::env::var_os(IN_DEVELOPMENT).is_some() {
        format!("const VERSION = '';\nconst FILES = undefined;\n{program}")
    } else {
        list(Path::new(&stage), &program)? + &minify(&program)?
    };
    let worker = Path::new(&stage).join("worker.js");
    Ok(fs::write(&worker, script)?)
}

fn list(folder: &Path, program: &str) -> Outcome<String> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name != COPY && !NOT_CACHED.iter().any(|start| name.starts_with(start)) {
            files.push((name, fs::read(entry.path())?));
        }
    }
    files.sort();
    let line = |(name, bytes): &(String, Vec<u8>)| {
        if !name.ends_with(".html") {
            return format!("  '{name}': [{}, {}],\n", bytes.len(), checksum(bytes));
        }
        let text = String::from_utf8_lossy(bytes);
        let names: Vec<_> = files.iter().map(|it| &it.0).filter(|it| text.contains(*it)).collect();
        // The checksum only makes the version change with the file.
        format!("  '{name}': {{ names: {names:?}, sum: {} }},\n", checksum(bytes))
    };
    let lines: String = files.iter().map(line).collect();
    // Another worker is another version, though it keeps the same files.
    let version = checksum((lines.clone() + program).as_bytes());
    Ok(format!("const VERSION = '{version:08x}';\nconst FILES = {{\n{lines}}};\n"))
}

/// The first 32 bits of SHA-256, as the worker computes them.
pub(crate) fn checksum(bytes: &[u8]) -> u32 {
    let digest = Sha256::digest(bytes);
    u32::from_be_bytes([digest[0], digest[1], digest[2], digest[3]])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sum_is_that_of_the_published_examples() {
        assert_eq!(checksum(b""), 0xe3b0_c442);
        assert_eq!(checksum(b"abc"), 0xba78_16bf);
    }

    #[test]
    fn the_list_has_every_file_and_changes_with_each() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = temporary.path().to_owned();
        fs::write(folder.join("a.js"), "a").unwrap();
        fs::write(folder.join("worker.js"), "it").unwrap();
        let first = list(&folder, "program").unwrap();
        assert!(first.contains("  'a.js': [1, 3398926610],\n"), "{first}");
        assert!(!first.contains("'worker.js'"), "{first}");
        fs::write(folder.join("a.js"), "b").unwrap();
        assert_ne!(first.lines().next(), list(&folder, "program").unwrap().lines().next());
        fs::write(folder.join("a.js"), "a").unwrap();
        assert_ne!(first.lines().next(), list(&folder, "another").unwrap().lines().next());
        assert_eq!(first, list(&folder, "program").unwrap());
    }
}
