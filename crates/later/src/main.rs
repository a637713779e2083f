//! `later split PROGRAM LIST FIRST REST TEXTS…`, `later text FIRST TEXT OUT`, `later watch PROGRAM OUT`, and
//! `later list PROGRAM NEEDED` with the numbers of the functions that were called.

use later::{Later, Program, source_names, split, take_out, watch};
use std::error::Error;
use std::fs;

fn main() -> Result<(), Box<dyn Error>> {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words[..] {
        ["split", program, list, first, rest, ref texts @ ..] => {
            let (bytes, later) = (fs::read(program)?, Later::read(&fs::read_to_string(list)?));
            let mut texts =
                texts.iter().map(|file| texts_of(file)).collect::<Result<Vec<_>, _>>()?.concat();
            texts.extend(source_names(&bytes));
            let parts = split(&Program::read(&bytes)?, &later, &texts)?;
            fs::write(first, parts.first)?;
            fs::write(rest, parts.rest)?;
        }
        ["text", first, text, out] => {
            let bytes = fs::read(first)?;
            let parts = take_out(&Program::read(&bytes)?, &fs::read(text)?)?;
            fs::write(first, parts.first)?;
            fs::write(out, parts.rest)?;
        }
        ["watch", program, out] => {
            let bytes = fs::read(program)?;
            fs::write(out, watch(&Program::read(&bytes)?))?;
        }
        ["list", program, needed] => {
            let bytes = fs::read(program)?;
            let numbers = fs::read_to_string(needed)?;
            let needed =
                numbers.split_whitespace().map(str::parse).collect::<Result<Vec<u32>, _>>()?;
            print!("{}", Program::read(&bytes)?.later(&needed));
        }
        _ => return Err("expected split, text, watch or list, with their files".into()),
    }
    Ok(())
}

/// The contents of a file. For a Rust file, the pieces between its quotes, which include its string literals.
fn texts_of(file: &str) -> std::io::Result<Vec<Vec<u8>>> {
    if !file.ends_with(".rs") {
        return Ok(vec![fs::read(file)?]);
    }
    let joined: String = fs::read_to_string(file)?.split("\\\n").map(str::trim_start).collect();
    Ok(joined.split('"').map(Vec::from).collect())
}
