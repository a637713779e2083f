//! The browser tests of the quick tier, which `web/tests/smoke.txt` lists.

use super::{Counts, browser};
use crate::page::Profile;
use crate::{Outcome, project, run};
use anyhow::{anyhow, bail};
use fs_err as fs;

const LIST: &str = "web/tests/smoke.txt";

/// A line of the list.
#[derive(Debug, PartialEq, Eq)]
struct Listed {
    file: String,
    name: String,
}

/// Installs the tools of these tests, and builds their page.
pub(super) fn prepare() -> Outcome {
    browser::prepare(&[], Profile::Development).map(drop)
}

/// Runs the listed tests on the development page.
pub(super) fn run(counts: &mut Counts) -> Outcome {
    let text = fs::read_to_string(project::root().join(LIST));
    let tests = parse(&text?)?;
    let mut names: Vec<String> = tests.iter().map(|test| test.file.clone()).collect();
    names.sort();
    names.dedup();
    let files = browser::files_named(&names)?;
    let mut node = browser::prepare(&files, Profile::Development)?;
    for test in &tests {
        node.arg(format!("--test-name-pattern=^{}$", escape(&test.name)));
    }
    let mut output = Vec::new();
    run::read(node.args(&files), |line| {
        counts.read_node(line);
        output.push(line.to_owned());
    })?;
    check_all_passed(&tests, &output)
}

fn parse(text: &str) -> Outcome<Vec<Listed>> {
    let mut tests = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        let Some((file, name)) = line.split_once(": ") else {
            bail!("{LIST}:{number}: expected `FILE: NAME`, found {line:?}");
        };
        tests.push(Listed { file: file.trim().into(), name: name.trim().into() });
    }
    if tests.is_empty() { Err(anyhow!("{LIST} lists no test")) } else { Ok(tests) }
}

/// A regular expression that matches this text.
fn escape(text: &str) -> String {
    let mut pattern = String::new();
    for character in text.chars() {
        if r"\^$.|?*+()[]{}/".contains(character) {
            pattern.push('\\');
        }
        pattern.push(character);
    }
    pattern
}

/// Fails if a listed test did not run, so that a renamed one does not drop out in silence.
fn check_all_passed(tests: &[Listed], output: &[String]) -> Outcome {
    for Listed { file, name } in tests {
        let passed = format!("✔ {name} (");
        if !output.iter().any(|line| line.contains(&passed)) {
            bail!("{LIST}: no test in {file} is named {name:?}; correct the line");
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listed_test_that_did_not_run_fails_the_step() {
        let tests = parse("# a comment\n\nlab: it plays: fast\n").unwrap();
        check_all_passed(&tests, &["✔ it plays: fast (12ms)".into()]).unwrap();
        for line in ["", "✔ it plays: faster (12ms)", "﹣ it plays: fast (0.1ms) # no browser"] {
            assert!(check_all_passed(&tests, &[line.into()]).is_err(), "{line}");
        }
    }

    #[test]
    fn an_empty_list_and_a_line_without_a_file_are_refused() {
        assert!(parse("# nothing\n").is_err());
        assert!(parse("a: b\nit plays").unwrap_err().to_string().contains("smoke.txt:2: expected"));
    }

    #[test]
    fn a_name_is_matched_literally() {
        assert_eq!(escape("at (c) and 1.5 s?"), r"at \(c\) and 1\.5 s\?");
    }
}
