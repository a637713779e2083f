//! File names: which files are logs, which belong to one server, and their order after rotation.

use crate::text::words::is_one_of;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;
use sim::sort_by_key;

/// The extensions of log files.
const EXTENSIONS: [&str; 9] = ["log", "txt", "out", "err", "json", "jsonl", "ndjson", "csv", "tsv"];

/// A path, split at the end of the name that all rotations of a log share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Parts<'a> {
    /// The folder and the name: `logs/n1` of `logs/n1.log.2.gz`.
    stream: &'a str,
    /// The rotation counter or date: `.2`. It is empty for the current file.
    rotation: &'a str,
    has_extension: bool,
}

impl<'a> Parts<'a> {
    fn of(path: &'a str) -> Self {
        let path = path.strip_suffix(".gz").unwrap_or(path);
        let name_start = path.rfind(['/', '\\']).map_or(0, |at| at + 1);
        let Some((end, suffix)) = find_extension(path, name_start) else {
            return Self { stream: path, rotation: "", has_extension: false };
        };

        // The date or counter may also precede the extension: `vault-2026-01-02T12-00-00.log`.
        let date = (name_start + 1..end).find(|at| starts_with_date(&path.as_bytes()[*at..end]));
        match date {
            Some(at) => Self { stream: &path[..at], rotation: &path[at..end], has_extension: true },
            None => Self { stream: &path[..end], rotation: suffix, has_extension: true },
        }
    }

    /// The sort key within a stream. Dates ascend, counters descend, and the current file is last.
    fn age(self) -> (u8, u32, &'a str) {
        let Some(digits) = self.rotation.get(1..) else { return (2, 0, "") };
        match digits.parse::<u32>() {
            Ok(counter) if digits.len() < 6 => (1, u32::MAX - counter, ""),
            Ok(_) | Err(_) => (0, 0, self.rotation),
        }
    }
}

/// The offset of the dot before the first extension of a log in a file's name, and the text after that extension.
fn find_extension(path: &str, name_start: usize) -> Option<(usize, &str)> {
    for (dot, _) in path.match_indices('.') {
        let rest = &path[dot + 1..];
        let (extension, suffix) = rest.split_at(rest.find(['.', '-', '_']).unwrap_or(rest.len()));
        if dot > name_start && is_one_of(extension, &EXTENSIONS) {
            return Some((dot, suffix));
        }
    }
    None
}

/// True if the text starts with a separator and a date, such as `-2026-01-02` or `.20260102`.
fn starts_with_date(text: &[u8]) -> bool {
    let digits = text.iter().skip(1).take(10).filter(|byte| byte.is_ascii_digit()).count();
    matches!(text, [b'-' | b'.' | b'_', b'2', b'0', ..]) && digits >= 8
}

/// True if a file in a folder or an archive is a log, judged by its name.
#[must_use]
pub fn is_log(path: &str) -> bool {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path).to_ascii_lowercase();
    let parts = Parts::of(&name);
    let plain = parts
        .stream
        .trim_end_matches(|character: char| character.is_ascii_digit() || character == '.');
    let is_source = matches!(plain, "makefile" | "license" | "readme" | "dockerfile");

    // glog links `program.INFO` to its current file, which has `.log.` in its name.
    let is_archive = plain.ends_with(".tar") || plain.ends_with(".tgz");
    let has_other_extension = plain.contains('.') && !parts.has_extension && !is_archive;
    !name.starts_with('.') && !is_source && !has_other_extension
}

/// True if a text is the path of a log by its form, and so no name of a server or a logger.
pub(crate) fn is_log_path(text: &str) -> bool {
    const NAMES: [&str; 5] = ["messages", "syslog", "stdout", "stderr", "(standard input)"];
    let name = text.rsplit('/').next().unwrap_or(text);
    Parts::of(text).has_extension
        || ["/", "./", "../"].iter().any(|root| text.starts_with(root))
        || NAMES.iter().any(|known| name.starts_with(known))
}

/// Returns the positions of these paths, with the rotations of each log in order from the oldest.
#[must_use]
pub fn oldest_first(paths: &[&str]) -> Vec<usize> {
    let parts: Vec<Parts<'_>> = paths.iter().map(|path| Parts::of(path)).collect();
    let mut first = LiteMap::new_vec();
    let mut keys = Vec::new();
    for (position, parts) in parts.iter().enumerate() {
        // The logs stay in the order in which their first files were given.
        let first_of_stream = *first.entry(parts.stream).or_insert(position);
        keys.push((first_of_stream, parts.age(), position));
    }

    sort_by_key(&mut keys, |key| *key);
    keys.into_iter().map(|(.., position)| position).collect()
}

