//! A report in JUnit's XML, as CI servers read it.

use crate::judge::{Checked, Failed};
use std::fmt::Write;
use std::time::Duration;

/// One test case for each scenario.
pub(crate) fn report(checked: &[Checked], took: Duration) -> String {
    let errors =
        checked.iter().filter(|case| case.result.is_err() || case.has_no_verdict()).count();
    let failures = checked.iter().filter(|case| !case.has_passed()).count() - errors;
    let tests = checked.len();
    let time = took.as_secs_f64();
    let counts = format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\"");

    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites {counts} time=\"{time:.3}\">\n\
         <testsuite name=\"raft-lab\" {counts} time=\"{time:.3}\">\n"
    );

    for case in checked {
        let name = escaped(&case.name);
        let time = case.took.as_secs_f64();
        // Writing into a String cannot fail.
        let _ =
            write!(text, "<testcase classname=\"raft-lab\" name=\"{name}\" time=\"{time:.3}\">");
        text += &match &case.result {
            Ok(failures) if failures.is_empty() => String::new(),
            Ok(failures) if case.has_no_verdict() => element("error", &lines(failures)),
            Ok(failures) => element("failure", &lines(failures)),
            Err(errors) => element("error", errors),
        };

        if !case.tested.is_empty() {
            let mut output = format!("tested: {}", case.tested);
            for warning in &case.warnings {
                output += &format!("\n{warning}");
            }
            let _ = write!(text, "<system-out>{}</system-out>", escaped(&output));
        }
        text += "</testcase>\n";
    }
    text + "</testsuite>\n</testsuites>\n"
}

fn lines(failures: &[Failed]) -> String {
    failures.iter().map(Failed::sentence).collect::<Vec<_>>().join("\n")
}

/// A failure inside its test case, with the first line as its message.
fn element(kind: &str, text: &str) -> String {
    let message = escaped(text.lines().next().unwrap_or_default());
    format!("<{kind} message=\"{message}\">{}</{kind}>", escaped(text))
}

/// Text for XML, without the characters that XML cannot hold.
fn escaped(text: &str) -> String {
    let mut safe = String::new();
    for character in text.chars() {
        match character {
            '&' => safe += "&amp;",
            '<' => safe += "&lt;",
            '>' => safe += "&gt;",
            '"' => safe += "&quot;",
            '\n' | '\t' => safe.push(character),
            '\u{fffe}' | '\u{ffff}' => safe.push('\u{fffd}'),
            character if character.is_control() => safe.push('\u{fffd}'),
            character => safe.push(character),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_is_well_formed_whatever_a_name_or_a_message_holds() {
        let odd = "a<b>&\"c\"\u{1b}\u{ffff}";
        let failed = Failed::new(Some(3), odd, "x\ny".into());
        let results = [Ok(vec![]), Ok(vec![failed]), Err(odd.to_owned())];
        let checked = results.map(|result| Checked {
            name: odd.into(),
            result,
            expectations: 1,
            took: Duration::ZERO,
            warnings: Vec::new(),
            tested: odd.into(),
        });
        let text = report(&checked, Duration::from_millis(1_500));
        let document =
            roxmltree::Document::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let suite = document.root_element().first_element_child().expect("a suite");
        assert_eq!(suite.attribute("tests"), Some("3"));
        assert_eq!(
            (suite.attribute("failures"), suite.attribute("errors")),
            (Some("1"), Some("1"))
        );
        let cases: Vec<_> = suite.children().filter(roxmltree::Node::is_element).collect();
        assert_eq!(cases.len(), 3);
        assert!(cases[1].first_element_child().is_some_and(|it| it.has_tag_name("failure")));
    }
}
