//! The `mark` line of a lesson.

use scenario::{Language, parse, print};

fn lesson(line: &str) -> String {
    format!("raft-scenario 1\nservers 3\nseed 1\n\nat 1s\nnote Look.\n{line}\n")
}

#[test]
fn marks_in_any_case_and_spacing_are_printed_in_one_way() {
    let clean = "mark S1 4, x = 9, next = 1, next S2, index, none";
    for line in [clean, "MARK s1 4,x=9 next =1\nmark Next s2 ,INDEX,none, # all"] {
        assert_eq!(print(&parse(&lesson(line)).unwrap()), lesson(clean));
    }
}

#[test]
fn a_wrong_mark_is_reported_with_its_column_and_what_was_expected() {
    for (line, column, expected) in [
        ("mark S9 1", 6, "a server from S1 to S3"),
        ("mark S1 0", 9, "an index from 1"),
        ("mark next 3", 11, "a server from S1 to S3"),
        ("mark S1 1, x =", 12, "a mark such as"),
    ] {
        let error = parse(&lesson(line)).unwrap_err();
        assert_eq!((error.line, error.column), (7, column), "{line}");
        assert!(error.text(Language::ENGLISH).contains(expected), "{error}");
    }
}
