//! An adaptive binary range coder: likely bits cost little, and each bit updates the estimates.
//!
//! A session's actions differ in kind and rhythm from another's, so no fixed bit widths suit both;
//! this learns them from the link itself. Integers only: the same on every machine.
//!
//! Encoding and decoding share their code: a [`Writer`] is given each bit, and a [`Reader`] returns it.

use super::error::LinkError;
use alloc::vec::Vec;

/// The estimated probability of a zero bit, after Krichevsky and Trofimov.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bit {
    /// The probability of zero, of 65,536.
    zero: u32,
    /// The number of bits seen, up to [`Bit::MEMORY`].
    seen: u32,
}

impl Bit {
    pub(super) const NEW: Self = Self { zero: Self::ONE / 2, seen: 0 };
    const ONE: u32 = 1 << 16;
    /// Neither value ever becomes impossible.
    const MIN_PROBABILITY: u32 = 32;
    /// The number of bits after which older ones count less.
    const MEMORY: u32 = 100;

    /// A model whose initial probabilities are proportional to these weights.
    pub(super) fn with_weight(zero: u32, one: u32) -> Self {
        let all = u64::from(zero) + u64::from(one);
        let share = (u64::from(zero) * u64::from(Self::ONE)).checked_div(all);
        let fraction = share.map_or(Self::ONE / 2, |share| share as u32);
        Self {
            zero: fraction.clamp(Self::MIN_PROBABILITY, Self::ONE - Self::MIN_PROBABILITY),
            seen: 0,
        }
    }

    fn learn(&mut self, bit: bool) {
        let weight = self.seen + 2;
        let zero = if bit {
            self.zero - self.zero / weight
        } else {
            self.zero + (Self::ONE - self.zero) / weight
        };
        self.zero = zero.clamp(Self::MIN_PROBABILITY, Self::ONE - Self::MIN_PROBABILITY);
        self.seen = (self.seen + 1).min(Self::MEMORY);
    }
}

/// An encoder or a decoder.
pub(super) trait Coder {
    /// The next bit. A writer writes `known`; a reader does not look at it.
    fn bit(&mut self, model: &mut Bit, known: bool) -> Result<bool, LinkError>;

    /// The next bit where both values are as likely and nothing is to be learned.
    fn even_bit(&mut self, known: bool) -> Result<bool, LinkError> {
        let mut even = Bit::NEW;
        self.bit(&mut even, known)
    }

    /// A number of `count` bits of that kind, the highest first.
    fn even_bits(&mut self, count: u32, known: u64) -> Result<u64, LinkError> {
        let mut value = 0;
        for position in (0..count).rev() {
            value = value << 1 | u64::from(self.even_bit(known >> position & 1 == 1)?);
        }
        Ok(value)
    }
}

/// Below this the range gets another byte.
const MIN_RANGE: u32 = 1 << 24;

/// The point that divides the range: below it the bit is zero.
const fn split_point(range: u32, model: &Bit) -> u32 {
    (range >> 16) * model.zero
}

#[derive(Debug)]
pub(super) struct Writer {
    low: u32,
    range: u32,
    bytes: Vec<u8>,
}

impl Writer {
    /// Continues after `bytes`.
    pub(super) const fn new(bytes: Vec<u8>) -> Self {
        Self { low: 0, range: u32::MAX, bytes }
    }

    /// Ends the stream, and returns its bytes. Trailing zeros are left out, because a reader adds them.
    pub(super) fn finish(mut self) -> Vec<u8> {
        let last = u64::from(self.low) + u64::from(self.range) - 1;
        let min = u64::from(self.low);

        // Any value in the range decodes alike. The one with the most trailing zeros needs the fewest bytes.
        let mut rounded = (0..=32_u32).rev().map(|bits| last >> bits << bits);
        let value = rounded.find(|value| *value >= min).unwrap_or(min);
        if value > u64::from(u32::MAX) {
            self.carry();
        }

        let ending = (value as u32).to_be_bytes();
        let length = ending.iter().rposition(|byte| *byte != 0).map_or(0, |position| position + 1);
        self.bytes.extend_from_slice(&ending[..length]);
        self.bytes
    }

