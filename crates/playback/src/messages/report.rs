//! The state of a cluster in words, with its buttons.

use crate::health::forecast::Outcome;
use crate::health::{Health, Repair, Wait};
use raft::RequestId;
use scenario::typography::join;
use scenario::{Language, text};
use sim::{Action, ClientRequest, World};

/// The maximum number of buttons.
pub(super) const MAX_BUTTONS: usize = 2;

/// The number of conditions that a report states as its facts.
pub(super) const FACTS: usize = 2;

/// The text about a cluster. A forecast adds to its facts, and changes none of their words.
#[derive(Clone, Debug, PartialEq)]
pub struct StateReport {
    /// The most important fact.
    pub sentence: String,
    /// The second one. May be empty.
    pub second_fact: String,
    /// The future of writes. Empty without a forecast.
    pub outlook: &'static str,
    /// Its causes, and other faults. May be empty.
    pub causes: String,
    /// The numbers of the forecast, which differ a little from moment to moment. May be empty.
    pub numbers: String,
    /// The label and the actions of each remedy that was tested. Their buttons come first.
    pub remedies: Vec<(String, Vec<Action>)>,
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
            second_fact: sentences.next().unwrap_or_default(),
            outlook: "",
            causes: String::new(),
            numbers: String::new(),
            remedies: Vec::new(),
            repairs: health.repairs.iter().copied().take(MAX_BUTTONS).collect(),
            outcome: None,
            fates: Vec::new(),
        }
    }

    /// The text below the main sentence.
    #[must_use]
    pub fn second_line(&self) -> String {
        join([&self.second_fact, self.outlook, &self.causes, &self.numbers])
    }

    /// The whole text, apart from the numbers of the forecast.
    #[must_use]
    pub fn without_numbers(&self) -> String {
        join([&self.sentence, &self.second_fact, self.outlook, &self.causes])
    }

    /// The reason why a request is pending, and its fate if that is known.
    #[must_use]
    pub fn pending(&self, world: &World, request: &ClientRequest, language: Language) -> String {
        let wait = Wait::of(world, request);
        match self.fates.iter().find(|(id, _)| *id == request.id) {
            Some((_, fate)) if wait != Wait::Superseded => {
                text!(language, "wait-with-fate", wait = wait.phrase(language), fate = fate)
            }
            Some(_) | None => wait.phrase(language),
        }
    }
}
