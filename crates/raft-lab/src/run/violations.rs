//! The rows of the summary about violations. One cause often violates several properties on several servers, and is
//! told once.

use super::text::row;
use playback::messages::Narrator;
use scenario::typography::join;
use scenario::{Departures, Language, explain_violation, explain_violation_in};
use sim::World;

/// The first violation of one property at one index.
pub(super) struct FirstViolation {
    property: &'static str,
    sentence: String,
    /// The sentences about its cause and its writes, which other rows may have too.
    background: Vec<String>,
    /// The text with which a failed expectation quotes it.
    quote: String,
    /// The number of violations that repeat it.
    repetitions: usize,
}

impl FirstViolation {
    pub(super) fn all(world: &World, narrator: &Narrator<'_>, language: Language) -> Vec<Self> {
        let mut keys = Vec::new();
        let mut all: Vec<Self> = Vec::new();
        for (record, violation) in world.violations() {
            let key = (violation.property, violation.index);
            if let Some(position) = keys.iter().position(|other| *other == key) {
                all[position].repetitions += 1;
                continue;
            }

            let cause = Departures::of(world, *record).cause(violation.property, language);
            keys.push(key);
            all.push(Self {
                property: violation.property.id(),
                sentence: explain_violation(violation, language),
                background: cause
                    .into_iter()
                    .chain(narrator.violated_histories(*record, violation))
                    .collect(),
                quote: explain_violation_in(world, *record, violation, language),
                repetitions: 0,
            });
        }
        all
    }

    /// Its row, without the background that the summary has so far.
    pub(super) fn row(&self, summary: &str) -> String {
        let new = self.background.iter().filter(|sentence| !summary.contains(*sentence));
        let text = join([&self.sentence].into_iter().chain(new));
        match self.repetitions {
            0 => row("violation", format!("{}: {text}", self.property)),
            count => row("violation", format!("{}, {} times: {text}", self.property, count + 1)),
        }
    }

    /// A later paragraph, which refers to that row instead of quoting it.
    pub(super) fn referred_to(&self, paragraph: &str) -> String {
        paragraph
            .replace(&format!("found {}", self.quote), "found the violation above")
            .replace(&self.quote, "see above.")
    }
}
