//! Numbers and texts in bytes, as entries and snapshots hold them.

use alloc::vec::Vec;
use unsigned_varint::{decode, encode};

/// Adds a number, seven bits in a byte, the lowest first.
pub(crate) fn write_varint(bytes: &mut Vec<u8>, number: u64) {
    bytes.extend_from_slice(encode::u64(number, &mut encode::u64_buffer()));
}

/// Reads one off the front.
pub(crate) fn read_varint(bytes: &mut &[u8]) -> Option<u64> {
    let (number, rest) = decode::u64(bytes).ok()?;
    *bytes = rest;
    Some(number)
}

/// Adds a part of at most 255 bytes, and before it how long it is.
pub(crate) fn write_prefixed(bytes: &mut Vec<u8>, part: &[u8]) {
    let length = part.len().min(usize::from(u8::MAX));
    bytes.push(length as u8);
    bytes.extend_from_slice(&part[..length]);
}

/// Reads one off the front.
pub(crate) fn read_prefixed<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let (length, rest) = bytes.split_first()?;
    let (part, rest) = rest.split_at_checked(usize::from(*length))?;
    *bytes = rest;
    Some(part)
}
