//! The sentence about the cluster, with its buttons.

use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::surroundings::HeadlineRoom;
use crate::tools::violation::state::ViolationMsg;
use core::mem::{Discriminant, discriminant};
use playback::messages::{StateReport, ViolationSummary, activity};
use playback::{Condition, Health, Outcome, Repair};
use raft::RequestId;
use scenario::typography::join;
use scenario::{rows, text};
use sim::WorkingLeader;

/// The state of the cluster in a sentence or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    /// The main sentence.
    pub sentence: String,
    /// The second fact, and then the forecast. May be empty.
    pub detail: String,
    /// The label and the message of each action that could help.
    pub repairs: Vec<(String, PlayerMsg)>,
    /// The reason and the fate of pending requests.
    pub(crate) fates: Vec<(RequestId, String)>,
    /// The kind of the sentence. A screen reader hears only its changes.
    pub kind: (Option<Outcome>, Option<Discriminant<Condition>>),
    /// True if it names a violation.
    pub is_violation: bool,
    /// The definition of the property, while its violation is explained.
    pub definition: Option<String>,
    /// True if the run has played on, and the next look ahead is still to come.
    pub is_outdated: bool,
    /// True if its forecast is still being computed.
    pub is_interim: bool,
}

impl Headline {
    /// The sentence that an embed shows in the place of the last event: none if it has the panel Why, and none in manual
    /// mode, where each step matters.
    #[must_use]
    pub fn of_embed(player: &Player) -> Option<Self> {
        if player.surroundings.has_why
            || player.surroundings.headline == HeadlineRoom::Panel
            || player.playback.is_manual()
        {
            return None;
        }
        Some(Self::of(player))
    }

    /// The sentence about the shown moment of a simulated run.
    #[must_use]
    pub fn of(player: &Player) -> Self {
        if let Some(held) = &player.displayed_health {
            return Self {
                is_outdated: held.is_outdated,
                is_interim: held.is_interim,
                ..Self::new(player, &held.health, &held.report)
            };
        }
        let health = Health::of(player.timeline().world());
        let mut headline = Self::new(player, &health, &player.report(&health));
        if player.has_violation_in_headline() {
            headline.name_violation(player);
        }
        headline
    }

    /// Replaces the words by those of the violation that is explained. They stay while its rows are visited.
    fn name_violation(&mut self, player: &Player) {
        let language = player.language;
        let explained =
            player.playback.causal_chain().zip(ViolationSummary::of(&player.playback, language));
        let Some((chain, violation)) = explained else { return };

        let property = language.part(rows!("property"), chain.violation.property.id(), 0);
        let replay = player.replay_label(&violation);
        self.sentence = text!(language, "story-violated", property = property);
        self.repairs = replay
            .map(|label| (label.to_owned(), PlayerMsg::Violation(ViolationMsg::Replay)))
            .into_iter()
            .collect();
        self.definition = Some([violation.sentence, violation.section].join(" "));
        self.detail = violation.text;
        self.is_violation = true;
        self.is_interim = false;
    }

    fn new(player: &Player, health: &Health, report: &StateReport) -> Self {
        let language = player.language;
        let mut repairs = Vec::new();
        if only_needs_time(player, report) {
            repairs.push((text!(language, "health-play").to_owned(), PlayerMsg::PlayOrPause));
        }
        for (label, actions) in &report.remedies {
            repairs.push((label.clone(), PlayerMsg::ActAll(actions.clone())));
        }
        for repair in &report.repairs {
            if *repair != Repair::ShowViolation(player.timeline().record())
                && let Some(msg) = msg(*repair)
            {
                repairs.push((repair.label(language), msg));
            }
        }

        let world = player.timeline().world();
        let foreseen =
            world.pending().filter(|request| report.fates.iter().any(|it| it.0 == request.id));
        let fates = foreseen.map(|request| (request.id, report.pending(world, request, language)));

        // An embed has no second line, so a failure brings its forecast along. A stage has no room for the causes.
        let is_in_random_fault = matches!(report.outcome, Some(Outcome::Unstable | Outcome::Stuck));
        let sentence = match player.surroundings.headline {
            HeadlineRoom::Caption if is_in_random_fault => join([&report.sentence, report.outlook]),
            HeadlineRoom::Line if is_in_random_fault => report.without_numbers(),
            HeadlineRoom::Panel | HeadlineRoom::Line | HeadlineRoom::Caption => {
                report.sentence.clone()
            }
        };

        // The conditions of an unstable cluster change all the time.
        let is_unstable = report.outcome == Some(Outcome::Unstable);
        let condition =
            if is_unstable { None } else { health.conditions.first().map(discriminant) };
        let mut other = report.second_line();
        if report.second_fact.is_empty() {
            other = join([activity(world, player.code().is_some(), language), other]);
        }
        Self {
            sentence,
            detail: other,
            repairs,
            fates: fates.collect(),
            kind: (report.outcome, condition),
            is_violation: health.violated().is_some(),
            definition: None,
            is_outdated: false,
            is_interim: player.is_forecasting(),
        }
    }

    /// True if writes fail, and will go on failing.
    #[must_use]
    pub const fn is_failing(&self) -> bool {
        matches!(self.kind.0, Some(Outcome::Unstable | Outcome::Stuck))
    }

    /// True if the sentence rests on a look ahead.
    #[must_use]
    pub const fn has_forecast(&self) -> bool {
        self.kind.0.is_some()
    }
}

/// True if a paused cluster in the lab has no working leader, and will elect one without help.
fn only_needs_time(player: &Player, report: &StateReport) -> bool {
    let is_paused = !player.is_moving()
        && !player.playback.is_manual()
        && player.surroundings.headline == HeadlineRoom::Panel;
    is_paused
        && report.outcome == Some(Outcome::Works)
        && WorkingLeader::new(player.timeline().world()).current().is_none()
}

fn msg(repair: Repair) -> Option<PlayerMsg> {
    match repair {
        Repair::ShowViolation(record) | Repair::RewindRecovery(record) => {
            Some(PlayerMsg::SeekRecord(record))
        }
        Repair::Recover(id) => Some(PlayerMsg::OpenRecoveries(id)),
        // The list of pending messages has that button.
        Repair::Deliver(_) => None,
        Repair::Restart(_) | Repair::Unfreeze(_) | Repair::Heal | Repair::Disk(_) => {
            repair.actions().pop().map(PlayerMsg::Act)
        }
        Repair::RestartSite(_) => Some(PlayerMsg::ActAll(repair.actions())),
    }
}
