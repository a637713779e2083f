//! The leaderships of a cluster, from the leaders' own lines and from those of their followers.
//!
//! A leader that is announced within five seconds of an election is taken for its winner, under
//! another name.

use crate::cluster::state::StateAt;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{NodeId, Term};
use sim::{RoleKind, Time};

/// The leadership that is in force, or was last.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Current {
    /// Its index among the leaderships.
    pub(crate) leadership: usize,
    /// The leader; none if it has no line of its own.
    pub(crate) server: Option<NodeId>,
    pub(crate) term: Option<Term>,
}

/// A time in which a server led.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The term; none if no line states it.
    pub term: Option<Term>,
    /// The leader, as the file names it.
    pub server: String,
    /// The record that tells it.
    pub record: u64,
}

/// Positions by term, and optionally by server. All such maps have one type, because each type costs the page
/// several kilobytes.
pub(crate) type ByTerm = BTreeMap<(Option<NodeId>, Term), usize>;

/// The state that is needed to extend a list of leaderships.
#[derive(Clone, Debug, Default)]
pub(crate) struct Leaders {
    /// The first leadership of each term.
    by_term: ByTerm,
    /// The source of each leadership.
    sources: Vec<Source>,
    /// The leadership of each server, while it leads.
    of_server: LiteMap<NodeId, usize>,
    /// The server and the time of the line that added the last leadership.
    last_added: Option<(NodeId, Time)>,
    /// The name in the last announcement.
    announced: Option<String>,
}

/// The server whose line shows a leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Leader,
    OtherServer,
}

/// The most time between a leader's own line and the announcement of another server, in microseconds.
const MAX_ANNOUNCEMENT_LAG: u64 = 5_000_000;

impl Leaders {
    /// Notes that a server does not lead.
    pub(crate) fn resign(&mut self, server: NodeId) {
        self.of_server.remove(&server);
    }

    /// Notes that a server says that it leads, and returns the index of that leadership. `is_win` is true
    /// if the line reports an election, and not only a state.
    pub(crate) fn claim(
        &mut self,
        leaderships: &mut Vec<Leadership>,
        name: &str,
        now: &StateAt,
        term: Option<Term>,
        is_win: bool,
    ) -> usize {
        // The line may continue the server's current leadership.
        if let Some(index) = self.of_server.get(&now.server).copied() {
            // A win without a term is a new leadership if another server has won in between.
            let is_new_win = is_win && index + 1 < leaderships.len();
            match (leaderships[index].term, term) {
                (None, Some(term)) if !is_new_win => {
                    leaderships[index].term = Some(term);
                    self.by_term.entry((None, term)).or_insert(index);
                    return index;
                }
                (_, None) if !is_new_win => return index,
                (Some(known), Some(term)) if known == term => return index,
                _ => {}
            }
        }

        // The leader's own line replaces what another server has said about it.
        let claimed = Leadership { term, server: name.into(), record: now.record };
        let index = match self.matching(leaderships, &claimed, now) {
            Some(index) if self.sources[index] == Source::OtherServer => {
                leaderships[index] =
                    Leadership { term: term.or(leaderships[index].term), ..claimed };
                self.sources[index] = Source::Leader;
                index
            }
            Some(_) | None => self.add(leaderships, claimed, now, Source::Leader),
        };
        self.of_server.insert(now.server, index);
        index
    }

    /// The index of the leadership that a claim may be about: that of its term. For a claim without a term it is the
    /// last one, if that has the same name or was announced just before.
    fn matching(
        &self,
        leaderships: &[Leadership],
        claimed: &Leadership,
        now: &StateAt,
    ) -> Option<usize> {
        if let Some(term) = claimed.term {
            return self.of_term(term);
        }

        let last = leaderships.last()?;
        let is_just_announced = self.last_added.is_some_and(|(reporter, time)| {
            reporter != now.server && now.time.0 - time.0 < MAX_ANNOUNCEMENT_LAG
        });
        let is_same_leader =
            last.server == claimed.server || (last.term.is_none() && is_just_announced);
        if is_same_leader { Some(leaderships.len() - 1) } else { None }
    }

    /// Notes that a server names its leader, and returns the position of that leadership if it is certain.
    pub(crate) fn record_named_leader(
        &mut self,
        leaderships: &mut Vec<Leadership>,
        name: &str,
        now: &StateAt,
        term: Option<Term>,
    ) -> Option<usize> {
        let last = leaderships.len().checked_sub(1);
        let latest = leaderships.last();
        let has_same_name = latest.is_some_and(|known| known.server == name);
        let latest_term = latest.and_then(|known| known.term);

        // The latest leadership comes first: after a violation a term has two leaders, and `of_term` finds only the first.
        if has_same_name && latest_term == term {
            return last;
        }
        if let Some(known) = term.and_then(|term| self.of_term(term)) {
            return Some(known);
        }

        // If either term is unknown, the name alone identifies the leadership.
        if has_same_name && (latest_term.is_none() || term.is_none()) {
            return last;
        }

        // Without a term, a new name may be an alias of the server that says in its own lines that it leads.
        let is_claimed_by_other =
            self.of_server.iter().any(|(id, index)| *id != now.server && Some(*index) == last);
        if term.is_none() && is_claimed_by_other {
            return None;
        }

        let named = Leadership { term, server: name.into(), record: now.record };
        Some(self.add(leaderships, named, now, Source::OtherServer))
    }

    /// Notes that a server announces a leader, perhaps by a name that no other line uses. Returns the position of
    /// the leadership, unless the line may be about one that is known under another name. `lacks_leader` is true if
    /// the cluster has no known leader now.
    pub(crate) fn announce(
        &mut self,
        leaderships: &mut Vec<Leadership>,
        name: &str,
        now: &StateAt,
        lacks_leader: bool,
    ) -> Option<usize> {
        let previously_announced = self.announced.replace(name.into());
        if now.state.role == RoleKind::Leader {
            return None;
        }

        // An announcement just after an election repeats its result, perhaps under another name. If the last leader
        // has the name that was announced before, it came from that announcement and not from an election.
        let last_leader = leaderships.last().map(|known| known.server.as_str());
        let follows_election =
            self.last_added.is_some_and(|(_, time)| now.time.0 < time.0 + MAX_ANNOUNCEMENT_LAG);
        let repeats_election = follows_election && last_leader != previously_announced.as_deref();

        let has_changed = previously_announced.as_ref().is_some_and(|earlier| earlier != name);
        if has_changed && !repeats_election && last_leader != Some(name) {
            let new = Leadership { term: None, server: name.into(), record: now.record };
            return Some(self.add(leaderships, new, now, Source::OtherServer));
        }

        let is_first = previously_announced.is_none();
        let should_record = lacks_leader || (is_first && !repeats_election);
        if should_record { self.record_named_leader(leaderships, name, now, None) } else { None }
    }

    /// The position of the first leadership of a term.
    fn of_term(&self, term: Term) -> Option<usize> {
        // Most terms are new, which needs no search.
        let ((_, highest), _) = self.by_term.last_key_value()?;
        if term > *highest { None } else { self.by_term.get(&(None, term)).copied() }
    }

    /// Appends a leadership, and returns its position.
    fn add(
        &mut self,
        leaderships: &mut Vec<Leadership>,
        new: Leadership,
        now: &StateAt,
        source: Source,
    ) -> usize {
        if let Some(term) = new.term {
            self.by_term.entry((None, term)).or_insert(leaderships.len());
        }
        self.last_added = Some((now.server, now.time));
        self.sources.push(source);
        leaderships.push(new);
        leaderships.len() - 1
    }
}