/// Returns these paths without their common folder. Absolute paths have their own, of which they keep as much as
/// tells them from the others.
pub(crate) fn relative(paths: &[&str]) -> Vec<String> {
    let (absolute, others): (Vec<&str>, Vec<&str>) =
        paths.iter().partition(|path| is_absolute(path));
    let folder_of_others = common_folder(&others);
    let taken: LiteMap<&str, ()> =
        others.iter().map(|path| (Parts::of(&path[folder_of_others.len()..]).stream, ())).collect();

    let mut folder = common_folder(&absolute);
    while !folder.is_empty()
        && absolute.iter().any(|path| taken.get(&Parts::of(&path[folder.len()..]).stream).is_some())
    {
        folder = folder_of(&folder[..folder.len() - 1]);
    }

    let shortened = |path: &&str| {
        path[if is_absolute(path) { folder } else { folder_of_others }.len()..].into()
    };
    paths.iter().map(shortened).collect()
}

fn is_absolute(path: &str) -> bool {
    path.starts_with(['/', '\\']) || path.get(1..3) == Some(":\\")
}

/// The start of a path up to its last separator, with that separator.
fn folder_of(path: &str) -> &str {
    &path[..path.rfind(['/', '\\']).map_or(0, |at| at + 1)]
}

fn common_folder<'a>(paths: &[&'a str]) -> &'a str {
    let mut folder = paths.first().map_or("", |path| folder_of(path));
    for path in paths {
        while !path.starts_with(folder) {
            folder = folder_of(&folder[..folder.len() - 1]);
        }
    }
    folder
}

/// Returns the name of the server that wrote each file. Rotations of one log share their name.
///
/// The name is that of the file if it is unique, and otherwise the part of the path that differs.
pub(crate) fn labels(paths: &[&str]) -> Vec<String> {
    let paths = relative(paths);
    let streams: Vec<Vec<&str>> =
        paths.iter().map(|path| Parts::of(path).stream.split(['/', '\\']).collect()).collect();

    let mut by_name = LiteMap::new_vec();
    let mut is_unique = true;
    for (stream, position) in streams.iter().zip(0..) {
        let first: usize = *by_name.entry(*stream.last().unwrap_or(&"")).or_insert(position);
        is_unique &= streams[first] == *stream;
    }
    if is_unique {
        return streams.iter().map(|stream| (*stream.last().unwrap_or(&"")).into()).collect();
    }

    // Drops the segments that all paths share at their start and at their end, but leaves each path one.
    let Some(first) = streams.first() else { return Vec::new() };
    let shortest = streams.iter().map(Vec::len).min().unwrap_or(0);
    let mut leading = 0;
    while leading + 1 < shortest && streams.iter().all(|stream| stream[leading] == first[leading]) {
        leading += 1;
    }
    let mut trailing = 0;
    while leading + trailing + 1 < shortest
        && streams
            .iter()
            .all(|stream| stream.iter().nth_back(trailing) == first.iter().nth_back(trailing))
    {
        trailing += 1;
    }
    streams.iter().map(|stream| stream[leading..stream.len() - trailing].join("/")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_named_by_the_part_of_its_path_that_differs() {
        assert_eq!(labels(&["a/n1.log", "a/n1.log.2.gz", "b/n2.txt"]), ["n1", "n1", "n2"]);
        assert_eq!(labels(&["/x/east/log/db.log", "/x/west/log/db.log"]), ["east", "west"]);
        assert_eq!(labels(&["x/a/db.log", "x/a/gc.log", "x/b/db.log"]), ["a/db", "a/gc", "b/db"]);
        assert_eq!(labels(&["db.log", "old/db.log"]), ["db", "old/db"]);
        assert_eq!(labels(&["node.1", "node.2", "a/.log"]), ["node.1", "node.2", ".log"]);
    }

    #[test]
    fn a_relative_path_keeps_only_what_tells_it_from_the_others() {
        assert_eq!(relative(&["/home/me/a/n1.log", "/home/me/b/n2.log"]), ["a/n1.log", "b/n2.log"]);
        assert_eq!(relative(&["C:\\Users\\me\\n1.log"]), ["n1.log"]);
        assert_eq!(relative(&["../db.log", "/home/me/old/db.log"]), ["db.log", "old/db.log"]);
        assert_eq!(relative(&["db.log", "/db.log"]), ["db.log", "/db.log"]);
    }

    #[test]
    fn rotated_files_are_read_from_the_oldest() {
        let paths = ["a.log", "a.log.1", "a.log.10.gz", "a.log.2", "b.log", "b-2026-01-02.log"];
        assert_eq!(oldest_first(&paths), [2, 3, 1, 0, 5, 4]);
        assert_eq!(oldest_first(&["a.log", "a.log-20260102", "a.log-20260101"]), [2, 1, 0]);
    }

    #[test]
    fn logs_are_distinguished_from_other_files_by_name() {
        for log in
            ["a/n1.LOG", "stdout", "n1.log-20260101", "n.host.log.INFO.20260102-1.7", "a.1.gz"]
        {
            assert!(is_log(log), "{log}");
        }
        for other in
            ["raft.go", "README.md", "README.txt", "a/._n1.log", "Makefile", "0.wal", "a.logic"]
        {
            assert!(!is_log(other), "{other}");
        }
    }
}
