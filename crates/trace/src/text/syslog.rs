//! The lines of syslog and of systemd's journal.

use crate::text::date::Date;

/// The parts of `Mar 03 10:00:00 kv-a etcd[900]: message`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Prefix<'a> {
    pub(crate) host: &'a str,
    pub(crate) program: &'a str,
    /// The process id; empty if the line has none.
    pub(crate) pid: &'a str,
    pub(crate) message: &'a str,
}

impl<'a> Prefix<'a> {
    pub(crate) fn of(line: &'a str) -> Option<Self> {
        let time = Date::range(line);
        if time.is_empty() {
            return None;
        }

        let (host, rest) = line[time.end..].trim_start().split_once([' ', '\t'])?;
        let (tag, message) = rest.trim_start().split_once(": ")?;
        if tag.contains(' ') {
            return None;
        }

        let with_pid = tag.strip_suffix(']').and_then(|tag| tag.split_once('['));
        let (program, pid) = with_pid.unwrap_or((tag, ""));
        Some(Self { host, program, pid, message: message.trim() })
    }
}

/// The rest of a line that starts with the journal's `-- Reboot --` or `-- Boot ID --`.
pub(crate) fn after_boot_marker(line: &str) -> Option<&str> {
    let (name, rest) = line.strip_prefix("-- ")?.split_once(" --")?;
    let is_marker = name == "Reboot" || name.starts_with("Boot ");
    if is_marker { Some(rest.trim_start()) } else { None }
}
