//! The values of the stage for which the released [`Scene`] has no place.

use super::clients::{self, ClientCard};
use super::clusters::{self, Cluster};
use super::links::Links;
use super::logs;
use super::runs::{self, RunTab};
use super::scene::Scene;
use super::step::Step;
use crate::state::store::Store;
use playback::Playback;
use raft::Index;
use scenario::{Marked, explain_violation, say};
use sim::internal::last_commit_index;

/// The additional marks in and around a [`Scene`]. The default adds nothing, as on the first screen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotations {
    /// The commit index that each server knows, by column. Without them, an entry is filled once it is committed.
    pub commit_indexes: Vec<Index>,
    /// True if a log has more entries than are shown.
    pub is_shortened: bool,
    /// The faults of the network that a partition line cannot show.
    pub links: Links,
    /// The separate clusters after a forced recovery. None unless the run has one, so that their room is planned.
    pub clusters: Option<Vec<Cluster>>,
    /// True if the lesson has no use for the Candidate lane.
    pub hides_candidate_lane: bool,
    /// The requests of this step, if the lesson has a row for them.
    pub clients: Option<Vec<ClientCard>>,
    /// The two runs of a lesson with a comparison.
    pub runs: Option<[RunTab; 2]>,
    /// The violation of this step: its title and its sentence.
    pub violation: Option<[String; 2]>,
}

impl Annotations {
    /// The annotations of an embed or a picture.
    #[must_use]
    pub fn of_run(play: &Playback, scene: &Scene) -> Self {
        let world = play.timeline().world();
        Self {
            commit_indexes: world.servers().iter().map(last_commit_index).collect(),
            is_shortened: logs::is_shortened(world, scene.stage.plan),
            links: Links::of(world, &scene.stage, scene.language),
            clusters: clusters::of(play.timeline(), scene.language),
            ..Self::default()
        }
    }

    /// The annotations of the page's scene, which for a lesson has more than the run.
    pub(crate) fn of(store: &Store, scene: &Scene) -> Self {
        let play = &store.play;
        let language = store.language;
        let mut annotations = Self::of_run(play, scene);
        let Some(lesson) = play.lesson() else { return annotations };
        if store.embedded.is_some() {
            return annotations;
        }

        let step = Step::of(play, lesson);
        let violation = step.violation(play);
        annotations.hides_candidate_lane = !store.staging.has_candidate_lane;
        annotations.runs = runs::tabs(play, lesson, step, language);
        if lesson.scenario.teaching.has_mark(&Marked::Client) {
            annotations.clients = Some(clients::cards(store, step, violation));
        }
        if let Some(violation) = violation {
            let property = language.part("property", violation.property.id(), 0);
            annotations.violation = Some([
                say!(language, "stage-violated", property = property),
                explain_violation(&violation, language),
            ]);
        }
        annotations
    }
}
