//! The sentences about a cluster's health, its repairs and its pending requests.

use crate::health::{Condition, Dispute, Repair, ServerState, Wait};
use raft::{NodeId, NodeSet, Term};
use scenario::Line;
use scenario::counts::{count_of, group};
use scenario::typography::{comma, join};
use scenario::{Language, key, rows, text};
use sim::Site;
use sim::quorum::{VoterCount, VoterGroup};

impl Condition {
    /// The condition in one sentence.
    #[must_use]
    pub fn sentence(&self, language: Language) -> String {
        let list = |servers: &NodeSet| list(*servers, language);

        match self {
            Self::Violated { property, .. } => {
                let property = language.part(rows!("property"), property.id(), 0);
                text!(language, "health-violated", property = property)
            }
            Self::SeparateClusters { leaders } if 1 < leaders.len() => {
                text!(language, "health-separate-leaders", servers = list(leaders))
            }
            Self::SeparateClusters { .. } => text!(language, "health-separate").to_owned(),
            Self::Clusters(clusters) => {
                let clusters: Vec<String> = clusters.iter().map(ToString::to_string).collect();
                text!(language, "health-clusters", clusters = clusters.join(" | "))
            }
            Self::NoQuorum(up, dispute) => attributed(no_quorum(*up, language), *dispute, language),
            Self::RivalLeaders(leaders, term) => {
                text!(language, "health-rival-leaders", servers = list(leaders), term = term)
            }
            Self::Deposed { leader, term, stale } => deposed(*leader, *term, *stale, language),
            Self::CutOff { leader, reach, write: None } => {
                shortfall(key!("health-cut-off"), *leader, *reach, language)
            }
            Self::CutOff { leader, write: Some((command, copies)), .. } => text!(
                language,
                "health-cut-off-write",
                leader = leader,
                command = shortened(command),
                count = count_of(*copies, language),
                needed = copies.needed()
            ),
            Self::NoMajority { leader, reach } => {
                shortfall(key!("health-no-majority"), *leader, *reach, language)
            }
            Self::NoAcknowledgements { leader, heard } => {
                shortfall(key!("health-no-acknowledgements"), *leader, *heard, language)
            }
            Self::HeartbeatsArrive => text!(language, "health-heartbeats-arrive").to_owned(),
            Self::NoConnectedMajority => text!(language, "health-split").to_owned(),
            Self::Stalled(servers) => text!(language, "health-stalled", servers = list(servers)),
            Self::LostEntries(servers) => {
                text!(language, "health-lost-entries", servers = list(servers))
            }
            Self::BackedOff { leader, servers, .. } => {
                text!(language, "health-backed-off", leader = leader, servers = list(servers))
            }
            Self::Wiped(servers) => text!(language, "health-wiped", servers = list(servers)),
            Self::StaleLogs(servers) => {
                text!(language, "health-stale-logs", servers = list(servers))
            }
            Self::DifferentMembers([(one, first), (other, second)]) => {
                text!(
                    language,
                    "health-disagree",
                    one = one,
                    first = first,
                    other = other,
                    second = second
                )
            }
            Self::Joint { old, new } => joint(*old, *new, language),
            Self::Manual(0) => text!(language, "health-manual-none").to_owned(),
            Self::Manual(1) => text!(language, "health-manual-one").to_owned(),
            Self::Manual(count) => text!(language, "health-manual", count = count),
            Self::Leaderless(up, dispute) => {
                let count = text!(language, "health-leaderless", count = count_of(*up, language));
                attributed(count, *dispute, language)
            }
            Self::Unreachable { leader, servers } if servers.len() == 1 => {
                text!(language, "health-unreachable-one", servers = list(servers), leader = leader)
            }
            Self::Unreachable { leader, servers } => {
                text!(language, "health-unreachable", servers = list(servers), leader = leader)
            }
            Self::HasLeader { leader, term, up } if up.total == 1 => {
                text!(language, "stage-leads", server = leader, term = term)
            }
            Self::HasLeader { leader, term, up } => {
                text!(
                    language,
                    "health-leads",
                    leader = leader,
                    term = term,
                    count = count_of(*up, language)
                )
            }
            Self::Unavailable { down, frozen, blocked, sites } => {
                let others = absent(*down, frozen.without(*blocked), sites, language);
                if blocked.is_empty() {
                    return others;
                }
                join([others, text!(language, "health-blocked", servers = list(blocked))])
            }
            Self::LocalMajority(site) => text!(language, "health-local-majority", site = site),
            Self::RemoteMajority(sites, round_trip) => {
                let site = with_or(sites.iter().map(ToString::to_string).collect(), language);
                text!(language, "health-remote-majority", site = site, time = round_trip)
            }
        }
    }
}

fn joint(old: usize, new: usize, language: Language) -> String {
    let old = count_of(VoterCount::majority(old, VoterGroup::Old), language);
    let new = count_of(VoterCount::majority(new, VoterGroup::New), language);
    text!(language, "health-joint", old = old, new = new)
}

