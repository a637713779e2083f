//! The look ahead behind the sentence about the cluster. Until it is ready, that states only facts.

pub(crate) mod state;

use crate::state::player::{Handler, Player};
use core::task::Poll;
use playback::messages::StateReport;
use playback::{Forecast, Health};
use state::{Forecasts, Latest, Subject};
use std::cell::OnceCell;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Forecaster;

impl Handler for Forecaster {
    fn after_message(&self, player: &mut Player) {
        let Some(subject) = Subject::of(player) else { return };
        if !player.defers_work {
            if player.forecasts.exactly(subject).is_none() {
                player.forecasts = Forecasts::of(subject, OnceCell::new());
            }
        } else if player.displayed_health.is_none() && player.forecasts.has_answer(subject, player)
        {
            player.forecasts.described = Some(Health::of(player.timeline().world()));
        }
    }

    fn report(&self, player: &Player, health: &Health) -> Option<StateReport> {
        let subject = Subject::of(player)?;
        let forecasts = &player.forecasts;
        let world = player.timeline().world();
        let report =
            |it: &Option<Forecast>| Some(it.as_ref()?.report(world, health, player.language));
        let compute = || Forecast::start(player.timeline(), subject.origin).finish();

        if !player.defers_work {
            return match forecasts.exactly(subject) {
                Some(last) => report(last.forecast.get_or_init(compute)),
                None => report(&compute()),
            };
        }

        let last = forecasts.last.as_ref()?;
        let forecast = last.forecast.get()?;
        if forecasts.has_answer(subject, player) {
            return report(forecast);
        }

        let earlier = forecasts.described.as_ref()?;
        let has_same_action = last.subject.has_action_of(subject);
        Some(forecast.as_ref()?.interim_report(
            earlier,
            has_same_action,
            world,
            health,
            player.language,
        ))
    }

    fn has_work(&self, player: &Player) -> bool {
        let is_needed = player.displayed_health.is_none() || player.forecasts.is_requested;
        player.defers_work
            && is_needed
            && Subject::of(player).is_some_and(|it| !player.forecasts.has_answer(it, player))
    }

    /// An unfinished forecast for another moment is dropped.
    fn resume_work(&self, player: &mut Player) {
        let Some(current) = Subject::of(player) else { return };
        let is_moving = player.is_moving();
        let running = &mut player.forecasts.running;

        running.take_if(|(subject, _)| !subject.serves(current, is_moving));
        let (subject, computation) = running.get_or_insert_with(|| {
            (current, Forecast::start(player.playback.timeline(), current.origin))
        });

        if let Poll::Ready(forecast) = computation.resume() {
            player.forecasts = Forecasts::of(*subject, forecast.into());
            self.after_message(player);
        }
    }
}

impl Subject {
    /// The subject of the player's moment; none if it can have no forecast.
    fn of(player: &Player) -> Option<Self> {
        let origin = player.playback.forecast_origin()?;
        Some(Self { origin, revision: player.revision })
    }

    /// True if a forecast of this subject is worth finishing. A playing run would outrun every exact one.
    fn serves(self, current: Self, is_moving: bool) -> bool {
        self == current || is_moving && self.has_action_of(current)
    }

    fn has_action_of(self, other: Self) -> bool {
        self.revision == other.revision && self.origin.has_action_of(other.origin)
    }
}

impl Forecasts {
    fn of(subject: Subject, forecast: OnceCell<Option<Forecast>>) -> Self {
        Self { last: Some(Rc::new(Latest { subject, forecast })), ..Self::default() }
    }

    /// The last forecast, if it is for this very subject.
    fn exactly(&self, subject: Subject) -> Option<&Latest> {
        self.last.as_deref().filter(|last| last.subject == subject)
    }

    /// True if the last forecast is finished, and is for this subject, or has just finished while the run played on.
    fn has_answer(&self, subject: Subject, player: &Player) -> bool {
        let is_new = self.described.is_none();
        self.last.as_ref().is_some_and(|last| {
            last.forecast.get().is_some()
                && last.subject.serves(subject, player.is_moving() && is_new)
        })
    }
}
