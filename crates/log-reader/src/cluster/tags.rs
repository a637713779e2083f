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
    /// For each writer, the first tag that won each term.
    winners: LiteMap<Option<NameId>, LiteMap<Term, NameId>>,
    pub(super) evidence: Evidence,
}

/// The evidence that tags are servers, from the weakest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Evidence {
    /// The tags may all be threads of their writer.
    #[default]
    None,
    /// As one server, they would win a term twice. A falling term is no evidence: threads write out of order.
    Conflict,
    /// A line names one of them as a leader, a candidate or a peer.
    Mention,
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

    /// The first few tags, if they count as threads and that can change the report. A single tag matters only beside
    /// certain names, where its lines belong to nobody.
    pub(super) fn threads(&self, names: &Names, has_certain_names: bool) -> Vec<String> {
        const MAX_NAMED: usize = 3;
        let matters = has_certain_names || self.names.len() > 1;
        if self.evidence != Evidence::None || !matters {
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
            Evidence::None => self.is_mentioned_in(report) || self.win_in(report).is_some(),
        }
    }

    fn add(&mut self, report: &Report) {
        if self.is_mentioned_in(report) {
            self.evidence = Evidence::Mention;
        }

        let Some((term, tag)) = self.win_in(report) else { return };
        let winners = self.winners.entry(report.writer).or_default();
        if *winners.entry(term).or_insert(tag) != tag {
            self.evidence = self.evidence.max(Evidence::Conflict);
        }
    }

    /// The term and the tag, if the line says that a tag has won an election.
    fn win_in(&self, report: &Report) -> Option<(Term, NameId)> {
        if report.role != Some(RoleKind::Leader) || report.line_kind != LineKind::Event {
            return None;
        }

        let tag = report.server.filter(|name| self.contains(*name))?;
        Some((report.own_term()?, tag))
    }

    fn is_mentioned_in(&self, report: &Report) -> bool {
        let mut others = [report.vote.flatten(), report.leader, report.peer].into_iter().flatten();
        others.any(|name| self.contains(name))
    }

    fn contains(&self, name: NameId) -> bool {
        self.names.get(&name).is_some()
    }
}
