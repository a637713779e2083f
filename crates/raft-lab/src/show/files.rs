//! Log files as people have them: several, in folders, compressed, or from the standard input.

use crate::Result;
use flate2::read::MultiGzDecoder;
use log_reader::{FileSkipReason, Limit, SkippedFile, is_log};
use playback::messages::log_refusal;
use playback::{Chunk, is_tar};
use scenario::Language;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{ErrorKind, Read, stdin};
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The files that were read, and those that were not.
pub(super) struct LogFiles {
    pub(super) chunks: Vec<Chunk>,
    pub(super) skipped: Vec<SkippedFile>,
    /// The number of bytes that may still be read or unpacked.
    bytes_left: u64,
    language: Language,
}

/// The maximum depth of nested archives. Each may have two layers, as a `.tar.gz` has.
const MAX_NESTED: usize = 3;
/// The expected size of a stream, or of an archive's member, whose header may be wrong.
const UNKNOWN_SIZE: u64 = 0;

/// Reads the files that these arguments name.
pub(super) fn read_all(arguments: &[String], language: Language) -> Result<LogFiles> {
    let mut files = LogFiles::new(language);
    for path in files.list(arguments)? {
        files.read(&path)?;
    }
    Ok(files)
}

/// Opens a file that the user named.
pub(super) fn open(path: &str) -> Result<File> {
    File::open(path).map_err(|error| {
        if error.kind() == ErrorKind::NotFound {
            format!("{path}: expected a file, found no such file")
        } else {
            format!("{path}: {error}")
        }
    })
}

pub(super) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&[0x1f, 0x8b])
}

impl LogFiles {
    pub(super) const fn new(language: Language) -> Self {
        Self {
            chunks: Vec::new(),
            skipped: Vec::new(),
            bytes_left: Limit::Bytes.max() as u64,
            language,
        }
    }

    /// Returns the paths that these arguments stand for, each once. A folder stands for the logs below it.
    pub(super) fn list(&mut self, arguments: &[String]) -> Result<Vec<String>> {
        let mut paths = Vec::new();
        for argument in arguments {
            if !Path::new(argument).is_dir() {
                paths.push(argument.clone());
                continue;
            }

            let listed_before = paths.len();
            let skipped_before = self.skipped.len();
            self.list_folder(Path::new(argument), &mut paths)?;
            if paths.len() == listed_before {
                let mut error =
                    format!("{argument}: expected log files in this folder, found none");
                if let Some(skipped) = self.skipped.get(skipped_before) {
                    error += &format!("; to read {}, name it", skipped.path);
                }
                return Err(error);
            }
        }

        // Kubernetes and glog keep symbolic links to their current files.
        let mut seen = BTreeSet::new();
        paths.retain(|path| {
            seen.insert(fs::canonicalize(path).unwrap_or_else(|_| PathBuf::from(path)))
        });
        Ok(paths)
    }

    /// Adds the readable files below a folder to `paths`, if their names suggest a log or an archive. Hidden
    /// entries are ignored, and all others are recorded as skipped.
    fn list_folder(&mut self, folder: &Path, paths: &mut Vec<String>) -> Result<()> {
        let is_visible = |entry: &DirEntry| !entry.file_name().to_string_lossy().starts_with('.');
        let walk = WalkDir::new(folder).min_depth(1).sort_by_file_name().into_iter();
        for entry in walk.filter_entry(is_visible) {
            let entry = match entry {
                Ok(entry) => entry,
                Err(error) if error.depth() == 0 => return Err(error.to_string()),
                Err(error) => {
                    let path = error.path().unwrap_or(folder).display().to_string();
                    self.skip(&path, FileSkipReason::Unreadable);
                    continue;
                }
            };
            let path = entry.path();
            let path_text = path.display().to_string();

            if entry.file_type().is_dir() {
                continue;
            }
            if !is_log(&path_text) {
                self.skip(&path_text, FileSkipReason::Name);
            } else if path.is_file() && File::open(&path_text).is_ok() {
                // A name that is not Unicode cannot be opened by its text, and is skipped below.
                paths.push(path_text);
            } else {
                self.skip(&path_text, FileSkipReason::Unreadable);
            }
        }
        Ok(())
    }

