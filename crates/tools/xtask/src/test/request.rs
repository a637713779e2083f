//! The words after `cargo xtask test`.

use super::Step;
use crate::Outcome;
use anyhow::bail;

/// The checks that were asked for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Request {
    /// The steps, in the order in which they run.
    pub(super) steps: Vec<Step>,
    /// The words after `native`. Without one, all crates are tested.
    pub(super) crates: Vec<String>,
    /// The words after `browser`. Without one, all files are run.
    pub(super) files: Vec<String>,
    /// The scale of heavy tests, unless the environment sets one.
    pub(super) default_scale: u64,
    /// True if a step or a test that cannot run fails.
    pub(super) is_strict: bool,
}

impl Request {
    pub(crate) fn parse(words: &[String]) -> Outcome<Request> {
        let is_strict = words.iter().any(|word| word == "--strict");
        let names: Vec<&str> =
            words.iter().map(String::as_str).filter(|word| *word != "--strict").collect();
        let mut request = Request {
            steps: Vec::new(),
            crates: Vec::new(),
            files: Vec::new(),
            default_scale: test_scale::QUICK,
            is_strict,
        };
        match names[..] {
            [] => request.steps = Step::QUICK.to_vec(),
            ["release"] => request.steps = release_tier(is_strict),
            ["all"] => {
                request.steps = [Step::QUICK, &release_tier(is_strict)].concat();
                request.default_scale = test_scale::FULL;
            }
            _ => request.add_named(&names)?,
        }
        Ok(request)
    }

    /// Adds the named steps. Any other word belongs to the step before it.
    fn add_named(&mut self, words: &[&str]) -> Outcome {
        let all = Step::all();
        for &word in words {
            if let Some(&step) = all.iter().find(|step| step.name() == word) {
                self.steps.push(step);
            } else if self.steps.last() == Some(&Step::Native) {
                self.crates.push(word.into());
            } else if self.steps.last() == Some(&Step::Browser) {
                self.files.push(word.into());
            } else {
                let names = Step::names(&all);
                bail!("expected release, all or steps ({names}), found {word:?}");
            }
        }
        self.steps = Step::in_order(&self.steps);
        Ok(())
    }
}

fn release_tier(is_strict: bool) -> Vec<Step> {
    let mut steps = Step::RELEASE.to_vec();
    if is_strict {
        steps.extend(Step::STRICT);
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Outcome<Request> {
        Request::parse(&line.split_whitespace().map(String::from).collect::<Vec<_>>())
    }

    fn steps(line: &str) -> Vec<Step> {
        parse(line).unwrap().steps
    }

    #[test]
    fn strict_goes_with_any_steps() {
        let request = parse("--strict deny").unwrap();
        assert!(request.is_strict && request.steps == [Step::Deny]);
    }

    #[test]
    fn steps_run_in_their_own_order_whatever_order_they_are_named_in() {
        assert_eq!(steps("native fmt"), [Step::Format, Step::Native]);
    }

    #[test]
    fn a_strict_run_has_every_step_and_a_plain_one_still_tries_the_packages() {
        assert_eq!([steps("--strict"), steps("release --strict")].concat(), Step::all());

        let plain = [steps(""), steps("release")].concat();
        let mut omitted = Step::all();
        omitted.retain(|step| !plain.contains(step));
        assert_eq!(Step::names(&omitted), "reproducible, others, peers, planted, sites, browsers");

        assert_eq!(steps("all"), plain);
        assert_eq!(parse("all").unwrap().default_scale, test_scale::FULL);
    }

    #[test]
    fn crates_follow_native_and_files_follow_browser() {
        let request = parse("browser drawer page.test.mjs native view sim fmt").unwrap();
        assert_eq!(request.steps, [Step::Format, Step::Native, Step::Browser]);
        assert_eq!(request.crates, ["view", "sim"]);
        assert_eq!(request.files, ["drawer", "page.test.mjs"]);
    }

    #[test]
    fn an_unknown_step_is_refused_with_the_steps_there_are() {
        for line in ["everything", "native fmt everything"] {
            let why = parse(line).unwrap_err().to_string();
            assert!(why.starts_with("expected release, all or steps (setup, fmt,"), "{why:#}");
            assert!(why.ends_with("found \"everything\""), "{why:#}");
        }
    }
}
