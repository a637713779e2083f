//! The end of a server's process, as systemd, the kernel or the journal reports it.
//!
//! These lines name a unit, a process id or only a host. Each is tied to the process that wrote a server's earlier
//! lines, and becomes that server's stop. A line that fits no such process, or several, says nothing.

use crate::file::File;
use crate::format::symptom::{Exit, Symptom};
use crate::line::Reader;
use crate::line::process::{BootMarker, LineNumber, Process, Service, Target, runs};
use crate::line::report::{LineKind, Origin, Report};
use crate::text::date::Date;
use crate::text::stamp::Timestamp;
use crate::text::syslog::{Prefix, boot_marker, may_be_of_systemd, without_boot_marker};
use alloc::vec::Vec;

/// The end of a process, with the line that reports it.
#[derive(Clone, Copy)]
struct Ending {
    line: LineNumber,
    stamp: Option<Timestamp>,
    exit: Exit,
    /// True if the line may be about another process of the same unit.
    is_doubtful: bool,
}

impl Ending {
    const fn reboot(place: LineNumber, stamp: Option<Timestamp>) -> Self {
        Self { line: place, stamp, exit: Exit::Reboot, is_doubtful: false }
    }
}

impl Reader {
    /// Reads a line if it reports the end of a process. `line` has the next number of `file`, and follows `above`.
    /// Returns the part of the line that is still to be read; none if nothing is left.
    pub(crate) fn read_exit<'a>(
        &mut self,
        file: &File,
        mut line: &'a str,
        above: &str,
    ) -> Option<&'a str> {
        let place = LineNumber { source: self.sources.source(), line: file.count };
        if self.processes.boot.as_ref().is_some_and(|marker| marker.line.source != place.source) {
            self.read_final_reboot(file);
        }
        if let Some((id, rest)) = boot_marker(line) {
            // A marker within a line comes from the journal's JSON, whose boot ids have been compared already.
            let previous = if rest.is_empty() { Prefix::of(above) } else { None };
            let previous_host = previous.map(|prefix| prefix.host.into());
            self.processes.boot = Some(BootMarker { line: place, id: id.into(), previous_host });
            if rest.is_empty() {
                return None;
            }
            line = rest;
        }

        self.examine_successions(file);
        if self.processes.is_undecided()
            && let Some(prefix) = Prefix::of(line)
        {
            self.processes.on_line(prefix, &mut self.reports);
        }

        if let Some(marker) = self.processes.boot.take()
            && let Some(prefix) = Prefix::of(line)
        {
            let ending = Ending::reboot(marker.line, Date::of_line(line));
            let stream = self.sources.stream(place.source).index();
            let is_banner = prefix.program == "kernel" && line.contains(": Linux version ");
            if self.processes.is_reboot(marker, stream, prefix.host) || is_banner {
                self.end_processes(file, prefix.host, &Target::Host, ending);
            }
        }

        if !may_be_of_systemd(line) && !line.contains("illed process ") {
            return Some(line);
        }
        let is_of_server = self.read_system_line(file, line, place);
        if is_of_server { None } else { Some(line) }
    }

    /// Examines the new reports if the last one may begin or decide a succession.
    pub(crate) fn examine_successions(&mut self, file: &File) {
        let is_start = self.reports.last().is_some_and(|last| last.symptom == Some(Symptom::Start));
        if is_start || !self.processes.successions.is_empty() {
            self.examine_reports(file);
        }
    }

    /// Reads a reboot marker that no line follows. It counts if its file has the servers of only one host.
    pub(crate) fn read_final_reboot(&mut self, file: &File) {
        let Some(BootMarker { line: marker, previous_host, .. }) = self.processes.boot.take()
        else {
            return;
        };
        self.examine_reports(file);

        let stream = self.sources.stream(marker.source).index();
        let mut processes = self.processes.processes.iter().filter(|it| it.stream == stream);
        let Some(host) = processes.next().map(|process| process.host.clone()) else { return };
        let follows_other_host = previous_host.is_some_and(|previous| previous != host);
        if follows_other_host || processes.any(|process| process.host != host) {
            return;
        }

        let last = self.reports.iter().rfind(|report| report.source == marker.source);
        let stamp = last.and_then(|report| journal_time(file, report));
        self.end_processes(file, &host, &Target::Host, Ending::reboot(marker, stamp));
    }

    /// Reads a line of systemd or of the kernel. True if it reports the end of a server's process.
    fn read_system_line(&mut self, file: &File, line: &str, place: LineNumber) -> bool {
        let Some(prefix) = Prefix::of(line) else { return false };
        if let Some(service) = started_service(prefix) {
            // The earlier lines are not of this service.
            self.examine_reports(file);
            self.processes.on_service_started(service);
            return false;
        }

        // systemd also reports the kill of a helper, which the kernel has named before.
        let is_doubtful = is_about_any_process(prefix.message);
        if is_doubtful && self.processes.take_other_kill(prefix.host) {
            return false;
        }

        let Some((target, exit)) = exit_in(prefix) else { return false };
        let ending = Ending { line: place, stamp: Date::of_line(line), exit, is_doubtful };
        let is_of_server = self.end_processes(file, prefix.host, &target, ending);
        match target {
            Target::Service(service) => self.processes.on_service_ended(&service),
            Target::Pid(_) => {
                self.processes.take_other_kill(prefix.host);
                if !is_of_server {
                    self.processes.on_other_killed(prefix.host);
                }
            }
            Target::Description(_) | Target::Host => {}
        }
        is_of_server
    }

    /// Adds a stop for each server of these processes on `host`. True if there is such a process.
    fn end_processes(
        &mut self,
        file: &File,
        host: &str,
        target: &Target<'_>,
        ending: Ending,
    ) -> bool {
        let Ending { line: place, stamp, exit, is_doubtful } = ending;
        self.examine_reports(file);

        let stream = self.sources.stream(place.source).index();
        let mut processes: Vec<&mut Process> = self.processes.processes.iter_mut().collect();
        processes.retain(|it| it.stream == stream && it.host == host && it.is(target));

        // Units such as `etcd@1` and `etcd@2` run the same program.
        if let Target::Service(service) = target
            && processes.iter().any(|it| it.is_started_by(service))
        {
            processes.retain(|it| it.is_started_by(service));
        }
        if matches!(target, Target::Service(_) | Target::Description(_)) && processes.len() > 1 {
            return false;
        }

        let is_of_server = !processes.is_empty();
        for process in processes {
            if !is_doubtful {
                process.doubtful_stops.clear();
            }

            // A reboot does not end a process that has ended, and several lines report one exit.
            if process.exit.is_some_and(|known| exit <= known || exit == Exit::Reboot) {
                continue;
            }
            let had_ended = process.exit.replace(exit).is_some();

            for &position in process.reports.values() {
                if is_doubtful && !had_ended {
                    process.doubtful_stops.push(self.reports.len());
                }
                let last = &self.reports[position];
                self.reports.push(Report {
                    line: place.line,
                    source: place.source,
                    stamp: on_clock_of(last, stamp, file),
                    cluster: last.cluster,
                    server: last.server,
                    is_name_uncertain: last.is_name_uncertain,
                    writer: last.writer,
                    line_kind: LineKind::Mention,
                    origin: Origin::Format,
                    symptom: Some(Symptom::Stop),
                    exit: Some(exit),
                    ..Report::default()
                });
            }
        }
        self.processes.count_doubts();
        is_of_server
    }

    /// Notes the processes that wrote the new reports.
    fn examine_reports(&mut self, file: &File) {
        for position in self.processes.examined..self.reports.len() {
            let report = &self.reports[position];
            let is_own_role = report.role.is_some() && report.line_kind != LineKind::Description;
            let is_start_or_stop = matches!(report.symptom, Some(Symptom::Start | Symptom::Stop));
            if report.exit.is_some() || !(is_own_role || is_start_or_stop) {
                continue;
            }

            let line = file.line(report.line);
            let Some(prefix) = Prefix::of(without_boot_marker(line)) else {
                continue;
            };
            let stream = self.sources.stream(report.source).index();
            self.processes.note(stream, prefix, position, &mut self.reports);
        }
        self.processes.examined = self.reports.len();
    }
}

