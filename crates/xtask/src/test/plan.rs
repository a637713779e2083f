//! A request, with its crates and files looked up and the builds that they need added.

use super::{Request, Step, browser};
use crate::page::Profile;
use crate::{Outcome, workspace};
use std::path::PathBuf;

/// The checks that will run.
pub(super) struct Plan {
    pub(super) steps: Vec<Step>,
    /// The packages of the step `native`; empty for all.
    pub(super) packages: Vec<String>,
    /// The files of the step `browser`.
    pub(super) files: Vec<PathBuf>,
    /// The percentage of their work that heavy tests do.
    pub(super) scale: u64,
    pub(super) is_strict: bool,
}

impl Plan {
    pub(super) fn of(request: Request) -> Outcome<Plan> {
        let mut packages = Vec::new();
        for word in &request.crates {
            packages.push(workspace::package_named(word)?);
        }
        let files = browser::files_named(&request.files)?;
        let mut steps = request.steps;
        if steps.contains(&Step::Browser) && browser::need_release_page(&files) {
            steps.push(Step::Page);
        }
        let scale = match std::env::var(scale::VARIABLE) {
            Ok(text) => scale::parse(&text)?,
            Err(_) => request.default_scale,
        };
        let steps = Step::in_order(&steps);
        Ok(Plan { steps, packages, files, scale, is_strict: request.is_strict })
    }

    /// The build of the page for the step `browser`.
    pub(super) fn profile(&self) -> Profile {
        if self.steps.contains(&Step::Page) { Profile::Release } else { Profile::Development }
    }

    /// Lines that say what this run did not check, and how to check it.
    pub(super) fn left_out(&self) -> Vec<String> {
        let has = |step| self.steps.contains(&step);
        let mut lines = Vec::new();
        if has(Step::Native) && self.scale < scale::FULL {
            let percent = scale::FULL - self.scale;
            let variable = scale::VARIABLE;
            lines.push(format!("{percent}% of the work of heavy tests; {variable}=100 does all"));
        }
        if has(Step::Smoke) && !has(Step::Browser) {
            lines.push(
                "the release page, and the browser tests that smoke.txt does not list".into(),
            );
        }
        if self.steps == Step::QUICK {
            let names: Vec<&str> = Step::RELEASE.iter().map(|step| step.name()).collect();
            lines.push(format!("`cargo xtask test release`: {}", names.join(", ")));
        } else if has(Step::Tools) && !has(Step::Reproducible) {
            lines.push("the step reproducible, which --strict adds".into());
        }
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(line: &str) -> Plan {
        let words: Vec<String> = line.split_whitespace().map(String::from).collect();
        Plan::of(Request::parse(&words).unwrap()).unwrap()
    }

    #[test]
    fn browser_tests_get_the_release_page_if_it_is_named_or_needed() {
        assert_eq!(plan("browser drawer").profile(), Profile::Development);
        for line in ["browser", "page browser drawer", "browser drawer size"] {
            assert_eq!(plan(line).steps, [Step::Page, Step::Browser], "{line}");
            assert_eq!(plan(line).profile(), Profile::Release, "{line}");
        }
    }

    #[test]
    fn the_quick_tier_says_what_it_left_out_and_a_strict_run_of_all_leaves_out_nothing() {
        let quick = Plan { scale: 20, ..plan("") }.left_out().join("\n");
        for part in ["80% of the work", "the release page", "released", "browsers"] {
            assert!(quick.contains(part), "{quick}");
        }
        assert_eq!(Plan { scale: 100, ..plan("all --strict") }.left_out(), [""; 0]);
    }
}
