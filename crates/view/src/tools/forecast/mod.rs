//! The look ahead behind the sentence about the cluster. Until it is ready, that states only facts.

pub(crate) mod state;

use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use core::task::Poll;
use playback::messages::StateReport;
use playback::{Forecast, Health};
use state::{Forecasts, Latest, Subject};
use std::cell::OnceCell;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Forecaster;

impl Handler for Forecaster {
    fn id(&self) -> ToolId {
        ToolId::Forecast
    }

    fn handle(&self, _: &mut Store, _: Msg) -> Option<Effect> {
        None
    }

    fn after_message(&self, store: &mut Store) -> Option<Effect> {
        let subject = Subject::of(store)?;
        if !store.toolbox.defers_work {
            if store.forecasts.exactly(subject).is_none() {
                store.forecasts = Forecasts::of(subject, OnceCell::new());
            }
        } else if store.displayed_health.is_none() && store.forecasts.has_answer(subject, store) {
            store.forecasts.described = Some(Health::of(store.timeline().world()));
        }
        None
    }

    fn report(&self, store: &Store, health: &Health) -> Option<StateReport> {
        let subject = Subject::of(store)?;
        let forecasts = &store.forecasts;
        let world = store.timeline().world();
        let report =
            |it: &Option<Forecast>| Some(it.as_ref()?.report(world, health, store.language));
        let compute = || Forecast::start(store.timeline(), subject.origin).finish();

        if !store.toolbox.defers_work {
            return match forecasts.exactly(subject) {
                Some(last) => report(last.forecast.get_or_init(compute)),
                None => report(&compute()),
            };
        }

        let last = forecasts.last.as_ref()?;
        let forecast = last.forecast.get()?;
        if forecasts.has_answer(subject, store) {
            return report(forecast);
        }

        let earlier = forecasts.described.as_ref()?;
        let has_same_action = last.subject.has_action_of(subject);
        Some(forecast.as_ref()?.interim_report(
            earlier,
            has_same_action,
            world,
            health,
            store.language,
        ))
    }

    fn has_work(&self, store: &Store) -> bool {
        let is_needed = store.displayed_health.is_none() || store.forecasts.is_requested;
        store.toolbox.defers_work
            && is_needed
            && Subject::of(store).is_some_and(|it| !store.forecasts.has_answer(it, store))
    }

    /// An unfinished forecast for another moment is dropped.
    fn resume_work(&self, store: &mut Store) {
        let Some(current) = Subject::of(store) else { return };
        let is_moving = store.is_moving();
        let running = &mut store.forecasts.running;

        running.take_if(|(subject, _)| !subject.serves(current, is_moving));
        let (subject, computation) = running.get_or_insert_with(|| {
            (current, Forecast::start(store.playback.timeline(), current.origin))
        });

        if let Poll::Ready(forecast) = computation.resume() {
            store.forecasts = Forecasts::of(*subject, forecast.into());
            self.after_message(store);
        }
    }
}

impl Subject {
    /// The subject of the store's moment; none if it can have no forecast.
    fn of(store: &Store) -> Option<Self> {
        let origin = store.playback.forecast_origin()?;
        Some(Self { origin, revision: store.undo_history.revision })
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
    fn has_answer(&self, subject: Subject, store: &Store) -> bool {
        let is_new = self.described.is_none();
        self.last.as_ref().is_some_and(|last| {
            last.forecast.get().is_some()
                && last.subject.serves(subject, store.is_moving() && is_new)
        })
    }
}
