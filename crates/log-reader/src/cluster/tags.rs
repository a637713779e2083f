//! The uncertain names that end in a number, such as `[kv-1]`. Loggers print threads like that, so the other lines
//! of the cluster decide whether they are servers.

use super::line_names::LineNames;
use crate::line::names::{NameId, Names};
use crate::line::report::{LineKind, Report};
use crate::text::server_names::is_numbered_word;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::Term;
use sim::RoleKind;

/// The tags of a cluster, and the evidence that they are servers.
#[derive(Clone, Debug, Default)]
pub(super) struct Tags {
    names: LiteMap<NameId, ()>,
    /// The highest term in the tagged lines of each writer.
    latest: LiteMap<Option<NameId>, TaggedTerm>,
    pub(super) evidence: Evidence,
}

/// The evidence that tags are servers, from the weakest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Evidence {
    /// The tags may all be threads of their writer.
    #[default]
    None,
    /// As one server, they would win a term twice or go back to an earlier one.
    Conflict,
    /// A line names one of them as a leader, a candidate or a peer.
    Mention,
}

#[derive(Clone, Copy, Debug)]
struct TaggedTerm {
    term: Term,
    /// The first tag with that term.
    tag: NameId,
    winner: Option<NameId>,
}

impl Tags {
    pub(super) fn of<'a>(
        combinations: &[LineNames],
        reports: impl Iterator<Item = &'a Report>,
        names: &Names,
    ) -> Self {
        let uncertain = combinations.iter().filter(|line| line.is_name_uncertain);
        let numbered = uncertain
            .filter_map(|line| line.server)
            .filter(|name| is_numbered_word(names.get(*name)));
        let mut tags = Self { names: numbered.map(|name| (name, ())).collect(), ..Self::default() };

        if !tags.names.is_empty() {
            for report in reports {
                tags.add(report);
            }
        }
        tags
    }

    /// The first few tags, if there are several and they count as threads.
    pub(super) fn threads(&self, names: &Names) -> Vec<String> {
        const MAX_NAMED: usize = 3;
        if self.evidence != Evidence::None || self.names.len() < 2 {
            return Vec::new();
        }
        self.names.iter().take(MAX_NAMED).map(|(name, ())| names.get(*name).into()).collect()
    }

    /// True if the uncertain name of this line is a tag.
    pub(super) fn has_tag(&self, line: &LineNames) -> bool {
        line.is_name_uncertain && line.server.is_some_and(|name| self.contains(name))
    }

    /// True if this further line could strengthen the evidence.
    pub(super) fn is_affected_by(&self, report: &Report) -> bool {
        match self.evidence {
            Evidence::Mention => false,
            Evidence::Conflict => self.is_mentioned_in(report),
            Evidence::None => {
                let latest = self.latest.get(&report.writer).map(|latest| latest.term);
                let is_new = |own: TaggedTerm| own.winner.is_some() || Some(own.term) != latest;
                self.is_mentioned_in(report) || self.term_of(report).is_some_and(is_new)
            }
        }
    }

    fn add(&mut self, report: &Report) {
        if self.is_mentioned_in(report) {
            self.evidence = Evidence::Mention;
        }

        let Some(own) = self.term_of(report) else { return };
        let latest = self.latest.entry(report.writer).or_insert(own);
        if own.term > latest.term {
            *latest = own;
            return;
        }

        let has_conflict = if own.term < latest.term {
            own.tag != latest.tag
        } else {
            latest.winner = latest.winner.or(own.winner);
            own.winner.is_some() && own.winner != latest.winner
        };
        if has_conflict {
            self.evidence = self.evidence.max(Evidence::Conflict);
        }
    }

    fn term_of(&self, report: &Report) -> Option<TaggedTerm> {
        let tag = report.server.filter(|name| self.contains(*name))?;
        let wins = report.role == Some(RoleKind::Leader) && report.line_kind == LineKind::Event;
        Some(TaggedTerm { term: report.own_term()?, tag, winner: wins.then_some(tag) })
    }

    fn is_mentioned_in(&self, report: &Report) -> bool {
        let mut others = [report.vote.flatten(), report.leader, report.peer].into_iter().flatten();
        others.any(|name| self.contains(name))
    }

    fn contains(&self, name: NameId) -> bool {
        self.names.get(&name).is_some()
    }
}
