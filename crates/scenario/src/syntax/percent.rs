//! Percent-decoding of the parts of an address.

use alloc::string::String;
use percent_encoding::percent_decode_str;

/// Decodes a name or a value of a query, in which `+` is a space.
#[must_use]
pub fn decoded(text: &str) -> String {
    unescaped(&text.replace('+', " "))
}

/// Text with its `%xx` decoded. Anything else stays unchanged.
#[must_use]
pub fn unescaped(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
