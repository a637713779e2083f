//! Counting tests in the output of the test runners.

use std::fmt;
use std::ops::AddAssign;

/// The number of tests that passed, failed and were skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    pub(crate) passed: u64,
    pub(crate) failed: u64,
    /// The number of tests that could not run.
    pub(crate) skipped: u64,
    /// The number of tests that are left to a later tier.
    pub(crate) ignored: u64,
    /// The reasons of the tests that ended early because a program is missing.
    pub(crate) missing: Vec<String>,
    /// The number of those that the test runner has yet to count as passed.
    pub(crate) pending: u64,
}

impl Counts {
    /// Reads a line of `cargo test`:
    /// `test result: ok. 3 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; …`.
    ///
    /// A Rust test cannot skip itself, so one whose program is missing prints `SKIPPED: reason`.
    pub(super) fn read_cargo(&mut self, line: &str) {
        if let Some((_, why)) = line.split_once("SKIPPED: ") {
            self.missing.push(why.to_owned());
            self.pending += 1;
        }
        let Some(result) = line.strip_prefix("test result: ") else { return };
        let Some((_, counted)) = result.split_once(". ") else { return };
        for part in counted.split("; ") {
            match part.split_once(' ') {
                Some((count, "passed")) => self.passed += count.parse().unwrap_or(0),
                Some((count, "failed")) => self.failed += count.parse().unwrap_or(0),
                Some((count, "ignored")) => self.ignored += count.parse().unwrap_or(0),
                Some(_) | None => {}
            }
        }
        let pending = std::mem::take(&mut self.pending).min(self.passed);
        self.passed -= pending;
        self.skipped += pending;
    }

    /// Reads a line of Node's test runner: `ℹ pass 3` for the user, `# pass 3` for a machine. A skipped test has
    /// its reason after `#`, which is `slow` if it is left to a later tier.
    pub(super) fn read_node(&mut self, line: &str) {
        if let Some(skipped) = line.trim_start().strip_prefix("﹣ ") {
            match skipped.rsplit_once(" # ").map_or(skipped, |it| it.1) {
                "slow" => self.ignored += 1,
                why => self.missing.push(why.to_owned()),
            }
        }
        let Some(total) = line.strip_prefix("ℹ ").or_else(|| line.strip_prefix("# ")) else {
            return;
        };
        match total.split_once(' ') {
            Some(("pass", count)) => self.passed += count.parse().unwrap_or(0),
            Some(("fail" | "cancelled", count)) => self.failed += count.parse().unwrap_or(0),
            Some(("skipped", count)) => {
                self.skipped += count.parse().unwrap_or(0_u64).saturating_sub(self.ignored);
            }
            Some(_) | None => {}
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Counts::default()
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, more: Counts) {
        self.passed += more.passed;
        self.failed += more.failed;
        self.skipped += more.skipped;
        self.ignored += more.ignored;
        self.missing.extend(more.missing);
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)?;
        if 0 < self.skipped { write!(f, ", {} skipped", self.skipped) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_results_of_several_test_programs_add_up() {
        let mut counts = Counts::default();
        for line in [
            "running 4 tests",
            "test result: ok. 3 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; \
             finished in 0.00s",
            "test result: FAILED. 10 passed; 2 failed; 0 ignored; 0 measured; 7 filtered out; \
             finished in 1.20s",
            "test it_says::test_result ... ok",
        ] {
            counts.read_cargo(line);
        }
        assert_eq!(counts, Counts { passed: 13, failed: 2, ignored: 1, ..Counts::default() });
    }

    #[test]
    fn a_test_whose_program_is_missing_counts_as_skipped() {
        let mut counts = Counts::default();
        counts.read_cargo("test go_writes_a_log ... SKIPPED: go is not installed");
        counts.read_cargo("test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured");
        assert_eq!(counts.to_string(), "2 passed, 0 failed, 1 skipped");
        assert_eq!(counts.missing, ["go is not installed"]);
    }

    #[test]
    fn the_totals_of_node_are_read_in_both_of_its_forms() {
        for sign in ["ℹ", "#"] {
            let mut counts = Counts::default();
            for total in ["tests 9", "suites 2", "pass 6", "fail 1", "cancelled 2", "skipped 4"] {
                counts.read_node(&format!("{sign} {total}"));
            }
            assert_eq!(counts, Counts { passed: 6, failed: 3, skipped: 4, ..Counts::default() });
        }
    }

    #[test]
    fn the_last_line_has_one_form() {
        let counts = Counts { passed: 12, failed: 0, skipped: 0, ..Counts::default() };
        assert_eq!(counts.to_string(), "12 passed, 0 failed");
        assert_eq!(Counts { skipped: 2, ..counts }.to_string(), "12 passed, 0 failed, 2 skipped");
    }
}
