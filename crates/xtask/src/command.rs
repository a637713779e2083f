//! The command line.

use crate::measure::Part;
use crate::test::Step;

/// The default port of the page.
const DEFAULT_PORT: u16 = 8080;

/// The answer to the task `words`, which scripts may still name.
pub(crate) const WORDS_REMOVED: &str = "the check of doc comments has been removed";

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// Prints the help.
    Help,
    /// Fetches the missing tools, and nothing more.
    Setup,
    /// Builds the page into `dist/` for publication.
    Build,
    /// Builds the npm packages and the archives into `target/package`.
    Package,
    /// Installs `raft-lab` with the page.
    Install,
    /// Builds and tests the example documentation sites.
    Sites,
    /// Regenerates the screenshots in `docs/`.
    Screenshots,
    /// Puts the styles of the page into one file; Trunk asks for it.
    Styles,
    /// Splits the program, and lists the files that the service worker keeps. Called by Trunk.
    Offline,
    /// Lists the imports that form a cycle.
    Cycles,
    /// A removed check, whose released task name is still accepted.
    Words,
    /// Builds the page, serves it, and builds it again whenever a source changes.
    Serve { port: u16 },
    /// Runs these steps, in this order. With `is_strict`, a step or a test that cannot run fails.
    Test { steps: Vec<Step>, is_strict: bool },
    /// Takes these measurements, in this order.
    Measure(Vec<Part>),
}

impl Command {
    pub(crate) fn parse(mut words: impl Iterator<Item = String>) -> Result<Command, String> {
        let Some(word) = words.next() else { return Ok(Command::Help) };
        let rest: Vec<String> = words.collect();
        match word.as_str() {
            "help" | "--help" | "-h" => Ok(Command::Help),
            "setup" => nothing_more("setup", &rest).map(|()| Command::Setup),
            "build" => nothing_more("build", &rest).map(|()| Command::Build),
            "package" => nothing_more("package", &rest).map(|()| Command::Package),
            "install" => nothing_more("install", &rest).map(|()| Command::Install),
            "sites" => nothing_more("sites", &rest).map(|()| Command::Sites),
            "screenshots" => nothing_more("screenshots", &rest).map(|()| Command::Screenshots),
            "styles" => nothing_more("styles", &rest).map(|()| Command::Styles),
            "offline" => nothing_more("offline", &rest).map(|()| Command::Offline),
            "cycles" | "circles" => nothing_more(&word, &rest).map(|()| Command::Cycles),
            "words" => nothing_more("words", &rest).map(|()| Command::Words),
            "serve" => port(&rest).map(|port| Command::Serve { port }),
            "test" => {
                let (flags, names): (Vec<_>, Vec<_>) =
                    rest.into_iter().partition(|it| it == "--strict");
                steps(&names).map(|steps| Command::Test { steps, is_strict: !flags.is_empty() })
            }
            "measure" => named(&rest, "a part", Part::ALL, Part::name).map(Command::Measure),
            found => Err(format!(
                "expected help, setup, build, package, install, sites, screenshots, styles, offline, cycles, serve, test or measure, found {found:?}"
            )),
        }
    }
}

/// The text of `cargo xtask help`.
pub(crate) fn help() -> String {
    let mut text = String::from(
        "cargo xtask setup            installs the tools to build and test the page
cargo xtask build            builds the page into dist/ for publishing
cargo xtask package          builds the npm packages and the archives
cargo xtask install          installs raft-lab together with the page
cargo xtask sites            builds and tests all example documentation sites
cargo xtask screenshots      regenerates the screenshots in docs/
cargo xtask styles           concatenates the stylesheets (called by Trunk)
cargo xtask offline          splits the wasm and lists files (called by Trunk)
cargo xtask cycles           checks files and folders for import cycles
cargo xtask serve            builds and serves the page, rebuilding on changes
      --port N               at 127.0.0.1:N, or the next free port (8080)
cargo xtask test [STEP…]     runs the pre-commit checks, or the named steps
cargo xtask test release     runs the additional release checks
cargo xtask test all         runs both, as .ci/run does
      --strict               fails if a step or a test cannot run
cargo xtask measure [PART…]  runs all benchmarks, or the named parts
",
    );
    for (when, steps) in [("commit", Step::BEFORE_COMMIT), ("release", Step::BEFORE_RELEASE)] {
        text += &format!("\nSteps before a {when}, in the order in which they run:\n");
        for step in steps {
            text += &format!("  {:<12} {}\n", step.name(), step.about());
        }
    }
    text += "\nParts of measure:\n";
    for part in Part::ALL {
        text += &format!("  {:<9} {}\n", part.name(), part.about());
    }
    text += "
Environment:
  RAFT_PLAYGROUND_OFFLINE=1  uses no network, and reports what is missing
  CHROME=/path/to/chromium   the browser to test in
  XDG_CACHE_HOME             tools are kept in its raft-playground/ (~/.cache)
";
    text
}

fn nothing_more(command: &str, rest: &[String]) -> Result<(), String> {
    match rest.first() {
        None => Ok(()),
        Some(found) => Err(format!("expected nothing after {command}, found {found:?}")),
    }
}

