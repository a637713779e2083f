//! Stable storage: an append-only file with one [`Write`] per line.
//!
//! The file is never compacted. A real server would start a new one after each snapshot.

use raft::{Persistent, Write};
use std::fs::File;
use std::io::{self, Read, Write as _};
use std::path::Path;

pub(crate) struct Storage(File);

impl Storage {
    /// Opens or creates the file, and replays its writes.
    pub(crate) fn open(path: &Path) -> io::Result<(Self, Persistent)> {
        let mut file = File::options().read(true).append(true).create(true).open(path)?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes)?;
        // An incomplete last line was never reported as durable, so it is safe to drop.
        let end = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1);
        file.set_len(end as u64)?;
        let mut state = Persistent::default();
        for write in serde_json::Deserializer::from_slice(&bytes[..end]).into_iter() {
            state.write(&write?);
        }
        // The replayed writes count as durable from now on, and so must the name of a new file.
        file.sync_all()?;
        if let Some(folder) = path.parent().filter(|_| cfg!(unix)) {
            File::open(folder)?.sync_all()?;
        }
        Ok((Self(file), state))
    }

    /// Returns once `write` is durable.
    pub(crate) fn append(&mut self, write: &Write) -> io::Result<()> {
        self.0.write_all((serde_json::to_string(write)? + "\n").as_bytes())?;
        self.0.sync_data()
    }
}