/// A sentence with a count of voters, which says whose count that is if another voter disputes it.
fn attributed(count: String, dispute: Option<Dispute>, language: Language) -> String {
    let Some(Dispute { counter, other, other_voters }) = dispute else { return count };
    let voters = list(other_voters, language);
    join([
        count,
        text!(language, "health-disputed", server = counter, other = other, voters = voters),
    ])
}

/// The sentence of a leader that has contact with too few voters.
fn shortfall(line: Line, leader: NodeId, voters: VoterCount, language: Language) -> String {
    let count = count_of(voters, language);
    language.format(line, &[("leader", &leader), ("count", &count), ("needed", &voters.needed())])
}

impl ServerState {
    /// The state in a word or two.
    #[must_use]
    pub fn name(self, language: Language) -> &'static str {
        language.part(rows!("role"), self.id(), 0)
    }
}

impl Repair {
    /// The label of its button.
    #[must_use]
    pub fn label(self, language: Language) -> String {
        match self {
            Self::ShowViolation(_) => text!(language, "repair-show").to_owned(),
            Self::RewindRecovery(_) => text!(language, "repair-rewind").to_owned(),
            Self::Restart(id) => text!(language, "repair-restart", server = id),
            Self::RestartSite(site) => text!(language, "repair-restart", server = site),
            Self::Unfreeze(id) => text!(language, "repair-unfreeze", server = id),
            Self::Heal => text!(language, "repair-heal").to_owned(),
            Self::Disk(id) => text!(language, "repair-disk", server = id),
            Self::Recover(_) => format!("{}…", text!(language, "recovery-title")),
            Self::Deliver(_) => text!(language, "repair-deliver").to_owned(),
        }
    }
}

impl Wait {
    /// The reason in a few words.
    #[must_use]
    pub fn phrase(self, language: Language) -> String {
        match self {
            Self::Frozen(id) => text!(language, "wait-frozen", server = id),
            Self::Blocked(id) => text!(language, "fault-blocked", server = id),
            Self::Copies(it) => {
                text!(language, "wait-copies", count = count_of(it, language), needed = it.needed())
            }
            Self::Acknowledgements(it) => {
                text!(language, "wait-acknowledgements", count = count_of(it, language))
            }
            Self::Apply(id) => text!(language, "wait-apply", server = id),
            Self::Superseded => text!(language, "wait-superseded").to_owned(),
            Self::OwnCommit(id) => text!(language, "wait-own-commit", server = id),
            Self::CatchUp(id) => text!(language, "wait-catch-up", server = id),
            Self::Session => text!(language, "wait-session").to_owned(),
            Self::ReadIndex(id) => text!(language, "wait-read-index", server = id),
            Self::Append(id) => text!(language, "wait-append", server = id),
            Self::Reply(id) => text!(language, "wait-reply", server = id),
        }
    }
}

fn no_quorum(up: VoterCount, language: Language) -> String {
    let count = count_of(up, language);
    match up.count {
        0 => text!(language, "health-no-quorum-none", group = group(up.group, language)),
        1 => text!(language, "health-no-quorum-one", count = count, needed = up.needed()),
        _ => text!(language, "health-no-quorum", count = count, needed = up.needed()),
    }
}

pub(super) fn absent(down: NodeSet, frozen: NodeSet, sites: &[Site], language: Language) -> String {
    let down = sites.iter().fold(down, |rest, site| rest.without(site.servers()));
    let names = with_and(sites.iter().map(ToString::to_string).collect(), language);
    let sites = match sites.len() {
        0 => String::new(),
        1 => text!(language, "health-site-down", site = names),
        _ => text!(language, "health-sites-down", sites = names),
    };

    let down = match down.len() {
        0 => String::new(),
        1 => text!(language, "health-down-one", servers = down),
        _ => text!(language, "health-down", servers = list(down, language)),
    };
    let frozen = match frozen.len() {
        0 => String::new(),
        1 => text!(language, "health-frozen-one", servers = frozen),
        _ => text!(language, "health-frozen", servers = list(frozen, language)),
    };
    join([sites, down, frozen])
}

fn deposed(leader: NodeId, term: Term, stale: NodeSet, language: Language) -> String {
    let servers = list(stale, language);
    if stale.len() == 1 {
        text!(language, "health-deposed-one", leader = leader, term = term, servers = servers)
    } else {
        text!(language, "health-deposed", leader = leader, term = term, servers = servers)
    }
}

/// `S1, S2 and S3`.
pub(super) fn list(servers: NodeSet, language: Language) -> String {
    with_and(servers.iter().map(|it| it.to_string()).collect(), language)
}

/// The same for any names.
#[must_use]
pub fn with_and(mut names: Vec<String>, language: Language) -> String {
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    text!(language, "health-and", others = names.join(comma(language)), last = last)
}

/// `b, c or d`.
pub(super) fn with_or(mut names: Vec<String>, language: Language) -> String {
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    text!(language, "health-or", others = names.join(comma(language)), last = last)
}

fn shortened(command: &str) -> String {
    const MAX_LETTERS: usize = 16;
    match command.char_indices().nth(MAX_LETTERS) {
        Some((end, _)) => format!("{}…", &command[..end]),
        None => command.to_owned(),
    }
}
