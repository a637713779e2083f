//! Headings between the parts of a file: those of tests, and of files that were put together.

use crate::text::server_names::{has_server_noun, is_numbered_word};
use crate::text::words::{has_digit, is_number, is_one_of, offset_in};
use alloc::vec::Vec;

/// A heading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Heading<'a> {
    /// The following lines belong to this file or server.
    File(&'a str),
    /// The following lines belong to this server, if the file begins with such a heading. Later in a server's own
    /// log, `Peer 2:` is a part of its output.
    Server(&'a str),
    /// A test begins, and with it a new cluster.
    Test(&'a str),
    /// The following lines belong to an earlier test.
    Resumed(&'a str),
    /// The end of a test, with its name if the line has one.
    End(&'a str),
}

/// Parses a line as a heading.
pub(crate) fn heading(line: &str) -> Option<Heading<'_>> {
    // Nearly all lines end at one of these two cheap tests.
    if line.starts_with('{') {
        return None;
    }
    if let Some(name) = server_label(line) {
        return Some(Heading::Server(name));
    }
    if !starts_like_heading(line) && !line.contains(".py::") {
        return junit(line).map(Heading::Test);
    }

    let line = line.trim();
    if let Some(name) = path(line) {
        return Some(Heading::File(name));
    }
    if let Some(rest) = line.strip_prefix("=== ") {
        return after_equals_signs(rest);
    }
    if let Some(name) = ended_test(line) {
        return Some(Heading::End(name));
    }
    test_heading(line).or_else(|| markdown_title(line)).or_else(|| banner(line))
}

/// Parses a line that only names the server of the following ones: `Node 1:`, `**n2**` or `Logs from server B:`.
fn server_label(line: &str) -> Option<&str> {
    const MAX_BYTES: usize = 48;
    if line.len() > MAX_BYTES || line.starts_with([' ', '\t']) {
        return None;
    }

    let text = line.trim_matches(['*', '_', '`', ':', ' ']);
    let text = text.strip_suffix(')').map_or(text, |rest| before(rest, " ("));
    let is_filler = |word: &&str| is_one_of(word, &["log", "logs", "of", "from", "for", "on"]);
    let words: Vec<&str> = text.split(' ').filter(|word| !is_filler(word)).collect();
    let (first, last) = match words[..] {
        [name] if is_numbered_word(name) && has_server_noun(name) => (name, name),
        [noun, id] if !has_digit(noun) && has_server_noun(noun) && is_id(id) => (noun, id),
        _ => return None,
    };
    text.get(offset_in(text, first)..offset_in(text, last) + last.len())
}

/// True for `2`, `#2` or `B`.
fn is_id(word: &str) -> bool {
    let is_letter = word.len() == 1 && word.starts_with(|it: char| it.is_ascii_uppercase());
    is_letter || is_number(word.trim_start_matches('#'))
}

/// True if some heading starts with the first character of this line.
fn starts_like_heading(line: &str) -> bool {
    match line.bytes().next().unwrap_or_default() {
        b'=' | b'-' | b'#' | b'[' | b' ' | b'\t' | b'*' | b'~' | b'.' => true,
        b'T' | b't' | b'o' | b'n' | b'P' | b'F' | 0x80.. => true,
        b'0'..=b'9' => line.split(' ').next().is_some_and(is_count),
        _ => false,
    }
}

/// Parses the text after `=== `: a Go test's `RUN TestElection`, or `node 2 ===`.
fn after_equals_signs(text: &str) -> Option<Heading<'_>> {
    let (verb, name) = text.split_once(' ').unwrap_or((text, ""));
    match verb {
        "RUN" => Some(Heading::Test(name.trim())),
        "CONT" | "NAME" => Some(Heading::Resumed(name.trim())),
        _ => named_heading(text.strip_suffix(" ===")?.trim()),
    }
}

/// The name of the test whose result the line reports. It is empty if the line has none.
fn ended_test(line: &str) -> Option<&str> {
    let is_go_result =
        ["--- PASS", "--- FAIL", "--- SKIP"].iter().any(|begin| line.starts_with(begin));
    if is_go_result && let Some((_, name)) = line.split_once(": ") {
        return Some(name.split(' ').next().unwrap_or(name));
    }

    // Courses print `  ... Passed --  3.1  3  62`. The other forms follow a test's output.
    if line.starts_with("... Passed")
        || line.starts_with("test result: ")
        || ["PASSED", "FAILED", "PASS", "FAIL", "ok"].contains(&line)
    {
        return Some("");
    }

    // Mocha, Jest and TAP name a test after its output.
    let after_tick = line.strip_prefix(['✔', '✓', '✖', '✗', '×', '√']);
    let name = after_tick.or(line.strip_prefix("ok ")).or(line.strip_prefix("not ok "))?;
    let without_duration = name.trim().rsplit_once(" (").map_or(name, |(name, _)| name);
    Some(without_duration.trim())
}

/// Parses `### member b`.
fn markdown_title(line: &str) -> Option<Heading<'_>> {
    let text = line.strip_prefix('#')?.trim_start_matches('#');
    if !text.starts_with(' ') {
        return None;
    }

    // A comment in a script or a configuration file is a sentence, and names nothing.
    let heading = named_heading(text.trim())?;
    let is_sentence = text.split(' ').count() > 5 && !matches!(heading, Heading::Test(_));
    if is_sentence { None } else { Some(heading) }
}

/// Parses a name between at least six marks: `----- node 2 -----`.
fn banner(line: &str) -> Option<Heading<'_>> {
    let name = line.trim_matches(['=', '-', '*', '~', '#']);
    let marks = line.len() - name.len();
    if marks < 6 || !name.starts_with(' ') || !name.ends_with(' ') {
        return None;
    }
    named_heading(name.trim())
}

