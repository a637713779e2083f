//! The near future of a cluster, found by playing copies of it, and the remedy if writes fail.
//!
//! Invariant: a forecast depends only on the script and its [`Origin`]. Budgets count events, not time.

mod experiment;
mod fault;
mod origin;
mod premises;
mod remedy;
mod slices;

pub use experiment::Outcome;
pub(crate) use experiment::{Fate, Observation, PROBES};
pub(crate) use fault::Fault;
pub use origin::Origin;
pub(crate) use premises::Premises;
pub(crate) use remedy::Remedy;
pub use slices::{Sliced, pause};

use experiment::Experiments;
use sim::story::PendingStory;
use sim::{RandomFaultsAction, Settings, Timeline, World};

/// The result of the experiments from one origin.
#[derive(Clone, Debug, PartialEq)]
pub struct Forecast {
    pub(crate) observation: Observation,
    /// The cluster's conditions at the origin.
    pub(crate) premises: Premises,
    /// The fewest faults whose repair makes writes commit.
    pub(crate) repair: Option<Remedy>,
    /// The faults whose repair can take the place of one of those.
    pub(crate) alternatives: Vec<Fault>,
    /// The initial settings with which writes were seen to commit. They describe the cluster, and are no faults.
    pub(crate) harmless_settings: Vec<Fault>,
    /// The extensions of Raft that do so without a repair.
    pub(crate) extension: Option<Remedy>,
    /// The number of events that all experiments took.
    pub events: u32,
}

impl Forecast {
    /// The forecast from an origin of the current branch; none if the budget is spent without a result.
    #[must_use]
    pub fn at(timeline: &Timeline, origin: Origin) -> Option<Self> {
        Self::start(timeline, origin).finish()
    }

    /// The same in slices. It has its own copy of the world, so the run may change meanwhile.
    #[must_use]
    pub fn start(timeline: &Timeline, origin: Origin) -> Sliced<Option<Self>> {
        let mut world = origin.world(timeline);
        let premises = Premises::of(&world);
        let story = timeline.branch().history().story(world.record().number);
        if world.random_faults().0.is_some() {
            world.step(RandomFaultsAction::Stop());
        }

        let has_pending = world.pending().next().is_some();
        let pending_story = if has_pending { Some(PendingStory::new(story, &world)) } else { None };
        let initial = timeline.branch().script().settings;
        Sliced::new(Self::compute(Box::new(world), premises, pending_story, initial))
    }

    /// Runs the experiments. `initial` has the settings with which the run began.
    async fn compute(
        world: Box<World>,
        premises: Premises,
        story: Option<PendingStory>,
        initial: Settings,
    ) -> Option<Self> {
        let mut experiments = Experiments::default();
        let observation = experiments.observe(&world, story).await?;
        let mut repair = None;
        let mut extension = None;
        if observation.outcome != Outcome::Works {
            repair = remedy::smallest_repair(&world, &mut experiments).await;
            extension = remedy::extension(&world, &mut experiments).await;
        }

        // These come last, so that they take no budget from the remedies.
        let alternatives = match &repair {
            Some(repair) => remedy::alternatives(&world, repair, &mut experiments).await,
            None => Vec::new(),
        };

        let mut harmless_settings = Vec::new();
        if observation.outcome == Outcome::Works || repair.is_some() {
            let blamed = repair.as_ref().map_or(&[][..], |repair| &repair.faults);
            harmless_settings = Fault::all(&world);
            harmless_settings.retain(|fault| fault.is_initial(&initial) && !blamed.contains(fault));
        }
        Some(Self {
            observation,
            premises,
            repair,
            alternatives,
            harmless_settings,
            extension,
            events: experiments.events,
        })
    }
}
