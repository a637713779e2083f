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
    /// Creates the file of a server that has never run.
    pub(crate) fn create(path: &Path) -> io::Result<()> {
        rewrite(path, &Persistent::default()).map(drop)
    }

    /// Replays the file. It must exist, because a server without it would forget its votes and entries.
    pub(crate) fn open(path: &Path) -> io::Result<(Self, Persistent)> {
        let refusal = |why: String| {
            let fix = "bring back the current file, or leave this server down (a replacement needs a new ID, and this example's members are fixed)";
            io::Error::other(format!("{}: {why}; {fix}", path.display()))
        };
        let bytes = fs::read(path).map_err(|error| refusal(error.to_string()))?;
        let state = replay(&bytes).map_err(|line| refusal(format!("line {line} is damaged")))?;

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
/// Each record is synced before the next is written, so a crash can cut short only the last one. That one was never
/// reported as durable, and is dropped. Any other damage may hide a vote or an entry that this server has acknowledged.
/// That includes the trailing zeros that a power loss can leave.
fn replay(bytes: &[u8]) -> Result<Persistent, usize> {
    let mut lines = bytes.split_inclusive(|byte| *byte == b'\n');

    // The first record is never torn, because the file gets its name after it is durable.
    let Some(Record::State(mut state)) = lines.next().and_then(decode) else { return Err(1) };

    for (number, line) in (2..).zip(lines) {
        match decode(line) {
            Some(Record::Write(write)) => state.write(&write),
            None if is_torn(line) => {}
            Some(Record::State(_)) | None => return Err(number),
        }
    }
    Ok(state)
}

/// True if this is the beginning of a record, and nothing else.
fn is_torn(line: &[u8]) -> bool {
    let Some(json) = line.get("00000000 ".len()..) else {
        return line.iter().all(u8::is_ascii_hexdigit);
    };

    match serde_json::from_slice::<Record>(json) {
        Ok(_) => decode(&[line, b"\n"].concat()).is_some(),
        Err(error) => error.is_eof() && !line.ends_with(b"\n"),
    }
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
    if checksum != format!("{:08x}", crc32fast::hash(json.as_bytes())) {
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
        }
    }

    #[test]
    fn every_change_of_a_byte_and_every_zeroed_end_is_refused() {
        let whole = lines().concat();
        for position in 0..whole.len() {
            let mut damaged = whole.clone();
            for flipped_bits in 1..=u8::MAX {
                damaged[position] = whole[position] ^ flipped_bits;
                assert!(replay(&damaged).is_err(), "byte {position}, bits {flipped_bits:b}");
            }

            damaged[position..].fill(0);
            assert!(replay(&damaged).is_err(), "zeros from byte {position}");
        }
        assert_eq!(replay(b""), Err(1));
    }

    #[test]
    fn a_damaged_record_before_the_last_is_an_error_even_if_it_is_valid_json() {
        let text = String::from_utf8(lines().concat()).unwrap();
        assert_eq!(replay(text.replace("\"term\":1", "\"term\":7").as_bytes()), Err(2));
        assert_eq!(replay(&lines()[0][1..]), Err(1));
    }
}
