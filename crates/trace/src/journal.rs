//! The end of a server's process, as systemd, the kernel or the journal reports it.
//!
//! These lines name a unit, a process id or only a host. Each is tied to the process that wrote a server's earlier
//! lines, and becomes that server's stop. A line that fits no such process, or several, says nothing.

use crate::file::File;
use crate::format::symptom::{Exit, Symptom};
use crate::line::Reader;
use crate::line::process::{Process, Target};
use crate::line::report::{LineKind, Origin, Report};
use crate::text::date::Date;
use crate::text::syslog::{Prefix, after_boot_marker};
use alloc::vec::Vec;

impl Reader {
    /// Reads a line if it reports the end of a process. `line` has the next number of `file`.
    /// Returns the part of the line that is still to be read; none if nothing is left.
    pub(crate) fn read_exit<'a>(&mut self, file: &File, mut line: &'a str) -> Option<&'a str> {
        let source = self.parts.source();
        if let Some(rest) = after_boot_marker(line) {
            self.journal.reboot = Some((source, file.count));
            if rest.is_empty() {
                return None;
            }
            line = rest;
        }

        if let Some((marker_source, marker)) = self.journal.reboot.take()
            && marker_source == source
        {
            self.end_processes(file, line, marker, Target::Host, Exit::Reboot);
        }

        // This test is much cheaper than splitting the line.
        if !line.contains("systemd[") && !line.contains("illed process ") {
            return Some(line);
        }
        let Some((target, exit)) = Prefix::of(line).and_then(exit_in) else { return Some(line) };
        let is_of_server = self.end_processes(file, line, file.count, target, exit);
        if is_of_server { None } else { Some(line) }
    }

    /// Adds a stop for each server of these processes, on the host and at the time of `line`. `number` is that of
    /// the line to quote. True if there is such a process.
    fn end_processes(
        &mut self,
        file: &File,
        line: &str,
        number: u32,
        target: Target<'_>,
        exit: Exit,
    ) -> bool {
        let Some(prefix) = Prefix::of(line) else { return false };
        self.examine_reports(file);

        let stream = self.parts.stream(self.parts.source()).index();
        let mut processes: Vec<&mut Process> = self.journal.processes.iter_mut().collect();
        processes.retain(|it| it.stream == stream && it.host == prefix.host && it.is(target));

        // Units such as `etcd@1` and `etcd@2` run the same program.
        if matches!(target, Target::Unit(_)) && processes.len() > 1 {
            return false;
        }

        let is_of_server = !processes.is_empty();
        for process in processes {
            // A reboot does not end a process that has ended, and several lines tell one exit.
            if process.exit.is_some_and(|known| exit <= known || exit == Exit::Reboot) {
                continue;
            }
            process.exit = Some(exit);

            for &position in process.reports.values() {
                let last = &self.reports[position];
                self.reports.push(Report {
                    line: number,
                    source: self.parts.source(),
                    stamp: Date::of_line(line),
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
        is_of_server
    }

    /// Notes the processes that wrote the new reports.
    fn examine_reports(&mut self, file: &File) {
        for position in self.journal.examined..self.reports.len() {
            let report = &self.reports[position];
            let is_own_role = report.role.is_some() && report.line_kind != LineKind::Description;
            let is_start_or_stop = matches!(report.symptom, Some(Symptom::Start | Symptom::Stop));
            if report.exit.is_some() || !(is_own_role || is_start_or_stop) {
                continue;
            }

            let line = file.line(report.line);
            let Some(prefix) = Prefix::of(after_boot_marker(line).unwrap_or(line)) else {
                continue;
            };
            let stream = self.parts.stream(report.source).index();
            self.journal.note(stream, prefix, position, &self.reports);
        }
        self.journal.examined = self.reports.len();
    }
}

/// The end of a process that a line of systemd or of the kernel reports.
fn exit_in(Prefix { program, message, .. }: Prefix<'_>) -> Option<(Target<'_>, Exit)> {
    if program == "kernel" {
        // `Out of memory: Killed process 900 (etcd) …`
        let (_, rest) = message.split_once("Killed process ")?;
        return Some((Target::Pid(rest.split(' ').next()?), Exit::OutOfMemory));
    }
    if program != "systemd" {
        return None;
    }

    // `Stopped etcd.service - Key-value store.` Older versions print only the description: `Stopped etcd.`
    if let Some(rest) = message.strip_prefix("Stopped ") {
        let name = rest.split(" - ").next()?.trim_end_matches('.');
        let is_service = name.ends_with(".service") || !name.contains(['.', ' ']);
        return if is_service { Some((Target::Unit(name), Exit::Clean)) } else { None };
    }

    let (unit, text) = message.split_once(".service: ")?;
    Some((Target::Unit(unit), exit_of_unit(&text.to_ascii_lowercase())?))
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
