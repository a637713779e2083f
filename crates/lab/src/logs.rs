//! Log files as people have them: several, in folders, compressed, or from the standard input.

use crate::Outcome;
use crate::input::Source;
use flate2::read::MultiGzDecoder;
use playback::Files;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use trace::Trace;

/// The endings of files that are read from a folder.
const ENDS: [&str; 11] =
    ["log", "txt", "out", "err", "json", "jsonl", "ndjson", "csv", "tsv", "gz", "tgz"];

/// Reads the files that these words of the command line name.
pub(crate) fn read_all(words: &[String]) -> Outcome<Files> {
    let mut files: Vec<(String, Vec<u8>)> = Vec::new();
    let mut size = 0;
    for word in words {
        if Path::new(word).is_dir() {
            let found = files_in(Path::new(word))?;
            if found.is_empty() {
                return Err(format!("{word}: expected log files in this folder, found none"));
            }
            for place in found {
                files.extend(read(&place.display().to_string(), &mut size)?);
            }
        } else {
            files.extend(read(word, &mut size)?);
        }
    }
    Ok(Files::of(files))
}

/// The files that a name stands for, with their contents: more than one if it is an archive.
fn read(name: &str, size: &mut u64) -> Outcome<Vec<(String, Vec<u8>)>> {
    if let Ok(data) = fs::metadata(name) {
        *size += data.len();
        limit(name, *size)?;
    }
    let source = Source::of(name)?;
    if source.file.is_none() && name != "-" {
        return Err(format!("{name}: expected a file, found no such file"));
    }
    let bytes = unpacked(name, source.bytes)?;
    if !is_archive(&bytes) {
        return Ok(vec![(name.to_owned(), bytes)]);
    }
    let told = |why: std::io::Error| format!("{name}: {why}");
    let mut files = Vec::new();
    for entry in tar::Archive::new(bytes.as_slice()).entries().map_err(told)? {
        let mut entry = entry.map_err(told)?;
        let place = entry.path().map_err(told)?.display().to_string();
        if entry.header().entry_type().is_file() && is_log(Path::new(&place)) {
            let mut bytes = Vec::new();
            entry.read_to_end(&mut bytes).map_err(told)?;
            files.push((place.clone(), unpacked(&place, bytes)?));
        }
    }
    if files.is_empty() {
        Err(format!("{name}: expected log files, found none"))
    } else {
        Ok(files)
    }
}

/// The contents of a file, also if it was compressed.
fn unpacked(name: &str, bytes: Vec<u8>) -> Outcome<Vec<u8>> {
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return Ok(bytes);
    }
    let mut text = Vec::new();
    let most = Trace::MOST_BYTES as u64 + 1;
    let read = MultiGzDecoder::new(bytes.as_slice()).take(most).read_to_end(&mut text);
    // A file that is still written ends anywhere.
    if let Err(why) = read
        && text.is_empty()
    {
        return Err(format!("{name}: {why}"));
    }
    limit(name, text.len() as u64)?;
    Ok(text)
}

/// Refuses a file that is too long, before it is read.
fn limit(name: &str, size: u64) -> Outcome {
    let most = Trace::MOST_BYTES as u64;
    if size <= most {
        return Ok(());
    }
    let (most, found) = (most >> 20, size >> 20);
    Err(format!(
        "{name}: expected at most {most} MB of logs, found {found} MB: pass a part of them, for example with `tail`"
    ))
}

fn is_archive(bytes: &[u8]) -> bool {
    bytes.get(257..262).is_some_and(|magic| magic == b"ustar")
}

/// True if a file of a folder or an archive is a log by its name: `n1.log`, `n1.log.2`, `stdout`.
fn is_log(place: &Path) -> bool {
    let name =
        place.file_name().map(|name| name.to_string_lossy().to_lowercase()).unwrap_or_default();
    let name = name.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    let is_plain =
        !name.contains('.') && !matches!(name, "makefile" | "license" | "readme" | "dockerfile");
    !name.starts_with('.')
        && (is_plain || ENDS.iter().any(|end| name.ends_with(&format!(".{end}"))))
}

/// The logs below a folder, sorted by their paths.
fn files_in(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let told = |why: std::io::Error| format!("{}: {why}", folder.display());
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder).map_err(told)? {
        entries.push(entry.map_err(told)?);
    }
    entries.sort_by_key(fs::DirEntry::path);
    let mut found = Vec::new();
    for entry in entries {
        let place = entry.path();
        let is_hidden = entry.file_name().to_string_lossy().starts_with('.');
        // A link to a folder may lead in a circle.
        if entry.file_type().map_err(told)?.is_dir() && !is_hidden {
            found.extend(files_in(&place)?);
        } else if place.is_file() && is_log(&place) {
            found.push(place);
        }
    }
    Ok(found)
}
