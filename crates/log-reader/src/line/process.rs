//! The processes that have written a journal's lines, and the units that run them.

use super::report::Report;
use crate::format::symptom::{Exit, Symptom};
use crate::text::syslog::Prefix;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The most processes that are remembered.
const MAX_PROCESSES: usize = 256;
/// The most running services that are remembered.
const MAX_SERVICES: usize = 256;

/// The processes that have written reports.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProcessLog {
    pub(crate) processes: Vec<Process>,
    /// The number of reports that are included. Most logs have no exits, so they are examined only when one comes.
    pub(crate) examined: usize,
    /// A boot marker. It has no time or host, so it waits for the next line.
    pub(crate) boot: Option<BootMarker>,
    /// The last boot id of each host, by the stream that has it.
    boot_ids: LiteMap<(usize, String), String>,
    /// The number of processes with doubtful stops.
    pub(crate) doubts: usize,
    /// The services that systemd has started, and that have not ended.
    services: Vec<Service>,
    /// The running processes that a new one may have replaced.
    pub(crate) successions: Vec<Succession>,
    /// True if an earlier report has changed since the clusters were last assembled.
    pub(crate) has_revised: bool,
    /// The hosts on which the last process that the kernel killed for lack of memory was no server.
    hosts_with_other_kill: Vec<String>,
}

/// A running process, and the start of another of its program and host that has not named its server yet.
///
/// The new process has replaced the old one, or runs beside it. Until a line decides that, its reports are presumed
/// stops.
#[derive(Clone, Debug)]
pub(crate) struct Succession {
    old: Process,
    /// The positions of the new process's reports.
    starts: Vec<usize>,
}

/// A line that says that the next one has another boot id than the previous one.
#[derive(Clone, Debug)]
pub(crate) struct BootMarker {
    pub(crate) line: LineNumber,
    /// The new id; empty if the marker has none.
    pub(crate) id: String,
    /// The host of the previous line, if that has one.
    pub(crate) previous_host: Option<String>,
}

/// The place of a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LineNumber {
    pub(crate) source: u32,
    /// The number in the whole log.
    pub(crate) line: u32,
}

/// A unit of systemd with the ending `.service`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Service {
    host: String,
    /// The process id of its systemd. Each user has one beside that of the system.
    manager: String,
    /// The name, without that ending.
    pub(crate) name: String,
}