/// The heading of a test, as frameworks and courses print it.
fn test_heading(line: &str) -> Option<Heading<'_>> {
    if let Some(name) = course_test(line) {
        return Some(Heading::Test(name.trim().trim_end_matches('.').trim()));
    }

    // `test elects ... `, as Rust writes it. With a result, the line is no heading.
    if let Some(rest) = line.strip_prefix("test ")
        && let Some((name, result)) = rest.split_once(" ...")
    {
        let is_over =
            ["ok", "FAILED", "ignored"].iter().any(|word| result.trim_start().starts_with(word));
        return if name.contains(' ') || is_over { None } else { Some(Heading::Test(name)) };
    }

    // `---- elects stdout ----`, as Rust writes it after a failure.
    if let Some(rest) = line.strip_prefix("---- ")
        && let Some(name) = rest.strip_suffix(" stdout ----")
    {
        return Some(Heading::Test(name));
    }

    // GoogleTest.
    if let Some(name) = line.strip_prefix("[ RUN      ] ") {
        return Some(Heading::Test(name));
    }

    // `test_elects (tests.Raft.test_elects) ... `, as Python's unittest writes it.
    if let Some((title, _)) = line.split_once(") ...")
        && let Some((name, _)) = title.split_once(" (")
    {
        return if name.contains(' ') { None } else { Some(Heading::Test(name)) };
    }

    // `* test elects a leader [L#10]`, as Elixir writes it with `--trace`.
    if line.starts_with("* test ") {
        let name = before(&line[2..], " [L#");
        return Some(Heading::Test(name.rsplit_once(" (").map_or(name, |(name, _)| name)));
    }

    // `2/5 raft.test.elects...`, as Zig writes it.
    if let Some((count, rest)) = line.split_once(' ')
        && is_count(count)
    {
        let name = before(rest, "...");
        return if name.contains("test") { Some(Heading::Test(name)) } else { None };
    }

    // `tests/test_raft.py::test_elects`, as pytest writes it.
    let first_word = before(line, " ");
    if first_word.contains(".py::") {
        first_word.rsplit("::").next().map(Heading::Test)
    } else {
        None
    }
}

/// The name in `Test (3A): initial election ...`, `TEST 3.2: election` or `Test: election ...`, as courses print it.
fn course_test(line: &str) -> Option<&str> {
    if let Some(rest) = line.strip_prefix("Test (") {
        return rest.split_once("):").map(|(_, name)| name);
    }
    if let Some(rest) = line.strip_prefix("TEST ")
        && rest.starts_with(|first: char| first.is_ascii_digit())
    {
        return rest.split_once(':').map(|(_, name)| name);
    }
    line.strip_prefix("Test: ").filter(|name| name.ends_with("..."))
}

/// The text before the first separator; all of it if there is none.
fn before<'a>(text: &'a str, separator: &str) -> &'a str {
    text.split_once(separator).map_or(text, |(start, _)| start)
}

