//! The reports that count, and the cluster that each belongs to.
//!
//! Each test and each Raft group is a cluster. Symptoms in lines without a group form a cluster
//! without a name. Files that each start at the first terms with several of the same servers are
//! separate clusters.

use crate::cluster::event::{Event, has_several_streams};
use crate::format::symptom::Symptom;
use crate::line::Reader;
use crate::line::names::NameId;
use crate::line::report::{LineKind, Origin, Report};
use crate::text::server_names::numbered;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::Term;
use sim::RoleKind;

/// The files and the servers in which a product was recognized.
///
/// A product prints many sentences about leases, peers and old states. Only its known lines count.
#[derive(Clone, Debug, Default)]
pub(crate) struct Products {
    /// By the id of a stream's name or a server's name: true if a line of a product states its role.
    has_role: Vec<bool>,
}

impl Products {
    /// Notes a report. True if it identifies a product in a new file or on a new server.
    pub(crate) fn note(&mut self, reader: &Reader, report: &Report) -> bool {
        if report.origin != Origin::Product || report.role.is_none() {
            return false;
        }

        self.has_role.resize(reader.names.len(), false);
        let names =
            [Some(reader.sources.stream(report.source)), report.server].into_iter().flatten();
        let mut is_new = false;
        for name in names {
            is_new |= !self.has_role[name.index()];
            self.has_role[name.index()] = true;
        }
        is_new
    }

    /// True if the report counts. In a product's file, a line that no pattern matches needs more evidence than elsewhere.
    pub(crate) fn includes(&self, reader: &Reader, report: &Report) -> bool {
        if !matches!(report.origin, Origin::FreeForm | Origin::Fields) || self.has_role.is_empty() {
            return true;
        }

        let is_known = report.server.is_some_and(|server| self.contains(server));
        let is_elsewhere = !self.contains(reader.sources.stream(report.source));
        if report.origin == Origin::Fields {
            return is_known || is_elsewhere || states_role(report);
        }
        report.own_term().is_some()
            && ((is_known && report.line_kind == LineKind::Event) || is_elsewhere)
    }

    /// True if a product was recognized in the file or on the server of this name.
    fn contains(&self, name: NameId) -> bool {
        self.has_role.get(name.index()) == Some(&true)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.has_role.is_empty()
    }
}

/// A cluster of the log, before it is split into runs.
pub(crate) struct ClusterEvents {
    /// The number that its reports have as their cluster.
    pub(crate) number: u32,
    pub(crate) name: Option<String>,
    /// True if it has only some of the reports with its number.
    pub(crate) is_part: bool,
    /// True if another test precedes it.
    pub(crate) follows_test: bool,
    pub(crate) events: Vec<Event>,
}

/// True if the line has both a role and a term.
fn states_role(report: &Report) -> bool {
    report.role.is_some() && report.term.term().is_some()
}

/// True if the report counts even without a group, in a log that has groups.
pub(crate) fn counts_without_group(report: &Report) -> bool {
    let is_fault = |symptom: Symptom| {
        !symptom.is_marker() && !matches!(symptom, Symptom::Stop | Symptom::Answered)
    };
    states_role(report) || report.symptom.is_some_and(is_fault)
}

/// True if a server that has just been created could print this line.
fn is_initial_state(report: &Report) -> bool {
    report.role != Some(RoleKind::Leader) && report.own_term().is_none_or(|term| term.0 == 0)
}

/// Groups events into clusters. With `is_one_run`, no file counts as a run of its own.
pub(crate) fn group_by_cluster(
    reader: &Reader,
    events: Vec<Event>,
    is_one_run: bool,
) -> Vec<ClusterEvents> {
    let mut layout = reader.sources.clone();
    let cluster_of = layout.assign(&reader.reports);
    let clusters = layout.clusters();
    let events_by_cluster = distribute(events, &cluster_of, clusters.len());

    let mut nonempty_clusters = Vec::new();
    for (cluster, events) in clusters.iter().zip(&events_by_cluster) {
        if !events.is_empty() {
            nonempty_clusters.push(cluster);
        }
    }
    let grouped = nonempty_clusters.iter().filter(|cluster| cluster.group.is_some());
    let tests_with_groups: LiteMap<u32, ()> = grouped.map(|cluster| (cluster.test, ())).collect();
    let first_test = nonempty_clusters.first().map(|cluster| cluster.test);
    let has_tests = nonempty_clusters.iter().any(|cluster| cluster.test > 0);

    let mut all = Vec::new();
    for (number, (cluster, events)) in (0..).zip(clusters.iter().zip(events_by_cluster)) {
        let mut reports = events.iter().map(|event| event.report(&reader.reports));

        // Servers that are created before the heading of their test print their initial state.
        let is_preamble = has_tests && cluster.test == 0 && layout.name(*cluster).is_none();
        if is_preamble && reports.clone().all(is_initial_state) {
            continue;
        }

        // Lines without a group beside those of groups are about the process.
        let is_process = cluster.group.is_none() && tests_with_groups.get(&cluster.test).is_some();
        if events.is_empty() || (is_process && !reports.any(counts_without_group)) {
            continue;
        }

        let name = layout.name(*cluster).map(|name| reader.names.get(name).into());
        let follows_test = first_test != Some(cluster.test);
        let mut split =
            if cluster.group.is_none() { split_by_container(reader, &events) } else { None };
        if split.is_none() && !is_one_run {
            split = split_by_file(reader, &events);
        }

        let Some(split) = split else {
            all.push(ClusterEvents { number, name, is_part: false, follows_test, events });
            continue;
        };
        for (part, events) in split {
            let name = match &name {
                Some(name) => alloc::format!("{part}: {name}"),
                None => part.into(),
            };
            all.push(ClusterEvents {
                number,
                name: Some(name),
                is_part: true,
                follows_test,
                events,
            });
        }
    }
    all
}

