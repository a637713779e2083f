//! Log files as bytes, which may still be written.

use crate::state::log::{OpenLog, title};
use log_reader::{Export, FileSkipReason, Limit, Log, Options, SkippedFile, Trace, oldest_first};
use std::borrow::Cow;

/// New bytes of a log file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chunk {
    /// The path of the file.
    pub path: String,
    /// The bytes, decompressed.
    pub bytes: Vec<u8>,
    /// True if they start a new file of this name, after rotation or truncation.
    pub is_restart: bool,
    /// True if no more bytes can follow, so that a last line without a line break is complete.
    pub is_last: bool,
}

impl Chunk {
    /// A complete file.
    #[must_use]
    pub const fn complete(path: String, bytes: Vec<u8>) -> Self {
        Self { path, bytes, is_restart: false, is_last: true }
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
    bytes: Vec<u8>,
    /// The byte order mark if the file is in UTF-16, and otherwise empty; none before the first line.
    mark: Option<&'static [u8]>,
}

/// The longest line that is waited for. What follows is read as another line.
const MAX_WAITING: usize = 16 << 20;

impl LogStream {
    /// Reads the first chunk of each file. `skipped` are the files that the caller has left out.
    #[must_use]
    pub fn new(mut chunks: Vec<Chunk>, skipped: &[SkippedFile], options: Options) -> Self {
        if let [Chunk { path, bytes, .. }] = chunks.as_slice()
            && bytes.starts_with(Export::HEADER.as_bytes())
            && let Some(log) = Export::open(&String::from_utf8_lossy(bytes), options.clone())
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
            chunks.iter().map(|it| refusal(&it.bytes)).collect();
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
    pub fn push(&mut self, file: usize, mut chunk: Chunk) {
        let Some(Some(tail)) = self.files.get_mut(file) else { return };
        if chunk.is_restart {
            *tail = Tail { input: tail.input, ..Tail::default() };
            self.log.restart(tail.input);
        }
        if tail.bytes.is_empty() {
            tail.bytes = chunk.bytes;
        } else {
            tail.bytes.append(&mut chunk.bytes);
        }
        let mark = tail.mark.unwrap_or_else(|| byte_order(&tail.bytes));
        let is_whole =
            chunk.is_last || MAX_WAITING < tail.bytes.len() && end_of_lines(&tail.bytes, mark) == 0;
        let end = if is_whole { tail.bytes.len() } else { end_of_lines(&tail.bytes, mark) };
        if 0 < end {
            let rest = tail.bytes.split_off(end);
            let mut bytes = core::mem::replace(&mut tail.bytes, rest);
            if tail.mark.replace(mark).is_some() {
                bytes.splice(..0, mark.iter().copied());
            }
            self.log.push(tail.input, &decode(&bytes, mark));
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

/// The reason why these bytes are no log, if there is one.
fn refusal(bytes: &[u8]) -> Option<FileSkipReason> {
    // zip, xz, zstd, bzip2 and gzip.
    const ARCHIVES: [&[u8]; 5] =
        [b"PK\x03\x04", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"BZh9", b"\x1f\x8b"];
    if ARCHIVES.iter().any(|magic| bytes.starts_with(magic)) || is_tar(bytes) {
        return Some(FileSkipReason::Archive);
    }
    let start = &bytes[..bytes.len().min(1_024)];
    let controls = start.iter().filter(|it| matches!(it, 1..=6 | 14..=26 | 28..=31)).count();
    (byte_order(bytes).is_empty() && 8 + start.len() / 32 < controls)
        .then_some(FileSkipReason::Binary)
}

/// True if the bytes are a tar archive.
#[must_use]
pub fn is_tar(bytes: &[u8]) -> bool {
    bytes.get(257..262).is_some_and(|magic| magic == b"ustar")
}

/// The byte order mark that a text in UTF-16 has or would have; empty for other texts.
const fn byte_order(bytes: &[u8]) -> &'static [u8] {
    match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, 1..=0x7f, 0, ..] => &[0xff, 0xfe],
        [0xfe, 0xff, ..] | [0, 1..=0x7f, 0, 1..=0x7f, ..] => &[0xfe, 0xff],
        _ => &[],
    }
}

/// The length of the complete lines.
fn end_of_lines(bytes: &[u8], mark: &[u8]) -> usize {
    let (width, feed): (usize, &[u8]) = match mark {
        [] => (1, b"\n"),
        [0xff, ..] => (2, b"\n\0"),
        _ => (2, b"\0\n"),
    };
    bytes.chunks_exact(width).rposition(|unit| unit == feed).map_or(0, |at| (at + 1) * width)
}

/// Decodes text. A single byte in another encoding does not spoil a log.
fn decode<'a>(bytes: &'a [u8], mark: &[u8]) -> Cow<'a, str> {
    if !mark.is_empty() {
        return scenario::decode(bytes).unwrap_or_default();
    }
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_is_the_same_in_every_encoding_however_it_is_split() {
        let text =
            "node=1 role=leader term=1\nnode=서버2 role=leader term=12\nnode=3 role=leader term=1";
        let wide = |unit: fn(u16) -> [u8; 2]| {
            format!("\u{feff}{text}").encode_utf16().flat_map(unit).collect()
        };
        for bytes in [text.as_bytes().to_vec(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)] {
            for size in [1, 3, 40, 1_000] {
                let mut reading = LogStream::new(vec![Chunk::default()], &[], Options::default());
                for bytes in bytes.chunks(size) {
                    reading.push(0, Chunk { bytes: bytes.to_vec(), ..Chunk::default() });
                }
                let log = reading.open().unwrap();
                let leaders: Vec<_> = log
                    .trace
                    .leaders()
                    .iter()
                    .map(|it| (it.server.as_str(), it.term.unwrap().0))
                    .collect();
                assert_eq!(leaders, [("1", 1), ("서버2", 12)], "the last line is not complete");
            }
        }
    }
}