    /// Propagates an overflow of `low` into the written bytes. It never passes the first byte of a stream,
    /// because the whole range lies below one.
    fn carry(&mut self) {
        for byte in self.bytes.iter_mut().rev() {
            *byte = byte.wrapping_add(1);
            if *byte != 0 {
                return;
            }
        }
    }
}

impl Coder for Writer {
    fn bit(&mut self, model: &mut Bit, known: bool) -> Result<bool, LinkError> {
        let split_point = split_point(self.range, model);
        if known {
            let (low, has_overflowed) = self.low.overflowing_add(split_point);
            self.low = low;
            self.range -= split_point;
            if has_overflowed {
                self.carry();
            }
        } else {
            self.range = split_point;
        }

        while self.range < MIN_RANGE {
            let [first, rest @ ..] = self.low.to_be_bytes();
            self.bytes.push(first);
            self.low = u32::from_be_bytes([rest[0], rest[1], rest[2], 0]);
            self.range <<= 8;
        }

        model.learn(known);
        Ok(known)
    }
}

#[derive(Debug)]
pub(super) struct Reader<'a> {
    code: u32,
    range: u32,
    bytes: &'a [u8],
    /// The number of zero bytes read after the end.
    padding: u32,
}

impl<'a> Reader<'a> {
    /// The number of bytes that the reader looks ahead.
    const LOOKAHEAD: u32 = 4;

    pub(super) fn new(bytes: &'a [u8]) -> Result<Self, LinkError> {
        let mut reader = Self { code: 0, range: u32::MAX, bytes, padding: 0 };
        for _ in 0..Self::LOOKAHEAD {
            reader.shift()?;
        }
        Ok(reader)
    }

    fn shift(&mut self) -> Result<(), LinkError> {
        let next = match self.bytes.split_first() {
            Some((next, rest)) => {
                self.bytes = rest;
                *next
            }
            None if self.padding == Self::LOOKAHEAD => return Err(LinkError::Truncated),
            None => {
                self.padding += 1;
                0
            }
        };
        self.code = self.code << 8 | u32::from(next);
        Ok(())
    }

    /// Fails if any bytes are left.
    pub(super) fn finish(self) -> Result<(), LinkError> {
        if self.bytes.is_empty() { Ok(()) } else { Err(LinkError::Trailing) }
    }
}

impl Coder for Reader<'_> {
    fn bit(&mut self, model: &mut Bit, _known: bool) -> Result<bool, LinkError> {
        let split_point = split_point(self.range, model);
        let bit = self.code >= split_point;
        if bit {
            self.code -= split_point;
            self.range -= split_point;
        } else {
            self.range = split_point;
        }

        while self.range < MIN_RANGE {
            self.shift()?;
            self.range <<= 8;
        }

        model.learn(bit);
        Ok(bit)
    }
}

/// An adaptive model of the numbers below a power of two.
#[derive(Clone, Debug)]
pub(super) struct Tree<const SIZE: usize> {
    /// The node at 1 asks for the highest bit, those at 2 and 3 for the next, and so on.
    nodes: [Bit; SIZE],
    depth: u32,
}

impl<const SIZE: usize> Tree<SIZE> {
    /// For numbers of `depth` bits, 2^`depth` being at most `SIZE`; each is as likely at first as
    /// its weight says.
    pub(super) fn new(depth: u32, weight: impl Fn(u64) -> u32) -> Self {
        let mut nodes = [Bit::NEW; SIZE];
        let mut weights = [0; SIZE];
        let leaves = 1_usize << depth;
        for node in (1..leaves).rev() {
            let [zero, one] =
                [2 * node, 2 * node + 1].map(|child| match child.checked_sub(leaves) {
                    Some(number) => weight(number as u64),
                    None => weights[child],
                });
            nodes[node] = Bit::with_weight(zero, one);
            weights[node] = zero + one;
        }
        Self { nodes, depth }
    }

