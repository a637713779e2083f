//! The files of a language as tables in Rust source, which `build.rs` writes. The library has this file for its tests.
//!
//! A `const fn` could make the same tables, but the compiler would interpret it for ten seconds in every build.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The interval of lines whose start is kept for the running program.
const STRIDE: usize = 8;

/// A line `key: text`.
#[derive(Debug)]
pub(crate) struct Entry {
    /// The file and the line number.
    location: String,
    pub(crate) key: String,
    pub(crate) text: String,
}

impl Entry {
    /// The parts of the key before and after its first dot. Only rows, which are looked up at run time, have them.
    fn kind_and_id(&self) -> Option<(&str, &str)> {
        self.key.split_once('.')
    }

    /// The numbers, from 1, of the parts that have a text. Parts are separated by `|`.
    fn filled_parts(&self) -> Vec<usize> {
        let parts = (1..).zip(self.text.split('|'));
        parts.filter(|(_, part)| !part.trim().is_empty()).map(|(number, _)| number).collect()
    }
}

/// The entries of a file. A line that starts with # is a comment.
pub(crate) fn parse(file: &str, contents: &str) -> Result<Vec<Entry>, String> {
    let mut entries = Vec::new();
    for (number, line) in (1..).zip(contents.lines()) {
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        let location = format!("{file}:{number}");
        let Some((key, text)) = line.split_once(": ") else {
            return Err(format!("{location}: expected `key: text`, or # before a comment"));
        };
        if text.trim().is_empty() {
            return Err(format!("{location}: expected a text after `{key}:`"));
        }
        entries.push(Entry { location, key: key.into(), text: text.into() });
    }
    Ok(entries)
}

/// Fails unless a translation has the English keys in their order.
pub(crate) fn check_keys(code: &str, entries: &[Entry], english: &[Entry]) -> Result<(), String> {
    let same = entries.iter().zip(english).take_while(|(own, other)| own.key == other.key).count();
    match (entries.get(same), english.get(same)) {
        (None, None) => Ok(()),
        (Some(found), Some(expected)) => Err(format!(
            "{}: expected the key `{}` of {}, found `{}`; keep the English keys and their order",
            found.location, expected.key, expected.location, found.key
        )),
        (None, Some(expected)) => Err(format!(
            "{}: `{}` is missing in {code}; translate it",
            expected.location, expected.key
        )),
        (Some(found), None) => {
            Err(format!("{}: English has no key `{}` here; remove it", found.location, found.key))
        }
    }
}

/// Fails unless each text of a translation has the same parts as the English one.
pub(crate) fn check_parts(entries: &[Entry], english: &[Entry]) -> Result<(), String> {
    for (entry, original) in entries.iter().zip(english) {
        let found = entry.filled_parts();
        let wanted = original.filled_parts();
        if found != wanted {
            return Err(format!(
                "{}: expected the parts {wanted:?} of {}, found {found:?}; separate them with |",
                entry.location, original.location
            ));
        }
    }
    Ok(())
}

/// The items that `lines.rs` includes.
pub(crate) fn keys(english: &[Entry]) -> String {
    let count = english.len();
    let keys: Vec<&str> = english.iter().map(|entry| entry.key.as_str()).collect();

    // Each text is an allocation of its own, so that a constant that refers to one does not keep the others.
    let texts: String = english.iter().map(|entry| format!("&{:?}, ", entry.text)).collect();

    let mut source = format!(
        "const STRIDE: usize = {STRIDE};
         const COUNT: usize = {count};
         static KEYS: [&str; COUNT] = {keys:?};
         const ENGLISH: &[&&str; COUNT] = &[{texts}];"
    );
    let mut kinds = String::new();
    let mut first = 0;
    for rows in english.chunk_by(|one, next| kind(one) == kind(next)) {
        if let Some(kind) = kind(&rows[0]) {
            let ids: Vec<&str> = rows.iter().filter_map(|row| Some(row.kind_and_id()?.1)).collect();
            let ids = ids.join("\n");
            let english = lines(rows.iter().map(|row| row.text.as_str()));
            source += &format!(
                "static ROWS_{first}: Rows = Rows {{ kind: {kind:?}, first: {first}, ids: {ids:?}, english: {english} }};"
            );
            kinds += &format!("&ROWS_{first}, ");
        }
        first += rows.len();
    }
    source + &format!("const KINDS: &[&Rows] = &[{kinds}];")
}

fn kind(entry: &Entry) -> Option<&str> {
    entry.kind_and_id().map(|(kind, _)| kind)
}

/// The texts of a translation, as an expression of the type `Option<Lines>`. The English ones are with their keys.
pub(crate) fn texts(code: &str, entries: &[Entry], is_fetched: bool) -> String {
    if is_fetched || code == "en" {
        return "None".into();
    }
    format!("Some({})", lines(entries.iter().map(|entry| entry.text.as_str())))
}

/// An expression of the type `Lines`.
fn lines<'a>(all: impl Iterator<Item = &'a str>) -> String {
    let mut text = String::new();
    let mut starts = Vec::new();
    for (position, line) in all.enumerate() {
        if position % STRIDE == 0 {
            starts.push(text.len());
        }
        text.extend([line, "\n"]);
    }
    format!("Lines {{ text: {text:?}, starts: &{starts:?} }}")
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = "# Roles\nleader: Leader\n\nrule.vote: Says \"yes\": once\n";

    fn check(korean: &str) -> Result<(), String> {
        check_keys("ko", &parse("ko.txt", korean)?, &parse("en.txt", ENGLISH)?)
    }

    #[test]
    fn a_translation_with_other_keys_is_refused_with_the_line() {
        assert_eq!(check("leader: 리더\r\nrule.vote: 한 번\r\n"), Ok(()));
        for (korean, start) in [
            ("rule.vote: 한 번\nleader: 리더", "ko.txt:1: expected the key `leader` of en.txt:2"),
            ("leader: 리더", "en.txt:4: `rule.vote` is missing in ko"),
            ("leader: 리더\nrule.vote: 한 번\nterm: 임기", "ko.txt:3: English has no key `term`"),
            ("leader: 리더\nrule.vote", "ko.txt:2: expected `key: text`"),
        ] {
            let why = check(korean).unwrap_err();
            assert!(why.starts_with(start), "{why}");
        }
    }

    #[test]
    fn a_translation_that_lacks_a_part_is_refused_with_the_line() {
        let english = parse("en.txt", "act.crash: Crash | | Stops it").unwrap();
        let check = |korean| check_parts(&parse("ko.txt", korean)?, &english);
        assert_eq!(check("act.crash: 중단||멈춤"), Ok(()));
        for korean in
            ["act.crash: 중단", "act.crash:  | | 멈춤", "act.crash: 중단 | 멈춤", "act.crash:  "]
        {
            assert!(check(korean).unwrap_err().starts_with("ko.txt:1: expected"), "{korean}");
        }
    }

    #[test]
    fn the_page_has_each_english_text_with_its_key_and_no_translation() {
        let english = parse("en.txt", ENGLISH).unwrap();
        let source = keys(&english);
        assert!(source.contains(r#"&[&"Leader", &"Says \"yes\": once", ]"#), "{source}");
        assert!(source.contains(r#"kind: "rule", first: 1, ids: "vote""#), "{source}");

        assert_eq!(texts("ko", &english, true), "None");
        assert!(texts("ko", &english, false).contains("Leader"));
    }
}