/// The events of each cluster. `cluster_of` has the cluster of each report.
fn distribute(events: Vec<Event>, cluster_of: &[u32], cluster_count: usize) -> Vec<Vec<Event>> {
    if cluster_count == 1 {
        return Vec::from([events]);
    }

    let mut by_cluster = alloc::vec![Vec::new(); cluster_count];
    for event in events {
        by_cluster[cluster_of[event.report_index as usize] as usize].push(event);
    }
    by_cluster
}

/// The events of one cluster number, split into several clusters with their names.
type Split<'a> = Option<Vec<(&'a str, Vec<Event>)>>;

/// The most pairs of a server and its writer that are compared.
const MAX_PAIRS: usize = 200;

/// Splits by the kind of container, where several have servers of the same name: `zero1` and `alpha1` each
/// run a server 1, of two clusters.
fn split_by_container<'a>(reader: &'a Reader, events: &[Event]) -> Split<'a> {
    let placements = placements(reader, events);
    let has_namesakes = placements.iter().any(|&(server, container)| {
        placements.iter().any(|&(other, other_container)| {
            other == server
                && container_kind(reader, other_container) != container_kind(reader, container)
        })
    });
    if !has_namesakes {
        return None;
    }

    let mut split: Vec<(&str, Vec<Event>)> = Vec::new();
    for (_, container) in placements {
        let name = container_kind(reader, container);
        if split.iter().any(|(known, _)| *known == name) {
            continue;
        }

        let own_events = events.iter().filter(|event| {
            let writer = event.report(&reader.reports).writer;
            writer.is_none_or(|writer| container_kind(reader, writer) == name)
        });
        split.push((name, own_events.copied().collect()));
    }
    Some(split)
}

/// The name of a container without its number: `zero` for `zero-1`.
fn container_kind(reader: &Reader, container: NameId) -> &str {
    let (stem, _) = numbered(reader.names.get(container));
    stem.trim_end_matches(['-', '_'])
}

/// The servers that report a role or a term, each with the container that wrote the line.
fn placements(reader: &Reader, events: &[Event]) -> Vec<(NameId, NameId)> {
    let mut placements = Vec::new();
    for event in events {
        let report = event.report(&reader.reports);
        let has_state = report.role.is_some() || report.term.term().is_some();
        if report.line_kind != LineKind::Event || report.is_name_uncertain || !has_state {
            continue;
        }

        let (Some(server), Some(writer)) = (report.server, report.writer) else { continue };
        let is_container = !reader.sources.is_file(writer) && reader.sources.is_prefix(writer);
        if is_container && placements.len() < MAX_PAIRS && !placements.contains(&(server, writer)) {
            placements.push((server, writer));
        }
    }
    placements
}

/// Splits by file, where each file is a whole run: it starts at the first term, and has the same several
/// servers as the others.
fn split_by_file<'a>(reader: &'a Reader, events: &[Event]) -> Split<'a> {
    if !has_several_streams(events, reader) {
        return None;
    }

    let files = file_summaries(reader, events);
    let first_file = files.values().next()?;
    if files.len() < 2 || !files.values().all(|file| file.is_run_like(first_file)) {
        return None;
    }

    let mut split: LiteMap<NameId, Vec<Event>> = LiteMap::new();
    for event in events {
        split.entry(event.stream(reader)).or_default().push(*event);
    }
    Some(split.iter().map(|(name, events)| (reader.names.get(*name), events.clone())).collect())
}

/// The first term in a file, and the servers whose roles it states.
#[derive(Clone)]
struct FileSummary {
    first_term: Term,
    servers: Vec<NameId>,
}

impl FileSummary {
    /// True if the file may hold a whole run of the cluster that `other` is about.
    fn is_run_like(&self, other: &Self) -> bool {
        let shares_server = self.servers.iter().any(|server| other.servers.contains(server));
        self.first_term <= Term(2) && self.servers.len() > 1 && shares_server
    }
}

/// The summary of each file, by the name of its stream.
fn file_summaries(reader: &Reader, events: &[Event]) -> LiteMap<NameId, FileSummary> {
    let mut files = LiteMap::new_vec();
    for event in events {
        let report = event.report(&reader.reports);
        let has_own_role =
            matches!(report.line_kind, LineKind::Event | LineKind::State) && report.role.is_some();
        if !has_own_role || report.is_name_uncertain {
            continue;
        }
        let (Some(server), Some(term)) = (report.server, report.own_term()) else { continue };

        let file = files
            .entry(event.stream(reader))
            .or_insert_with(|| FileSummary { first_term: term, servers: Vec::new() });
        if file.servers.len() < MAX_PAIRS && !file.servers.contains(&server) {
            file.servers.push(server);
        }
    }
    files
}