    /// The next number.
    pub(super) fn code(&mut self, coder: &mut dyn Coder, known: u64) -> Result<u64, LinkError> {
        let mut node = 1_usize;
        for position in (0..self.depth).rev() {
            let bit = coder.bit(&mut self.nodes[node], known >> position & 1 == 1)?;
            node = node << 1 | usize::from(bit);
        }
        Ok((node - (1 << self.depth)) as u64)
    }
}

/// An adaptive model of any number, which learns the usual lengths.
#[derive(Clone, Debug)]
pub(super) struct Number {
    length: Tree<128>,
    /// The bit after the leading one, by the length.
    second: [Bit; 65],
}

impl Number {
    /// Of any size.
    pub(super) fn any() -> Self {
        Self::of_lengths(|length| if length <= 40 { 8 } else { 1 })
    }

    /// Small ones for the most part.
    pub(super) fn small() -> Self {
        Self::of_lengths(|length| (1 << 12_u64.saturating_sub(length)).max(8))
    }

    /// Times between the user's actions: whole milliseconds, or a second in microseconds.
    pub(super) fn for_durations() -> Self {
        Self::of_lengths(|length| match length {
            17..=22 => 64,
            7..=12 => 32,
            _ => 4,
        })
    }

    /// The numbers of messages.
    pub(super) fn of_messages() -> Self {
        Self::of_lengths(|length| if (3..=11).contains(&length) { 32 } else { 4 })
    }

    fn of_lengths(weight: impl Fn(u64) -> u32) -> Self {
        let length =
            Tree::new(7, |length| if length <= u64::from(u64::BITS) { weight(length) } else { 0 });
        Self { length, second: [Bit::NEW; 65] }
    }

    /// Any number: how many bits it has, then those after the leading one.
    pub(super) fn code(&mut self, coder: &mut dyn Coder, known: u64) -> Result<u64, LinkError> {
        let length = self.length.code(coder, u64::from(u64::BITS - known.leading_zeros()))?;
        let bad = LinkError::Bad { value: "a number of more than 64 bits", action: 0 };
        let length = u32::try_from(length).ok().filter(|length| *length <= u64::BITS).ok_or(bad)?;
        if length < 2 {
            return Ok(u64::from(length));
        }

        let rest = length - 2;
        let second = coder.bit(&mut self.second[length as usize], known >> rest & 1 == 1)?;
        let start = 2 | u64::from(second);
        Ok(start << rest | coder.even_bits(rest, known)?)
    }
}

/// ZigZag encoding, which numbers the signed integers in the order 0, -1, 1, -2, 2, …
pub(super) const fn zigzag(number: i64) -> u64 {
    (number << 1 ^ number >> 63) as u64
}

/// Undoes [`zigzag`].
pub(super) const fn unzigzag(number: u64) -> i64 {
    (number >> 1) as i64 ^ -((number & 1) as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read_whatever_was_learned() {
        let numbers = [0, 1, 2, 3, 900_000, 900_001, u64::MAX, 1 << 63, 5, 5, 5, 5, 5, 0];
        let mut writer = Writer::new(Vec::new());
        let mut model = Number::any();
        for _ in 0..50 {
            numbers.iter().for_each(|n| assert_eq!(model.code(&mut writer, *n), Ok(*n)));
        }
        let bytes = writer.finish();
        let mut reader = Reader::new(&bytes).unwrap();
        let mut model = Number::any();
        for _ in 0..50 {
            numbers.iter().for_each(|n| assert_eq!(model.code(&mut reader, 0), Ok(*n)));
        }
        assert_eq!(reader.finish(), Ok(()));
    }

    #[test]
    fn what_is_always_the_same_costs_almost_nothing() {
        let mut writer = Writer::new(Vec::new());
        let mut model = Bit::NEW;
        (0..1_000).for_each(|_| assert_eq!(writer.bit(&mut model, false), Ok(false)));
        assert!(writer.finish().len() < 20);
    }
}