    fn skip(&mut self, path: &str, why: FileSkipReason) {
        self.skipped.push(SkippedFile { path: path.to_owned(), reason: why });
    }

    /// Reads a file or the standard input to its end.
    pub(super) fn read(&mut self, path: &str) -> Result<()> {
        let (bytes, error) = if path == "-" {
            self.read_within_limit(path, stdin().lock(), UNKNOWN_SIZE)?
        } else {
            let file = open(path)?;
            let size = file.metadata().map_or(UNKNOWN_SIZE, |metadata| metadata.len());
            self.read_within_limit(path, file, size)?
        };

        if let Some(error) = error {
            return Err(format!("{path}: {error}"));
        }
        self.add(path, bytes, 0)
    }

    /// Reads up to the limit, and returns the bytes with the error that ended them, if any.
    fn read_within_limit(
        &mut self,
        path: &str,
        from: impl Read,
        size: u64,
    ) -> Result<(Vec<u8>, Option<std::io::Error>)> {
        // The size of a pipe or of compressed data is known only after reading.
        if size <= self.bytes_left {
            let mut bytes = Vec::with_capacity(size as usize);
            let error = from.take(self.bytes_left + 1).read_to_end(&mut bytes).err();
            if let Some(bytes_left) = self.bytes_left.checked_sub(bytes.len() as u64) {
                self.bytes_left = bytes_left;
                return Ok((bytes, error));
            }
        }
        Err(format!("{path}: {}", log_refusal(Limit::Bytes, self.language)))
    }

    /// Adds a file, or the files in it if it is an archive.
    fn add(&mut self, path: &str, bytes: Vec<u8>, depth: usize) -> Result<()> {
        let is_archive = is_gzip(&bytes) || is_tar(&bytes);
        if !is_archive || depth == 2 * MAX_NESTED {
            self.chunks.push(Chunk::complete(path.to_owned(), input_files::decode_log(&bytes)));
            return Ok(());
        }

        // Only the unpacked bytes count.
        self.bytes_left += bytes.len() as u64;
        if is_tar(&bytes) {
            return self.add_tar(path, &bytes, depth);
        }

        // Tape archivers pad with zeros, which the decoder takes for a damaged second stream.
        let padding = bytes.iter().rev().take_while(|byte| **byte == 0).count();
        let (mut text, error) =
            self.read_within_limit(path, MultiGzDecoder::new(bytes.as_slice()), UNKNOWN_SIZE)?;
        if error.is_some_and(|error| padding < 8 || error.kind() == ErrorKind::UnexpectedEof) {
            self.skip(path, FileSkipReason::Damaged);
            if !is_tar(&text) {
                drop_partial_line(&mut text);
            }
        }
        drop(bytes);
        self.add(path, text, depth + 1)
    }

    /// Adds the logs in a tar archive, each as `ARCHIVE/MEMBER`. Damage ends the archive, but is no error.
    fn add_tar(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<()> {
        let mut archive = tar::Archive::new(bytes);
        for entry in archive.entries().map_err(|error| format!("{path}: {error}"))? {
            let Ok(entry) = entry else {
                self.skip(path, FileSkipReason::Damaged);
                break;
            };

            let inner = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
            let name = format!("{path}/{}", inner.trim_start_matches("./"));
            // macOS stores a file's attributes beside it, under a name that starts with `._`.
            let is_attributes = inner.split('/').any(|part| part.starts_with("._"));
            if !entry.header().entry_type().is_file() || is_attributes {
                continue;
            }
            if !is_log(&name) {
                self.skip(&name, FileSkipReason::Name);
                continue;
            }

            // A truncated member keeps its whole lines. The attempt to read the next one reports the damage.
            let size = entry.size();
            let (mut text, _) = self.read_within_limit(&name, entry, UNKNOWN_SIZE)?;
            if (text.len() as u64) < size {
                drop_partial_line(&mut text);
            }
            self.add(&name, text, depth + 1)?;
        }
        Ok(())
    }
}

/// Removes the unfinished last line of a truncated file.
fn drop_partial_line(text: &mut Vec<u8>) {
    let last_break = text.iter().rposition(|byte| *byte == b'\n');
    text.truncate(last_break.map_or(0, |position| position + 1));
}
