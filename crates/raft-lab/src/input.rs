//! Runs from files, folders, the standard input and links.

use crate::{Context, Result};
use playback::{OpenResult, Playback};
use scenario::limits::MAX_BYTES;
use scenario::{Language, OpenError, OpenedRun, RunSource, Scenario};
use std::fs;
use std::io::{Read, stdin};
use std::path::{Path, PathBuf};
use view::puzzle::Address;

/// The contents of a file, the standard input or a link.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    /// The name of the file, `-`, or the link itself.
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
    /// The path, if it is a file.
    pub(crate) file: Option<PathBuf>,
}

impl Source {
    /// The source that an argument names. One that is no existing file is itself the run, such as a link.
    pub(crate) fn of(argument: &str) -> Result<Self> {
        if argument == "-" {
            let bytes =
                read_limited(stdin()).map_err(|error| format!("standard input: {error}"))?;
            return Ok(Self { name: "-".to_owned(), bytes, file: None });
        }

        match fs::metadata(argument) {
            Ok(found) if found.is_dir() => {
                Err(format!("{argument}: expected a file, found a folder"))
            }
            Ok(_) => Self::file(Path::new(argument)),
            Err(_) => {
                let run = match Address::parse(argument) {
                    Some(address) => address.text(Language::ENGLISH)?,
                    None => argument.to_owned(),
                };
                Ok(Self { name: argument.to_owned(), bytes: run.into(), file: None })
            }
        }
    }

    /// Like [`Self::of`], and prints the source's warnings.
    pub(crate) fn read_and_warn(argument: &str) -> Result<Self> {
        let source = Self::of(argument)?;
        source.print_warnings();
        Ok(source)
    }

    /// Prints the warnings about its lines to the standard error.
    pub(crate) fn print_warnings(&self) {
        let Ok(text) = scenario::decode(&self.bytes) else { return };
        for (line, why) in scenario::static_warnings(&text, Language::ENGLISH) {
            note!("warning: {}: line {line}: {why}", self.name);
        }
    }

    fn file(path: &Path) -> Result<Self> {
        let name = path.display().to_string();
        let bytes = fs::File::open(path)
            .and_then(read_limited)
            .map_err(|error| format!("{name}: {error}"))?;
        Ok(Self { name, bytes, file: Some(path.to_owned()) })
    }

    /// The sources of several arguments. A folder stands for the `.raft` files in it.
    pub(crate) fn all(arguments: &[String]) -> Result<Vec<Self>> {
        let mut found = Vec::new();
        for argument in arguments {
            if Path::new(argument).is_dir() {
                let files = scenarios_in(Path::new(argument))?;
                if files.is_empty() {
                    return Err(format!(
                        "{argument}: expected .raft files in this folder, found none"
                    ));
                }
                for file in files {
                    found.push(Self::file(&file)?);
                }
            } else {
                found.push(Self::of(argument)?);
            }
        }
        Ok(found)
    }

    /// The run in it.
    pub(crate) fn open(&self) -> Result<OpenedRun> {
        match scenario::open(&self.bytes) {
            // The addresses in a log pass for a link without a run.
            Ok(OpenedRun { run: RunSource::Default, .. }) | Err(_) if self.is_log() => {
                Err(format!(
                    "{0}: expected a run, found a log; `raft-lab show {0}` reads it",
                    self.name
                ))
            }
            result => result.map_err(|error| self.describe_error(&error)),
        }
    }

    fn is_log(&self) -> bool {
        let extension = self.file.as_deref().and_then(Path::extension);
        extension.is_some_and(|extension| extension.eq_ignore_ascii_case("log"))
    }

    /// The run in it as a scenario.
    pub(crate) fn scenario(&self) -> Result<Scenario> {
        let opened = self.open()?;
        match opened.run {
            RunSource::Scenario(scenario) => Ok(*scenario),
            RunSource::Lesson(lesson) => {
                scenario::parse(lesson.text).map_err(|error| error.to_string())
            }
            RunSource::Default => {
                Err(format!("{}: expected a run, found an empty text", self.name))
            }
            RunSource::Fresh(_) | RunSource::Link(_) => Ok(open_at_moment(opened.run)?.scenario()),
        }
    }

    /// All mistakes, each with the name of the source and its place.
    fn describe_error(&self, error: &OpenError) -> String {
        let is_inline = self.file.is_none() && self.name.as_bytes() == self.bytes;
        if is_inline && matches!(error, OpenError::Link(_)) && !resembles_link(&self.name) {
            return format!("{}: expected a file or a link, found no such file", self.name);
        }
        if self.file.as_deref().and_then(Path::extension).is_some_and(|extension| extension == "js")
        {
            return format!(
                "{0}: expected a scenario, found a program; `--server {0}` runs it",
                self.name
            );
        }

        let lines = error.texts(Language::ENGLISH);
        let prefix = if is_inline { String::new() } else { format!("{}: ", self.name) };
        lines.iter().map(|text| format!("{prefix}{text}")).collect::<Vec<_>>().join("\n")
    }
}

/// True if an argument is more likely a share link than a path. Without its `#`, a link is long base64url
/// text that starts with the format version.
fn resembles_link(argument: &str) -> bool {
    let is_bare = argument.starts_with(['A', 'B'])
        && argument.len() >= 16
        && !argument.contains(['.', '/', '\\']);
    argument.contains('#') || is_bare
}

/// The run, played to its moment.
pub(crate) fn open_at_moment(run: RunSource) -> Result<Playback> {
    let OpenResult { mut playback, notice, .. } = Playback::open(run);
    match notice.or_else(|| playback.finish_seek()) {
        Some(notice) => Err(notice.text(Language::ENGLISH)),
        None => Ok(playback),
    }
}

/// Reads an input, unless it is too long for a scenario in any encoding.
fn read_limited(input: impl Read) -> std::io::Result<Vec<u8>> {
    const MAX_INPUT_BYTES: u64 = 8 * MAX_BYTES as u64;
    let mut bytes = Vec::new();
    input.take(MAX_INPUT_BYTES).read_to_end(&mut bytes)?;
    if bytes.len() as u64 == MAX_INPUT_BYTES {
        let why = format!(
            "expected a scenario of at most {MAX_BYTES} bytes, found more; `raft-lab show` reads logs"
        );
        return Err(std::io::Error::other(why));
    }
    Ok(bytes)
}

/// The `.raft` files below a folder, sorted by their paths.
fn scenarios_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder).context(folder.display())? {
        entries.push(entry.context(folder.display())?);
    }
    entries.sort_by_key(std::fs::DirEntry::path);

    let mut found = Vec::new();
    for entry in entries {
        let path = entry.path();
        // `file_type` does not follow symbolic links, so a cycle of links cannot recurse.
        if entry.file_type().context(folder.display())?.is_dir() {
            found.extend(scenarios_in(&path)?);
        } else if path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("raft")) {
            found.push(path);
        }
    }
    Ok(found)
}
