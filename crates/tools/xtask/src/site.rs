//! The published site: the playground in `dist/`, with the static pages of the course and the manual.

use crate::page::{self, Profile};
use crate::{Outcome, bundle, project, public_url, run, workspace};
use anyhow::bail;
use fs_err as fs;
use std::path::Path;
use walkdir::WalkDir;

/// The options of `cargo xtask build`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// The public address of the site, for share links, canonical addresses, the sitemap and the preview images.
    pub(crate) url: Option<String>,
    /// True if each file gets a `.br` copy.
    pub(crate) has_brotli: bool,
}

impl Options {
    pub(crate) fn parse(words: &[String]) -> Outcome<Self> {
        let mut options = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if word == "--brotli" {
                options.has_brotli = true;
            } else if word == "--url" {
                options.url = Some(words.next().cloned().unwrap_or_default());
            } else if let Some(url) = word.strip_prefix("--url=") {
                options.url = Some(url.to_owned());
            } else {
                bail!("expected --url ADDRESS or --brotli, found {word:?}");
            }
        }
        options.url = options.url.as_deref().map(public_url::parse_option).transpose()?;
        Ok(options)
    }
}

/// Builds the site into `dist/`.
pub(crate) fn build(options: &Options) -> Outcome {
    page::build(Profile::Release)?;
    bundle::search(&project::dist())?;
    workspace::build_site_renderer()?;
    let course = project::root().join("target/debug/render-site");
    run::succeed(run::program(course).arg(project::dist()).args(&options.url))?;
    bundle::train_search(&project::dist())?;
    if let Some(url) = &options.url {
        // `index.htm` stays without it: a packaged player links to its own host.
        public_url::write_into(&project::dist().join("index.html"), url)?;
    }

    if options.has_brotli {
        bundle::compress(&project::dist())?;
    }
    Ok(())
}

/// Copies the playground in `dist/` without the course, which must not appear on other people's sites.
pub(crate) fn copy_player(to: &Path) -> Outcome {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(project::dist())?.flatten() {
        let file = entry.path();
        let is_of_site =
            file.is_dir() || file.extension().is_some_and(|it| it == "br" || it == "xml");
        if !is_of_site {
            fs::copy(&file, to.join(entry.file_name()))?;
        }
    }
    // The course links itself into `index.html`, and leaves this copy as it was.
    fs::copy(to.join("index.htm"), to.join("index.html"))?;
    Ok(())
}

/// Copies a folder with everything in it.
pub(crate) fn copy_all(from: &Path, to: &Path) -> Outcome {
    for entry in WalkDir::new(from).follow_links(true) {
        let entry = entry?;
        let copy = to.join(entry.path().strip_prefix(from)?);
        if entry.file_type().is_dir() {
            fs::create_dir_all(copy)?;
        } else {
            fs::copy(entry.path(), copy)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Outcome<Options> {
        Options::parse(&line.split_whitespace().map(String::from).collect::<Vec<_>>())
    }

    #[test]
    fn a_url_is_given_in_either_way_and_must_be_absolute() {
        let expected = Options { url: Some("https://a.example/".into()), has_brotli: true };
        assert_eq!(parse("--url https://a.example/ --brotli").unwrap(), expected.clone());
        assert_eq!(parse("--brotli --url=https://a.example/").unwrap(), expected);
        for line in ["--url", "--url a.example", "--url --brotli"] {
            assert!(parse(line).unwrap_err().to_string().contains("such as https://"), "{line}");
        }
    }
}
