//! The state of a cluster in words, with its buttons.

use crate::health::forecast::Outcome;
use crate::health::{Health, Repair, Wait};
use raft::RequestId;
use scenario::internal::typography::join;
use scenario::{Language, say};
use sim::{Act, RequestLife, World};

/// The maximum number of buttons.
pub(super) const MAX_BUTTONS: usize = 2;

/// The text about a cluster, from its facts alone or with a forecast.
#[derive(Clone, Debug, PartialEq)]
pub struct StateReport {
    /// The main sentence.
    pub sentence: String,
    /// Its reason, or other facts. May be empty.
    pub other: String,
    /// The numbers of the forecast, which differ a little from moment to moment. May be empty.
    pub figures: String,
    /// The label and the actions of each remedy that was tested. Their buttons come first.
    pub remedies: Vec<(String, Vec<Act>)>,
    /// Further actions that could help.
    pub repairs: Vec<Repair>,
    /// The outcome of the forecast, if there is one.
    pub outcome: Option<Outcome>,
    /// The fates of the oldest and the newest pending requests, in a few words.
    pub fates: Vec<(RequestId, String)>,
}

impl StateReport {
    /// The facts alone.
    #[must_use]
    pub fn of_facts(health: &Health, language: Language) -> Self {
        let mut sentences = health.conditions.iter().map(|it| it.sentence(language));
        Self {
            sentence: sentences.next().unwrap_or_default(),
            other: sentences.next().unwrap_or_default(),
            figures: String::new(),
            remedies: Vec::new(),
            repairs: health.repairs.iter().copied().take(MAX_BUTTONS).collect(),
            outcome: None,
            fates: Vec::new(),
        }
    }

    /// The text below the main sentence.
    #[must_use]
    pub fn second_line(&self) -> String {
        join([&self.other, &self.figures])
    }

    /// The reason why a request is pending, and its fate if that is known.
    #[must_use]
    pub fn pending(&self, world: &World, request: &RequestLife, language: Language) -> String {
        let wait = Wait::of(world, request);
        match self.fates.iter().find(|(id, _)| *id == request.id) {
            Some((_, fate)) if wait != Wait::Doomed => {
                say!(language, "wait-with-fate", wait = wait.phrase(language), fate = fate)
            }
            Some(_) | None => wait.phrase(language),
        }
    }
}
