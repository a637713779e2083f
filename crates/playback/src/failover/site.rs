//! The plans in which one site crashes. Their cluster has the members that the user's procedure ends with.

use super::plan::{Plan, SiteCrash, timed};
use raft::{Configuration, NodeSet, Term};
use sim::{
    Act, InitialLogs, LinkAct, LinkSelector, MemberAct, Run, Script, ServerVerb, Settings, Site,
    Sites, Span, Time, TimedAction,
};

impl Plan {
    /// A plan for each site that has a member.
    pub(super) fn for_sites(&self) -> Vec<Self> {
        let old = self.script.settings.sites;
        if old.is_empty() {
            return Vec::new();
        }

        // Added servers are there from the start.
        let (servers, members) = self.final_membership();
        let sites = old.among(servers);
        let groups: Vec<_> = sites.iter().map(|site| (site.name(), site.servers())).collect();
        let settings = Settings {
            servers: servers.len() as u8,
            sites: Sites::new(&groups, |one, other| old.round_trip(one, other)).unwrap_or(old),
            start: InitialLogs::default(),
            ..self.settings()
        };
        sites.iter().filter_map(|site| self.for_site(*site, &settings, members)).collect()
    }

    fn for_site(&self, site: Site, settings: &Settings, members: Configuration) -> Option<Self> {
        if site.servers().intersection(members.members()).is_empty() {
            return None;
        }
        let own_voters = site.servers().intersection(members.voters);
        let leader = own_voters.iter().chain(members.voters.iter()).next()?;

        let mut acts = self.initial_link_settings(settings.all());
        acts.extend(establish(members, settings));
        let at = Time(2 * settings.election_timeout.most.0);
        acts.extend(ServerVerb::Crash.acts(site.servers()).into_iter().map(|act| timed(at, act)));

        Some(Self {
            script: Script { settings: *settings, seed: self.script.seed, acts },
            last_step: at,
            adds_fault: false,
            crash: Some(SiteCrash { site, leader, members }),
            first_leader: Some(leader),
            end: at,
        })
    }

    /// The `link` actions of time 0 for a cluster that starts with these servers.
    fn initial_link_settings(&self, servers: NodeSet) -> Vec<TimedAction> {
        let initial = self.script.settings.all();
        let mut acts = Vec::new();
        for action in self.script.acts.iter().take_while(|action| action.at == Time::ZERO) {
            let Act::Link(LinkAct::Turn(links, setting)) = &action.act else {
                continue;
            };
            if servers == initial {
                acts.push(action.clone());
                continue;
            }

            // In the user's run, `all` did not include the servers that were added later.
            for from in initial.iter() {
                for to in initial.iter().filter(|to| *to != from && links.covers(from, *to)) {
                    acts.push(timed(
                        Time::ZERO,
                        LinkAct::Turn(LinkSelector::one(from, to), *setting).into(),
                    ));
                }
            }
        }
        acts
    }

    /// True if the script changes the settings of a link after its start, which the sites' plans leave out.
    #[must_use]
    pub(crate) fn sets_links_later(&self) -> bool {
        self.script.acts.iter().any(|timed| timed.at > Time::ZERO && sets_link(timed))
    }

    /// All servers at the end of the first trial, and the last configuration that a leader committed in it.
    fn final_membership(&self) -> (NodeSet, Configuration) {
        let servers = self.script.settings.all();
        let mut members = Configuration::of(servers);
        let mut acts = self.script.acts.iter().map(|timed| &timed.act);
        if !acts.any(|act| matches!(act, Act::Member(_) | Act::Recovery(_))) {
            return (servers, members);
        }

        let (script, end) = self.first_script();
        let mut run = Run::new(&script);
        let mut term = Term(0);
        while run.step(&script, end).is_some() {
            let world = run.world();
            let Some(leader) = world.leader().and_then(|id| world.server(id)) else { continue };
            let node = leader.node();
            let (configuration, index) = node.configuration();

            // A deposed leader can outlast its successor.
            if node.current_term() >= term
                && index <= node.commit_index()
                && !configuration.is_joint()
            {
                term = node.current_term();
                members = *configuration;
            }
        }
        (run.world().all(), members)
    }
}

fn sets_link(timed: &TimedAction) -> bool {
    matches!(timed.act, Act::Link(LinkAct::Turn(..)))
}

/// The actions that turn a cluster of voters into one with these members.
fn establish(members: Configuration, settings: &Settings) -> Vec<TimedAction> {
    if members.voters == settings.all() {
        return Vec::new();
    }

    let at = Time(settings.election_timeout.most.0);
    let mut groups = vec![members.voters, members.learners];
    groups.retain(|group| !group.is_empty());
    let mut acts = vec![timed(at, MemberAct::Become(groups).into())];

    // Removed servers stop before they can start an election.
    let stop_at = at + Span(settings.election_timeout.least.0 / 2);
    let crashes = ServerVerb::Crash.acts(settings.all().without(members.members()));
    acts.extend(crashes.into_iter().map(|act| timed(stop_at, act)));
    acts
}
