//! The processes that have written a journal's lines, and the units that run them.

use super::report::Report;
use crate::format::symptom::{Exit, Symptom};
use crate::text::syslog::Prefix;
use alloc::string::String;
use alloc::vec::Vec;
use sim::Sorted;

/// The most processes that are remembered.
const MAX_PROCESSES: usize = 256;

/// The processes that have written reports.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    pub(crate) processes: Vec<Process>,
    /// The number of reports that are included. Most logs have no exits, so they are examined only when one comes.
    pub(crate) examined: usize,
    /// The source and the line of a reboot marker. It has no time or host, so it waits for the next line.
    pub(crate) reboot: Option<(u32, u32)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Process {
    /// The name that all rotations of its file share.
    pub(crate) stream: usize,
    pub(crate) host: String,
    program: String,
    pid: String,
    /// The position of its last report in each cluster.
    pub(crate) reports: Sorted<u32, usize>,
    /// The most telling report of its end so far.
    pub(crate) exit: Option<Exit>,
}

/// The processes that a line is about.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Target<'a> {
    Unit(&'a str),
    Pid(&'a str),
    Host,
}

impl Journal {
    /// Adds the report at this position to the process that wrote it.
    pub(crate) fn note(
        &mut self,
        stream: usize,
        prefix: Prefix<'_>,
        position: usize,
        reports: &[Report],
    ) {
        let report = &reports[position];
        let is_same_program = |it: &Process| {
            it.stream == stream && it.host == prefix.host && it.program == prefix.program
        };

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
            self.processes.push(Process {
                stream,
                host: prefix.host.into(),
                program: prefix.program.into(),
                pid: prefix.pid.into(),
                reports: Sorted::new(),
                exit: None,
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
    pub(crate) fn is(&self, target: Target<'_>) -> bool {
        match target {
            Target::Unit(unit) => runs(unit, &self.program),
            Target::Pid(pid) => self.pid == pid,
            Target::Host => true,
        }
    }
}

/// True if a unit is named after a program: `etcd`, `etcd@1` and `etcd-member` for `etcd`, or `docker` for `dockerd`.
/// `etcd-backup` and `consul-template` are other units.
fn runs(unit: &str, program: &str) -> bool {
    const ENDINGS: [&str; 6] = ["", "server", "member", "node", "service", "start"];
    let stem = |name: &str| {
        let name = name.split(['@', '.']).next().unwrap_or_default().to_ascii_lowercase();
        let words = name.split(['-', '_']).map(|word| word.trim_end_matches(char::is_numeric));
        let words: Vec<&str> = words.filter(|word| !ENDINGS.contains(word)).collect();
        words.join("-")
    };

    let unit = stem(unit);
    let program = stem(program);
    !unit.is_empty() && (unit == program || program.strip_suffix('d') == Some(&unit))
}
