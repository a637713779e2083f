//! Log files that may still be written.

use crate::state::log::{OpenLog, title};
use log_reader::{Export, FileSkipReason, Limit, Log, Options, SkippedFile, Trace, oldest_first};

/// New text of a log file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chunk {
    /// The path of the file.
    pub path: String,
    /// The text, with replacement characters for invalid bytes.
    pub text: String,
    /// True if it starts a new file of this name, after rotation or truncation.
    pub is_restart: bool,
    /// True if no more text can follow, so that a last line without a line break is complete.
    pub is_last: bool,
}

impl Chunk {
    /// A complete file.
    #[must_use]
    pub const fn complete(path: String, text: String) -> Self {
        Self { path, text, is_restart: false, is_last: true }
    }
}

/// A log whose files are read chunk by chunk.
#[derive(Clone, Debug)]
pub struct LogStream {
    name: String,
    log: Log,
    /// The state of each file, by its position in the first call; none if it is skipped.
    files: Vec<Option<Tail>>,
}

/// The end of a file that has not been parsed yet.
#[derive(Clone, Debug, Default)]
struct Tail {
    input: usize,
    /// The incomplete last line: `term=1` may be the start of `term=12`.
    text: String,
}

/// The longest line that is waited for. What follows is read as another line.
const MAX_LINE_BYTES: usize = 16 << 20;

impl LogStream {
    /// Reads the first chunk of each file. `skipped` are the files that the caller has left out.
    #[must_use]
    pub fn new(mut chunks: Vec<Chunk>, skipped: &[SkippedFile], options: Options) -> Self {
        if let [Chunk { path, text, .. }] = chunks.as_slice()
            && text.starts_with(Export::HEADER)
            && let Some(log) = Export::open(text, options.clone())
        {
            return Self { name: title(&[path]), log, files: Vec::new() };
        }

        // A browser does not say from which folders the files came.
        let mut names = litemap::LiteMap::<String, usize>::new();
        for chunk in &chunks {
            *names.entry(chunk.path.clone()).or_default() += 1;
        }
        for (number, chunk) in
            (1..).zip(&mut chunks).filter(|(_, it)| names.get(&it.path) != Some(&1))
        {
            chunk.path = format!("{number}/{}", chunk.path);
        }
        let refusals: Vec<Option<FileSkipReason>> =
            chunks.iter().map(|it| refusal(&it.text)).collect();
        let kept = chunks.iter().zip(&refusals).filter(|(_, refusal)| refusal.is_none());
        let paths: Vec<&str> = kept.map(|(chunk, _)| chunk.path.as_str()).collect();
        let name = title(&paths);
        let mut log = Log::new(&paths, options);
        for note in skipped {
            log.skip(&note.path, note.reason);
        }
        let mut files = Vec::new();
        let mut inputs = 0..;
        for (chunk, refusal) in chunks.iter().zip(refusals) {
            if let Some(why) = refusal {
                log.skip(&chunk.path, why);
            }
            let input = refusal.is_none().then(|| inputs.next()).flatten();
            files.push(input.map(|input| Tail { input, ..Tail::default() }));
        }
        let mut reading = Self { name, log, files };
        let order = oldest_first(&chunks.iter().map(|it| it.path.as_str()).collect::<Vec<_>>());
        for file in order {
            reading.push(file, core::mem::take(&mut chunks[file]));
        }
        reading
    }

    /// Reads more of the file at this position.
    pub fn push(&mut self, file: usize, chunk: Chunk) {
        let Some(Some(tail)) = self.files.get_mut(file) else { return };
        if chunk.is_restart {
            *tail = Tail { input: tail.input, ..Tail::default() };
            self.log.restart(tail.input);
        }
        if tail.text.is_empty() {
            tail.text = chunk.text;
        } else {
            tail.text += &chunk.text;
        }

        let end = match tail.text.rfind('\n') {
            _ if chunk.is_last => tail.text.len(),
            Some(last_break) => last_break + 1,
            None if tail.text.len() > MAX_LINE_BYTES => tail.text.len(),
            None => 0,
        };
        if end > 0 {
            self.log.push(tail.input, &tail.text[..end]);
            tail.text = tail.text[end..].to_owned();
        }
        if chunk.is_last {
            self.log.finish(tail.input);
        }
    }

    /// Records that a file could not be read.
    pub fn skip(&mut self, note: &SkippedFile) {
        self.log.skip(&note.path, note.reason);
    }

    /// Parses the log of this cluster again with other options, and continues with that.
    pub fn resume(&mut self, trace: &Trace, options: Options) {
        self.log = Log::resume(trace, options);
    }

    /// The log so far, at its most notable moment.
    ///
    /// # Errors
    /// The limit that the log exceeds.
    pub fn open(&mut self) -> Result<OpenLog, Limit> {
        let log = OpenLog::of_log(self.name.clone(), &mut self.log);
        self.log.limit().map_or(Ok(log), Err)
    }
}

/// The reason why this text is no log, if there is one.
fn refusal(text: &str) -> Option<FileSkipReason> {
    // The starts of zip, xz, zstd, bzip2 and gzip, read as text.
    const ARCHIVES: [&str; 5] =
        ["PK\x03\x04", "\u{fffd}7zXZ", "(\u{fffd}/\u{fffd}", "BZh9", "\x1f\u{fffd}"];
    if ARCHIVES.iter().any(|magic| text.starts_with(magic)) || is_tar(text.as_bytes()) {
        return Some(FileSkipReason::Archive);
    }

    let start = text.chars().take(1_024).map(u32::from);
    let controls = start.clone().filter(|it| matches!(it, 1..=6 | 14..=26 | 28..=31)).count();
    if controls > 8 + start.count() / 32 { Some(FileSkipReason::Binary) } else { None }
}

/// True if the bytes are a tar archive.
#[must_use]
pub fn is_tar(bytes: &[u8]) -> bool {
    bytes.get(257..262).is_some_and(|magic| magic == b"ustar")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_is_the_same_however_it_is_split() {
        let text =
            "node=1 role=leader term=1\nnode=서버2 role=leader term=12\nnode=3 role=leader term=1";
        let characters: Vec<char> = text.chars().collect();
        for size in [1, 3, 40, 1_000] {
            let mut reading = LogStream::new(vec![Chunk::default()], &[], Options::default());
            for piece in characters.chunks(size) {
                reading.push(0, Chunk { text: piece.iter().collect(), ..Chunk::default() });
            }
            let log = reading.open().unwrap();
            let leaders = log.trace.leaders().iter();
            let leaders: Vec<_> =
                leaders.map(|it| (it.server.as_str(), it.term.unwrap().0)).collect();
            assert_eq!(leaders, [("1", 1), ("서버2", 12)], "the last line is not complete");
        }
    }
}
