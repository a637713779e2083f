//! The cluster that a study is about, for a screen on which the plot covers it.

use raft::{NodeId, NodeSet};
use scenario::typography::{colon, comma};
use scenario::{Language, text};
use sim::{Settings, Sites};
use view_player::panel::other_settings;

/// The servers and the sites with which each run of a study starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deployment {
    /// The number of servers, the system and its settings: `5 servers · etcd 3.6, real times · 3 sites`.
    pub summary: String,
    /// The name and the servers of each site. A cluster without sites has one, without a name.
    pub sites: Vec<(String, Vec<NodeId>)>,
    /// The round trips between the sites, as a sentence; empty without sites.
    pub round_trips: String,
}

impl Deployment {
    pub(super) fn of(settings: &Settings, language: Language) -> Self {
        let servers = NodeSet::first(settings.servers);
        let size = match servers.len() {
            1 => text!(language, "trials-one-server").to_owned(),
            count => text!(language, "trials-servers", count = count),
        };
        let mut parts = vec![size];
        parts.extend(other_settings(settings, language));

        let mut sites = Vec::new();
        for site in settings.sites.among(servers) {
            sites.push((site.name().to_owned(), site.servers().iter().collect()));
        }
        if sites.is_empty() {
            sites.push((String::new(), servers.iter().collect()));
        }

        Self {
            summary: parts.join(" · "),
            sites,
            round_trips: round_trips(&settings.sites, language),
        }
    }
}

fn round_trips(sites: &Sites, language: Language) -> String {
    let names: Vec<&str> = sites.iter().map(|site| site.name()).collect();
    let mut pairs = Vec::new();
    for (one, other) in Sites::pairs(names.len()) {
        pairs.push(format!("{}–{} {}", names[one], names[other], sites.round_trip(one, other)));
    }

    if pairs.is_empty() {
        return String::new();
    }
    [text!(language, "site-round-trips"), colon(language), &pairs.join(comma(language))].concat()
}
