//! The `wasm-bindgen` command, with the options that Trunk and xtask pass to it.
//!
//! The published command also contains a test runner, whose HTTP and TLS libraries take minutes to
//! compile. This one calls the same library, and writes the same files.

use std::error::Error;
use std::process::ExitCode;
use wasm_bindgen_cli_support::Bindgen;

const OPTIONS: &str = "--target web, --out-dir, --out-name, --no-typescript, --no-demangle, \
                       --keep-debug or --keep-lld-exports";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if arguments == ["--version"] {
        println!("wasm-bindgen {}", wasm_bindgen_shared::version());
        return ExitCode::SUCCESS;
    }
    match generate(arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn generate(arguments: Vec<String>) -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    // The library's defaults differ from the command's in these two.
    bindgen.typescript(true).omit_default_module_path(false);
    let mut input = None;
    let mut folder = None;
    let mut words = without_equals_signs(arguments).into_iter();
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or(format!("expected a value after {word}"));
        match word.as_str() {
            "--target" => match value()?.as_str() {
                "web" => _ = bindgen.web(true)?,
                found => return Err(format!("expected the target web, found {found:?}").into()),
            },
            "--out-dir" => folder = Some(value()?),
            "--out-name" => _ = bindgen.out_name(&value()?),
            "--no-typescript" => _ = bindgen.typescript(false),
            "--no-demangle" => _ = bindgen.demangle(false),
            "--keep-debug" => _ = bindgen.keep_debug(true),
            "--keep-lld-exports" => _ = bindgen.keep_lld_exports(true),
            found if found.starts_with('-') => {
                return Err(format!("expected {OPTIONS}, found {found:?}").into());
            }
            _ => input = Some(word),
        }
    }
    bindgen.input_path(input.ok_or("expected a wasm file")?);
    bindgen.generate(folder.ok_or("expected --out-dir")?)?;
    Ok(())
}

/// Splits each `--option=value` into two words.
fn without_equals_signs(arguments: Vec<String>) -> Vec<String> {
    let mut words = Vec::new();
    for argument in arguments {
        match argument.split_once('=') {
            Some((option, value)) if option.starts_with("--") => {
                words.extend([option.to_owned(), value.to_owned()]);
            }
            Some(_) | None => words.push(argument),
        }
    }
    words
}
