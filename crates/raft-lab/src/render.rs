//! `raft-lab render`: pictures for the embeds of a built site. `web/player/render.js` does the same I/O for npm.

use crate::arguments::Render;
use crate::{Context, FAILED, Result, print};
use output_files::{File, Replaces};
use render_embed::render_page;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Renders all pages, and writes them only if none has an error.
pub(crate) fn render(args: &Render) -> Result<ExitCode> {
    let (root, pages) = if args.site.is_file() {
        let folder = args.site.parent().filter(|folder| *folder != Path::new(""));
        (folder.unwrap_or(Path::new(".")), Vec::from_iter(args.site.file_name().map(PathBuf::from)))
    } else {
        (args.site.as_path(), html_files(&args.site, Path::new(""))?)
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

/// The HTML files below `folder`, relative to `root`. Links, hidden folders and `node_modules` are skipped.
fn html_files(root: &Path, folder: &Path) -> Result<Vec<PathBuf>> {
    let full_path = root.join(folder);
    let mut found = Vec::new();
    for entry in fs::read_dir(&full_path).context(full_path.display())? {
        let entry = entry.context(full_path.display())?;
        let kind = entry.file_type().context(full_path.display())?;

        let path = folder.join(entry.file_name());
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if kind.is_dir() && !name.starts_with('.') && name != "node_modules" {
            found.extend(html_files(root, &path)?);
        } else if kind.is_file() && (name.ends_with(".html") || name.ends_with(".htm")) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}
