//! The lines of syslog and of systemd's journal.

use crate::text::date::Date;

/// The parts of `Mar 03 10:00:00 kv-a etcd[900]: message`, in any of the short formats of `journalctl`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Prefix<'a> {
    /// The host; empty with `--no-hostname`.
    pub(crate) host: &'a str,
    pub(crate) program: &'a str,
    /// The process id; empty if the line has none.
    pub(crate) pid: &'a str,
    pub(crate) message: &'a str,
}

/// The name that `-o with-unit` gives to systemd.
const SYSTEMD_UNIT: &str = "init.scope";

impl<'a> Prefix<'a> {
    pub(crate) fn of(line: &'a str) -> Option<Self> {
        let (head, message) = after_time(line)?.split_once(": ")?;
        let mut words = head.split_whitespace();
        let tag = words.next_back()?;
        let host = words.next_back().unwrap_or_default();
        if words.next().is_some() {
            return None;
        }

        let with_pid = tag.strip_suffix(']').and_then(|tag| tag.split_once('['));
        let (program, pid) = with_pid.unwrap_or((tag, ""));

        // Without a host, only a process id tells a program from the first word of a sentence.
        let has_pid = !pid.is_empty() && pid.bytes().all(|byte| byte.is_ascii_digit());
        if host.is_empty() && !has_pid && program != "kernel" {
            return None;
        }

        let program = if program == SYSTEMD_UNIT { "systemd" } else { program };
        Some(Self { host, program, pid, message: message.trim() })
    }
}

/// The rest of a line after its timestamp.
fn after_time(line: &str) -> Option<&str> {
    // `-o short-monotonic` prints `[  123.456789]`.
    if let Some((seconds, rest)) = line.strip_prefix('[').and_then(|rest| rest.split_once("] "))
        && seconds.trim_start().bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
        && seconds.contains('.')
    {
        return Some(rest);
    }

    let time = Date::range(line);
    if time.is_empty() {
        return None;
    }

    // `-o short-full` puts a weekday before the date, and a zone after it.
    const WEEKDAYS: [&str; 7] = ["Mon ", "Tue ", "Wed ", "Thu ", "Fri ", "Sat ", "Sun "];
    let rest = line[time.end..].trim_start();
    match rest.split_once(' ') {
        Some((zone, after)) if WEEKDAYS.contains(&&line[..time.start]) && is_zone(zone) => {
            Some(after)
        }
        Some(_) | None => Some(rest),
    }
}

/// True for `UTC`, `CEST` or `+03`.
fn is_zone(word: &str) -> bool {
    let is_name = word.len() <= 5 && word.bytes().all(|byte| byte.is_ascii_uppercase());
    is_name || word.starts_with(['+', '-'])
}

/// True if a line may be one of systemd. This is much cheaper than splitting it.
pub(crate) fn may_be_of_systemd(line: &str) -> bool {
    line.contains("systemd[") || line.contains("init.scope[")
}

/// The boot id and the rest of a line that starts with the journal's `-- Boot ID --`. The id is empty for the
/// older `-- Reboot --`.
pub(crate) fn boot_marker(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.strip_prefix("-- ")?.split_once(" --")?;
    let id = if name == "Reboot" { "" } else { name.strip_prefix("Boot ")? };
    Some((id, rest.trim_start()))
}

/// A line without the boot marker at its start, if it has one.
pub(crate) fn without_boot_marker(line: &str) -> &str {
    boot_marker(line).map_or(line, |(_, rest)| rest)
}
