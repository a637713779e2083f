//! Names that change with a file's contents, for the files that Trunk copies as they are.
//!
//! Invariant: a file that must match its build never has the address of a different one, so no HTTP cache can mix two
//! builds (`web/tests/upgrade.test.mjs`).

use crate::{Outcome, offline};
use anyhow::bail;
use fs_err as fs;
use std::path::Path;

/// Each file, with the files that refer to it. A file comes before those, because its name changes their contents.
const FILES: [(&str, &[&str]); 10] = [
    ("quickjs.js", &["own-engine.js"]),
    ("quickjs.wasm", &["own.js"]),
    ("own-editor.js", &["own.js", "loader.js"]),
    ("own-engine.js", &["own.js"]),
    ("own-wire.js", &["own.js"]),
    ("own.css", &["own.js"]),
    ("own.js", &["loader.js"]),
    ("loader.js", &["index.html"]),
    ("gallery.css", &["gallery.html"]),
    ("gallery.js", &["gallery.html"]),
];

/// Renames the files of the build that Trunk has staged.
pub(crate) fn write() -> Outcome {
    let stage = offline::stage()?;
    for (name, referrers) in FILES {
        add_version(&stage, name, referrers)?;
    }
    Ok(())
}

/// Renames `own.js` to a name such as `own-1a2b3c4d.js`, also in the files that refer to it.
fn add_version(folder: &Path, name: &str, referrers: &[&str]) -> Outcome {
    let contents = fs::read(folder.join(name))?;
    let versioned = name.replacen('.', &format!("-{:08x}.", offline::checksum(&contents)), 1);
    fs::rename(folder.join(name), folder.join(&versioned))?;

    for referrer in referrers {
        let path = folder.join(referrer);
        let old = fs::read_to_string(&path)?;

        let mut new = old.clone();
        for quote in ['"', '\''] {
            new = new.replace(&format!("{name}{quote}"), &format!("{versioned}{quote}"));
        }
        if new == old {
            bail!("expected \"{name}\" in {referrer}; update {}", file!());
        }
        fs::write(&path, new)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_in_an_imported_file_changes_the_address_of_its_importer() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = temporary.path().to_owned();
        let page_with = |code: &str| {
            fs::write(folder.join("a.js"), code).unwrap();
            fs::write(folder.join("b.js"), "import './a.js'").unwrap();
            fs::write(folder.join("c.html"), "<script src=\"b.js\">").unwrap();
            add_version(&folder, "a.js", &["b.js"]).unwrap();
            add_version(&folder, "b.js", &["c.html"]).unwrap();
            fs::read_to_string(folder.join("c.html")).unwrap()
        };

        assert_eq!(page_with("one"), page_with("one"));
        assert_ne!(page_with("one"), page_with("two"));
    }
}
