//! Stable storage: a file with one checksummed record per line, which is rewritten after each snapshot.

use raft::{Persistent, Write};
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

/// One line of the file, after its CRC-32.
#[derive(serde::Serialize, serde::Deserialize)]
enum Record {
    /// The whole state, with which the file starts.
    State(Persistent),
    /// A change since then.
    Write(Write),
}

pub(crate) struct Storage {
    path: PathBuf,
    file: File,
    /// The result of all records in the file.
    state: Persistent,
}

impl Storage {
    /// Opens or creates the file, and replays its records.
    pub(crate) fn open(path: &Path) -> io::Result<(Self, Persistent)> {
        let bytes = match fs::read(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            other => other?,
        };
        let state = replay(&bytes).map_err(|line| {
            let why = "damaged record; replace this server by one with a new ID";
            io::Error::new(io::ErrorKind::InvalidData, format!("{}:{line}: {why}", path.display()))
        })?;
        // Rewriting removes a torn record, and makes the replayed ones durable.
        let file = rewrite(path, &state)?;
        Ok((Self { path: path.to_owned(), file, state: state.clone() }, state))
    }

    /// Returns once `write` is durable.
    pub(crate) fn append(&mut self, write: Write) -> io::Result<()> {
        self.state.write(&write);
        if matches!(write, Write::Snapshot { .. }) {
            self.file = rewrite(&self.path, &self.state)?;
            return Ok(());
        }
        self.file.write_all(&encode(&Record::Write(write))?)?;
        self.file.sync_data()
    }
}

/// The state that these records result in, or the number of the line that is damaged.
///
/// Each record is synced before the next is written, so a crash can tear only the last one. That one was never
/// reported as durable, and is dropped. Any other may hold a vote or an entry that this server has acknowledged.
fn replay(bytes: &[u8]) -> Result<Persistent, usize> {
    let lines: Vec<&[u8]> = bytes.split_inclusive(|byte| *byte == b'\n').collect();
    let mut state = Persistent::default();
    for (place, line) in lines.iter().enumerate() {
        // The first record is never torn, because the file gets its name after it is durable.
        let can_be_torn = 0 < place && place + 1 == lines.len();
        match decode(line) {
            Some(Record::State(whole)) => state = whole,
            Some(Record::Write(write)) => state.write(&write),
            None if can_be_torn => {}
            None => return Err(place + 1),
        }
    }
    Ok(state)
}

/// Replaces the file by one with only this state. A crash leaves either the old or the new one.
fn rewrite(path: &Path, state: &Persistent) -> io::Result<File> {
    let temporary = path.with_extension("new");
    let mut file = File::create(&temporary)?;
    file.write_all(&encode(&Record::State(state.clone()))?)?;
    file.sync_all()?;
    fs::rename(&temporary, path)?;
    if cfg!(unix)
        && let Some(folder) = path.parent()
    {
        File::open(folder)?.sync_all()?;
    }
    Ok(file)
}

fn encode(record: &Record) -> io::Result<Vec<u8>> {
    let json = serde_json::to_string(record)?;
    let checksum = crc32fast::hash(json.as_bytes());
    Ok(format!("{checksum:08x} {json}\n").into_bytes())
}

fn decode(line: &[u8]) -> Option<Record> {
    let (checksum, json) = str::from_utf8(line).ok()?.strip_suffix('\n')?.split_once(' ')?;
    if u32::from_str_radix(checksum, 16) != Ok(crc32fast::hash(json.as_bytes())) {
        return None;
    }
    serde_json::from_str(json).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::Term;

    /// A file in which the term rises from 0 to 2.
    fn lines() -> [Vec<u8>; 3] {
        let vote = |term| Record::Write(Write::Vote { term: Term(term), voted_for: None });
        [Record::State(Persistent::default()), vote(1), vote(2)].map(|it| encode(&it).unwrap())
    }

    #[test]
    fn a_last_record_that_is_torn_at_any_byte_is_dropped() {
        let whole = lines().concat();
        assert_eq!(replay(&whole).unwrap().current_term, Term(2));
        for end in whole.len() - lines()[2].len()..whole.len() {
            assert_eq!(replay(&whole[..end]).unwrap().current_term, Term(1), "{end}");
            let mut zeroed = whole.clone();
            zeroed[end] = 0;
            assert_eq!(replay(&zeroed).unwrap().current_term, Term(1), "{end}");
        }
    }

    #[test]
    fn a_damaged_record_before_the_last_is_an_error_even_if_it_is_valid_json() {
        let text = String::from_utf8(lines().concat()).unwrap();
        assert_eq!(replay(text.replace("\"term\":1", "\"term\":7").as_bytes()), Err(2));
        assert_eq!(replay(&lines()[0][1..]), Err(1));
    }
}
