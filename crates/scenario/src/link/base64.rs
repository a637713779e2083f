//! Base64url without padding (RFC 4648, section 5): each byte string has one spelling only.

use super::error::LinkError;
use alloc::string::String;
use alloc::vec::Vec;

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

pub(super) fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for chunk in bytes.chunks(3) {
        let mut group = [0; 4];
        group[1..=chunk.len()].copy_from_slice(chunk);
        let word = u32::from_be_bytes(group);

        for position in 0..=chunk.len() {
            let letter = LETTERS[(word >> (18 - 6 * position) & 63) as usize];
            text.push(char::from(letter));
        }
    }
    text
}

pub(super) fn decode(text: &str) -> Result<Vec<u8>, LinkError> {
    let mut bytes = Vec::with_capacity(text.len() / 4 * 3 + 2);
    let mut word = 0_u32;
    let mut bits = 0;

    for (position, letter) in text.chars().enumerate() {
        // Only the lowest `bits` bits of `word` are still needed.
        word = word << 6 | value(letter).ok_or(LinkError::NotBase64 { at: position + 1 })?;
        bits += 6;
        if bits >= 8 {
            bits -= 8;
            bytes.push((word >> bits & 0xff) as u8);
        }
    }

    // `encode` writes no character that completes no byte, and pads the last one with zeros.
    let has_extra_character = bits >= 6;
    let padding = word & ((1 << bits) - 1);
    if has_extra_character || padding != 0 {
        return Err(LinkError::NotBase64 { at: text.len() });
    }
    Ok(bytes)
}

fn value(letter: char) -> Option<u32> {
    let (offset, first) = match letter {
        'A'..='Z' => (u32::from(letter) - u32::from('A'), 0),
        'a'..='z' => (u32::from(letter) - u32::from('a'), 26),
        '0'..='9' => (u32::from(letter) - u32::from('0'), 52),
        '-' => (0, 62),
        '_' => (0, 63),
        _ => return None,
    };
    Some(first + offset)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_examples_of_the_standard_hold() {
        let examples = ["", "Zg", "Zm8", "Zm9v", "Zm9vYg", "Zm9vYmE", "Zm9vYmFy"];
        for (length, text) in examples.into_iter().enumerate() {
            let bytes = &b"foobar"[..length];
            assert_eq!(encode(bytes), text);
            assert_eq!(decode(text).as_deref(), Ok(bytes));
        }
        assert_eq!(encode(&[0xfb, 0xff]), "-_8");
    }

    #[test]
    fn no_bytes_have_a_second_spelling() {
        assert_eq!(decode("Zh"), Err(LinkError::NotBase64 { at: 2 }));
        assert_eq!(decode("Z"), Err(LinkError::NotBase64 { at: 1 }));
        assert_eq!(decode("Zg=="), Err(LinkError::NotBase64 { at: 3 }));
        assert_eq!(decode("Z가"), Err(LinkError::NotBase64 { at: 2 }));
    }
}
