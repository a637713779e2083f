//! `raft-lab page`: the page and a run in one file.

use crate::arguments::{Page, PageOption};
use crate::{Context, Result, built, link, print};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use output_files::{File, Replaces};
use std::fs;
use std::path::Path;
use std::process::ExitCode;

pub(crate) fn page(args: &Page) -> Result<ExitCode> {
    let run = link::fragment(&args.run)?;
    let page = single_file(&args.page, &run, args.host.playground_url()?)?;
    match &args.output {
        Some(path) => output_files::write(
            &[File::new(path, page, Replaces::SameType)],
            &[Path::new(&args.run)],
        )?,
        None => print(&page)?,
    }
    Ok(ExitCode::SUCCESS)
}

/// The built page with this run, in one file.
pub(crate) fn single_file(built: &PageOption, run: &str, home: &str) -> Result<String> {
    let folder = built::folder(built)?;
    let index = String::from_utf8(read(&folder.join("index.html"))?);
    let index = index.map_err(|error| format!("{}/index.html: {error}", folder.display()))?;

    let mut contents = Vec::new();
    for file in view::portable::files(&index) {
        let bytes = BASE64_STANDARD.encode(read(&folder.join(file))?);
        let data_url = format!("data:{};base64,{bytes}", view::portable::kind(file));
        contents.push((file.to_owned(), data_url));
    }

    let mut licenses = String::new();
    for file in view::portable::LICENSES {
        licenses += &String::from_utf8_lossy(&read(&folder.join(file))?);
    }
    let page = view::portable::page(&index, &contents, run, home);
    Ok(view::portable::with_licenses(&page, &licenses))
}

fn read(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).context(file.display())
}
