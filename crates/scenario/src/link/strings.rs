//! The strings of a link. A repeated one is coded by how recently it was used, and a new one letter by letter.

use super::coder::{Coder, Number, Tree};
use super::error::{LinkError, bad};
use crate::syntax::limits::MAX_LETTERS;
use alloc::string::String;
use alloc::vec::Vec;
use sim::Command;

/// A move-to-front model of strings.
pub(super) struct Strings {
    /// The strings so far, the most recently used one last.
    known: Vec<String>,
    rank: Number,
}

impl Strings {
    /// The number of remembered strings. The one not used for longest is forgotten.
    const MAX: usize = 256;

    pub(super) fn new() -> Self {
        Self { known: Vec::new(), rank: Number::small() }
    }

    /// 0 and the letters for a new string, otherwise 1 for the last one used, 2 for the one before,
    /// …
    pub(super) fn code(
        &mut self,
        coder: &mut dyn Coder,
        letters: &mut Letters,
        text: &str,
    ) -> Result<String, LinkError> {
        let rank = self.known.iter().rev().position(|known| known == text);
        let rank = self.rank.code(coder, rank.map_or(0, |rank| rank as u64 + 1))?;
        let text = if rank == 0 {
            letters.code(coder, text)?
        } else {
            let place = usize::try_from(rank).ok().and_then(|r| self.known.len().checked_sub(r));
            self.known.remove(place.ok_or(bad("a string that did not come before"))?)
        };

        if self.known.len() == Self::MAX {
            self.known.remove(0);
        }
        self.known.push(text.clone());
        Ok(text)
    }
}

/// A name, coded without knowledge of earlier letters.
pub(super) fn name(coder: &mut dyn Coder, known: &str) -> Result<String, LinkError> {
    Letters::new().code(coder, known)
}

/// A text, coded without knowledge of earlier letters, as long as a link allows.
pub(super) fn text(coder: &mut dyn Coder, known: &str) -> Result<String, LinkError> {
    Letters { longest: MAX_LETTERS, ..Letters::new() }.code(coder, known)
}

/// The bytes of new strings: one of [`Letters::INITIAL`] by its place, or any other after
/// [`Letters::OTHER`], up to [`Letters::END`].
pub(super) struct Letters {
    letter: Tree<32>,
    other: Tree<256>,
    /// The remaining number of bytes.
    left: usize,
    /// The maximum number of bytes in one string.
    longest: usize,
}

impl Letters {
    const INITIAL: &'static [u8; 30] = b"abcdefghijklmnopqrstuvwxyz-_01";
    const END: u64 = 30;
    const OTHER: u64 = 31;

    pub(super) fn new() -> Self {
        Self {
            letter: Tree::new(5, |letter| if letter == Self::END { 16 } else { 2 }),
            other: Tree::new(8, |_| 1),
            left: MAX_LETTERS,
            longest: Command::MAX_BYTES,
        }
    }

    pub(super) fn code(&mut self, coder: &mut dyn Coder, known: &str) -> Result<String, LinkError> {
        let mut bytes = Vec::new();
        let mut known = known.bytes();
        loop {
            let byte = known.next();
            let letter = match byte {
                Some(byte) => {
                    let position = Self::INITIAL.iter().position(|default| *default == byte);
                    position.map_or(Self::OTHER, |position| position as u64)
                }
                None => Self::END,
            };
            let letter = self.letter.code(coder, letter)?;
            if letter == Self::END {
                break;
            }

            bytes.push(match Self::INITIAL.get(letter as usize) {
                Some(default) => *default,
                None => self.other.code(coder, u64::from(byte.unwrap_or(0)))? as u8,
            });
            if bytes.len() > self.longest {
                return Err(bad("a key or value that is too long"));
            }
            self.left = self.left.checked_sub(1).ok_or(LinkError::TooLong)?;
        }

        String::from_utf8(bytes).map_err(|_| bad("a key or value that is not UTF-8"))
    }
}
