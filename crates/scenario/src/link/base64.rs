//! Base64url without padding (RFC 4648, section 5): each byte string has one spelling only.

use super::error::LinkError;
use alloc::string::String;
use alloc::vec::Vec;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

pub(super) fn encode(bytes: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(bytes)
}

pub(super) fn decode(text: &str) -> Result<Vec<u8>, LinkError> {
    BASE64_URL_SAFE_NO_PAD.decode(text).map_err(|_| {
        // Without a foreign character, it is the last one that `encode` would not have written.
        let foreign = text.chars().position(|it| !it.is_ascii_alphanumeric() && !"-_".contains(it));
        LinkError::NotBase64 { at: foreign.map_or(text.len(), |position| position + 1) }
    })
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
