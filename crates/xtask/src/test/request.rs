//! The words after `cargo xtask test`.

use super::Step;
use crate::Outcome;

/// The percentage of their work that heavy tests do in the quick tier.
const QUICK_SCALE: u64 = 20;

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
            default_scale: QUICK_SCALE,
            is_strict,
        };
        match names[..] {
            [] => request.steps = Step::QUICK.to_vec(),
            ["release"] => request.steps = release_tier(is_strict),
            ["all"] => {
                request.steps = [Step::QUICK, &release_tier(is_strict)].concat();
                request.default_scale = scale::FULL;
            }
            _ => request.add_named(&names)?,
        }
        Ok(request)
    }

    /// Adds the named steps. Any other word belongs to the step before it.
    fn add_named(&mut self, words: &[&str]) -> Outcome {
        let all = Step::all();
        for &word in words {
            let Some(name) = current_name(word) else { continue };
            if let Some(&step) = all.iter().find(|step| step.name() == name) {
                self.steps.push(step);
            } else if self.steps.last() == Some(&Step::Native) {
                self.crates.push(word.into());
            } else if self.steps.last() == Some(&Step::Browser) {
                self.files.push(word.into());
            } else {
                let names: Vec<&str> = all.iter().map(|step| step.name()).collect();
                let names = names.join(", ");
                return Err(format!("expected release, all or steps ({names}), found {word:?}"));
            }
        }
        self.steps = Step::in_order(&self.steps);
        Ok(())
    }
}

/// The release tier. A second build of the page takes minutes, so only a strict run has it.
fn release_tier(is_strict: bool) -> Vec<Step> {
    let mut steps = Step::RELEASE.to_vec();
    if !is_strict {
        steps.retain(|&step| step != Step::Reproducible);
    }
    steps
}

/// The current name of a step that an earlier release named so; none if the step has been removed.
fn current_name(name: &str) -> Option<&str> {
    match name {
        "words" => None,
        "circles" => Some("cycles"),
        "again" => Some("reproducible"),
        _ => Some(name),
    }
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
    fn the_two_tiers_have_every_step_and_only_a_strict_run_builds_the_page_twice() {
        assert_eq!([steps(""), steps("release --strict")].concat(), Step::all());
        let mut without_second_build = Step::all();
        without_second_build.retain(|&step| step != Step::Reproducible);
        assert_eq!([steps(""), steps("release")].concat(), without_second_build);
        assert_eq!(steps("all"), without_second_build);
        assert_eq!(parse("all").unwrap().default_scale, scale::FULL);
    }

    #[test]
    fn crates_follow_native_and_files_follow_browser() {
        let request = parse("browser drawer page.test.mjs native view sim fmt").unwrap();
        assert_eq!(request.steps, [Step::Format, Step::Native, Step::Browser]);
        assert_eq!(request.crates, ["view", "sim"]);
        assert_eq!(request.files, ["drawer", "page.test.mjs"]);
    }

    #[test]
    fn the_step_names_of_earlier_releases_are_accepted() {
        assert_eq!(steps("again words circles"), [Step::Cycles, Step::Reproducible]);
        assert_eq!(steps("words"), []);
    }

    #[test]
    fn an_unknown_step_is_refused_with_the_steps_there_are() {
        for line in ["everything", "native fmt everything"] {
            let why = parse(line).unwrap_err();
            assert!(why.starts_with("expected release, all or steps (setup, fmt,"), "{why}");
            assert!(why.ends_with("found \"everything\""), "{why}");
        }
    }
}
