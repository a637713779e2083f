//! The command line.

use crate::measure::Part;
use crate::page::Profile;
use crate::screenshots::Screenshots;
use crate::test::{Request, Step};
use crate::{Outcome, public_url, site};
use anyhow::{anyhow, bail};

/// The default port of the page.
const DEFAULT_PORT: u16 = 8080;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// Prints the help.
    Help,
    /// Fetches the missing tools, and nothing more.
    Setup,
    /// Builds the page and the course into `dist/` for publication.
    Build(site::Options),
    /// Builds the npm packages and the archives into `target/package`.
    Package,
    /// Packs `raft-lab` alone, on a system that cannot build the page.
    PackageProgram,
    /// Checks that this Git tag names the version of the packages.
    CheckTag(String),
    /// Installs `raft-lab` with the page.
    Install,
    /// Builds and tests the example documentation sites.
    Sites,
    /// Captures the page.
    Screenshots(Screenshots),
    /// Splits the program, and bundles the scripts and the styles. Called by Trunk.
    Bundle,
    /// Lists the imports that form a cycle.
    Cycles,
    /// Builds the page, serves it, and builds it again whenever a source changes.
    Serve { port: u16, profile: Profile, url: Option<String> },
    /// Runs checks.
    Test(Request),
    /// Takes these measurements, in this order.
    Measure(Vec<Part>),
}

impl Command {
    pub(crate) fn parse(mut words: impl Iterator<Item = String>) -> Outcome<Command> {
        let Some(word) = words.next() else { return Ok(Command::Help) };
        let rest: Vec<String> = words.collect();
        match word.as_str() {
            "help" | "--help" | "-h" => Ok(Command::Help),
            "setup" => nothing_more("setup", &rest).map(|()| Command::Setup),
            "build" => site::Options::parse(&rest).map(Command::Build),
            "package" => nothing_more("package", &rest).map(|()| Command::Package),
            "package-program" => {
                nothing_more("package-program", &rest).map(|()| Command::PackageProgram)
            }
            "check-tag" => match &rest[..] {
                [tag] => Ok(Command::CheckTag(tag.clone())),
                _ => Err(anyhow!("expected one tag after check-tag, such as v0.1.0")),
            },
            "install" => nothing_more("install", &rest).map(|()| Command::Install),
            "sites" => nothing_more("sites", &rest).map(|()| Command::Sites),
            "screenshots" => screenshots(&rest).map(Command::Screenshots),
            "bundle" => nothing_more("bundle", &rest).map(|()| Command::Bundle),
            "cycles" => nothing_more(&word, &rest).map(|()| Command::Cycles),
            "serve" => serve(&rest),
            "test" => Request::parse(&rest).map(Command::Test),
            "measure" => named(&rest, "a part", Part::ALL, Part::name).map(Command::Measure),
            found => Err(anyhow!(
                "expected help, setup, build, package, package-program, check-tag, install, sites, screenshots, bundle, cycles, serve, test or measure, found {found:?}"
            )),
        }
    }
}

/// The text of `cargo xtask help`.
pub(crate) fn help() -> String {
    let mut text = String::from(
        "cargo xtask setup            installs the tools to build and test the page
cargo xtask build            builds the page and the course into dist/
      --url ADDRESS          its public address, for links, sitemap and previews
      --brotli               adds a .br copy of each file
cargo xtask package          builds the npm packages and the archives
cargo xtask package-program  packs raft-lab without the page
cargo xtask check-tag TAG    checks that a Git tag names their version
cargo xtask install          installs raft-lab together with the page
cargo xtask sites            builds and tests all example documentation sites
cargo xtask screenshots      regenerates the screenshots in docs/
      --diff                 shows the views that changed, before and after
      --accept               takes the views of the last --diff as the baseline
cargo xtask bundle           adds the scripts and the styles (called by Trunk)
cargo xtask cycles           checks files and folders for import cycles
cargo xtask serve            builds and serves the page, rebuilding on changes
      --port N               at 127.0.0.1:N, or the next free port (8080)
      --url ADDRESS          share links lead to this public playground
      --release              the published page; an edit then takes minutes
cargo xtask test             runs the quick tier
cargo xtask test release     runs the release tier; .ci/run runs both
cargo xtask test all         runs both, with slow tests and at full scale
cargo xtask test STEP…       runs the named steps
      native CRATE…          only these crates, with their slow tests
      browser FILE…          only these files of web/tests
      --strict               adds the strict tier to release and all, and
                             fails if a step or a test cannot run
cargo xtask measure [PART…]  runs all benchmarks, or the named parts
",
    );
    for (tier, steps) in
        [("quick", Step::QUICK), ("release", Step::RELEASE), ("strict", Step::STRICT)]
    {
        text += &format!("\nSteps of the {tier} tier, in the order in which they run:\n");
        for step in steps {
            text += &format!("  {:<12} {}\n", step.name(), step.about());
        }
    }
    text += "\nParts of measure:\n";
    for part in Part::ALL {
        text += &format!("  {:<12} {}\n", part.name(), part.about());
    }
    text += "
Environment:
  RAFT_PLAYGROUND_OFFLINE=1  uses no network, and reports what is missing
  RAFT_PLAYGROUND_URL=URL    the default of --url, also for raft-lab's links
  RAFT_PLAYGROUND_SCALE=100  the percentage of their work that heavy tests do
  CHROME=/path/to/chromium   the browser to test in
  XDG_CACHE_HOME             tools are kept in its raft-playground/ (~/.cache)
";
    text
}

