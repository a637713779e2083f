//! The comments of a text, which stay with their lines when its scenario changes.

use crate::format::parse::{split_program, with_line_feeds};
use crate::format::tidy::split_comment;
use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

/// The comments of one line.
#[derive(Clone, Debug, Default)]
struct Comments<'a> {
    above: Vec<Cow<'a, str>>,
    trailing: Option<&'a str>,
}

/// Adds the comments of `written` to `printed`, the canonical text of a later version of its scenario.
///
/// A comment stays above or beside its line. If that is gone, it stands there as a comment too.
#[must_use]
pub fn with_comments(printed: &str, written: &str) -> String {
    let written = with_line_feeds(written);
    let (written, _) = split_program(written.trim_start_matches('\u{feff}'));
    let (body, _) = split_program(printed);
    let lines: Vec<&str> = body.lines().collect();

    // For each printed line: its comments, once a written line has been matched with it.
    let mut matched: Vec<Option<Comments<'_>>> = alloc::vec![None; lines.len()];
    let mut pending = Vec::new();
    // True if the last pending comment still waits for its line.
    let mut is_commented = false;
    for line in written.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (code, trailing) = split_comment(line);
        let is_free_match = |position: &usize| {
            matched[*position].is_none() && is_same_line(lines[*position], &code)
        };
        match (0..lines.len()).find(is_free_match) {
            Some(position) => {
                matched[position] =
                    Some(Comments { above: core::mem::take(&mut pending), trailing })
            }
            None if code.is_empty() => pending.extend(trailing.map(Cow::Borrowed)),
            None if is_commented || trailing.is_some() => {
                pending.push(Cow::Owned(alloc::format!("# {line}")));
                pending.push(Cow::Borrowed(""));
            }
            None => {}
        }
        is_commented = code.is_empty();
    }

    let mut text = String::new();
    for (line, comments) in lines.iter().zip(matched) {
        let Comments { above, trailing } = comments.unwrap_or_default();
        push_lines(&mut text, &above);
        text += line;
        if let Some(comment) = trailing {
            text += "  ";
            text += comment;
        }
        text.push('\n');
    }
    pending.pop_if(|line| line.is_empty());
    push_lines(&mut text, &pending);
    text + &printed[body.len()..]
}

/// True if a printed line is a written one, or the start of a long text that the printer has wrapped.
fn is_same_line(printed: &str, written: &str) -> bool {
    const MIN_WRAPPED: usize = 40;

    let is_wrapped = printed.len() >= MIN_WRAPPED && written.starts_with(printed);
    !written.is_empty() && (printed == written || is_wrapped)
}

fn push_lines(text: &mut String, lines: &[Cow<'_, str>]) {
    for line in lines {
        *text += line;
        text.push('\n');
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::parse::parse;
    use crate::format::print::print;

    fn revised(written: &str, old: &str, new: &str) -> String {
        let scenario = parse(&written.replace(old, new)).expect("a scenario");
        let text = with_comments(&print(&scenario), written);
        assert_eq!(print(&parse(&text).expect("a scenario")), print(&scenario));
        text
    }

    #[test]
    fn a_comment_stays_with_its_line() {
        let written = "\u{feff}# Mine\r\nraft-scenario 1\r\nSERVERS 3 # few\r\n// Now:\r\nat 0.5s crash s1 # 리더\r\n\
                       note Message #1 # is no comment\r\n# The end\r\n";
        assert_eq!(
            revised(written, "# The end", "at 1s put x 1"),
            "# Mine\nraft-scenario 1\nservers 3  # few\nseed 0\n\n// Now:\nat 500ms crash S1  # 리더\n\
             note Message #1 # is no comment\n\nat 1s put x 1\n# The end\n"
        );
    }

    #[test]
    fn a_removed_line_stays_as_a_comment_below_its_own() {
        let written = "raft-scenario 1\n# First\nat 1s crash S1\nat 2s crash S2 # second\n\
                       at 3s crash S3\nat 4s crash S4\n";
        let text = revised(written, "at 1s crash S1\nat 2s crash S2 # second\nat 3s crash S3", "");
        let expected = "# First\n# at 1s crash S1\n\n# at 2s crash S2 # second\n\nat 4s crash S4\n";
        assert!(text.ends_with(expected), "{text}");

        let text = revised(written, "at 1s crash S1\nat 2s crash S2 # second", "at 500ms heal");
        assert!(text.contains("\nat 500ms heal\n# First\n# at 1s crash S1\n\n"), "{text}");
    }

    #[test]
    fn every_lesson_keeps_its_meaning_and_a_comment_above_each_line() {
        for lesson in crate::library::lessons::ALL {
            let written = lesson.text.replace('\n', "\n# mine\n");
            let text = revised(&written, "# mine", "");
            assert_eq!(
                text.matches("# mine\n").count(),
                written.matches("# mine\n").count(),
                "{}",
                lesson.name
            );
        }
    }
}
