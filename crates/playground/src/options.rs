//! The options of a playground.

use scenario::{Language, Run, Scenario};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The options of a playground: a scenario, a link or a lesson; or a fresh cluster, which the other
/// fields describe. By default it has five servers, as on the page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct Options {
    /// The text of a scenario.
    pub scenario: Option<String>,
    /// A link to a moment: its fragment, or the whole address.
    pub link: Option<String>,
    /// The name of a lesson.
    pub lesson: Option<String>,
    /// The number of servers of a fresh cluster.
    pub servers: Option<u8>,
    /// The seed of a fresh cluster.
    pub seed: Option<u32>,
    /// The settings of a real system: `etcd`, `consul`, `tikv`.
    pub profile: Option<String>,
    /// Settings of a fresh cluster, as a scenario names them: `{ "network loss": "5%" }`.
    pub settings: Option<BTreeMap<String, String>>,
    /// The language of sentences, by its code: `en`, `ko`.
    pub language: Option<String>,
}

/// The initial run.
pub(crate) enum Beginning {
    /// A scenario, at its beginning.
    Scenario(Box<Scenario>),
    /// A moment of a run.
    Link(Box<scenario::link::ShareLink>),
}

impl Options {
    /// The names of all fields.
    pub const FIELDS: &'static [&'static str] =
        &["scenario", "link", "lesson", "servers", "seed", "profile", "settings", "language"];

    /// The language of sentences.
    pub(crate) fn language(&self) -> Result<Language, String> {
        let Some(code) = &self.language else { return Ok(Language::ENGLISH) };
        Language::from_code(code).ok_or_else(|| {
            let all: Vec<&str> = Language::ALL.iter().map(|language| language.code()).collect();
            format!("expected a language of {}, found \"{code}\"", all.join(", "))
        })
    }

    pub(crate) fn beginning(&self) -> Result<Beginning, String> {
        let whole = [&self.scenario, &self.link, &self.lesson];
        let is_fresh = self.servers.is_some()
            || self.seed.is_some()
            || self.profile.is_some()
            || self.settings.is_some();
        let given = whole.iter().filter(|it| it.is_some()).count();
        if 1 < given || given == 1 && is_fresh {
            let fields = "servers, seed, profile and settings";
            return Err(format!("expected one of scenario, link and lesson, or {fields}"));
        }
        if let Some(link) = &self.link {
            let opened = scenario::internal::open_built_in(link.as_bytes());
            return Ok(match opened.map_err(|error| error.say(Language::ENGLISH))?.run {
                Run::Greeting => return Err(format!("expected a link, found \"{link}\"")),
                Run::Lesson(lesson) => written(lesson.text)?,
                Run::Fresh(fresh) => {
                    let scenario = Scenario { script: fresh.script, ..Scenario::default() };
                    Beginning::Scenario(Box::new(scenario))
                }
                Run::Link(link) => Beginning::Link(link),
                Run::Scenario(scenario) => Beginning::Scenario(scenario),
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
        written(&text)
    }

    /// A fresh cluster.
    fn fresh(&self) -> Result<Beginning, String> {
        let of = |name: &str, value: Option<String>| value.map(|value| (name.to_owned(), value));
        let servers = self.servers.as_ref().map(ToString::to_string);
        let seed = self.seed.as_ref().map(ToString::to_string);
        let own = [of("servers", servers), of("seed", seed), of("profile", self.profile.clone())];
        let mut pairs: Vec<(String, String)> = own.into_iter().flatten().collect();
        pairs.extend(
            self.settings.iter().flatten().map(|(name, value)| (name.clone(), value.clone())),
        );
        let fresh = scenario::fresh(&pairs).map_err(|error| error.say(Language::ENGLISH))?;
        let scenario = Scenario { script: fresh.script, ..Scenario::default() };
        Ok(Beginning::Scenario(Box::new(scenario)))
    }
}

/// A scenario's text, at its beginning.
fn written(text: &str) -> Result<Beginning, String> {
    let scenario = scenario::internal::parse_built_in(text).map_err(|it| it.first.to_string())?;
    Ok(Beginning::Scenario(Box::new(scenario)))
}
