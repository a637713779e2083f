//! A fresh cluster as the parameters of a URL: `servers=3&seed=7&profile=etcd&network.loss=5%&at=2s`.
//!
//! Invariant: a parameter is valid only if it is a valid line of a scenario.

use crate::format::parse::{TEXT_VERSION, parse};
use crate::language::Language;
use crate::language::phrase::{Mismatch, Phrase, phrase};
use crate::syntax::error::ParseError;
use crate::syntax::limits::MAX_LINK_BYTES;
use crate::syntax::percent::decoded;
use crate::syntax::time::read_time;
use crate::syntax::words::Words;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use sim::{Script, Setting, Time};

/// A fresh cluster, and the moment that is shown of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FreshCluster {
    /// The settings and the seed, without actions.
    pub script: Script,
    /// The moment.
    pub at: Time,
}

/// A mistake in the parameters of a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParameterError {
    /// The parameter, as far as it goes: `servers=many`.
    pub(crate) parameter: String,
    mismatch: Box<Mismatch>,
}

impl ParameterError {
    fn new(parameter: &str, mismatch: Mismatch) -> Self {
        let parameter = match parameter.char_indices().nth(Self::MAX_SHOWN_CHARS) {
            None => parameter.to_string(),
            Some((end, _)) => format!("{}…", &parameter[..end]),
        };
        Self { parameter, mismatch: Box::new(mismatch) }
    }

    /// The longest parameter that is shown in full, in characters.
    const MAX_SHOWN_CHARS: usize = 40;

    /// The mistake: `servers=many: expected a number, found "many"`.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        format!("{}: {}", self.parameter, self.mismatch.text(language))
    }
}

/// Parses the parameters of a URL into a new cluster.
///
/// # Errors
/// The text is too long, or a parameter lacks its `=`; otherwise as for [`fresh_cluster`].
pub fn parameters(text: &str) -> Result<FreshCluster, ParameterError> {
    if text.len() > MAX_LINK_BYTES {
        let expected = phrase!("wants-text", max = MAX_LINK_BYTES);
        return Err(mismatch_error(text, expected, phrase!("found-bytes", count = text.len())));
    }

    let mut pairs = Vec::new();
    for parameter in text.split('&').filter(|parameter| !parameter.is_empty()) {
        let Some((name, value)) = parameter.split_once('=') else {
            return Err(mismatch_error(
                parameter,
                phrase!("wants-pair"),
                ParseError::quote(parameter),
            ));
        };

        // A URL writes the setting `network loss` as `network.loss`.
        pairs.push((decoded(name).replace('.', " "), decoded(value)));
    }
    fresh_cluster(&pairs)
}

/// Parses names and values, such as `network loss` and `5%`, into a new cluster.
///
/// # Errors
/// The first invalid parameter.
pub fn fresh_cluster(pairs: &[(String, String)]) -> Result<FreshCluster, ParameterError> {
    let header = format!("raft-scenario {TEXT_VERSION}\n");
    let mut lines = Vec::new();
    let mut at = Time::ZERO;
    let mut seen = Vec::new();

    for (name, value) in pairs {
        let shown = format!("{}={value}", name.replace(' ', "."));
        let name = name.trim().to_ascii_lowercase();
        if seen.contains(&name) {
            return Err(mismatch_error(
                &shown,
                phrase!("wants-parameter-once"),
                phrase!("found-second"),
            ));
        }

        // A line break would smuggle a second line into the scenario.
        if value.chars().any(char::is_control) {
            return Err(mismatch_error(
                &shown,
                phrase!("wants-line-value"),
                phrase!("found-lines"),
            ));
        }

        if name == "at" {
            at = moment(value).map_err(|error| from_parse_error(&shown, error))?;
            seen.push(name);
            continue;
        }

        let is_known = ["seed", "profile"].contains(&name.as_str())
            || Setting::ALL.iter().any(|row| row.name == name);
        if !is_known {
            return Err(mismatch_error(
                &shown,
                phrase!("wants-parameter"),
                ParseError::quote(&name),
            ));
        }

        // Each line is first parsed alone, so that an error names its parameter.
        let line = format!("{name} {value}\n");
        parse(&format!("{header}{line}")).map_err(|error| from_parse_error(&shown, error))?;

        // Other parameters override those of a profile.
        if name == "profile" {
            lines.insert(0, line);
        } else {
            lines.push(line);
        }
        seen.push(name);
    }

    // Parameters that are valid alone may contradict each other.
    let all = format!("{header}{}", lines.concat());
    let scenario =
        parse(&all).map_err(|error| from_parse_error(lines.concat().trim_end(), error))?;
    Ok(FreshCluster { script: scenario.script, at })
}

