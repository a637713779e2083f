//! The full texts of our two licences, from the SPDX License List. Both require a copy in every package.

use super::npm_package::NpmPackage;
use crate::Outcome;
use anyhow::{Context, anyhow};
use fs_err as fs;
use serde_json::Value;
use std::path::{Path, PathBuf};

/// The files of the list, each with its name in a package.
const FILES: [(&str, &str); 2] =
    [("licenses/MIT.json", "LICENSE-MIT"), ("licenses/Apache-2.0.json", "LICENSE-APACHE")];

/// The blank in the MIT text. That of the Apache text belongs to its instructions, and stays.
const BLANK: &str = "<year> <copyright holders>";
const HOLDERS: &str = "The Raft Playground contributors";

/// The folder of the list.
pub(crate) fn folder() -> Outcome<PathBuf> {
    let files = &FILES.map(|(file, _)| file);
    NpmPackage { tool: "spdx", name: "spdx-license-list", version: "6.12.0", files }.folder()
}

/// Writes both texts into the folder of a package.
pub(crate) fn copy_to(package: &Path) -> Outcome {
    let list = folder()?;
    for (file, name) in FILES {
        let json = fs::read_to_string(list.join(file))?;
        let license: Value =
            serde_json::from_str(&json).map_err(|error| anyhow!("{file}: {error}"))?;
        let text = license["licenseText"].as_str().context(format!("{file} has no licenseText"))?;

        let text = format!("{}\n", text.replace(BLANK, HOLDERS).trim_end());
        fs::write(package.join(name), text)?;
    }
    Ok(())
}
