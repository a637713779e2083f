//! The shapes of lines: most lines of a log differ from earlier ones only in their numbers, and need not be
//! compared with all patterns again.

use alloc::vec::Vec;
use core::hash::Hasher;
use fnv::FnvHasher;

/// A hash of a line that ignores its numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shape(u64);

impl Shape {
    pub(crate) fn of(line: &str) -> Self {
        let mut hasher = FnvHasher::default();
        let mut is_in_number = false;
        for byte in line.bytes() {
            if is_in_number && byte.is_ascii_alphanumeric() {
                continue;
            }
            is_in_number = byte.is_ascii_digit();
            let character = if is_in_number { b'0' } else { byte };
            hasher.write_u8(character);
        }
        Self(hasher.finish())
    }
}

/// The reader for the lines of one shape.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Reading {
    /// The index of the pattern that its sentence fits.
    pub(crate) sentence: Option<u16>,
    /// True if the general reader understands its sentence.
    pub(crate) is_event: bool,
    /// True if neither its words nor its fields say anything.
    pub(crate) is_uninformative: bool,
    /// The indexes of the patterns that fit what stands around the sentence.
    pub(crate) context: [Option<u16>; MAX_CONTEXT_PATTERNS],
}

/// The most patterns that fit what stands around a sentence.
pub(crate) const MAX_CONTEXT_PATTERNS: usize = 3;

/// A direct-mapped cache of the readings of recent shapes.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReadingCache {
    all: Vec<Option<(Shape, Reading)>>,
}

/// The number of shapes that are remembered.
const CAPACITY: usize = 4_096;

impl ReadingCache {
    pub(crate) fn get(&self, shape: Shape) -> Option<Reading> {
        let (known, reading) = (*self.all.get(shape.0 as usize % CAPACITY)?)?;
        if known == shape { Some(reading) } else { None }
    }

    pub(crate) fn set(&mut self, shape: Shape, reading: Reading) {
        if self.all.is_empty() {
            self.all = alloc::vec![None; CAPACITY];
        }
        self.all[shape.0 as usize % CAPACITY] = Some((shape, reading));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_that_differ_in_numbers_have_one_shape() {
        let same = |one, other| Shape::of(one) == Shape::of(other);
        assert!(same("12:00 S1 leads term 2", "12:59 S31 leads term 17"));
        assert!(same("8e9e became leader", "91bc3 became leader"));
        assert!(!same("S1 became leader", "S1 became follower"));
        assert!(!same("[S1] leads", "[T1] leads"));
        let mut ways = ReadingCache::default();
        let reading = Reading { sentence: Some(7), ..Reading::default() };
        assert_eq!(ways.get(Shape::of("a")), None);
        ways.set(Shape::of("a"), reading);
        assert_eq!((ways.get(Shape::of("a")), ways.get(Shape::of("b"))), (Some(reading), None));
    }
}
