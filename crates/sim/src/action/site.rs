//! Actions on a whole site. Each stands for several actions at one moment, so no run holds one.
//!
//! Invariant: folding the actions of a [`SiteAction`] gives one with the same actions.

use super::{Action, LinkAction, ServerAction};
use crate::settings::link::LinkSelector;
use crate::settings::sites::Site;
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};

/// A verb that applies to each server of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerVerb {
    /// `crash`.
    Crash,
    /// `restart`.
    Restart,
    /// `pause`.
    Pause,
    /// `resume`.
    Resume,
}

impl ServerVerb {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::Crash, Self::Restart, Self::Pause, Self::Resume];

    /// The word in a scenario.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Restart => "restart",
            Self::Pause => "pause",
            Self::Resume => "resume",
        }
    }

    /// One action for each of these servers.
    #[must_use]
    pub fn actions(self, servers: NodeSet) -> Vec<Action> {
        let action = match self {
            Self::Crash => ServerAction::Crash,
            Self::Restart => ServerAction::Restart,
            Self::Pause => ServerAction::Pause,
            Self::Resume => ServerAction::Resume,
        };
        servers.iter().map(|id| action(id).into()).collect()
    }
}

/// One selector for each pair of servers from one group to another. So the isolations of two sites add up.
#[must_use]
pub fn crossing_links(from: NodeSet, to: NodeSet, both: bool) -> Vec<LinkSelector> {
    let mut links = Vec::new();
    for one in from.iter() {
        for other in to.without(from).iter() {
            links.push(LinkSelector { is_bidirectional: both, ..LinkSelector::one(one, other) });
        }
    }
    links
}

/// The links from a site to another, or to all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SiteLinks {
    /// The first site.
    pub from: Site,
    /// The other one; none for all.
    pub to: Option<Site>,
    /// True if the links in the opposite direction are included.
    pub is_bidirectional: bool,
}

/// An action on whole sites.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SiteAction {
    /// Applies a verb to the servers of a site.
    Servers(ServerVerb, Site),
    /// Cuts links.
    Cut(SiteLinks),
    /// Restores links.
    Restore(SiteLinks),
    /// Partitions the network into groups of sites.
    Partition(Vec<Vec<Site>>),
}

/// Consecutive actions that belong to one action on a site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteFold {
    /// That action.
    pub action: SiteAction,
    /// The number of actions.
    pub count: usize,
    /// False if some of its actions are missing, as those that the page found to be impossible.
    pub is_complete: bool,
}

impl SiteAction {
    /// The actions that it stands for, among these sites.
    #[must_use]
    pub fn actions(&self, sites: &[Site]) -> Vec<Action> {
        let selectors = |links: &SiteLinks| {
            let to = links.to.map_or(servers_of(sites), |site| site.servers());
            crossing_links(links.from.servers(), to, links.is_bidirectional).into_iter()
        };
        match self {
            Self::Servers(verb, site) => verb.actions(site.servers()),
            Self::Cut(links) => selectors(links).map(|it| LinkAction::Cut(it).into()).collect(),
            Self::Restore(links) => {
                selectors(links).map(|it| LinkAction::Restore(it).into()).collect()
            }
            Self::Partition(groups) => {
                let groups = groups.iter().map(|group| servers_of(group)).collect();
                Vec::from([LinkAction::Partition(groups).into()])
            }
        }
    }

    /// The action on a site with which these actions begin: the one that covers the most, and of those a whole one.
    #[must_use]
    pub fn fold(actions: &[&Action], sites: &[Site]) -> Option<SiteFold> {
        let mut best: Option<SiteFold> = None;
        for action in Self::candidates(actions.first()?, sites) {
            let parts = action.actions(sites);
            let mut remaining = parts.iter();
            let count = actions.iter().take_while(|it| remaining.any(|part| part == **it)).count();
            let is_whole = count == parts.len();

            let is_better =
                best.as_ref().is_none_or(|it| (count, is_whole) > (it.count, it.is_complete));
            if is_better && (is_whole || count > 1) {
                best = Some(SiteFold { action, count, is_complete: is_whole });
            }
        }
        best
    }

    /// The actions on sites of which this one may be a part.
    fn candidates(action: &Action, sites: &[Site]) -> Vec<Self> {
        let site_of = |id: Option<NodeId>| {
            sites.iter().copied().find(|it| id.is_some_and(|id| it.servers().contains(id)))
        };
        let mut candidates = Vec::new();
        match action {
            Action::Server(
                ServerAction::Crash(id)
                | ServerAction::Restart(id)
                | ServerAction::Pause(id)
                | ServerAction::Resume(id),
            ) => {
                if let Some(site) = site_of(Some(*id)) {
                    candidates.extend(ServerVerb::ALL.map(|verb| Self::Servers(verb, site)));
                }
            }
            Action::Link(LinkAction::Cut(links) | LinkAction::Restore(links)) => {
                if let Some(from) = site_of(links.from) {
                    for to in [None, site_of(links.to).filter(|to| *to != from)] {
                        let links =
                            SiteLinks { from, to, is_bidirectional: links.is_bidirectional };
                        candidates.extend([Self::Cut(links), Self::Restore(links)]);
                    }
                }
            }
            Action::Link(LinkAction::Partition(groups)) => {
                let within = |group: &NodeSet| {
                    sites
                        .iter()
                        .copied()
                        .filter(|site| site.servers().without(*group).is_empty())
                        .collect()
                };
                candidates.push(Self::Partition(groups.iter().map(within).collect()));
            }
            Action::Server(_)
            | Action::Link(LinkAction::Heal() | LinkAction::Configure(..))
            | Action::Message(_)
            | Action::Disk(_)
            | Action::Clock(_)
            | Action::Client(_)
            | Action::Caller(_)
            | Action::Member(_)
            | Action::Setting(_)
            | Action::RandomFaults(_)
            | Action::Recovery(_)
            | Action::Edit(_) => {}
        }
        candidates
    }
}

fn servers_of(sites: &[Site]) -> NodeSet {
    sites.iter().fold(NodeSet::EMPTY, |all, site| all.union(site.servers()))
}

/// The action as a scenario writes it: `crash home`, `isolate home`, `cut home->remote`.
impl fmt::Display for SiteAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers(verb, site) => write!(f, "{} {site}", verb.name()),
            Self::Cut(SiteLinks { from, to: None, is_bidirectional: true }) => {
                write!(f, "isolate {from}")
            }
            Self::Cut(links) => write!(f, "cut {links}"),
            Self::Restore(links) => write!(f, "mend {links}"),
            Self::Partition(groups) => {
                f.write_str("partition")?;
                for (position, group) in groups.iter().enumerate() {
                    f.write_str(if position == 0 { "" } else { " |" })?;
                    group.iter().try_for_each(|site| write!(f, " {site}"))?;
                }
                Ok(())
            }
        }
    }
}

/// `home<->remote`, `home->all`.
impl fmt::Display for SiteLinks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arrow = if self.is_bidirectional { "<->" } else { "->" };
        write!(f, "{}{arrow}{}", self.from, self.to.as_ref().map_or("all", Site::name))
    }
}
