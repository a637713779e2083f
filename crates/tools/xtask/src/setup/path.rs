//! Looking for programs on `PATH`.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The folder on `PATH` with the first `program` of exactly the version `says`.
///
/// The first of that name decides: whoever is called by its bare name would be that one.
pub(super) fn find(program: &str, text: &str) -> Option<PathBuf> {
    let first = find_any(&[program])?;
    answers(&first, text).then(|| first.parent().map(Path::to_path_buf))?
}

/// The first program on `PATH` that has one of these names; an earlier name is preferred.
pub(crate) fn find_any(names: &[&str]) -> Option<PathBuf> {
    names.iter().find_map(|name| which::which(name).ok())
}

/// True if this program runs and prints the version `says`.
pub(super) fn answers(program: &Path, sentence: &str) -> bool {
    let mut command = Command::new(program);
    command.arg("--version").stdin(Stdio::null());
    let Ok(output) = command.output() else { return false };
    let text = String::from_utf8_lossy(&output.stdout);
    output.status.success() && has_version(&text, sentence)
}

/// True if `text` names this version: `wasm-opt version 132 (version_132)` names 132, not 13.
fn has_version(text: &str, sentence: &str) -> bool {
    let rest = text.trim().strip_prefix(sentence);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_whole_version_counts() {
        assert!(has_version("trunk 0.21.14\n", "trunk 0.21.14"));
        assert!(has_version("wasm-opt version 132 (version_132)\n", "wasm-opt version 132"));
        assert!(!has_version("wasm-opt version 132\n", "wasm-opt version 13"));
        assert!(!has_version("trunk 0.21.14-beta\n", "trunk 0.21.14"));
        assert!(!has_version("", "trunk 0.21.14"));
    }

    #[test]
    fn a_program_is_found_only_in_the_wanted_version() {
        assert!(find("rustc", "rustc").is_some());
        assert_eq!(find("rustc", "rustc 0.1"), None);
    }
}