/// The time that the journal has given to a report's line.
fn journal_time(file: &File, report: &Report) -> Option<Timestamp> {
    let line = file.line(report.line);
    Date::of_line(without_boot_marker(line))
}

/// A time of the journal, as the process of an earlier report would write it. etcd writes UTC, whereas the journal
/// has local time, in whole seconds.
fn on_clock_of(earlier: &Report, time: Option<Timestamp>, file: &File) -> Option<Timestamp> {
    let Some((outer, inner)) = journal_time(file, earlier).zip(earlier.stamp) else { return time };
    let time = time?;
    Some(if time == outer { inner } else { time.in_zone_of(outer, inner) })
}

/// True if systemd reports in this line that a unit of this program has started or ended.
pub(crate) fn is_about_unit_of(line: &str, program: &str) -> bool {
    let Some(prefix) = Prefix::of(line) else { return false };
    let ended = match exit_in(prefix) {
        Some((Target::Service(service), _)) if !is_about_any_process(prefix.message) => {
            Some(service)
        }
        Some(_) | None => None,
    };
    started_service(prefix).or(ended).is_some_and(|service| runs(&service.name, program))
}

/// The service in `Starting etcd.service - Key-value store...`, or in the same line with `Started`.
fn started_service(prefix: Prefix<'_>) -> Option<Service> {
    let (verb, rest) = prefix.message.split_once(' ')?;
    if prefix.program != "systemd" || !matches!(verb, "Starting" | "Started") {
        return None;
    }
    Some(Service::new(prefix, unit_in(rest).strip_suffix(".service")?))
}

