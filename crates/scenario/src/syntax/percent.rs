//! Percent-decoding of the parts of an address.

use alloc::string::String;
use alloc::vec::Vec;

/// Decodes a name or a value of a query, in which `+` is a space.
#[must_use]
pub fn decoded(text: &str) -> String {
    unescaped(&text.replace('+', " "))
}

/// Text with its `%xx` decoded. Anything else stays unchanged.
#[must_use]
pub fn unescaped(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        if let [b'%', high, low, after_escape @ ..] = rest
            && let Some(high) = hex_digit(*high)
            && let Some(low) = hex_digit(*low)
        {
            bytes.push(high << 4 | low);
            rest = after_escape;
        } else {
            bytes.push(*first);
            rest = after;
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

const fn hex_digit(byte: u8) -> Option<u8> {
    match byte {
        b'0'..=b'9' => Some(byte - b'0'),
        b'a'..=b'f' => Some(byte - b'a' + 10),
        b'A'..=b'F' => Some(byte - b'A' + 10),
        _ => None,
    }
}
