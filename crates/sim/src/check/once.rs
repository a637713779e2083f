//! Exactly-once requests: each request of a session takes effect once, and at the same place of the
//! log on every server (thesis §6.3). Judged by the effects on the state machines, not by their
//! sessions.

use crate::machine::session::Serial;
use crate::machine::state::EntryContent;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Chunked, Index};

/// An entry with a request, as the first server applied it.
#[derive(Clone, Debug)]
struct Execution {
    index: Index,
    request: EntryContent,
    /// True if its command was executed, and not only answered again.
    executed: bool,
}

/// The effects of all entries that are requests of sessions.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExactlyOnce {
    /// The applied entries, ascending.
    entries: Chunked<Execution>,
    /// The entries that diverged histories have applied beside those.
    diverged: Vec<Execution>,
    /// For each session, the index at which each request took effect, by the request's number from 1 on.
    /// A request that a later one has overtaken has index 0.
    effects: LiteMap<Index, Chunked<Index>>,
    /// The indexes of overtaken requests that took effect after all, by session and number.
    late: LiteMap<(Index, u64), Index>,
}

impl ExactlyOnce {
    /// Records an applied request. True if that is a violation: it took effect twice, or not on every
    /// server.
    pub(crate) fn check(&mut self, index: Index, request: &EntryContent, executed: bool) -> bool {
        let Some(serial) = request.serial() else { return false };

        // Each further server must treat the entry as the first one did.
        let position = self.entries.partition_point(|execution| execution.index < index);
        let mut known = self.entries.get(position).into_iter().chain(self.diverged.iter().rev());
        if let Some(first) = known
            .find(|execution| execution.index == index && execution.request.is_attempt_of(request))
        {
            return first.executed != executed;
        }

        let is_repeated =
            executed && self.record_effect(index, serial) && self.has_executed(request);

        let execution = Execution { index, request: request.clone(), executed };
        if position == self.entries.len() {
            self.entries.push(execution);
        } else {
            self.diverged.push(execution);
        }
        is_repeated
    }

    fn has_executed(&self, request: &EntryContent) -> bool {
        let mut all = self.entries.iter_from(0).chain(&self.diverged);
        all.any(|execution| execution.executed && execution.request.is_attempt_of(request))
    }

    /// True if two histories have applied different requests.
    pub(crate) const fn has_diverged(&self) -> bool {
        !self.diverged.is_empty()
    }

    /// The index at which a request took effect, if it has.
    pub(crate) fn effect(&self, serial: Serial) -> Option<Index> {
        let effects = self.effects.get(&serial.session)?;
        let index = effects.get(serial.number.saturating_sub(1) as usize)?;
        if *index > Index::ZERO {
            return Some(*index);
        }
        self.late.get(&(serial.session, serial.number)).copied()
    }

    /// Records the effect of a request. True if it had taken effect before.
    fn record_effect(&mut self, index: Index, serial: Serial) -> bool {
        let effects = self.effects.entry(serial.session).or_default();
        let position = serial.number.saturating_sub(1) as usize;
        if let Some(earlier_effect) = effects.get(position) {
            if *earlier_effect > Index::ZERO {
                return true;
            }
            return self.late.insert((serial.session, serial.number), index).is_some();
        }

        while effects.len() < position {
            effects.push(Index::ZERO);
        }
        effects.push(index);
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_takes_effect_once_and_everywhere_at_the_same_place() {
        let serial = |number| {
            let command = crate::machine::command::Command::Push { line: "paid".into() };
            EntryContent::InSession(Serial { session: Index(2), number, lowest_open: 1 }, command)
        };
        let mut once = ExactlyOnce::default();
        assert!(!once.check(Index(3), &serial(1), true));
        assert!(!once.check(Index(3), &serial(1), true), "another server does the same");
        assert!(!once.check(Index(4), &serial(1), false), "asked again, and not executed");
        assert!(once.check(Index(4), &serial(1), true), "executed here and not there");
        assert!(!once.check(Index(7), &serial(3), true), "the second one came to nothing");
        assert!(once.check(Index(8), &serial(1), true), "executed twice");
        assert!(!once.check(Index(9), &serial(2), true), "the second one came late");
        assert!(once.check(Index(10), &serial(2), true), "and once more");
        assert!(once.check(Index(7), &serial(3), false), "executed there and not here");
    }
}
