//! The options of a playground.

use scenario::{Language, RunSource, Scenario};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The run to open. Set one of `scenario`, `link` and `lesson`, or configure a new cluster with `servers`, `seed`,
/// `profile` and `settings`. The default is a new cluster of five servers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct Options {
    /// The text of a scenario.
    pub scenario: Option<String>,
    /// A share link: the whole URL, or the part after `#`.
    pub link: Option<String>,
    /// The name of a lesson.
    pub lesson: Option<String>,
    /// The number of servers in a new cluster.
    pub servers: Option<u8>,
    /// The random seed of a new cluster.
    pub seed: Option<u32>,
    /// A preset with a real system's settings, such as `etcd-3.6` or `vault-1.19`.
    pub profile: Option<String>,
    /// The settings of a new cluster, in scenario syntax: `{ "network loss": "5%" }`.
    pub settings: Option<BTreeMap<String, String>>,
    /// The language of explanations: `en`, `ko` or `zh`.
    pub language: Option<String>,
}

/// The initial run.
pub(crate) enum InitialRun {
    /// A scenario, opened at time 0.
    Scenario(Box<Scenario>),
    /// A share link.
    Link(Box<scenario::link::ShareLink>),
}

impl Options {
    /// The names of all fields.
    pub const FIELDS: &'static [&'static str] =
        &["scenario", "link", "lesson", "servers", "seed", "profile", "settings", "language"];

    /// The language of explanations.
    pub(crate) fn language(&self) -> Result<Language, String> {
        let Some(code) = &self.language else { return Ok(Language::ENGLISH) };
        Language::from_code(code).ok_or_else(|| {
            let all: Vec<&str> = Language::ALL.iter().map(|language| language.code()).collect();
            format!("expected a language of {}, found \"{code}\"", all.join(", "))
        })
    }

    /// The run that the options describe. It is an error if they describe several.
    pub(crate) fn initial_run(&self) -> Result<InitialRun, String> {
        let sources = [&self.scenario, &self.link, &self.lesson];
        let is_fresh = self.servers.is_some()
            || self.seed.is_some()
            || self.profile.is_some()
            || self.settings.is_some();
        let given = sources.iter().filter(|source| source.is_some()).count();
        if given > 1 || (given == 1 && is_fresh) {
            let fields = "servers, seed, profile and settings";
            return Err(format!("expected one of scenario, link and lesson, or {fields}"));
        }

        if let Some(link) = &self.link {
            open_link(link)
        } else if let Some(text) = &self.scenario {
            parse_scenario(text)
        } else if let Some(name) = &self.lesson {
            open_lesson(name)
        } else {
            self.fresh()
        }
    }

    /// A fresh cluster.
    fn fresh(&self) -> Result<InitialRun, String> {
        let servers = self.servers.as_ref().map(ToString::to_string);
        let seed = self.seed.as_ref().map(ToString::to_string);

        let mut pairs: Vec<(String, String)> = Vec::new();
        for (name, value) in
            [("servers", servers), ("seed", seed), ("profile", self.profile.clone())]
        {
            if let Some(value) = value {
                pairs.push((name.to_owned(), value));
            }
        }
        for (name, value) in self.settings.iter().flatten() {
            pairs.push((name.clone(), value.clone()));
        }

        let fresh =
            scenario::fresh_cluster(&pairs).map_err(|error| error.text(Language::ENGLISH))?;
        Ok(run_of_script(fresh.script))
    }
}

fn open_link(link: &str) -> Result<InitialRun, String> {
    let opened = scenario::open_built_in(link);
    let opened = opened.map_err(|error| error.text(Language::ENGLISH))?;

    match opened.run {
        RunSource::Default => Err(format!("expected a link, found \"{link}\"")),
        RunSource::Lesson(lesson) => parse_scenario(lesson.text),
        RunSource::Fresh(fresh) => Ok(run_of_script(fresh.script)),
        RunSource::Link(link) => Ok(InitialRun::Link(link)),
        RunSource::Scenario(scenario) => Ok(InitialRun::Scenario(scenario)),
    }
}

fn open_lesson(name: &str) -> Result<InitialRun, String> {
    let Some(lesson) = scenario::lessons::find(name) else {
        let names: Vec<&str> = scenario::lessons::ALL.iter().map(|lesson| lesson.name).collect();
        return Err(format!("expected a lesson of {}, found \"{name}\"", names.join(", ")));
    };
    parse_scenario(lesson.text)
}

fn run_of_script(script: sim::Script) -> InitialRun {
    InitialRun::Scenario(Box::new(Scenario { script, ..Scenario::default() }))
}

/// A scenario's text, at its beginning.
fn parse_scenario(text: &str) -> Result<InitialRun, String> {
    let scenario = scenario::parse_built_in(text).map_err(|errors| errors.first.to_string())?;
    Ok(InitialRun::Scenario(Box::new(scenario)))
}
