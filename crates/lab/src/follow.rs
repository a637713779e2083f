//! `raft-lab show --follow`: says what happens in a cluster while its logs grow.

use crate::arguments::Show;
use crate::interrupt;
use crate::show::{account, open, when};
use crate::{FAILED, Outcome, say};
use playback::told::explained;
use playback::{Files, OpenLog, record_of};
use scenario::Language;
use std::collections::HashSet;
use std::fs::File;
use std::io::{ErrorKind, Read, stdin};
use std::path::Path;
use std::process::ExitCode;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};
use trace::Trace;

/// The time between two looks at the files.
const PAUSE: Duration = Duration::from_millis(200);

/// Reads on until an interrupt, or until the standard input ends and there is no other log.
pub(crate) fn follow(asked: &Show) -> Outcome<ExitCode> {
    interrupt::hear()?;
    let mut sources: Vec<Source> =
        asked.log.iter().map(|word| Source::of(word)).collect::<Outcome<_>>()?;
    let mut told = Told::default();
    let mut pause = PAUSE;
    loop {
        // Asked before reading, so that the last lines of the input are not lost.
        let is_complete = sources.iter().all(Source::has_ended);
        let has_ended = is_complete || interrupt::is_asked();
        let mut grows = is_complete;
        for source in &mut sources {
            grows |= source.read_on()?;
        }
        if grows {
            let begin = Instant::now();
            let files =
                sources.iter().map(|source| (source.name.clone(), source.bytes.clone())).collect();
            let files = if is_complete { Files::of(files) } else { Files::growing(files) };
            let log = open(&files, asked)?;
            let news = told.news(&log, &files, asked.language.of);
            if !news.is_empty() {
                say(&news)?;
            }
            // A long log leaves time for whoever writes it.
            pause = PAUSE.max(begin.elapsed() * 2);
        }
        if has_ended {
            return Ok(if told.has_broken { ExitCode::from(FAILED) } else { ExitCode::SUCCESS });
        }
        thread::sleep(pause);
    }
}

/// Everything that was said already.
#[derive(Default)]
struct Told {
    said: HashSet<String>,
    has_broken: bool,
}

impl Told {
    /// The news since the last time: who leads, and each property that broke, with the lines that show it.
    fn news(&mut self, log: &OpenLog, files: &Files, language: Language) -> String {
        let mut text = String::new();
        let has_others = 1 < log.clusters.len();
        for (place, trace) in log.clusters.iter().enumerate() {
            let name = trace.name().unwrap_or("–");
            for (number, leads) in trace.leaders().iter().enumerate() {
                let key = format!("{name} {number} {:?} {}", leads.term, leads.server);
                if self.said.insert(key) {
                    let of = if has_others { format!("{name}: ") } else { String::new() };
                    text += &format!("{of}{}\n", when(trace, leads, language));
                }
            }
            text += &self.broken(&log.with(place), trace, files, language);
        }
        text
    }

    fn broken(
        &mut self,
        log: &OpenLog,
        trace: &Trace,
        files: &Files,
        language: Language,
    ) -> String {
        let (mut log, mut text) = (log.clone(), String::new());
        for (place, broken) in trace.broken().iter().enumerate() {
            let key = format!("{:?} {:?}", trace.name(), broken.violation.property.id());
            if !self.said.insert(key) {
                continue;
            }
            self.has_broken = true;
            log.seek_record(record_of(broken));
            log.explained = Some(place);
            if let Some(broken) = explained(&log, language) {
                text += &account(&broken, trace, place, files);
            }
        }
        text
    }
}

/// A log that may grow.
struct Source {
    name: String,
    bytes: Vec<u8>,
    from: From,
}

enum From {
    /// A file, as far as it was read; and which one it was, since a full one may be put aside.
    File { file: File, identity: u64, length: u64 },
    /// The standard input, which another thread reads: what has come, and whether that was all.
    Input(Arc<Mutex<(Vec<u8>, bool)>>),
}

impl Source {
    fn of(word: &str) -> Outcome<Self> {
        let from = if word == "-" { input() } else { of_file(word)? };
        Ok(Self { name: word.to_owned(), bytes: Vec::new(), from })
    }

    const fn is_file(&self) -> bool {
        matches!(self.from, From::File { .. })
    }

    /// True if nothing more can come.
    fn has_ended(&self) -> bool {
        match &self.from {
            From::File { .. } => false,
            From::Input(read) => read.lock().unwrap_or_else(PoisonError::into_inner).1,
        }
    }

    /// Reads what was written since the last time. True if there was anything.
    fn read_on(&mut self) -> Outcome<bool> {
        let before = self.bytes.len();
        match &mut self.from {
            From::Input(read) => {
                let mut read = read.lock().unwrap_or_else(PoisonError::into_inner);
                self.bytes.append(&mut read.0);
            }
            From::File { file, length, .. } => {
                let read = file.read_to_end(&mut self.bytes);
                *length += read.map_err(|why| format!("{}: {why}", self.name))? as u64;
            }
        }
        if self.is_file() && self.was_put_aside() {
            // The end of the old file was read; the new one is read from its beginning.
            self.from = of_file(&self.name)?;
            self.read_on()?;
        }
        if Trace::MOST_BYTES < self.bytes.len() {
            return Err(format!("{}: a log of more than 256 MB cannot be followed", self.name));
        }
        Ok(before < self.bytes.len())
    }

    /// True if another file has this name now, or the same one begins anew.
    fn was_put_aside(&self) -> bool {
        let From::File { identity: was, length, .. } = &self.from else { return false };
        let found = std::fs::metadata(&self.name);
        // Between two files there is none for a moment.
        found.is_ok_and(|now| identity(&now) != *was || now.len() < *length)
    }
}

fn of_file(name: &str) -> Outcome<From> {
    if Path::new(name).is_dir() {
        return Err(format!("{name}: expected a file to follow, found a folder"));
    }
    let told = |why: std::io::Error| {
        if why.kind() == ErrorKind::NotFound {
            format!("{name}: expected a file to follow, found no such file")
        } else {
            format!("{name}: {why}")
        }
    };
    let file = File::open(name).map_err(told)?;
    let identity = identity(&file.metadata().map_err(told)?);
    Ok(From::File { file, identity, length: 0 })
}

/// The number by which the system knows a file; 0 where it has none.
#[cfg(unix)]
fn identity(found: &std::fs::Metadata) -> u64 {
    std::os::unix::fs::MetadataExt::ino(found)
}

#[cfg(not(unix))]
const fn identity(_: &std::fs::Metadata) -> u64 {
    0
}

fn input() -> From {
    let read = Arc::new(Mutex::new((Vec::new(), false)));
    let shared = Arc::clone(&read);
    thread::spawn(move || {
        let (mut piece, mut input) = ([0; 1 << 16], stdin().lock());
        loop {
            let count = input.read(&mut piece).unwrap_or(0);
            let mut read = shared.lock().unwrap_or_else(PoisonError::into_inner);
            read.0.extend_from_slice(piece.get(..count).unwrap_or_default());
            if count == 0 {
                read.1 = true;
                return;
            }
        }
    });
    From::Input(read)
}
