//! The model of our exhaustive search, for the model checker `stateright`.

use ours::RuleSet;
use sim::{Script, Settings, Timeline};
use sim_search::{Bounds, Goal, Model, Reductions, Start, State, Step, small_cluster};
use stateright::{Checker, Property};
use std::sync::Mutex;

/// The unreduced model of a new cluster.
pub(crate) fn model(servers: u8, bounds: Bounds) -> Model {
    let settings = Settings { servers, ..small_cluster(RuleSet::NONE) };
    let timeline = Timeline::new(Script { settings, ..Script::default() });
    let start = Start::of(&timeline).expect("a new cluster is supported");
    Model::new(&start, Goal::Violation(None), bounds, Reductions::default())
}

struct Shared(Mutex<Model>);

impl stateright::Model for Shared {
    /// A state, and true if the step to it violated a property.
    type State = (State, bool);
    type Action = Step;

    fn init_states(&self) -> Vec<Self::State> {
        vec![(self.0.lock().expect("one thread").first().clone(), false)]
    }

    fn actions(&self, (state, _): &Self::State, actions: &mut Vec<Step>) {
        self.0.lock().expect("one thread").steps(state, actions);
    }

    fn next_state(&self, (state, _): &Self::State, action: Step) -> Option<Self::State> {
        let mut new = State::default();
        let is_violated = self.0.lock().expect("one thread").next(state, action, &mut new)?;
        Some((new, is_violated))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("safe", |_, (_, is_violated): &Self::State| !is_violated)]
    }
}

/// The number of states that stateright finds, breadth first on one thread.
pub(crate) fn their_states(model: Model) -> usize {
    let checker =
        stateright::Model::checker(Shared(Mutex::new(model))).threads(1).spawn_bfs().join();
    checker.assert_properties();
    checker.unique_state_count()
}
