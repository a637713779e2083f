//! A handler with the values of one step.

use crate::compare::{FOLLOWING, compare, evidence};
use crate::input::fields;
use crate::row::Row;
use crate::text::{Handler, LineId, Situation};
use crate::value::Value;
use crate::walk::{Variables, Walk};
use raft::{Body, Fired, Index, Input, Log, Message, NodeId, ReadMode};
use sim::RoleKind;
use sim::replay::ServerStep;

/// A handler with the values of one step.
#[derive(Clone, Debug)]
pub struct Listing {
    /// The handler.
    pub handler: Handler,
    /// The server that ran it.
    pub server: NodeId,
    /// The fields of its input.
    pub input: Vec<(&'static str, Value)>,
    /// Its lines.
    pub rows: Vec<Row>,
    /// The variables that changed, apart from the log.
    pub changes: Vec<Change>,
    /// The log before and after the step, if it changed, with the first index that may differ.
    pub logs: Option<(Index, [Log; 2])>,
    /// The fired rules that the lines tell.
    pub fired: Vec<Fired>,
}

/// A variable that a step changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The name.
    pub name: &'static str,
    /// The value before and after the step.
    pub values: [Value; 2],
}

/// The reason why a step has no listing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoListing {
    /// Its input has no pseudocode.
    NoHandler,
    /// The lines differ from the real step in this rule or variable.
    Differs(&'static str),
}

impl Listing {
    /// The listings of a record's steps; empty unless each has one.
    #[must_use]
    pub fn of_record(steps: &[ServerStep]) -> Vec<Self> {
        let mut listings: Vec<Self> = Vec::new();
        for step in steps {
            // A server that a membership change adds starts in the same record, but does not restart.
            if step.input.is_none() && steps.len() > 1 {
                continue;
            }

            if let (Some(Input::SnapshotTaken(..)), Some(previous)) =
                (&step.input, listings.last_mut())
            {
                previous.add_compaction(step.node.log(), step.result().node.log());
            } else if let Ok(listing) = Self::of(step) {
                listings.push(listing);
            } else {
                return Vec::new();
            }
        }
        listings
    }

    /// Reports the log as changed, if a snapshot has replaced entries.
    fn add_compaction(&mut self, before: &Log, after: &Log) {
        if before.compacted() != after.compacted() {
            let original = self.logs.take().map_or_else(|| before.clone(), |(_, [log, _])| log);
            self.logs = Some((original.compacted().index.next(), [original, after.clone()]));
        }
    }

    /// Evaluates the handler of a step, and compares it with the core.
    ///
    /// # Errors
    /// The step has no handler, or its lines would be false.
    pub fn of(step: &ServerStep) -> Result<Self, NoListing> {
        let handler = Handler::of(step).ok_or(NoListing::NoHandler)?;
        let before = Variables::of(&step.node);
        let real = step.result();

        let mut walk = Walk::of(step, &real);
        let mut rows = Row::for_path(&walk.path, handler, &situation(step, before.role));
        for row in &mut rows {
            row.fired = evidence(handler, row);
        }
        compare(&mut walk, &rows, &before, &real).map_err(NoListing::Differs)?;

        let mut changes = Vec::new();
        for ((name, old), (_, new)) in before.named().into_iter().zip(walk.server.named()) {
            if old != new {
                changes.push(Change { name, values: [old, new] });
            }
        }

        let log = real.node.log();
        let logs = walk.first_written.map(|first| (first, [before.log.clone(), log.clone()]));

        let mut fired_rules = real.rules;
        fired_rules.retain(|fired| {
            !FOLLOWING.contains(&fired.rule())
                || rows.iter().any(|row| row.fired == Some(fired.rule()))
        });

        let mut listing = Self {
            handler,
            server: step.node.id(),
            input: fields(step),
            rows,
            changes,
            logs,
            fired: fired_rules,
        };
        listing.add_compaction(&before.log, log);
        Ok(listing)
    }

    /// True if this line ran, or its condition held.
    #[must_use]
    pub fn executes(&self, line: LineId) -> bool {
        self.handler == line.handler
            && self.rows.iter().any(|row| row.line.id == line.id && row.state.is_hit())
    }
}

fn situation(step: &ServerStep, role: RoleKind) -> Situation {
    let node = &step.node;
    let is_compacted = matches!(
        &step.input,
        Some(Input::Receive(Message { body: Body::AppendEntriesRequest { previous, .. }, .. }))
            if previous.index < node.log().compacted().index
    );

    Situation {
        config: *node.config(),
        role: Some(if role == RoleKind::PreCandidate { RoleKind::Follower } else { role }),
        is_compacted,
        is_read_by_lease: matches!(step.input, Some(Input::Read(_, ReadMode::Lease))),
    }
}
