//! The marks in and around a [`Scene`] that need the whole store. The first screen and the exercises have none.

use super::clients::Clients;
use super::links::Links;
use super::scene::Scene;
use super::step::Step;
use super::{clusters, faults, focus, logs, runs};
use crate::state::player::Player;
use playback::messages::Narrator;
use playback::{Lesson, removed_servers};
use scenario::typography::join;
use scenario::{Departures, Highlight, explain_violation, rows, text};

impl Scene {
    /// Adds the details of an embed or a picture, which follow the time.
    pub(super) fn add_figure_details(&mut self, player: &Player) {
        self.add_run_details(player);
        self.hides_candidate_lane =
            player.figure_note().is_some() && !player.stage.has_candidate_lane;

        if let Some(lesson) = player.playback.lesson()
            && lesson.scenario.lesson.has_mark(&Highlight::Client)
        {
            let step = match player.stage.turn() {
                Some(turn) => Step::since(turn.task_start),
                None => Step::at(lesson, player.playback.now()),
            };
            self.clients = Some(Clients::of(player, &self.stage, step, None));
        }
    }

    fn add_run_details(&mut self, player: &Player) {
        let timeline = player.timeline();
        let world = timeline.world();
        self.commit_indexes = world.servers().iter().map(sim::Server::last_commit_index).collect();
        self.is_shortened = logs::is_shortened(world, self.stage.size, self.stage.first);
        self.links = Links::of(world, &self.stage, self.language);
        self.faults = faults::listed(world, &self.stage, self.language);
        self.removed = removed_servers(world);
        self.clusters = clusters::of(timeline, &self.stage, self.language);
    }

    /// Adds the details of the page's scene, which in the lesson view follow its steps.
    pub(super) fn add_lesson_details(&mut self, player: &Player, lesson: &Lesson) {
        let playback = &player.playback;
        let language = player.language;
        self.add_run_details(player);
        let step = Step::of(playback, lesson);
        // The text of a walkthrough has the violation already.
        let violation = if player.stage.is_walkthrough() { None } else { step.violation(playback) };
        self.hides_candidate_lane = !player.stage.has_candidate_lane;
        self.involved = focus::current(player).map(|focus| focus.servers).unwrap_or_default();
        self.runs = runs::tabs(playback, lesson, step, language);
        if lesson.scenario.lesson.has_mark(&Highlight::Client) {
            self.clients = Some(Clients::of(player, &self.stage, step, violation));
        }
        if let Some(violation) = violation {
            let property = language.part(rows!("property"), violation.property.id(), 0);
            let world = playback.timeline().world();
            let found = world.violations().iter().rfind(|(_, it)| *it == violation);
            let record = found.map_or(0, |(record, _)| *record);
            let write = Narrator::of(playback, language).violated_writes(record, &violation);
            let sentence = explain_violation(&violation, language);

            // A lesson's notes explain its forced recoveries, but an edit is easy to miss.
            let mut cause = None;
            if !world.edits().is_empty() {
                let circumstances = Departures::of(world, world.record().number);
                cause = circumstances.cause(violation.property, language);
                self.replay = Some(if world.edits().len() == 1 {
                    text!(language, "violation-without-edit")
                } else {
                    text!(language, "violation-without-edits")
                });
            }

            self.violation = Some([
                text!(language, "stage-violated", property = property),
                join([sentence, write, cause.unwrap_or_default()]),
            ]);
        }
    }
}
