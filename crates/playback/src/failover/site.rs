//! The plans in which one site crashes. Their cluster has the members that the user's procedure ends with.

use super::plan::{Plan, SiteCrash, timed};
use raft::{Configuration, NodeSet, Term};
use sim::{
    Action, Duration, InitialLogs, LinkAction, LinkSelector, MemberAction, Run, Script, ServerVerb,
    Settings, Site, Sites, Time, TimedAction,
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

        let mut actions = self.initial_link_settings(settings.all_servers());
        actions.extend(establish(members, settings));
        let at = Time(2 * settings.election_timeout.max.0);
        actions.extend(
            ServerVerb::Crash.actions(site.servers()).into_iter().map(|action| timed(at, action)),
        );

        Some(Self {
            script: Script { settings: *settings, seed: self.script.seed, actions },
            last_step: at,
            adds_fault: false,
            crash: Some(SiteCrash { site, leader, members }),
            first_leader: Some(leader),
            end: at,
        })
    }

    /// The `link` actions of time 0 for a cluster that starts with these servers.
    fn initial_link_settings(&self, servers: NodeSet) -> Vec<TimedAction> {
        let initial = self.script.settings.all_servers();
        let mut actions = Vec::new();
        for action in self.script.actions.iter().take_while(|action| action.at == Time::ZERO) {
            let Action::Link(LinkAction::Configure(links, setting)) = &action.action else {
                continue;
            };
            if servers == initial {
                actions.push(action.clone());
                continue;
            }

            // In the user's run, `all` did not include the servers that were added later.
            for from in initial.iter() {
                for to in initial.iter().filter(|to| *to != from && links.covers(from, *to)) {
                    actions.push(timed(
                        Time::ZERO,
                        LinkAction::Configure(LinkSelector::one(from, to), *setting).into(),
                    ));
                }
            }
        }
        actions
    }

    /// True if the script changes the settings of a link after its start, which the sites' plans leave out.
    #[must_use]
    pub(crate) fn sets_links_later(&self) -> bool {
        self.script.actions.iter().any(|timed| timed.at > Time::ZERO && sets_link(timed))
    }

    /// All servers at the end of the first trial, and the last configuration that a leader committed in it.
    fn final_membership(&self) -> (NodeSet, Configuration) {
        let servers = self.script.settings.all_servers();
        let mut members = Configuration::of(servers);
        let mut actions = self.script.actions.iter().map(|timed| &timed.action);
        if !actions.any(|action| matches!(action, Action::Member(_) | Action::Recovery(_))) {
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
        (run.world().all_servers(), members)
    }
}

fn sets_link(timed: &TimedAction) -> bool {
    matches!(timed.action, Action::Link(LinkAction::Configure(..)))
}

/// The actions that turn a cluster of voters into one with these members.
fn establish(members: Configuration, settings: &Settings) -> Vec<TimedAction> {
    if members.voters == settings.all_servers() {
        return Vec::new();
    }

    let at = Time(settings.election_timeout.max.0);
    let mut groups = vec![members.voters, members.learners];
    groups.retain(|group| !group.is_empty());
    let mut actions = vec![timed(at, MemberAction::SetMembers(groups).into())];

    // Removed servers stop before they can start an election.
    let stop_at = at + Duration(settings.election_timeout.min.0 / 2);
    let crashes = ServerVerb::Crash.actions(settings.all_servers().without(members.members()));
    actions.extend(crashes.into_iter().map(|action| timed(stop_at, action)));
    actions
}
