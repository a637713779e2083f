//! The sentences about a cluster's health, its repairs and its pending requests.

use crate::health::{Condition, Repair, ServerState, Wait};
use raft::{NodeId, NodeSet, Term};
use scenario::counts::{group, share};
use scenario::typography::{comma, join};
use scenario::{Language, key, say};
use sim::Site;
use sim::quorum::{Count, Group};

impl Condition {
    /// The condition in one sentence.
    #[must_use]
    pub fn sentence(&self, language: Language) -> String {
        let list = |servers: &NodeSet| list(*servers, language);
        let shortfall = |line, leader: &NodeId, count: &Count| {
            let share = share(*count, language);
            language
                .say_of(line, &[("leader", leader), ("count", &share), ("needed", &count.needed())])
        };

        match self {
            Self::Violated { property, .. } => {
                let property = language.part("property", property.id(), 0);
                say!(language, "health-violated", property = property)
            }
            Self::Separate { leaders } if 1 < leaders.len() => {
                say!(language, "health-separate-leaders", servers = list(leaders))
            }
            Self::Separate { .. } => say!(language, "health-separate").to_owned(),
            Self::Clusters(clusters) => {
                let clusters: Vec<String> = clusters.iter().map(ToString::to_string).collect();
                say!(language, "health-clusters", clusters = clusters.join(" | "))
            }
            Self::NoQuorum(up) => no_quorum(*up, language),
            Self::Deposed { leader, term, stale } => deposed(*leader, *term, *stale, language),
            Self::CutOff { leader, reach, write: None } => {
                shortfall(key!("health-cut-off"), leader, reach)
            }
            Self::CutOff { leader, write: Some((command, copies)), .. } => say!(
                language,
                "health-cut-off-write",
                leader = leader,
                command = shortened(command),
                count = share(*copies, language),
                needed = copies.needed()
            ),
            Self::NoMajority { leader, reach } => {
                shortfall(key!("health-no-majority"), leader, reach)
            }
            Self::Deaf { leader, heard } => shortfall(key!("health-deaf"), leader, heard),
            Self::StillHeard => say!(language, "health-still-heard").to_owned(),
            Self::Split => say!(language, "health-split").to_owned(),
            Self::Stalled(servers) => say!(language, "health-stalled", servers = list(servers)),
            Self::Emptied(servers) => {
                say!(language, "health-emptied", servers = list(servers))
            }
            Self::BackedOff { leader, servers, .. } => {
                say!(language, "health-backed-off", leader = leader, servers = list(servers))
            }
            Self::Wiped(servers) => say!(language, "health-wiped", servers = list(servers)),
            Self::Outdated(servers) => say!(language, "health-outdated", servers = list(servers)),
            Self::Disagree([(one, first), (other, second)]) => {
                say!(
                    language,
                    "health-disagree",
                    one = one,
                    first = first,
                    other = other,
                    second = second
                )
            }
            Self::Joint { old, new } => {
                let old = share(Count::majority(*old, Group::Old), language);
                let new = share(Count::majority(*new, Group::New), language);
                say!(language, "health-joint", old = old, new = new)
            }
            Self::Manual(0) => say!(language, "health-manual-none").to_owned(),
            Self::Manual(1) => say!(language, "health-manual-one").to_owned(),
            Self::Manual(count) => say!(language, "health-manual", count = count),
            Self::Leaderless(up) => {
                say!(language, "health-leaderless", count = share(*up, language))
            }
            Self::Apart { leader, servers } if servers.len() == 1 => {
                say!(language, "health-apart-one", servers = list(servers), leader = leader)
            }
            Self::Apart { leader, servers } => {
                say!(language, "health-apart", servers = list(servers), leader = leader)
            }
            Self::Leads { leader, term, up } if up.of == 1 => {
                say!(language, "stage-leads", server = leader, term = term)
            }
            Self::Leads { leader, term, up } => {
                say!(
                    language,
                    "health-leads",
                    leader = leader,
                    term = term,
                    count = share(*up, language)
                )
            }
            Self::Absent { down, frozen, blocked, sites } => {
                let others = absent(*down, frozen.without(*blocked), sites, language);
                if blocked.is_empty() {
                    return others;
                }
                join([others, say!(language, "health-blocked", servers = list(blocked))])
            }
            Self::LocalMajority(site) => say!(language, "health-local-majority", site = site),
            Self::RemoteMajority(sites, round_trip) => {
                let site = with_or(sites.iter().map(ToString::to_string).collect(), language);
                say!(language, "health-remote-majority", site = site, time = round_trip)
            }
        }
    }
}