/// The unit in `etcd.service - Key-value store.` Older versions of systemd print only its description.
fn unit_in(text: &str) -> &str {
    text.split(" - ").next().unwrap_or(text).trim_matches(['.', '"'])
}

/// The end of a process that a line of systemd or of the kernel reports.
fn exit_in(prefix: Prefix<'_>) -> Option<(Target<'_>, Exit)> {
    let Prefix { program, message, .. } = prefix;
    if program == "kernel" {
        // `Out of memory: Killed process 900 (etcd) …`
        let (_, rest) = message.split_once("Killed process ")?;
        return Some((Target::Pid(rest.split(' ').next()?), Exit::OutOfMemory));
    }
    if program != "systemd" {
        return None;
    }

    if let Some(unit) = message.strip_prefix("Stopped ").map(unit_in) {
        let target = match unit.strip_suffix(".service") {
            Some(name) => Target::Service(Service::new(prefix, name)),
            // Timers and sockets have other endings.
            None if unit.contains('.') => return None,
            None => Target::Description(unit),
        };
        return Some((target, Exit::Clean));
    }

    let (name, text) = message.split_once(".service: ")?;
    let exit = exit_of_unit(&text.to_ascii_lowercase())?;
    Some((Target::Service(Service::new(prefix, name)), exit))
}

/// True for systemd's report that some process of a unit ran out of memory, which need not be the main one.
fn is_about_any_process(message: &str) -> bool {
    message.contains("by the OOM killer")
}

/// The exit in one of systemd's messages about a unit, in lower case.
fn exit_of_unit(text: &str) -> Option<Exit> {
    if let Some(how) = text.strip_prefix("main process exited, ") {
        // systemd stops a service with SIGTERM.
        let is_clean = how.contains("status=0/") || how.contains("/term");
        return Some(if is_clean {
            Exit::Clean
        } else if how.starts_with("code=killed") {
            Exit::Killed
        } else {
            Exit::Failed
        });
    }

    if text.starts_with("failed with result 'oom-kill'") || text.contains("by the oom killer") {
        Some(Exit::OutOfMemory)
    } else if text.starts_with("failed with result") {
        Some(Exit::Failed)
    } else if text.starts_with("deactivated successfully") || text.starts_with("succeeded") {
        Some(Exit::Clean)
    } else {
        None
    }
}