/// A moment, as a scenario writes it: `1.6s`, `400ms`.
///
/// # Errors
/// The text is not a single time with a unit.
pub fn moment(text: &str) -> Result<Time, ParseError> {
    let mut words = Words::new(1, text);
    let at = read_time(&mut words)?;
    words.end()?;
    Ok(at)
}

fn from_parse_error(parameter: &str, error: ParseError) -> ParameterError {
    ParameterError::new(parameter, error.into_mismatch())
}

fn mismatch_error(parameter: &str, expected: Phrase, found: Phrase) -> ParameterError {
    ParameterError::new(parameter, Mismatch { expected, found, hint: None })
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::Duration;

    fn of(text: &str) -> FreshCluster {
        parameters(text).unwrap_or_else(|error| panic!("{text}: {error:?}"))
    }

    fn error_of(text: &str) -> ParameterError {
        parameters(text).expect_err(text)
    }

    #[test]
    fn a_fresh_cluster_is_written_in_an_address() {
        let fresh = of("servers=3&seed=7&at=1.5s");
        assert_eq!((fresh.script.settings.servers, fresh.script.seed), (3, 7));
        assert_eq!((fresh.at, fresh.script.actions.len()), (Time::ms(1_500), 0));
        assert_eq!(
            of(""),
            FreshCluster { script: parse("raft-scenario 1").expect("it").script, at: Time::ZERO }
        );
        let loss = |text: &str| of(text).script.settings.link.loss_ppm;
        for text in
            ["network.loss=5%", "network+loss=5%25", "network%20loss=5%", "network.loss=5%&"]
        {
            assert_eq!(loss(text), 50_000, "{text}");
        }
        assert_eq!(of("rules.off=keeps-vote").script.settings.raft.off.iter().count(), 1);
    }

    #[test]
    fn what_is_reported_beside_a_profile_wins_wherever_it_is() {
        let heartbeat = |text: &str| of(text).script.settings.heartbeat;
        let profile = heartbeat("profile=etcd");
        assert_ne!(profile, Duration::ms(40));
        assert_eq!(heartbeat("heartbeat=40ms&profile=etcd"), Duration::ms(40));
        assert_eq!(heartbeat("profile=etcd&heartbeat=40ms"), Duration::ms(40));
    }

    #[test]
    fn what_cannot_be_says_which_what_was_expected_and_what_was_found() {
        let many = error_of("seed=7&servers=many");
        assert_eq!(
            (&*many.parameter, &*many.mismatch.found.text(Language::ENGLISH)),
            ("servers=many", "\"many\"")
        );
        for (text, found) in [
            ("server=3", "\"server\""),
            ("servers", "\"servers\""),
            ("at=later", "\"later\""),
            ("profile=etc", "\"etc\""),
            ("servers=3&servers=5", "a second one"),
            ("title=x", "\"title\""),
            ("seed=1%0aat+1ms+crash+S1", "more than one"),
            ("at=1s+2s", "\"2s\""),
        ] {
            assert_eq!(error_of(text).mismatch.found.text(Language::ENGLISH), found, "{text}");
        }
        assert!(error_of(&"x".repeat(1 << 17)).text(Language::ENGLISH).contains("at most"));
    }
}
