//! `splitter PROGRAM FOLDER` writes `main.wasm` and the other parts into the folder. It prints a line `DOWNLOAD PART` for
//! each part that a download needs.

use std::error::Error;
use std::path::PathBuf;
use wasm_split_cli_support::{Options, transform};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [program, folder] = &arguments[..] else {
        return Err("expected a program and a folder".into());
    };
    let bytes = std::fs::read(program)?;
    let main = folder.join("main.wasm");
    let mut options = Options::new(&bytes);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.link_name = "./parts.js";
    let mut downloads = Vec::from_iter(transform(options)?.prefetch_map);
    downloads.sort();
    for (download, parts) in downloads {
        for part in parts.iter() {
            println!("{download} {part}");
        }
    }
    Ok(())
}
