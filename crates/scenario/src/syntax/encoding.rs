//! The error for a file that was not saved as UTF-8.

use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;

/// Checks the text that was decoded from a file.
///
/// # Errors
/// The location of the first replacement character or NUL, which other encodings leave in the text.
pub fn check_decoded(text: &str) -> Result<(), ParseError> {
    for (line, content) in (1..).zip(text.lines()) {
        let is_invalid = |it| matches!(it, char::REPLACEMENT_CHARACTER | '\0');
        if let Some(position) = content.chars().position(is_invalid) {
            let column = position as u32 + 1;
            let error =
                ParseError::new(line, column, phrase!("wants-utf8"), phrase!("found-encoding"));
            return Err(error.with_hint(phrase!("hint-encoding")));
        }
    }
    Ok(())
}
