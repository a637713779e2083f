//! The options of a playground.

use scenario::{Language, Run, Scenario};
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
    /// A preset with a real system's settings, such as `etcd-3.6` or `hashicorp-1.7`.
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

    pub(crate) fn initial_run(&self) -> Result<InitialRun, String> {
        let sources = [&self.scenario, &self.link, &self.lesson];
        let is_fresh = self.servers.is_some()
            || self.seed.is_some()
            || self.profile.is_some()
            || self.settings.is_some();
        let given = sources.iter().filter(|source| source.is_some()).count();
        if given > 1 || given == 1 && is_fresh {
            let fields = "servers, seed, profile and settings";
            return Err(format!("expected one of scenario, link and lesson, or {fields}"));
        }

        if let Some(link) = &self.link {
            let opened = scenario::internal::open_built_in(link.as_bytes());
            return Ok(match opened.map_err(|error| error.say(Language::ENGLISH))?.run {
                Run::Greeting => return Err(format!("expected a link, found \"{link}\"")),
                Run::Lesson(lesson) => parse_scenario(lesson.text)?,
                Run::Fresh(fresh) => {
                    let scenario = Scenario { script: fresh.script, ..Scenario::default() };
                    InitialRun::Scenario(Box::new(scenario))
                }
                Run::Link(link) => InitialRun::Link(link),
                Run::Scenario(scenario) => InitialRun::Scenario(scenario),
            });
        }

        let text = match (&self.scenario, &self.lesson) {
            (Some(text), _) => text.clone(),
            (None, Some(name)) => {
                let found = scenario::lessons::find(name).ok_or_else(|| {
                    let all = scenario::lessons::ALL.iter().map(|lesson| lesson.name);
                    let all = all.collect::<Vec<_>>().join(", ");
                    format!("expected a lesson of {all}, found \"{name}\"")
                })?;
                found.text.to_owned()
            }
            (None, None) => return self.fresh(),
        };
        parse_scenario(&text)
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

        let fresh = scenario::fresh(&pairs).map_err(|error| error.say(Language::ENGLISH))?;
        let scenario = Scenario { script: fresh.script, ..Scenario::default() };
        Ok(InitialRun::Scenario(Box::new(scenario)))
    }
}

/// A scenario's text, at its beginning.
fn parse_scenario(text: &str) -> Result<InitialRun, String> {
    let scenario =
        scenario::internal::parse_built_in(text).map_err(|mistakes| mistakes.first.to_string())?;
    Ok(InitialRun::Scenario(Box::new(scenario)))
}