impl Service {
    /// The service with this name in a line of systemd.
    pub(crate) fn new(prefix: Prefix<'_>, name: &str) -> Self {
        Self { host: prefix.host.into(), manager: prefix.pid.into(), name: name.into() }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Process {
    /// The name that all rotations of its file share.
    pub(crate) stream: usize,
    pub(crate) host: String,
    program: String,
    pid: String,
    /// The services that may have started it; empty if the journal begins later.
    services: Vec<Service>,
    /// The position of its last report in each cluster.
    pub(crate) reports: LiteMap<u32, usize>,
    /// The most telling report of its end so far.
    pub(crate) exit: Option<Exit>,
    /// The positions of its stops, if they rest on a line that may be about another process of its unit.
    pub(crate) doubtful_stops: Vec<usize>,
}

/// The processes that a line is about.
#[derive(Clone, Debug)]
pub(crate) enum Target<'a> {
    Service(Service),
    /// A unit that an older systemd names only by its description.
    Description(&'a str),
    Pid(&'a str),
    Host,
}

impl ProcessLog {
    pub(crate) fn on_service_started(&mut self, service: Service) {
        self.on_service_ended(&service);
        if self.services.len() == MAX_SERVICES {
            self.services.remove(0);
        }
        self.services.push(service);
    }

    pub(crate) fn on_service_ended(&mut self, service: &Service) {
        self.services.retain(|running| running != service);
    }

    /// Notes that the kernel has killed a process that is no server.
    pub(crate) fn on_other_killed(&mut self, host: &str) {
        if self.hosts_with_other_kill.len() < MAX_PROCESSES {
            self.hosts_with_other_kill.push(host.into());
        }
    }

    /// Forgets those kills on a host. True if there was one.
    pub(crate) fn take_other_kill(&mut self, host: &str) -> bool {
        let count = self.hosts_with_other_kill.len();
        self.hosts_with_other_kill.retain(|known| known != host);
        self.hosts_with_other_kill.len() < count
    }

    /// True if a marker before a line of this host means that the host was rebooted. The journal of several hosts has
    /// one at every change of host.
    pub(crate) fn is_reboot(&mut self, marker: BootMarker, stream: usize, host: &str) -> bool {
        let is_same_host = marker.previous_host.is_none_or(|previous| previous == host);
        if marker.id.is_empty() {
            return is_same_host;
        }

        let last_id = self.boot_ids.insert((stream, host.into()), marker.id.clone());
        last_id.map_or(is_same_host, |last_id| last_id != marker.id)
    }

    /// Counts the processes with doubtful stops.
    pub(crate) fn count_doubts(&mut self) {
        self.doubts = self.processes.iter().filter(|it| !it.doubtful_stops.is_empty()).count();
    }

    /// True if a line of a process can show that it still runs.
    pub(crate) const fn is_undecided(&self) -> bool {
        !self.successions.is_empty() || self.doubts > 0
    }

    /// Withdraws the reports by which the process that wrote this line would have ended.
    pub(crate) fn on_line(&mut self, prefix: Prefix<'_>, reports: &mut [Report]) {
        // The new process runs beside the old one.
        if let Some(position) = self.successions.iter().position(|it| it.old.wrote(prefix)) {
            let old = self.decide(position, None, reports);
            self.processes.push(old);
        }

        for process in self.processes.iter_mut().filter(|it| it.wrote(prefix)) {
            for position in core::mem::take(&mut process.doubtful_stops) {
                let report = &mut reports[position];
                *report = Report {
                    symptom: None,
                    exit: None,
                    server: None,
                    writer: None,
                    ..report.clone()
                };
                process.exit = None;
                self.has_revised = true;
            }
        }
        self.count_doubts();
    }

    /// Ends a succession, and gives its reports this symptom. Returns the old process.
    fn decide(
        &mut self,
        position: usize,
        symptom: Option<Symptom>,
        reports: &mut [Report],
    ) -> Process {
        let Succession { old, starts } = self.successions.remove(position);
        for start in starts {
            let report = &mut reports[start];
            report.symptom = symptom;
            report.exit = None;
            if symptom.is_none() {
                // The host's name stands for the old process's server, which has not written this line.
                report.writer = None;
            }
        }
        self.has_revised = true;
        old
    }

    /// Adds the report at this position to the process that wrote it, and to that process's succession.
    pub(crate) fn note(
        &mut self,
        stream: usize,
        prefix: Prefix<'_>,
        position: usize,
        reports: &mut [Report],
    ) {
        let report = &reports[position];
        let is_anonymous_start = report.symptom == Some(Symptom::Start) && report.server.is_none();
        let mut succession = self.successions.iter().position(|it| it.old.runs(stream, prefix));

        let is_predecessor =
            |it: &&Process| it.runs(stream, prefix) && it.pid != prefix.pid && it.exit.is_none();
        if is_anonymous_start
            && succession.is_none()
            && let Some(old) = self.processes.iter().find(is_predecessor)
        {
            succession = Some(self.successions.len());
            self.successions.push(Succession { old: old.clone(), starts: Vec::new() });
        }

        self.note_process(stream, prefix, position, reports);

        let Some(place) = succession else { return };
        if is_anonymous_start {
            self.successions[place].starts.push(position);
            reports[position].symptom = Some(Symptom::Stop);
            reports[position].exit = Some(Exit::Inferred);
            self.has_revised = true;
        } else {
            self.decide(place, Some(Symptom::Start), reports);
        }
    }

    fn note_process(
        &mut self,
        stream: usize,
        prefix: Prefix<'_>,
        position: usize,
        reports: &[Report],
    ) {
        let report = &reports[position];
        let is_same_program = |it: &Process| it.runs(stream, prefix);

        // A process with a new id succeeds the old one, unless that still runs another server.
        self.processes.retain(|old| {
            let has_other_server = old.reports.values().any(|last| {
                let servers = reports[*last].server.zip(report.server);
                servers.is_some_and(|(one, other)| one != other)
            });
            let is_beside = has_other_server && old.exit.is_none();
            !is_same_program(old) || old.pid == prefix.pid || is_beside
        });

        let known =
            self.processes.iter().position(|it| is_same_program(it) && it.pid == prefix.pid);
        if known.is_none() && self.processes.len() < MAX_PROCESSES {
            let mut services = self.services.clone();
            services.retain(|it| it.host == prefix.host && runs(&it.name, prefix.program));
            // A service has one main process.
            let running = self.processes.iter().filter(|it| it.exit.is_none());
            services.retain(|service| !running.clone().any(|it| it.is_started_by(service)));
            self.processes.push(Process {
                stream,
                host: prefix.host.into(),
                program: prefix.program.into(),
                pid: prefix.pid.into(),
                services,
                reports: LiteMap::new(),
                exit: None,
                doubtful_stops: Vec::new(),
            });
        } else if known.is_none() {
            return;
        }

        let place = known.unwrap_or(self.processes.len() - 1);
        let process = &mut self.processes[place];
        let is_stop = report.symptom == Some(Symptom::Stop);
        process.exit = if is_stop { Some(Exit::Clean) } else { None };

        // A line with a role names its server best.
        if report.role.is_some() || process.reports.get(&report.cluster).is_none() {
            process.reports.insert(report.cluster, position);
        }
    }
}

impl Process {
    /// True if it runs the program that wrote a line, on that line's host.
    fn runs(&self, stream: usize, prefix: Prefix<'_>) -> bool {
        self.stream == stream && self.host == prefix.host && self.program == prefix.program
    }

    /// True if it has written the line with this prefix.
    fn wrote(&self, prefix: Prefix<'_>) -> bool {
        self.host == prefix.host && self.program == prefix.program && self.pid == prefix.pid
    }

    /// True if only this service can have started it.
    pub(crate) fn is_started_by(&self, service: &Service) -> bool {
        matches!(self.services.as_slice(), [only] if only == service)
    }

    pub(crate) fn is(&self, target: &Target<'_>) -> bool {
        match target {
            Target::Service(service) if self.services.is_empty() => {
                runs(&service.name, &self.program)
            }
            Target::Service(service) => self.is_started_by(service),
            Target::Description(description) => runs(description, &self.program),
            Target::Pid(pid) => self.pid == *pid,
            Target::Host => true,
        }
    }
}

/// True if a unit is named after a program: `etcd`, `etcd@1`, `etcd-member` and `Etcd Server` for `etcd`, or `docker`
/// for `dockerd`. `etcd-backup` and `consul-template` are other units.
pub(crate) fn runs(unit: &str, program: &str) -> bool {
    let unit = stem(unit);
    let program = stem(program);
    !unit.is_empty() && (unit == program || program.strip_suffix('d') == Some(&unit))
}

/// A name in lower case, without its instance, its numbers, and the words that fit any server.
fn stem(name: &str) -> String {
    const GENERIC_WORDS: [&str; 10] =
        ["", "server", "member", "node", "service", "start", "hashicorp", "key", "value", "store"];

    let name = name.split(['@', '.']).next().unwrap_or_default().to_ascii_lowercase();
    let name = name.trim_end_matches("service discovery agent");
    let words = name.split(['-', '_', ' ']).map(|word| word.trim_end_matches(char::is_numeric));
    let words: Vec<&str> = words.filter(|word| !GENERIC_WORDS.contains(word)).collect();
    words.join("-")
}