fn nothing_more(command: &str, rest: &[String]) -> Outcome {
    match rest.first() {
        None => Ok(()),
        Some(found) => Err(anyhow!("expected nothing after {command}, found {found:?}")),
    }
}

fn screenshots(rest: &[String]) -> Outcome<Screenshots> {
    match rest {
        [] => Ok(Screenshots::Docs),
        [flag] if flag == "--diff" => Ok(Screenshots::Diff),
        [flag] if flag == "--accept" => Ok(Screenshots::Accept),
        found => Err(anyhow!("expected --diff or --accept, found {:?}", found.join(" "))),
    }
}

fn serve(rest: &[String]) -> Outcome<Command> {
    let mut port = DEFAULT_PORT;
    let mut profile = Profile::Development;
    let mut url = None;

    let mut words = rest.iter().map(String::as_str);
    while let Some(word) = words.next() {
        if word == "--release" {
            profile = Profile::Release;
            continue;
        }
        let (flag, value) = match word.split_once('=') {
            Some(pair) => pair,
            None => (word, words.next().unwrap_or_default()),
        };
        match flag {
            "--port" => port = parse_port(value)?,
            "--url" => url = Some(public_url::parse_option(value)?),
            _ => {
                bail!("expected --port N, --url ADDRESS or --release, found {word:?}");
            }
        }
    }
    Ok(Command::Serve { port, profile, url })
}

fn parse_port(value: &str) -> Outcome<u16> {
    match value.parse() {
        Ok(port) if port > 0 => Ok(port),
        Ok(_) | Err(_) => Err(anyhow!("expected a port from 1 to 65535, found {value:?}")),
    }
}

/// The named things, in the order of `all`; all of them if none is named.
fn named<T: Copy>(
    rest: &[String],
    what: &str,
    all: &[T],
    name: fn(T) -> &'static str,
) -> Outcome<Vec<T>> {
    let names: Vec<&str> = all.iter().map(|&one| name(one)).collect();
    if let Some(found) = rest.iter().find(|word| !names.contains(&word.as_str())) {
        bail!("expected {what} ({}), found {found:?}", names.join(", "));
    }
    let wanted = |one: &T| rest.is_empty() || rest.iter().any(|word| word == name(*one));
    Ok(all.iter().copied().filter(wanted).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Outcome<Command> {
        Command::parse(line.split_whitespace().map(String::from))
    }

    #[test]
    fn no_word_asks_for_help() {
        assert_eq!(parse("").unwrap(), Command::Help);
    }

    #[test]
    fn a_port_is_given_in_either_way_or_not_at_all() {
        let serve = |port, profile| Command::Serve { port, profile, url: None };
        assert_eq!(parse("serve").unwrap(), serve(8080, Profile::Development));
        assert_eq!(parse("serve --port 9000").unwrap(), serve(9000, Profile::Development));
        assert_eq!(parse("serve --port=9000 --release").unwrap(), serve(9000, Profile::Release));
    }

    #[test]
    fn what_is_no_port_is_refused_with_what_was_found() {
        for line in ["serve --port 0", "serve --port 65536", "serve --port=x"] {
            let why = parse(line).unwrap_err().to_string();
            assert!(why.starts_with("expected a port from 1 to 65535, found"), "{why:#}");
        }
        assert!(parse("serve 80").unwrap_err().to_string().ends_with("or --release, found \"80\""));
    }

    #[test]
    fn serve_takes_the_public_address() {
        let url = Some("https://a.example/r/".to_owned());
        let expected = Command::Serve { port: 81, profile: Profile::Development, url };
        assert_eq!(parse("serve --url https://a.example/r --port=81").unwrap(), expected);
        assert!(
            parse("serve --url")
                .unwrap_err()
                .to_string()
                .starts_with("--url: expected the address")
        );
    }

    #[test]
    fn an_unknown_word_is_refused_with_the_words_there_are() {
        assert!(
            parse("screenshots --dif")
                .unwrap_err()
                .to_string()
                .starts_with("expected --diff or --accept")
        );
        assert!(parse("tset").unwrap_err().to_string().ends_with("found \"tset\""));
        assert!(parse("build fast").unwrap_err().to_string().ends_with("found \"fast\""));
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
