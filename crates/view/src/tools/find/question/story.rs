//! A run that a search has found, with the few steps that matter.

use playback::messages::table::with_narration;
use raft::{Fired, NodeId, Rule};
use scenario::{Claim, Departures, Expectation, Language, Scenario, SourceLine, decision_in};
use sim::{Action, Record, Run, Script, Time, Timeline, Violation, WorldInput};

/// A run that continues a moment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Story {
    script: Script,
    start: Time,
    end: Time,
    /// The number of its new steps.
    pub(crate) steps: usize,
    /// The steps that matter, in order.
    events: Vec<(Time, StoryEvent)>,
    /// The first violation in the new steps.
    pub(crate) violation: Option<(Time, Violation)>,
    /// The things outside Raft before the new steps. A search adds none.
    pub(crate) circumstances: Departures,
}

#[derive(Clone, Debug, PartialEq)]
enum StoryEvent {
    /// A fault, a repair or a request.
    Action(Box<Record>),
    Rule(Box<Record>, NodeId, Fired),
}

impl StoryEvent {
    /// Outside manual mode every action counts, because a shortened run has only those that it needs.
    fn of(record: &Record, is_manual: bool) -> Option<Self> {
        const RULES: [Rule; 4] =
            [Rule::DeletesConflict, Rule::Commits, Rule::WinsElection, Rule::GrantsVote];
        if let Some((server, rule)) =
            record.consequences.server.zip(record.consequences.decisive_rules.iter().next())
        {
            return Some(Self::Rule(
                Box::new(record.clone()),
                server,
                Fired::SkipsDisabledRule { rule },
            ));
        }

        let fired = |rule: &Rule| record.consequences.rules.iter().find(|it| it.rule() == *rule);
        // A vote matters only as the cause of a violation.
        let rules = &RULES[..RULES.len() - usize::from(record.consequences.violations.is_empty())];
        if let Some((server, fired)) = record.consequences.server.zip(rules.iter().find_map(fired))
        {
            return Some(Self::Rule(Box::new(record.clone()), server, *fired));
        }
        let WorldInput::Action(action) = &record.input else { return None };
        let is_fault = matches!(
            action,
            Action::Disk(_) | Action::Link(_) | Action::Server(sim::ServerAction::Crash(_))
        );
        ((is_fault || !is_manual) && action.switches_manual().is_none())
            .then(|| Self::Action(Box::new(record.clone())))
    }

    fn text(&self, language: Language) -> String {
        match self {
            Self::Action(record) => scenario::headline(record, language),
            Self::Rule(record, server, fired) => decision_in(record, *server, fired, language),
        }
    }
}

impl Story {
    /// The story of a script that continues the current moment of a run.
    pub(crate) fn of(script: Script, end: Time, timeline: &Timeline) -> Self {
        let known = timeline.actions_done();
        let begins = timeline.now();
        let record = timeline.record();
        let mut run = Run::new(&script);
        let mut turns = Vec::new();
        let mut violation = None;
        while let Some(it) = run.step(&script, end) {
            if record < it.number {
                let first = it.consequences.violations.iter().find(|it| !it.property.is_liveness());
                violation = violation.or(first.map(|first| (it.time, *first)));
                let time = it.time;
                let record = it.clone();
                turns.extend(
                    StoryEvent::of(&record, run.world().settings().manual).map(|turn| (time, turn)),
                );
            }
        }
        let steps =
            script.actions.iter().skip(known).filter(|it| it.action.switches_manual().is_none());
        let circumstances = Departures::of(timeline.world(), u64::MAX);
        Self {
            steps: steps.count(),
            script,
            start: begins,
            end,
            events: turns,
            violation,
            circumstances,
        }
    }

    /// The last steps that matter.
    pub(crate) fn summary(&self, max: usize, language: Language) -> Vec<String> {
        let last = &self.events[self.events.len().saturating_sub(max)..];
        let skipped = (last.len() < self.events.len()).then(|| "…".to_owned());
        skipped.into_iter().chain(last.iter().map(|(_, it)| it.text(language))).collect()
    }

    /// The run with a note for each step that matters, between a first and a last one.
    pub(crate) fn scenario(&self, texts: &[String; 3], language: Language) -> Scenario {
        let notes: Vec<_> = self.events.iter().map(|(at, it)| (*at, it.text(language))).collect();
        let mut scenario =
            with_narration(self.script.clone(), (self.start, &notes, self.end), texts, language);
        let expect = |(at, it): (Time, Violation)| Expectation {
            line: SourceLine(0),
            claim: Claim::Violates(at, it.property),
        };
        scenario.expectations.extend(self.violation.map(expect));
        scenario.end = scenario.default_end();
        scenario
    }
}
