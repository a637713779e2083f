//! The address of the public playground, to which the share links of a built page lead.

use crate::Outcome;
use anyhow::{anyhow, bail};
use fs_err as fs;
use static_host::folder_url;
use std::env;
use std::path::Path;

/// The environment variable with the default of `--url`. `raft-lab` reads it too.
pub(crate) const VARIABLE: &str = "RAFT_PLAYGROUND_URL";
/// The attribute of the page's root that holds the address.
const ATTRIBUTE: &str = "data-home";

/// The value of `--url`, with one final slash.
pub(crate) fn parse_option(text: &str) -> Outcome<String> {
    folder_url(text).map_err(|why| anyhow!("--url: {why}"))
}

/// The value of `--url`, or else that of the environment variable.
pub(crate) fn or_default(option: Option<String>) -> Outcome<Option<String>> {
    let default = env::var(VARIABLE).unwrap_or_default();
    if option.is_some() || default.is_empty() {
        return Ok(option);
    }
    folder_url(&default).map(Some).map_err(|why| anyhow!("{VARIABLE}: {why:#}"))
}

/// Writes the address into a built page.
pub(crate) fn write_into(file: &Path, url: &str) -> Outcome {
    let page = fs::read_to_string(file)?;
    let empty = format!(" {ATTRIBUTE}=\"\"");
    if !page.contains(&empty) {
        bail!("{}: expected an empty {ATTRIBUTE}, found none", file.display());
    }

    let filled = format!(" {ATTRIBUTE}=\"{}\"", html_escape::encode_double_quoted_attribute(url));
    Ok(fs::write(file, page.replacen(&empty, &filled, 1))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_gets_the_address_as_an_attribute() {
        let temporary = tempfile::tempdir().unwrap();
        let file = temporary.path().join("index.html");
        fs::copy(crate::project::root().join("index.html"), &file).unwrap();
        write_into(&file, "https://a.example/r&d/").unwrap();

        let page = fs::read_to_string(&file).unwrap();
        assert!(page.contains(r#" data-run="" data-home="https://a.example/r&amp;d/""#));
        assert!(write_into(&file, "https://b.example/").is_err());
        fs::remove_file(file).unwrap();
    }
}
