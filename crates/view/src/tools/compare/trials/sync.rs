//! Keeps the results and the workers in line with the options and the user's run.

use super::state::{Refusal, Results, TrialsState, Work};
use super::worker::{TrialBatch, TrialTask};
use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::tools::compare::state::CompareState;
use playback::failover::{Options, Study};
use playback::messages::failover::Report;
use scenario::{Comparison, Language, UnrealProfile};
use std::rc::Rc;
use view_player::{Notice, Player};

/// Updates the results, and starts or stops the workers. They run only while their results are shown.
pub(crate) fn sync(
    state: &mut CompareState,
    player: &Player,
    user_text: Option<&str>,
    requests: &mut Vec<Request>,
    is_open: bool,
) -> Option<Effect> {
    let is_shown = is_open && !state.trials.words.is_empty();

    // The moment that a link is still seeking can be the end of its scenario.
    if is_shown && !player.is_seeking() {
        update_study(state, player, user_text, requests);
    }
    if let Some(results) = &mut state.trials.results
        && is_shown
    {
        results.update_report(player.language);
    }
    state.trials.update_workers(is_shown)
}

/// Plans the study again if its options or its script have changed. Trials of an unchanged plan are kept.
fn update_study(
    state: &mut CompareState,
    player: &Player,
    user_text: Option<&str>,
    requests: &mut Vec<Request>,
) {
    let trials = &mut state.trials;
    let old = trials.results.take();
    let (scenario, written_end) = match trials.origin.as_ref().and_then(|visit| visit.scenario()) {
        Some(scenario) => (scenario, old.as_ref().and_then(|old| old.written_end)),
        None => {
            (player.playback.scenario(), player.playback.lesson().map(|lesson| lesson.scenario.end))
        }
    };

    let (mut options, invalid) = Options::from_words(&trials.words);
    if let Some(word) = invalid.first() {
        requests.push(Request::Notify(Notice::BadViewOption((*word).to_owned())));
    }
    if let Some(results) = old.as_ref().filter(|old| old.words == trials.words) {
        if results.script == scenario.script && results.written_end == written_end {
            trials.results = old;
            return;
        }
        // These words were about the previous script.
        if trials.origin.is_none() {
            options.until = None;
        }
    }

    // The run may have been given a variant's value since that was chosen.
    let from = options.from;
    let script = &scenario.script;
    options.changes.retain(|&change| Comparison { from, change }.changed(script) != *script);

    // A stored run has an earlier revision than its text, and keeps its plot.
    let revision = scenario.script.settings.revision;
    let text = user_text.filter(|text| {
        scenario::parse(text).is_ok_and(|own| own.script.settings.revision == revision)
    });
    let mut study = match text.and_then(UnrealProfile::in_text) {
        Some(unreal) => Err(Refusal::Profile(unreal)),
        None => Study::new(&scenario, options).map_err(Refusal::Obstacle),
    };
    if let Ok(study) = &mut study {
        trials.words = study.options.words();
        if let Some(Ok(old)) = old.map(|old| old.study) {
            study.reuse(&old);
        }
    }
    trials.results = Some(Box::new(Results {
        words: trials.words.clone(),
        script: scenario.script,
        written_end,
        study,
        out_of_order: Vec::new(),
        work: Work::Waiting,
        report: None,
    }));
}

impl TrialsState {
    fn update_workers(&mut self, is_shown: bool) -> Option<Effect> {
        if let Some(results) = &mut self.results
            && let Ok(study) = &results.study
        {
            let (played, all) = study.progress();
            let is_needed = is_shown && played < all;
            match results.work {
                Work::Waiting if is_needed => {
                    results.work = Work::Running;
                    results.out_of_order.clear();
                    self.task_number += 1;
                    self.has_workers = true;
                    let task = TrialTask::new(self.task_number, study);
                    return Some(Effect::Trials(Some(Box::new(task))));
                }
                Work::Running if is_needed => return None,
                Work::Running => results.work = Work::Waiting,
                Work::Waiting | Work::Cancelled | Work::Failed => {}
            }
        }

        if core::mem::take(&mut self.has_workers) { Some(Effect::Trials(None)) } else { None }
    }

    /// Adds trials in the order of their seeds, so that the results do not depend on the workers.
    pub(super) fn receive(&mut self, batch: TrialBatch) {
        let Some(results) = &mut self.results else { return };
        let Ok(study) = &mut results.study else { return };
        if results.work != Work::Running || batch.number != self.task_number {
            return;
        }

        results.out_of_order.push(batch);
        while let Some(position) = results
            .out_of_order
            .iter()
            .position(|it| it.first == study.series[it.series].trials.len())
        {
            let batch = results.out_of_order.swap_remove(position);
            study.series[batch.series].trials.extend(batch.trials);
            results.report = None;
        }
    }
}

impl Results {
    fn update_report(&mut self, language: Language) {
        let is_current = self.report.as_ref().is_some_and(|(known, _)| *known == language);
        if let Ok(study) = &self.study
            && !is_current
        {
            self.report = Some((language, Rc::new(Report::of(study, language))));
        }
    }
}