impl ServerState {
    /// The state in a word or two.
    #[must_use]
    pub fn name(self, language: Language) -> &'static str {
        language.part("standing", self.id(), 0)
    }
}

impl Repair {
    /// The label of its button.
    #[must_use]
    pub fn label(self, language: Language) -> String {
        match self {
            Self::Show(_) => say!(language, "repair-show").to_owned(),
            Self::Rewind(_) => say!(language, "repair-rewind").to_owned(),
            Self::Restart(id) => say!(language, "repair-restart", server = id),
            Self::RestartSite(site) => say!(language, "repair-restart", server = site),
            Self::Unfreeze(id) => say!(language, "repair-unfreeze", server = id),
            Self::Heal => say!(language, "repair-heal").to_owned(),
            Self::Disk(id) => say!(language, "repair-disk", server = id),
            Self::Recover(_) => format!("{}…", say!(language, "recovery-title")),
            Self::Deliver(_) => say!(language, "repair-deliver").to_owned(),
        }
    }
}

impl Wait {
    /// The reason in a few words.
    #[must_use]
    pub fn phrase(self, language: Language) -> String {
        match self {
            Self::Frozen(id) => say!(language, "wait-frozen", server = id),
            Self::Blocked(id) => say!(language, "fault-blocked", server = id),
            Self::Copies(it) => {
                say!(language, "wait-copies", count = share(it, language), needed = it.needed())
            }
            Self::Acknowledgements(it) => {
                say!(language, "wait-acknowledgements", count = share(it, language))
            }
            Self::Apply(id) => say!(language, "wait-apply", server = id),
            Self::Superseded => say!(language, "wait-doomed").to_owned(),
            Self::OwnCommit(id) => say!(language, "wait-own-commit", server = id),
            Self::CatchUp(id) => say!(language, "wait-catch-up", server = id),
            Self::Session => say!(language, "wait-session").to_owned(),
            Self::ReadIndex(id) => say!(language, "wait-read-index", server = id),
            Self::Append(id) => say!(language, "wait-append", server = id),
            Self::Reply(id) => say!(language, "wait-reply", server = id),
        }
    }
}

fn no_quorum(up: Count, language: Language) -> String {
    let count = share(up, language);
    match up.have {
        0 => say!(language, "health-no-quorum-none", group = group(up.group, language)),
        1 => say!(language, "health-no-quorum-one", count = count, needed = up.needed()),
        _ => say!(language, "health-no-quorum", count = count, needed = up.needed()),
    }
}

pub(super) fn absent(down: NodeSet, frozen: NodeSet, sites: &[Site], language: Language) -> String {
    let down = sites.iter().fold(down, |rest, site| rest.without(site.servers()));
    let names = with_and(sites.iter().map(ToString::to_string).collect(), language);
    let sites = match sites.len() {
        0 => String::new(),
        1 => say!(language, "health-site-down", site = names),
        _ => say!(language, "health-sites-down", sites = names),
    };

    let down = match down.len() {
        0 => String::new(),
        1 => say!(language, "health-down-one", servers = down),
        _ => say!(language, "health-down", servers = list(down, language)),
    };
    let frozen = match frozen.len() {
        0 => String::new(),
        1 => say!(language, "health-frozen-one", servers = frozen),
        _ => say!(language, "health-frozen", servers = list(frozen, language)),
    };
    join([sites, down, frozen])
}

fn deposed(leader: NodeId, term: Term, stale: NodeSet, language: Language) -> String {
    let servers = list(stale, language);
    if stale.len() == 1 {
        say!(language, "health-deposed-one", leader = leader, term = term, servers = servers)
    } else {
        say!(language, "health-deposed", leader = leader, term = term, servers = servers)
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
    say!(language, "health-and", others = names.join(comma(language)), last = last)
}

/// `b, c or d`.
pub(super) fn with_or(mut names: Vec<String>, language: Language) -> String {
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    say!(language, "health-or", others = names.join(comma(language)), last = last)
}

fn shortened(command: &str) -> String {
    const MAX_LETTERS: usize = 16;
    match command.char_indices().nth(MAX_LETTERS) {
        Some((end, _)) => format!("{}…", &command[..end]),
        None => command.to_owned(),
    }
}
