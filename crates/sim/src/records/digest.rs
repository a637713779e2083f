//! A run as 64 bits: equal digests mean equal runs.
//!
//! Each record adds its time, action, delivered message, fired rules, the fate of its sent messages, the outcomes
//! of requests and any refusal to a 64-bit digest. It also adds the number of its violations, apart from those of
//! later properties (`Property::is_hashed`) and those that only later checks find (`Checks::unhashed_violations`).
//!
//! The values are encoded by `raft::StableHash`, which is implemented explicitly so that no compiler or target can
//! change them. `sim::ENGINE_VERSION` increases when a script's digest changes on purpose.

use crate::records::record::Record;
use core::fmt;
use raft::StableHash;

/// A digest over all records so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Digest(pub u64);

impl Default for Digest {
    fn default() -> Self {
        Self(0x6a09_e667_f3bc_c908)
    }
}

impl Digest {
    fn word(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(23) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }

    /// Adds a record to the digest: its time, its action, the delivered message, the fired rules,
    /// the fate of sent messages, and the answers to clients. `unhashed` of its violations do not count.
    pub(crate) fn record(&mut self, record: &Record, unhashed: usize) {
        let mut sink = |word| self.word(word);
        let consequences = &record.consequences;
        let refused = u64::from(record.refusal.is_some());
        sink(record.time.0 << 1 | refused);
        let violations = consequences.violations.iter().filter(|it| it.property.is_hashed());
        let counts = [
            consequences.rules.len(),
            consequences.sent.len(),
            consequences.completed.len(),
            violations.count() - unhashed,
            usize::from(consequences.message.is_some()),
        ];
        sink(counts.iter().fold(0, |counts, count| counts << 12 ^ *count as u64));
        record.input.words(&mut sink);
        if let Some(action) = &record.injected_fault {
            action.words(&mut sink);
        }
        if let Some(message) = &consequences.message {
            message.words(&mut sink);
        }
        for rule in &consequences.rules {
            rule.words(&mut sink);
        }
        for flight in &consequences.sent {
            flight.id.words(&mut sink);
            sink(flight.ended_at.0 << 1 | u64::from(flight.arrived));
        }
        for (request, outcome) in &consequences.completed {
            request.words(&mut sink);
            outcome.words(&mut sink);
        }
        for (request, event) in &consequences.watch_events {
            request.words(&mut sink);
            event.words(&mut sink);
        }
        // The text of the mistake is that of an engine, and may change with it.
        if let Some(fault) = &consequences.program_error {
            sink(u64::from(fault.line));
            for byte in fault.handler.bytes().chain(fault.kind.bytes()) {
                sink(u64::from(byte));
            }
        }
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}
