//! Runs from files, folders, the standard input and links.

use crate::{Context, Result};
use playback::{OpenResult, Playback};
use scenario::{Language, OpenError, OpenedRun, RunSource, Scenario};
use std::fs;
use std::io::stdin;
use std::path::{Path, PathBuf};
use view_figure::puzzle::Address;
use walkdir::WalkDir;

/// The contents of a file, the standard input or a link.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    /// The name of the file, `-`, or the link itself.
    pub(crate) name: String,
    pub(crate) text: String,
    /// The path, if it is a file.
    pub(crate) file: Option<PathBuf>,
}

/// A file among several that cannot be read as text.
#[derive(Clone, Debug)]
pub(crate) struct Unreadable {
    pub(crate) name: String,
    pub(crate) why: String,
}

impl Source {
    /// The source that an argument names. One that is no existing file is itself the run, such as a link.
    pub(crate) fn of(argument: &str) -> Result<Self> {
        if argument == "-" {
            let text = input_files::read_scenario(stdin()).context("standard input")?;
            return Ok(Self { name: "-".to_owned(), text, file: None });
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
                Ok(Self { name: argument.to_owned(), text: run, file: None })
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
        for (line, why) in scenario::static_warnings(&self.text, Language::ENGLISH) {
            note!("warning: {}: line {line}: {why}", self.name);
        }
    }

    fn file(path: &Path) -> Result<Self> {
        let name = path.display().to_string();
        let text = input_files::read_scenario_file(path)
            .map_err(|why| if is_log(path) { found_log(&name) } else { why })?;
        Ok(Self { name, text, file: Some(path.to_owned()) })
    }

    /// The sources of several arguments. A folder stands for the `.raft` files in it.
    pub(crate) fn all(arguments: &[String]) -> Result<Vec<std::result::Result<Self, Unreadable>>> {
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
                    let name = file.display().to_string();
                    found.push(Self::file(&file).map_err(|why| Unreadable { name, why }));
                }
            } else {
                let name = argument.clone();
                found.push(Self::of(argument).map_err(|why| Unreadable { name, why }));
            }
        }
        Ok(found)
    }

    /// The run in it.
    pub(crate) fn open(&self) -> Result<OpenedRun> {
        match scenario::open(&self.text) {
            // The addresses in a log pass for a link without a run.
            Ok(OpenedRun { run: RunSource::Default, .. }) | Err(_)
                if self.file.as_deref().is_some_and(is_log) =>
            {
                Err(found_log(&self.name))
            }
            result => result.map_err(|error| self.describe_error(&error)),
        }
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
        let is_inline = self.file.is_none() && self.name == self.text;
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

fn is_log(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("log"))
}

fn found_log(name: &str) -> String {
    format!("{name}: expected a run, found a log; `raft-lab show {name}` reads it")
}

/// The `.raft` files below a folder, sorted by their paths.
fn scenarios_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in WalkDir::new(folder).sort_by_file_name() {
        let entry = entry.map_err(|error| error.to_string())?;
        let extension = entry.path().extension().unwrap_or_default();
        if !entry.file_type().is_dir() && extension.eq_ignore_ascii_case("raft") {
            found.push(entry.into_path());
        }
    }
    Ok(found)
}