fn port(rest: &[String]) -> Result<u16, String> {
    let value = match rest {
        [] => return Ok(DEFAULT_PORT),
        [flag, value] if flag == "--port" => value.as_str(),
        [one] => match one.strip_prefix("--port=") {
            Some(value) => value,
            None => return Err(format!("expected --port N, found {one:?}")),
        },
        more => return Err(format!("expected --port N, found {:?}", more.join(" "))),
    };
    match value.parse() {
        Ok(port) if 0 < port => Ok(port),
        Ok(_) | Err(_) => Err(format!("expected a port from 1 to 65535, found {value:?}")),
    }
}

/// The steps to run: a group of them, or those named.
fn steps(rest: &[String]) -> Result<Vec<Step>, String> {
    match rest {
        [] => Ok(Step::BEFORE_COMMIT.to_vec()),
        [group] if group == "release" => Ok(Step::BEFORE_RELEASE.to_vec()),
        [group] if group == "all" => Ok(Step::all()),
        names => match &names.iter().filter_map(|it| current_name(it)).collect::<Vec<_>>()[..] {
            [] => Ok(Vec::new()),
            names => named(names, "release, all or steps", &Step::all(), Step::name),
        },
    }
}

/// The current name of a step that an earlier release named so; none if the step has been removed.
fn current_name(name: &str) -> Option<String> {
    match name {
        "words" => None,
        "circles" => Some("cycles".into()),
        "again" => Some("reproducible".into()),
        _ => Some(name.into()),
    }
}

/// The named things, in the order of `all`; all of them if none is named.
fn named<T: Copy>(
    rest: &[String],
    what: &str,
    all: &[T],
    name: fn(T) -> &'static str,
) -> Result<Vec<T>, String> {
    let names: Vec<&str> = all.iter().map(|&one| name(one)).collect();
    if let Some(found) = rest.iter().find(|word| !names.contains(&word.as_str())) {
        return Err(format!("expected {what} ({}), found {found:?}", names.join(", ")));
    }
    let wanted = |one: &T| rest.is_empty() || rest.iter().any(|word| word == name(*one));
    Ok(all.iter().copied().filter(wanted).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Command, String> {
        Command::parse(line.split_whitespace().map(String::from))
    }

    fn test(steps: Vec<Step>) -> Result<Command, String> {
        Ok(Command::Test { steps, is_strict: false })
    }

    #[test]
    fn strict_goes_with_any_steps() {
        assert_eq!(
            parse("test --strict deny"),
            Ok(Command::Test { steps: vec![Step::Deny], is_strict: true })
        );
    }

    #[test]
    fn no_word_asks_for_help() {
        assert_eq!(parse(""), Ok(Command::Help));
    }

    #[test]
    fn a_port_is_given_in_either_way_or_not_at_all() {
        assert_eq!(parse("serve"), Ok(Command::Serve { port: 8080 }));
        assert_eq!(parse("serve --port 9000"), Ok(Command::Serve { port: 9000 }));
        assert_eq!(parse("serve --port=9000"), Ok(Command::Serve { port: 9000 }));
    }

    #[test]
    fn what_is_no_port_is_refused_with_what_was_found() {
        for line in ["serve --port 0", "serve --port 65536", "serve --port=x"] {
            let why = parse(line).unwrap_err();
            assert!(why.starts_with("expected a port from 1 to 65535, found"), "{why}");
        }
        assert_eq!(parse("serve 80"), Err("expected --port N, found \"80\"".into()));
    }

    #[test]
    fn steps_run_in_their_own_order_whatever_order_they_are_named_in() {
        assert_eq!(parse("test native fmt"), test(vec![Step::Format, Step::Native]));
    }

    #[test]
    fn every_step_runs_before_a_commit_or_before_a_release() {
        assert_eq!(parse("test"), test(Step::BEFORE_COMMIT.to_vec()));
        assert_eq!(parse("test release"), test(Step::BEFORE_RELEASE.to_vec()));
        let both = [Step::BEFORE_COMMIT, Step::BEFORE_RELEASE].concat();
        assert_eq!(parse("test all"), test(both));
    }

    #[test]
    fn the_names_of_earlier_releases_are_accepted() {
        assert_eq!(parse("test again words circles"), test(vec![Step::Cycles, Step::Reproducible]));
        assert_eq!(parse("test words"), test(Vec::new()));
        assert_eq!(parse("circles"), Ok(Command::Cycles));
    }

    #[test]
    fn an_unknown_word_is_refused_with_the_words_there_are() {
        let why = parse("test everything").unwrap_err();
        assert!(why.starts_with("expected release, all or steps (setup, fmt, cycles,"), "{why}");
        assert!(why.ends_with("found \"everything\""), "{why}");
        assert!(parse("tset").unwrap_err().ends_with("found \"tset\""));
        assert!(parse("build fast").unwrap_err().ends_with("found \"fast\""));
    }

    #[test]
    fn help_names_every_step_and_every_part() {
        let help = help();
        for name in Step::all().iter().map(|step| step.name()) {
            assert!(help.contains(name), "{name}");
        }
        for name in Part::ALL.iter().map(|part| part.name()) {
            assert!(help.contains(name), "{name}");
        }
        assert!(help.lines().all(|line| line.chars().count() <= 80));
    }
}
