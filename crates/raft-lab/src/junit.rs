//! A report in JUnit's XML, as CI servers read it.

use crate::judge::{Checked, Failed};
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};
use std::time::Duration;

/// One test case for each scenario.
pub(crate) fn report(checked: &[Checked], took: Duration) -> String {
    let mut suite = TestSuite::new("raft-lab");
    suite.set_time(took).add_test_cases(checked.iter().map(test_case));

    let mut report = Report::new("raft-lab");
    report.set_time(took).add_test_suite(suite);
    report.to_string().expect("a string takes any text")
}

fn test_case(case: &Checked) -> TestCase {
    let status = match &case.result {
        Ok(failures) if failures.is_empty() => TestCaseStatus::success(),
        Ok(failures) if case.has_no_verdict() => problem(NonSuccessKind::Error, &lines(failures)),
        Ok(failures) => problem(NonSuccessKind::Failure, &lines(failures)),
        Err(errors) => problem(NonSuccessKind::Error, errors),
    };
    let mut test = TestCase::new(printable(&case.name), status);
    test.set_classname("raft-lab").set_time(case.took);

    if !case.tested.is_empty() {
        let mut output = format!("tested: {}", case.tested);
        for warning in &case.warnings {
            output += &format!("\n{warning}");
        }
        test.set_system_out(printable(&output));
    }
    test
}

fn lines(failures: &[Failed]) -> String {
    failures.iter().map(Failed::sentence).collect::<Vec<_>>().join("\n")
}

/// A failure or an error, with its first line as the message.
fn problem(kind: NonSuccessKind, text: &str) -> TestCaseStatus {
    let text = printable(text);
    let mut status = TestCaseStatus::non_success(kind);
    status.set_message(text.lines().next().unwrap_or_default()).set_description(&text);
    status
}

/// A text without the characters that XML cannot hold.
fn printable(text: &str) -> String {
    text.replace(render_picture::is_forbidden_in_xml, "\u{fffd}")
}
