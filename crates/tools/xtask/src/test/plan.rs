//! A request, with its crates and files looked up and the builds that they need added.

use super::browser::SlowTests;
use super::{Request, Step, browser};
use crate::package::Programs;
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
    /// True if the step `native` includes the tests that are marked as slow.
    pub(super) has_slow_tests: bool,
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

        let is_only_files = !request.files.is_empty() && !steps.contains(&Step::Native);
        let scale = match std::env::var(test_scale::VARIABLE) {
            Ok(text) => test_scale::parse(&text).map_err(anyhow::Error::msg)?,
            Err(_) if is_only_files => test_scale::FULL,
            Err(_) => request.default_scale,
        };
        let scale = if request.is_strict { scale.max(test_scale::FULL) } else { scale };

        // Slow tests write generated files too.
        let is_update = std::env::var_os("UPDATE").is_some();
        let has_slow_tests = scale >= test_scale::FULL || is_update || !packages.is_empty();

        let steps = Step::in_order(&steps);
        Ok(Plan { steps, packages, files, scale, has_slow_tests, is_strict: request.is_strict })
    }

    /// The build of the page for the step `browser`.
    pub(super) fn profile(&self) -> Profile {
        if self.has(Step::Page) { Profile::Release } else { Profile::Development }
    }

    /// True for the release tier below the full scale. It leaves out the slow browser tests, and does not optimize the
    /// packages.
    fn is_short_release(&self) -> bool {
        self.steps == Step::RELEASE && self.scale < test_scale::FULL
    }

    pub(super) fn slow_browser_tests(&self) -> SlowTests {
        if self.is_short_release() { SlowTests::Skip } else { SlowTests::Run }
    }

    /// The build of the programs in the packages.
    pub(super) fn programs(&self) -> Programs {
        if self.is_short_release() { Programs::Unoptimized } else { Programs::Optimized }
    }

    /// Lines that say what this run leaves out on purpose, and which command runs it.
    pub(super) fn omissions(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if self.has(Step::Native) && !self.has_slow_tests {
            lines.push("the slow tests; `cargo xtask test native CRATE` and `.ci/run --strict` include them".into());
        }
        if self.has(Step::Native) && self.scale < test_scale::FULL {
            let percent = test_scale::FULL - self.scale;
            let variable = test_scale::VARIABLE;
            lines.push(format!("{percent}% of the work of heavy tests; {variable}=100 does all"));
        }
        if self.has(Step::Browser) && self.scale < test_scale::FULL {
            lines.push(format!(
                "about {}% of the lessons, languages, themes and sizes in repeated browser tests; \
                 `cargo xtask test browser --strict` and `.ci/run --strict` run all",
                test_scale::FULL - self.scale
            ));
        }
        if self.is_short_release() {
            lines.push(
                "the slow browser tests, and the optimized packages and native digests; \
                 `cargo xtask test parity browser package published` includes them"
                    .into(),
            );
        }
        if self.has(Step::Smoke) && !self.has(Step::Browser) {
            lines.push(
                "the release page, and the browser tests that smoke.txt does not list; \
                 `cargo xtask test browser` has them"
                    .into(),
            );
        }

        let is_quick = self.steps == Step::QUICK;
        if is_quick {
            lines.push(format!("`cargo xtask test release`: {}", Step::names(Step::RELEASE)));
        }
        if is_quick || self.steps.ends_with(Step::RELEASE) {
            let names = Step::names(Step::STRICT);
            lines.push(format!("`cargo xtask test release --strict`: {names}"));
        }
        lines
    }

    fn has(&self, step: Step) -> bool {
        self.steps.contains(&step)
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
        let quick = Plan { scale: 20, has_slow_tests: false, ..plan("") }.omissions().join("\n");
        for part in ["slow tests", "80% of the work", "the release page", "published", "browsers"] {
            assert!(quick.contains(part), "{quick}");
        }
        assert!(plan("release").omissions().concat().contains("--strict`: reproducible"));

        let all = Plan { scale: 100, has_slow_tests: true, ..plan("all --strict") };
        assert_eq!(all.omissions(), [""; 0]);
    }

    #[test]
    fn a_sample_of_browser_tests_names_the_command_that_runs_all() {
        let sampled = Plan { scale: 20, ..plan("browser") }.omissions().concat();
        assert!(sampled.contains("`cargo xtask test browser --strict`"), "{sampled}");
        assert_eq!(plan("browser --strict").omissions(), [""; 0]);
    }

    #[test]
    fn only_the_short_release_tier_has_unoptimized_packages_and_says_so() {
        let short = Plan { scale: 20, ..plan("release") };
        assert_eq!(short.programs(), Programs::Unoptimized);
        assert!(short.omissions().concat().contains("the slow browser tests"));

        for line in ["release --strict", "all", "browser package published"] {
            let plan = Plan { scale: 20, ..plan(line) };
            assert!(!plan.is_short_release(), "{line}");
            assert_eq!(plan.programs(), Programs::Optimized, "{line}");
        }
    }

    #[test]
    fn a_named_crate_runs_its_slow_tests() {
        assert!(plan("native sim").has_slow_tests);
    }
}
