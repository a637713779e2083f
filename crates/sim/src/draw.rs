//! Random draws by counter: each is a function of the seed, its purpose, its server or link, and a
//! count. So an edit changes only what it touches.

use crate::time::{Duration, DurationRange};

/// The purpose of a random draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// A server's n-th election timeout.
    ElectionTimeout,
    /// The latency of the n-th message on a link.
    Latency,
    /// The loss of the n-th message on a link.
    Loss,
    /// The duration of a server's n-th disk sync.
    DiskSync,
    /// The actions of a random user.
    Action,
    /// The extra latency of the n-th message on a link.
    Tail,
    /// The duplication of the n-th message on a link.
    Duplication,
    /// The extra latency of the n-th copy on a link.
    Copy,
    /// The reordering of the n-th message on a link.
    Reordering,
    /// The delay of a reordered message.
    ReorderDelay,
    /// The n-th random fault.
    RandomFault,
    /// The time until the next random fault.
    RandomFaultWait,
    /// The length of a server's slow start, and its first timeout after that.
    SlowStart,
    /// The time until Autopilot first checks a joining server.
    Autopilot,
}

impl Purpose {
    const COUNT: usize = Self::Autopilot as usize + 1;
}

/// The source of all chance in a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Randomness {
    seed: u64,
    /// The seed mixed with each purpose.
    of_purpose: [u64; Purpose::COUNT],
}

const STEP: u64 = 0x9e37_79b9_7f4a_7c15;

/// The finalizer of SplitMix64 (Steele, Lea, Flood 2014): every bit of the input reaches every bit
/// of the output.
const fn mix(mut word: u64) -> u64 {
    word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

impl Randomness {
    /// The draws of this seed.
    #[must_use]
    pub const fn new(seed: u64) -> Self {
        let mut of_purpose = [0; Purpose::COUNT];
        let mut purpose = 0;
        while purpose < of_purpose.len() {
            let word = mix(seed.wrapping_add(STEP));
            of_purpose[purpose] = mix(word ^ (purpose as u64 + 1).wrapping_mul(STEP));
            purpose += 1;
        }
        Self { seed, of_purpose }
    }

    /// The `count`-th draw for `purpose` and `who`, uniformly distributed.
    #[must_use]
    pub const fn draw(&self, purpose: Purpose, who: u64, count: u64) -> u64 {
        let word = self.of_purpose[purpose as usize];
        let word = mix(word ^ who.wrapping_add(1).wrapping_mul(STEP));
        mix(word ^ count.wrapping_add(1).wrapping_mul(STEP))
    }

    /// A length of time within `range`.
    #[must_use]
    pub(crate) const fn duration_in(
        &self,
        purpose: Purpose,
        who: u64,
        count: u64,
        range: DurationRange,
    ) -> Duration {
        let width = range.max.0.saturating_sub(range.min.0).saturating_add(1);
        Duration(range.min.0 + scale(self.draw(purpose, who, count), width))
    }

    /// True if an event happens that has a probability of `ppm` parts per million.
    #[must_use]
    pub const fn happens(&self, purpose: Purpose, who: u64, count: u64, ppm: u32) -> bool {
        if ppm == 0 {
            return false;
        }
        scale(self.draw(purpose, who, count), 1_000_000) < ppm as u64
    }
}

/// `whole · word / 2⁶⁴`. WebAssembly has no wider number than 64 bits: with `u128` each draw would
/// call a function that multiplies two of them.
const fn scale(word: u64, whole: u64) -> u64 {
    const LOW: u64 = 0xffff_ffff;
    let high = word >> 32;
    let low = word & LOW;
    let whole_high = whole >> 32;
    let whole_low = whole & LOW;
    let carried = high * whole_low + ((low * whole_low) >> 32);
    let middle = low * whole_high + (carried & LOW);
    high * whole_high + (carried >> 32) + (middle >> 32)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every link that was ever shared depends on these numbers.
    #[test]
    fn the_draws_are_what_they_always_were() {
        let random = Randomness::new(7);
        let words = [Purpose::ElectionTimeout, Purpose::Latency, Purpose::Loss, Purpose::DiskSync]
            .map(|purpose| random.draw(purpose, 3, 12));
        assert_eq!(
            words,
            [
                4_512_456_837_384_809_185,
                16_465_973_655_184_040_549,
                17_141_549_508_066_971_597,
                17_827_004_799_461_092_318,
            ]
        );
        assert_eq!(
            random.duration_in(Purpose::Latency, 1, 1, DurationRange::ms(10, 20)),
            Duration(10_558)
        );
    }

    #[test]
    fn a_share_is_what_wider_numbers_say() {
        let random = Randomness::new(3);
        let word = |count| random.draw(Purpose::Action, 0, count);
        let edges = [0, 1, 0xffff_ffff, 1 << 32, u64::MAX - 1, u64::MAX];
        let drawn = (0..1_000).flat_map(|count| [(word(count), word(count) >> (count % 64))]);
        for (word, whole) in
            edges.iter().flat_map(|one| edges.map(|other| (*one, other))).chain(drawn)
        {
            let wide = (u128::from(word) * u128::from(whole)) >> 64;
            assert_eq!(u128::from(scale(word, whole)), wide, "{word} of {whole}");
        }
    }

    #[test]
    fn a_draw_reaches_both_ends_of_its_range_and_no_further() {
        let range = DurationRange { min: Duration(5), max: Duration(8) };
        let mut seen = [0_u32; 4];
        for count in 0..4_000 {
            let Duration(drawn) =
                Randomness::new(1).duration_in(Purpose::DiskSync, 1, count, range);
            seen[(drawn - 5) as usize] += 1;
        }
        assert!(seen.iter().all(|count| (900..1_100).contains(count)), "{seen:?}");
    }
}
