//! Lists the `course.txt` of each language, so that the program has them outside the checkout.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

const LANGUAGES: &str = "../scenario/src/languages";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={LANGUAGES}");
    let mut rows = Vec::new();
    for folder in fs::read_dir(LANGUAGES)? {
        let code = folder?.file_name();
        let file = Path::new(LANGUAGES).join(&code).join("course.txt");
        if let Ok(text) = fs::read_to_string(file) {
            rows.push(format!("({code:?}, {text:?})"));
        }
    }
    rows.sort();

    let output = PathBuf::from(env::var("OUT_DIR")?).join("texts.rs");
    Ok(fs::write(output, format!("&[{}]", rows.join(", ")))?)
}
