//! The new bytes of a file or a pipe, across log rotation.

use super::files::open;
use crate::{Context, Result};
use input_files::LogDecoder;
use playback::Chunk;
use std::fs::{File, Metadata};
use std::io::{Read, Seek, SeekFrom, stdin};
use std::sync::mpsc::{Receiver, TryRecvError, sync_channel};
use std::{fs, thread};

/// A log that may grow.
pub(super) struct Tail {
    path: String,
    source: Source,
    decoder: LogDecoder,
}

/// The bytes of one call of [`Tail::read`].
#[derive(Default)]
struct Piece {
    bytes: Vec<u8>,
    /// True if they start a new file.
    is_restart: bool,
    /// True if no more can follow.
    is_last: bool,
}

enum Source {
    /// A file, and the one that replaces it. A writer keeps the old file until it is told to reopen its log.
    File(OpenFile, Option<OpenFile>),
    /// A pipe, which another thread reads.
    Pipe(Receiver<Vec<u8>>),
    Ended,
}

struct OpenFile {
    file: File,
    identity: u64,
    offset: u64,
    /// The last bytes that were read. If they have changed, the file was truncated and written again.
    last: Vec<u8>,
}

/// The most bytes that are read from one source at a time.
const MAX_READ_BYTES: usize = 8 << 20;
const COMPARED_SUFFIX_BYTES: usize = 256;

impl Tail {
    pub(super) fn of(path: &str) -> Result<Self> {
        let is_file =
            path != "-" && fs::metadata(path).ok().is_none_or(|metadata| metadata.is_file());
        let source =
            if is_file { Source::File(OpenFile::of(path)?, None) } else { spawn_pipe_reader(path) };
        Ok(Self { path: path.to_owned(), source, decoder: LogDecoder::default() })
    }

    /// True if nothing more can come.
    pub(super) const fn has_ended(&self) -> bool {
        matches!(self.source, Source::Ended)
    }

    /// Returns what was written since the last call.
    pub(super) fn read(&mut self) -> Result<Chunk> {
        let mut piece = Piece::default();
        match &mut self.source {
            Source::Ended => {}
            Source::Pipe(pipe) => {
                while piece.bytes.len() < MAX_READ_BYTES && !piece.is_last {
                    match pipe.try_recv() {
                        Ok(mut bytes) => piece.bytes.append(&mut bytes),
                        Err(TryRecvError::Empty) => break,
                        Err(TryRecvError::Disconnected) => piece.is_last = true,
                    }
                }
            }
            Source::File(current, next) => {
                current.read(&mut piece).context(&self.path)?;

                // During a rotation, the path may briefly name no file.
                let known = next.as_ref().unwrap_or(current).identity;
                if fs::metadata(&self.path).is_ok_and(|now| identity(&now) != known) {
                    *next = OpenFile::of(&self.path).ok();
                }

                // The writer has moved on once the new file has contents.
                let has_moved_on = piece.bytes.is_empty()
                    && next
                        .as_ref()
                        .is_some_and(|next| next.file.metadata().is_ok_and(|file| file.len() > 0));
                if has_moved_on && let Some(next) = next.take() {
                    // The old file may have got its last lines just now. The switch then waits for a later call.
                    current.read(&mut piece).context(&self.path)?;
                    if piece.bytes.is_empty() {
                        *current = next;
                        piece.is_restart = true;
                        current.read(&mut piece).context(&self.path)?;
                    }
                }
            }
        }

        let Piece { bytes, is_restart, is_last } = piece;
        if is_last {
            self.source = Source::Ended;
        }
        if is_restart {
            self.decoder = LogDecoder::default();
        }
        let text = self.decoder.decode(&bytes);
        Ok(Chunk { path: self.path.clone(), text, is_restart, is_last })
    }
}

impl OpenFile {
    fn of(path: &str) -> Result<Self> {
        let file = open(path)?;
        let identity = identity(&file.metadata().map_err(|error| format!("{path}: {error}"))?);
        Ok(Self { file, identity, offset: 0, last: Vec::new() })
    }

    /// Appends the new bytes to `piece`. A file that was truncated is read again from its start.
    fn read(&mut self, piece: &mut Piece) -> std::io::Result<()> {
        let mut last = vec![0; self.last.len()];
        self.file.seek(SeekFrom::Start(self.offset - last.len() as u64))?;
        if self.file.read_exact(&mut last).is_err() || last != self.last {
            self.offset = 0;
            self.last = Vec::new();
            piece.is_restart = true;
            self.file.rewind()?;
        }

        let count = (&self.file).take(MAX_READ_BYTES as u64).read_to_end(&mut piece.bytes)?;
        self.offset += count as u64;

        let suffix_start = piece.bytes.len().saturating_sub(COMPARED_SUFFIX_BYTES);
        self.last.extend_from_slice(&piece.bytes[suffix_start..]);
        self.last.drain(..self.last.len().saturating_sub(COMPARED_SUFFIX_BYTES));
        Ok(())
    }
}

/// The number by which the system knows a file; 0 where it has none.
#[cfg(unix)]
fn identity(metadata: &Metadata) -> u64 {
    std::os::unix::fs::MetadataExt::ino(metadata)
}

#[cfg(not(unix))]
const fn identity(_: &Metadata) -> u64 {
    0
}

fn spawn_pipe_reader(path: &str) -> Source {
    const BUFFER_BYTES: usize = 1 << 16;
    // The bound makes a fast writer wait.
    let (sender, receiver) = sync_channel(MAX_READ_BYTES / BUFFER_BYTES);
    let path = path.to_owned();

    thread::spawn(move || {
        // Opening a named pipe waits for its writer.
        let mut source: Box<dyn Read> = if path == "-" {
            Box::new(stdin().lock())
        } else {
            let Ok(file) = File::open(path) else { return };
            Box::new(file)
        };

        let mut buffer = vec![0; BUFFER_BYTES];
        while let Ok(count @ 1..) = source.read(&mut buffer) {
            if sender.send(buffer[..count].to_vec()).is_err() {
                break;
            }
        }
    });
    Source::Pipe(receiver)
}
