//! `render-site FOLDER [URL]` adds the course's static pages to a built playground, and `render-site FOLDER --only NAME`
//! writes one article again. `cargo xtask build` and `cargo xtask serve` run it.

use render_site::{build, rebuild};
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let outcome = match &arguments[..] {
        [folder] => build(Path::new(folder), None),
        [folder, url] => build(Path::new(folder), Some(url)),
        [folder, flag, name] if flag == "--only" => rebuild(Path::new(folder), name),
        _ => Err("expected a built playground's folder, and optionally its URL".to_owned()),
    };
    if let Err(why) = outcome {
        eprintln!("error: {why}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}
