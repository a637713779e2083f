//! `raft-lab render`: pictures for the embeds of a built site. `web/player/render.js` does the same I/O for npm.

use crate::arguments::Render;
use crate::{Context, FAILED, Result, print};
use output_files::{File, Replaces};
use render_embed::render_page;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use walkdir::{DirEntry, WalkDir};

/// Renders all pages, and writes them only if none has an error.
pub(crate) fn render(args: &Render) -> Result<ExitCode> {
    let (root, pages) = if args.site.is_file() {
        let folder = args.site.parent().filter(|folder| *folder != Path::new(""));
        (folder.unwrap_or(Path::new(".")), Vec::from_iter(args.site.file_name().map(PathBuf::from)))
    } else {
        (args.site.as_path(), html_files(&args.site)?)
    };

    let site = root.display().to_string();
    if pages.is_empty() {
        return Err(format!("{site}: expected HTML files, found none; build the site first"));
    }

    let mut changed = Vec::new();
    let mut errors = Vec::new();
    let mut figures = 0;
    let mut reported = BTreeSet::new();
    for page in &pages {
        let file = root.join(page);
        let html = fs::read(&file).context(file.display())?;
        let path = page.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        let playground = args.playground.as_deref();
        match render_page(&html, (&site, &path), playground, &|path| fs::read(root.join(path)).ok())
        {
            Ok(rendered) => {
                figures += rendered.figures;
                for warning in rendered.warnings {
                    let is_new = reported.insert(warning.clone());
                    if is_new && args.strict && !rendered.advisories.contains(&warning) {
                        errors.push(warning);
                    } else if is_new {
                        note!("{warning}");
                    }
                }
                if rendered.html != html {
                    changed.push(File::new(file, rendered.html, Replaces::EarlierVersion));
                }
            }
            Err(found) => errors.extend(found),
        }
    }

    if !errors.is_empty() {
        note!("{}\nNo file was changed.", errors.join("\n"));
        return Ok(ExitCode::from(FAILED));
    }

    output_files::write(&changed, &[])?;
    print(&format!("figures: {figures}; pages changed: {} of {}\n", changed.len(), pages.len()))?;
    Ok(ExitCode::SUCCESS)
}

/// The HTML files below `root`, relative to it. Links, hidden folders and `node_modules` are skipped.
fn html_files(root: &Path) -> Result<Vec<PathBuf>> {
    let name = |entry: &DirEntry| entry.file_name().to_string_lossy().to_lowercase();
    let is_skipped = |entry: &DirEntry| {
        entry.file_type().is_dir()
            && (name(entry).starts_with('.') || name(entry) == "node_modules")
    };

    let mut found = Vec::new();
    let walk = WalkDir::new(root).min_depth(1).sort_by_file_name().into_iter();
    for entry in walk.filter_entry(|entry| !is_skipped(entry)) {
        let entry = entry.map_err(|error| error.to_string())?;
        let is_html = name(&entry).ends_with(".html") || name(&entry).ends_with(".htm");
        if entry.file_type().is_file() && is_html {
            found.push(entry.path().strip_prefix(root).context(root.display())?.to_owned());
        }
    }
    Ok(found)
}
