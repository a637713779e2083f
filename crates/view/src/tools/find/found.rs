//! The notes of a found run: which rule is off, what each action does to violate the property, and how it
//! breaks.

use raft::{Rule, RuleSet};
use scenario::typography::join;
use scenario::{Claim, Language, Moment, Scenario, Text, rows, text};
use sim::{Action, Property, Run, SettingAction, SettingValue, Time, WorldInput};
use sim_search::{Effect, effects};

/// The run with its notes in this language. Its own expectation says what breaks; without one the
/// servers never agree.
#[must_use]
pub fn with_notes(mut scenario: Scenario, language: Language) -> Scenario {
    let (at, property) = match violation(&scenario) {
        Some((at, property)) => (at, Some(property)),
        None => (scenario.end, None),
    };
    let failure = failure(property, language);
    scenario.title = Text::default().with(language, &failure);
    let sentences = Sentences::of(&scenario, property, at, language);
    let effects = effects(&scenario.script, property, at);
    let off: Vec<Rule> = off_in(&scenario).iter().collect();
    if !off.is_empty() {
        scenario.add_note(Moment::default(), language, &without(&off, language));
    }
    let moments: Vec<Moment> = scenario.script.actions.iter().map(Moment::from).collect();
    for ((moment, action), effect) in moments.into_iter().zip(&sentences.actions).zip(effects) {
        let note = match effect {
            Effect::LeadsTo { at, server, rules, directly } => {
                let Some(fired) = scenario::by_weight(&rules).first().copied() else { continue };
                let follows = scenario::decision(server, fired, language);
                // Microseconds say nothing to a reader.
                let time = Time(at.0 / 1_000 * 1_000);
                if directly {
                    text!(language, "found-leads-to", act = action, time = time, follows = follows)
                } else {
                    text!(language, "found-allows", act = action, time = time, follows = follows)
                }
            }
            Effect::Decides => text!(language, "found-decides", act = action),
            Effect::Nothing => continue,
        };
        scenario.add_note(moment, language, &note);
    }
    scenario.add_note(Moment::new(at), language, &sentences.violation.unwrap_or(failure));
    scenario
}

/// The property that a found run breaks, and when; none if its servers never agree.
pub(crate) fn violation(found: &Scenario) -> Option<(Time, Property)> {
    found.expectations.iter().find_map(|expect| match expect.claim {
        Claim::Violates(at, property) => Some((at, property)),
        Claim::At(..) | Claim::Finally(_) | Claim::CostRatio(_) | Claim::Always(_) => None,
    })
}

/// `“Leader Completeness” breaks`.
pub(crate) fn failure(property: Option<Property>, language: Language) -> String {
    match property {
        Some(property) => {
            let property = language.part(rows!("property"), property.id(), 0);
            text!(language, "find-violation", property = property)
        }
        None => text!(language, "find-stuck").to_owned(),
    }
}

/// The rules that are off from the beginning, or that an action switches off.
fn off_in(scenario: &Scenario) -> RuleSet {
    let switched = scenario.script.actions.iter().filter_map(|timed| {
        let Action::Setting(SettingAction::Set((_, SettingValue::Rules(off)))) = &timed.action
        else {
            return None;
        };
        Some(*off)
    });
    let all = switched.chain([scenario.script.settings.raft.off]);
    all.flat_map(|off| off.iter().collect::<Vec<_>>()).collect()
}

/// The rules that are off, and what servers do instead if they are few.
fn without(off: &[Rule], language: Language) -> String {
    const FEW: usize = 3;
    if FEW < off.len() {
        let ids: Vec<&str> = off.iter().map(|rule| rule.id()).collect();
        return text!(language, "found-rules", rules = ids.join(", "));
    }
    let one = |rule: &Rule| {
        let instead = language.part(rows!("off"), rule.id(), 0);
        text!(language, "found-rule", rule = rule.id(), instead = instead)
    };
    join(off.iter().map(one))
}

/// The sentences of a run that its notes need.
#[derive(Default)]
struct Sentences {
    /// Each action.
    actions: Vec<String>,
    /// The property that is violated.
    violation: Option<String>,
}

impl Sentences {
    fn of(
        scenario: &Scenario,
        property: Option<Property>,
        until: Time,
        language: Language,
    ) -> Self {
        let mut run = Run::new(&scenario.script);
        let mut sentences = Self::default();
        while run.step(&scenario.script, until).is_some() {
            let world = run.world();
            let record = run.world().record();
            if let WorldInput::Action(_) = record.input {
                sentences.actions.push(scenario::headline(record, language));
            }
            let mut violations = record.consequences.violations.iter();
            let violation =
                violations.find(|it| Some(it.property) == property && record.time == until);
            let violation_text = violation
                .map(|it| scenario::explain_violation_in(world, record.number, it, language));
            sentences.violation = sentences.violation.or(violation_text);
        }
        sentences
    }
}