/// The heading with this name: a test, or else a server or a file. None if the name is empty or too long.
fn named_heading(name: &str) -> Option<Heading<'_>> {
    if name.is_empty() || name.len() >= LONGEST {
        return None;
    }

    let is_test = name.split([' ', ':', '_']).any(is_word_for_test);
    Some(if is_test { Heading::Test(name) } else { Heading::File(name) })
}

/// True for `TestVote`, `running` and `run2`, but not for `runtime`.
fn is_word_for_test(word: &str) -> bool {
    ["test", "scenario", "case", "example", "experiment", "run"].iter().any(|known| {
        let Some((start, rest)) = word.split_at_checked(known.len()) else { return false };
        let rest = rest.strip_prefix("ing").or(rest.strip_prefix("ning")).unwrap_or(rest);
        let is_longer_word =
            rest != "s" && rest.starts_with(|letter: char| letter.is_ascii_lowercase());
        start.eq_ignore_ascii_case(known) && !is_longer_word
    })
}

/// True if the word counts tests: `2/5`.
fn is_count(word: &str) -> bool {
    word.split_once('/').is_some_and(|(one, of)| is_number(one) && is_number(of))
}

/// The longest name of a part.
const LONGEST: usize = 200;

/// `RaftTest > electsALeader() STANDARD_OUT`, as Gradle prints it.
fn junit(line: &str) -> Option<&str> {
    let name = line.strip_suffix(" STANDARD_OUT").or(line.strip_suffix(" STANDARD_ERROR"))?;
    name.split_once(" > ").map(|(_, name)| name.trim())
}

/// The path in a heading that `tail` prints between files: `==> n1.log <==`.
pub(crate) fn path(line: &str) -> Option<&str> {
    let path = line.trim_end().strip_prefix("==> ")?.strip_suffix(" <==")?.trim();
    if path.is_empty() { None } else { Some(path) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_headings_of_tests_and_files_are_known() {
        for (line, expected) in [
            ("==> logs/node1.log <==", Heading::File("logs/node1.log")),
            ("### member b", Heading::File("member b")),
            ("=== RUN   TestElection", Heading::Test("TestElection")),
            ("    === CONT  TestElection", Heading::Resumed("TestElection")),
            ("Test (3A): initial election ...", Heading::Test("initial election")),
            ("TEST 3.2: Single client (20pts)", Heading::Test("Single client (20pts)")),
            ("test raft::elects ... S1 became leader", Heading::Test("raft::elects")),
            ("---- raft::elects stdout ----", Heading::Test("raft::elects")),
            ("tests/test_raft.py::test_elects S1 leads", Heading::Test("test_elects")),
            ("[ RUN      ] Raft.Elects", Heading::Test("Raft.Elects")),
            ("RaftTest > elects() STANDARD_OUT", Heading::Test("elects()")),
            ("--- PASS: TestElection (0.31s)", Heading::End("TestElection")),
            ("    ✔ elects one leader (301ms)", Heading::End("elects one leader")),
            ("test_a (t.T.test_a) ... S1 leads", Heading::Test("test_a")),
            ("  * test elects [L#10]", Heading::Test("test elects")),
            ("2/5 raft.test.elects...S1 leads", Heading::Test("raft.test.elects")),
            ("===== Test 1: election =====", Heading::Test("Test 1: election")),
            ("--- scenario: crash ---", Heading::Test("scenario: crash")),
            ("----- node 2 -----", Heading::File("node 2")),
            ("Node 1:", Heading::Server("Node 1")),
            ("**Server 2** ", Heading::Server("Server 2")),
            ("Logs from node-3 (the leader):", Heading::Server("node-3")),
            ("replica B logs:", Heading::Server("replica B")),
        ] {
            assert_eq!(heading(line), Some(expected), "{line}");
        }
        for line in [
            "",
            "S1 became leader in term 2",
            "test raft::elects ... ok",
            "--- PASS: TestElection (0.31s)",
            "=== PAUSE TestElection",
            "{\"t\":1}",
            "# of servers: 3",
            "# limits of the runtime are set below",
        ] {
            let is_test = matches!(heading(line), Some(Heading::Test(_) | Heading::Resumed(_)));
            assert!(!is_test, "{line}: {:?}", heading(line));
        }
    }
}
