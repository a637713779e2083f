//! Minification of scripts and styles, by esbuild.

use crate::{Outcome, offline, project, run, setup};
use std::fs;

/// The scripts that are not modules.
const CLASSIC: [&str; 3] = ["embed.js", "embed-task.js", "gallery.js"];

/// Minifies the scripts of a build. Those of a development build stay as they are written.
pub(crate) fn write() -> Outcome {
    if std::env::var_os(offline::IN_DEVELOPMENT).is_some() {
        return Ok(());
    }
    let stage = offline::stage()?;
    let describe_error = |error: std::io::Error| format!("{}: {error}", stage.display());
    for entry in fs::read_dir(&stage).map_err(describe_error)? {
        let path = entry.map_err(describe_error)?.path();
        if path.extension().is_some_and(|it| it == "js") {
            let is_classic = CLASSIC.iter().any(|name| path.ends_with(name));
            // A classic script is read in the encoding of its page, which may be another site's. As a bundle it has a
            // scope of its own, in which esbuild shortens more.
            let format: &[&str] =
                if is_classic { &["--charset=ascii", "--bundle"] } else { &["--format=esm"] };
            let text = fs::read_to_string(&path).map_err(describe_error)?;
            fs::write(&path, minified(&text, "js", format)?).map_err(describe_error)?;
        }
        if let Some(stem) = path.to_str().and_then(|it| it.strip_suffix("_bg.wasm")) {
            let mut names = Vec::new();
            let script = format!("{stem}.js").into();
            for file in [&path, &script] {
                let mut bytes = fs::read(file).map_err(describe_error)?;
                number_imports(&mut bytes, &mut names);
                fs::write(file, bytes).map_err(describe_error)?;
            }
        }
    }
    Ok(())
}

/// Replaces the name and the hash of each wasm-bindgen import by its position in `names`, which saves 6 KB after
/// compression. The length stays, so the wasm remains valid.
pub(crate) fn number_imports(bytes: &mut [u8], names: &mut Vec<Vec<u8>>) {
    const PREFIX: &[u8] = b"__wbg_";
    const LENGTH: usize = 16;
    for start in 0..bytes.len() {
        if !bytes[start..].starts_with(PREFIX) {
            continue;
        }
        let name =
            bytes[start..].iter().take_while(|it| it.is_ascii_alphanumeric() || **it == b'_');
        let is_hash = |it: &[u8]| it[0] == b'_' && it[1..].iter().all(u8::is_ascii_hexdigit);
        let Some(position) =
            bytes[start..start + name.count()].windows(LENGTH + 1).position(is_hash)
        else {
            continue;
        };

        let name = &mut bytes[start + PREFIX.len()..start + position + 1 + LENGTH];
        let number = names.iter().position(|known| known == name).unwrap_or_else(|| {
            names.push(name.to_vec());
            names.len() - 1
        });
        let width = name.len();
        name.copy_from_slice(format!("{number:0width$}").as_bytes());
    }
}

/// Minifies a classic script.
pub(crate) fn script(text: &str) -> Outcome<String> {
    minified(text, "js", &[])
}

/// Returns a module together with the modules that it imports.
pub(crate) fn bundle(file: &std::path::Path) -> Outcome<String> {
    let mut esbuild = run::program(setup::editor::packages()?.join(".bin/esbuild"));
    run::answer(esbuild.arg(file).args(["--bundle", "--format=esm", "--minify"]))
}

/// Minifies a stylesheet.
pub(crate) fn styles(text: &str) -> Outcome<String> {
    minified(text, "css", &[])
}

/// Removes the comments and the indentation of a page, whose scripts and styles are minified already.
pub(crate) fn markup(page: &str) -> String {
    let mut parts = page.split("<!--");
    let first = parts.next().unwrap_or_default();
    let page = parts
        .fold(first.to_owned(), |page, part| page + part.split_once("-->").map_or("", |it| it.1));
    page.lines()
        .map(str::trim_start)
        .filter(|line| !line.is_empty())
        .flat_map(|line| [line, "\n"])
        .collect()
}

fn minified(text: &str, extension: &str, options: &[&str]) -> Outcome<String> {
    let esbuild = setup::editor::packages()?.join(".bin/esbuild");
    let file = project::root().join("target/minify").with_extension(extension);
    let describe_error = |error: std::io::Error| format!("{}: {error}", file.display());
    fs::create_dir_all(project::root().join("target")).map_err(describe_error)?;
    fs::write(&file, text).map_err(describe_error)?;
    let mut minify = run::program(esbuild);
    minify.arg(&file).args(["--minify", "--charset=utf8"]).args(options);
    Ok(run::answer(&mut minify)?.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_import_gets_the_same_number_in_both_files() {
        let mut names = Vec::new();
        let mut numbered = |text: &str| {
            let mut bytes = text.as_bytes().to_vec();
            number_imports(&mut bytes, &mut names);
            String::from_utf8(bytes).unwrap()
        };
        let both = "__wbg_a_0123456789abcdef __wbg_new_a_fedcba9876543210 __wbg_init";
        assert_eq!(
            numbered(both),
            "__wbg_000000000000000000 __wbg_0000000000000000000001 __wbg_init"
        );
        assert_eq!(
            numbered("{__wbg_new_a_fedcba9876543210:f}"),
            "{__wbg_0000000000000000000001:f}"
        );
    }

    #[test]
    fn a_page_loses_its_comments_and_indentation() {
        assert_eq!(
            markup("<p>\n  <!-- a\n b -->\n  <b>x</b> y<!-- c --></p>"),
            "<p>\n<b>x</b> y</p>\n"
        );
    }
}
