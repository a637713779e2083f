//! The text files that `raft-lab` and the plugins read.
//!
//! Bytes become text here, once. A file is in UTF-8, or in UTF-16 with its byte-order mark.

use encoding_rs::{Decoder, UTF_8};
use scenario::ParseError;
use scenario::limits::MAX_BYTES;
use std::fs::File;
use std::io::Read;
use std::path::Path;

/// The text of a file's bytes, without its byte-order mark.
///
/// # Errors
/// The location of the first character that is not valid text.
pub fn decode(bytes: &[u8]) -> Result<String, ParseError> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    if is_malformed || text.contains('\0') {
        scenario::check_decoded(&text)?;
    }
    Ok(text.into_owned())
}

/// Reads a file of at most `max_mib` MiB as text, whose lines end with `\n`.
///
/// # Errors
/// The file cannot be read, is too large, or is not valid text. The message starts with its path.
pub fn read_file(path: &Path, max_mib: u64) -> Result<String, String> {
    let too_large =
        format!("expected at most {max_mib} MiB, found more; check that this is the intended file");
    let text = with_file(path, |file| read(file, max_mib << 20, too_large))?;
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}

/// Like [`read_scenario`], for a file.
///
/// # Errors
/// Those of [`read_scenario`], after the file's path.
pub fn read_scenario_file(path: &Path) -> Result<String, String> {
    with_file(path, read_scenario)
}

/// Reads an input as text, unless it is too long for a scenario in any encoding.
///
/// # Errors
/// The input cannot be read, is too large, or is not valid text.
pub fn read_scenario(input: impl Read) -> Result<String, String> {
    let too_large = format!(
        "expected a scenario of at most {MAX_BYTES} bytes, found more; `raft-lab show` reads logs"
    );
    read(input, 8 * MAX_BYTES as u64, too_large)
}

fn with_file(
    path: &Path,
    read: impl FnOnce(File) -> Result<String, String>,
) -> Result<String, String> {
    let text = File::open(path).map_err(|error| error.to_string()).and_then(read);
    text.map_err(|why| format!("{}: {why}", path.display()))
}

/// Reads an input as text. An endless one is refused at the limit.
fn read(input: impl Read, max_bytes: u64, too_large: String) -> Result<String, String> {
    let mut bytes = Vec::new();
    input.take(max_bytes + 1).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bytes.len() as u64 > max_bytes {
        return Err(too_large);
    }
    decode(&bytes).map_err(|error| error.to_string())
}

/// The text of a whole log. Invalid bytes become replacement characters, so that one of them does not spoil it.
#[must_use]
pub fn decode_log(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// Like [`decode_log`], for a log that arrives in pieces, which may split a character.
pub struct LogDecoder(Decoder);

impl Default for LogDecoder {
    fn default() -> Self {
        Self(UTF_8.new_decoder())
    }
}

impl LogDecoder {
    /// The text of the next piece.
    pub fn decode(&mut self, bytes: &[u8]) -> String {
        let capacity = self.0.max_utf8_buffer_length(bytes.len()).expect("a piece is small");
        let mut text = String::with_capacity(capacity);
        // The capacity suffices for the whole piece.
        let _ = self.0.decode_to_string(bytes, &mut text, false);
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "raft-scenario 1\nnote ko 리더 🙂\n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    fn files() -> [Vec<u8>; 4] {
        let marked = format!("\u{feff}{TEXT}");
        let [little, big] = [u16::to_le_bytes, u16::to_be_bytes].map(|it| utf16(&marked, it));
        [TEXT.into(), marked.into(), little, big]
    }

    #[test]
    fn a_byte_order_mark_selects_the_encoding() {
        for file in files() {
            assert_eq!(decode(&file).expect("text"), TEXT);
            assert_eq!(decode_log(&file), TEXT);
        }
    }

    #[test]
    fn a_log_is_the_same_however_it_is_split() {
        for file in files() {
            for size in [1, 2, 3, 7, 1_000] {
                let mut decoder = LogDecoder::default();
                let text: String = file.chunks(size).map(|piece| decoder.decode(piece)).collect();
                assert_eq!(text, TEXT);
            }
        }
    }

    #[test]
    fn other_encodings_are_refused_with_location_and_fix() {
        let error = decode(b"raft-scenario 1\nnote caf\xe9\n").expect_err("Latin-1");
        assert_eq!(
            error.to_string(),
            "line 2, column 9: expected text in UTF-8, found another encoding (save the text as UTF-8)"
        );
        let error = decode(&utf16("seed 1", u16::to_le_bytes)).expect_err("UTF-16 without a mark");
        assert!(error.to_string().ends_with("(save the text as UTF-8)"), "{error}");

        assert_eq!(decode("\u{fffd}".as_bytes()).expect("valid UTF-8"), "\u{fffd}");
        assert_eq!(decode_log(b"caf\xe9\n"), "caf\u{fffd}\n");
    }

    #[test]
    fn an_endless_input_is_refused_at_the_limit() {
        let endless = || std::io::repeat(b'a');
        assert_eq!(read(endless(), 3, "too large".into()), Err("too large".into()));
        assert_eq!(read(endless().take(3), 3, "too large".into()), Ok("aaa".into()));
    }
}
