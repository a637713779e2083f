//! The values of the stage for which the released [`Scene`] has no place.

use super::clients::Clients;
use super::clusters::{self, Cluster};
use super::faults::{self, ListedFaults};
use super::focus;
use super::links::{Links, legend_side};
use super::logs;
use super::runs::{self, RunTab};
use super::scene::Scene;
use super::step::Step;
use crate::state::store::Store;
use playback::internal::{Narrator, removed_servers};
use raft::{Index, NodeSet};
use scenario::internal::Circumstances;
use scenario::internal::typography::{colon, join};
use scenario::{Marked, explain_violation, say};
use sim::internal::{edits, last_commit_index};

/// The additional marks in and around a [`Scene`]. The default adds nothing, as on the first screen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StageDetails {
    /// The commit index that each server knows, in the order of their numbers. Without them, an entry is filled once it is committed.
    pub commit_indexes: Vec<Index>,
    /// True if a log has more entries than are shown.
    pub is_shortened: bool,
    /// The faults of the network that a partition line cannot show.
    pub links: Links,
    /// The faults that are listed below the stage.
    pub faults: Vec<ListedFaults>,
    /// The sites, or the separate clusters after a forced recovery. None unless the run has either, so that their room is planned.
    pub clusters: Option<Vec<Cluster>>,
    /// True if the lesson has no use for the Candidate lane.
    pub hides_candidate_lane: bool,
    /// The former members.
    pub removed: NodeSet,
    /// The servers that the step of a walkthrough is about.
    pub involved: NodeSet,
    /// The requests of this step, if the lesson has a row for them.
    pub clients: Option<Clients>,
    /// The two runs of a lesson with a comparison.
    pub runs: Option<[RunTab; 2]>,
    /// The violation of this step: its title and its sentence.
    pub violation: Option<[String; 2]>,
    /// The label of the button that replays a violation without its edits.
    pub replay: Option<&'static str>,
}

impl StageDetails {
    /// The details of an embed or a picture, which follow the time.
    #[must_use]
    pub fn of_figure(store: &Store, scene: &Scene) -> Self {
        let mut details = Self::of_run(store, scene);
        details.hides_candidate_lane =
            store.figure_note().is_some() && !store.staging.has_candidate_lane;

        if let Some(lesson) = store.play.lesson()
            && lesson.scenario.teaching.has_mark(&Marked::Client)
        {
            let step = match store.attempt() {
                Some(attempt) => Step::since(attempt.goal.moment.at),
                None => Step::at(lesson, store.play.now()),
            };
            details.clients = Some(Clients::of(store, scene, step, None));
        }
        details
    }

    /// The lines below the stage: the faults that have no room on it.
    #[must_use]
    pub fn footnotes(&self, scene: &Scene) -> Vec<String> {
        let mut lines: Vec<String> = self.faults.iter().map(|it| it.text.clone()).collect();
        lines.extend(self.links.listed.clone());
        if let Some(legend) = &self.links.legend
            && legend_side(&scene.stage).is_none()
        {
            lines.push(legend.join(colon(scene.language)));
        }
        lines
    }

    fn of_run(store: &Store, scene: &Scene) -> Self {
        let timeline = store.timeline();
        let world = timeline.world();
        Self {
            commit_indexes: world.servers().iter().map(last_commit_index).collect(),
            is_shortened: logs::is_shortened(world, scene.stage.plan, scene.stage.first),
            links: Links::of(world, &scene.stage, scene.language),
            faults: faults::listed(world, &scene.stage, scene.language),
            removed: removed_servers(world),
            clusters: clusters::of(timeline, &scene.stage, scene.language),
            ..Self::default()
        }
    }

    /// The details of the page's scene, which in the lesson view follow its steps.
    pub(crate) fn of(store: &Store, scene: &Scene) -> Self {
        let play = &store.play;
        let language = store.language;
        let (Some(lesson), None) = (play.lesson(), &store.embedded) else {
            return Self::of_figure(store, scene);
        };

        let mut details = Self::of_run(store, scene);
        let step = Step::of(play, lesson);
        // The text of a walkthrough has the violation already.
        let violation = if store.story.pace.is_some() { None } else { step.violation(play) };
        details.hides_candidate_lane = !store.staging.has_candidate_lane;
        details.involved = focus::current(store).map(|focus| focus.servers).unwrap_or_default();
        details.runs = runs::tabs(play, lesson, step, language);
        if lesson.scenario.teaching.has_mark(&Marked::Client) {
            details.clients = Some(Clients::of(store, scene, step, violation));
        }
        if let Some(violation) = violation {
            let property = language.part("property", violation.property.id(), 0);
            let world = play.timeline().world();
            let found = world.broken().iter().rfind(|(_, it)| *it == violation);
            let record = found.map_or(0, |(record, _)| *record);
            let write = Narrator::of(play, language).violated_writes(record, &violation);
            let sentence = explain_violation(&violation, language);

            // A lesson's notes explain its forced recoveries, but an edit is easy to miss.
            let mut cause = None;
            if !edits(world).is_empty() {
                let circumstances = Circumstances::of(world, world.record().number);
                cause = circumstances.cause(violation.property, language);
                details.replay = Some(if edits(world).len() == 1 {
                    say!(language, "broke-without-edit")
                } else {
                    say!(language, "broke-without-edits")
                });
            }

            details.violation = Some([
                say!(language, "stage-violated", property = property),
                join([sentence, write, cause.unwrap_or_default()]),
            ]);
        }
        details
    }
}
