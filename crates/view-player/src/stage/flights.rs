//! The messages on the stage.

use super::lane::{Lane, column};
use crate::panel::MovingMessage;
use raft::Term;
use sim::{MessageId, MessageKind};

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message.
    pub id: MessageId,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term.
    pub term: Term,
    /// The ends of its way, in percent from the left and from the top.
    pub ends: [(f32, f32); 2],
    /// The share of its way that it has travelled.
    pub progress: f32,
    /// True if it will not arrive. Its way ends where it is lost.
    pub will_be_lost: bool,
    /// A word beside it; may be empty.
    pub label: String,
    /// True if it is the answer that violated a rule.
    pub violates_rule: bool,
}

impl Flight {
    /// A message between servers that stand in these columns and lanes, on a stage with so many columns and these cuts.
    pub(super) fn of(
        moving: &MovingMessage,
        [from, to]: [usize; 2],
        lanes: [Lane; 2],
        columns: usize,
        cuts: &[usize],
    ) -> Self {
        let MovingMessage { id, kind, term, progress, will_be_lost } = *moving;
        // A message keeps the way on which it was sent, also when its sender falls.
        let leader_kinds = [MessageKind::Heartbeat, MessageKind::Entries, MessageKind::Snapshot];
        let begins = if leader_kinds.contains(&kind) {
            Lane::Leader
        } else if kind == MessageKind::VoteRequest {
            Lane::Candidate
        } else {
            lanes[0]
        };
        let (x, y) = (column(from, columns), begins.height());
        let (dx, dy) = (column(to, columns) - x, lanes[1].height() - y);
        let mut between = cuts.iter().filter(|cut| (from.min(to) + 1..=from.max(to)).contains(cut));
        let border = if from < to { between.next() } else { between.next_back() };
        let (reach, progress) = match border {
            _ if !will_be_lost => (1.0, progress),
            Some(cut) => ((*cut as f32 * 100.0 / columns as f32 - x) / dx, 2.0 * progress),
            None => (0.5, 2.0 * progress),
        };
        let ends = [(x, y), (x + dx * reach, y + dy * reach)];
        Self {
            id,
            kind,
            term,
            ends,
            progress: progress.min(1.0),
            will_be_lost,
            label: String::new(),
            violates_rule: false,
        }
    }

    /// The place where it is now.
    #[must_use]
    pub fn position(&self) -> (f32, f32) {
        let [(x1, y1), (x2, y2)] = self.ends;
        // Between neighbours in one lane, the servers cover most of the way.
        let margin = if (y2 - y1).abs() < 1.0 && (x2 - x1).abs() < 35.0 { 0.33 } else { 0.16 };
        let progress = margin + self.progress * (1.0 - 2.0 * margin);
        (x1 + (x2 - x1) * progress, y1 + (y2 - y1) * progress)
    }
}
