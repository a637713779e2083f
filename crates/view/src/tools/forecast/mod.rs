//! The look ahead behind the sentence about the cluster. Until it is ready, that states only facts.

pub(crate) mod state;

use crate::state::msg::Msg;
use crate::state::store::{Effect, Handler, Store};
use crate::state::tool_id::ToolId;
use core::task::Poll;
use playback::internal::{Forecast, Health, StateReport};
use state::{Finished, Forecasts, Subject};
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

    fn report(&self, store: &Store, health: &Health) -> Option<StateReport> {
        let forecasts = &mut *store.forecasts.borrow_mut();
        let subject = Subject::of(store);
        forecasts.is_wanted = subject.is_some_and(|it| !forecasts.has_answer(it, store));
        while forecasts.is_wanted && !store.toolbox.defers_work {
            forecasts.resume(store);
        }

        let subject = subject?;
        let last = forecasts.last.as_ref()?;
        let world = store.timeline().world();
        if forecasts.is_wanted {
            let earlier = forecasts.described.as_ref()?;
            return Some(last.forecast.as_ref()?.interim_report(
                earlier,
                last.subject.has_action_of(subject),
                world,
                health,
                store.language,
            ));
        }

        forecasts.described = Some(health.clone());
        Some(last.forecast.as_ref()?.report(world, health, store.language))
    }

    fn resume_work(&self, store: &Store) {
        let mut forecasts = store.forecasts.borrow_mut();
        if forecasts.is_wanted {
            forecasts.resume(store);
        }
    }
}

impl Subject {
    /// The subject of the store's moment; none if it can have no forecast.
    fn of(store: &Store) -> Option<Self> {
        let origin = store.play.forecast_origin()?;
        Some(Self { origin, revision: store.past.revision })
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
    /// True if the last forecast is for this subject, or has just finished while the run played on.
    fn has_answer(&self, subject: Subject, store: &Store) -> bool {
        let is_new = self.described.is_none();
        self.last
            .as_ref()
            .is_some_and(|last| last.subject.serves(subject, store.is_moving() && is_new))
    }

    /// Runs one slice of the forecast for the store's moment. An unfinished one for another moment is dropped.
    fn resume(&mut self, store: &Store) {
        let Some(current) = Subject::of(store) else {
            self.is_wanted = false;
            return;
        };

        self.running.take_if(|(subject, _)| !subject.serves(current, store.is_moving()));
        let (subject, computation) = self
            .running
            .get_or_insert_with(|| (current, Forecast::start(store.timeline(), current.origin)));

        if let Poll::Ready(forecast) = computation.resume() {
            let last = Rc::new(Finished { subject: *subject, forecast });
            *self = Self { last: Some(last), ..Self::default() };
        }
    }
}
