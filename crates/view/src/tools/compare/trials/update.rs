//! The messages about many runs.

use super::state::{TrialsMsg, Work};
use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::work::{Edit, Identity};
use playback::failover::{Measure, Options, Outage, Study};
use playback::messages::failover::{Example, csv_header, csv_row};
use playback::{OpenRequest, Playback, Visit};
use scenario::link::LinkError;
use scenario::{Change, RunSource, UnrealProfile, link};
use sim::Time;
use view_player::choice::{FocusTarget, Tool};
use view_player::{Notice, Selection};

pub(in crate::tools::compare) fn handle(lab: &mut Lab, msg: TrialsMsg) -> Option<Effect> {
    match msg {
        TrialsMsg::Show(true) => show_many(lab),
        TrialsMsg::Show(false) => {
            lab.compare.draft = None;
            lab.compare.trials.words.clear();
        }
        TrialsMsg::Resume => lab.compare.trials.results.as_mut()?.work = Work::Waiting,
        TrialsMsg::Cancel => lab.compare.trials.results.as_mut()?.work = Work::Cancelled,
        TrialsMsg::Failed => lab.compare.trials.results.as_mut()?.work = Work::Failed,
        TrialsMsg::Played(batch) => lab.compare.trials.receive(batch),
        TrialsMsg::Plot(measure) => change_options(lab, |options| options.measure = measure),
        TrialsMsg::FailSite(site) => change_options(lab, |options| options.site = site),
        TrialsMsg::FailSelectedSite => {
            let Some(Selection::Site(position)) = lab.player.selected.selection else {
                return None;
            };
            show_many(lab);
            change_options(lab, |options| options.site = Some(position));
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        TrialsMsg::ToggleChoices => {
            lab.compare.draft = None;
            lab.compare.trials.shows_choices ^= true;
        }
        TrialsMsg::Remove(position) => change_options(lab, |options| {
            if position < options.changes.len() {
                options.changes.remove(position);
            }
        }),
        TrialsMsg::Open(example, measure) => open_trial(lab, example, measure),
        TrialsMsg::Return => return_to_origin(lab),
        TrialsMsg::UseRealProfile => use_real_profiles(lab),
        TrialsMsg::CopyLink => match lab.compare.trials.study()?.fragment() {
            Some(fragment) => return Some(Effect::Copy(format!("{}#{fragment}", lab.address))),
            None => lab.player.notices.show(Notice::NoLink(LinkError::TooLong)),
        },
        TrialsMsg::SaveCsv => {
            let text = csv(lab.compare.trials.study()?, &lab.address);
            return Some(Effect::Save("failover.csv".to_owned(), text));
        }
    }
    None
}

/// Opens the tool with many runs. They keep the last options, and take over the difference of two compared runs.
fn show_many(lab: &mut Lab) {
    lab.player.pace.pause();
    lab.drawer.is_wide = true;
    lab.drawer.tool = Some(Tool::Compare);
    lab.compare.draft = None;

    let state = &mut lab.compare.trials;
    if !state.words.is_empty() {
        return;
    }
    state.words = match &state.results {
        Some(results) if results.study.is_ok() => results.words.clone(),
        Some(_) | None => Options::default().words(),
    };

    if let Some(comparison) = lab.player.playback.pair().map(|pair| pair.comparison) {
        change_options(lab, |options| {
            options.changes = vec![comparison.change];
            options.from = comparison.from;
        });
    }
}

/// Adds a variant, in the place of the oldest if there are too many.
pub(in crate::tools::compare) fn add_difference(lab: &mut Lab, change: Change) {
    lab.drawer.tool = Some(Tool::Compare);
    lab.compare.trials.shows_choices = false;
    change_options(lab, |options| {
        options.changes.retain(|other| *other != change);
        if options.changes.len() == Options::MAX_CHANGES {
            options.changes.remove(0);
        }
        options.changes.push(change);
        options.from = None;
    });
}

/// Corrects the user's text, and opens it in the place of the run.
fn use_real_profiles(lab: &mut Lab) {
    let Some(mut text) = lab.scenario.user_text.clone() else { return };
    let Ok(written) = scenario::parse(&text) else { return };
    while let Some(unreal) = UnrealProfile::in_text(&text) {
        text = unreal.correct(&text);
    }
    let Ok(mut corrected) = scenario::parse(&text) else { return };

    // Actions and notes that were added by clicks are not in the text.
    let mut shown = lab.player.playback.scenario();
    if shown.script != written.script || shown.notes != written.notes {
        shown.script.settings = corrected.script.settings;
        shown.lesson.comparison = corrected.lesson.comparison;
        corrected = shown;
    }

    lab.open_version(OpenRequest::scenario(corrected));
    lab.player.pace.pause();
    lab.scenario.user_text = Some(text);
    lab.drawer.tool = Some(Tool::Compare);
    change_options(lab, |options| {
        options.until = None;
        for change in &mut options.changes {
            if let Change::Profile(profile) = change {
                *profile = profile.real();
            }
        }
    });
}

fn change_options(lab: &mut Lab, change: impl FnOnce(&mut Options)) {
    let words = &mut lab.compare.trials.words;
    let (mut options, _) = Options::from_words(words);
    change(&mut options);
    *words = options.words();
}

/// Replaces the run by a trial, through the same link that the CLI prints.
fn open_trial(lab: &mut Lab, example: Example, measure: Measure) {
    let series = lab.compare.trials.study().and_then(|study| study.series.get(example.series));
    let Some(trial) = series.and_then(|it| it.trials.get(example.trial)).cloned() else { return };

    // The trials belong to the run without the difference.
    if lab.player.playback.pair().is_some_and(|pair| pair.is_changed) {
        lab.player.swap_pair();
    }
    let origin = lab.compare.trials.origin.clone().unwrap_or_else(|| origin_of(lab));
    let link = trial.link.as_ref().and_then(|text| link::decode(text).ok());
    let (Some(link), Some(_)) = (link, origin.scenario()) else {
        return lab.player.notices.show(Notice::NoLink(LinkError::TooLong));
    };

    lab.open_run(RunSource::Link(Box::new(link)));
    lab.compare.trials.origin = Some(origin);

    let outage = example.outage.and_then(|position| trial.outages.get(position));
    let bracket = outage.map(Outage::bracket).or(trial.bracket(measure));
    let time = match measure {
        Measure::Failover => outage.map(|it| it.period.to),
        Measure::LatencyBefore | Measure::LatencyAfter => bracket.map(|it| it.period.to),
        Measure::NeedlessElections => trial.first_needless_election,
    };
    if let Some(time) = example.at.or(time.map(Time)) {
        lab.player.seek(time);
    }
    if let Some(bracket) = bracket {
        lab.player.show_bracket(bracket);
    }
}

/// The user's run with its text and its identity, to which a trial returns.
fn origin_of(lab: &Lab) -> Box<Visit> {
    let Identity { run, has_work } = lab.work.of_shown_run();
    let mut visit = lab.player.playback.visit();
    visit.text.clone_from(&lab.scenario.user_text);
    visit.run = Some(run);
    visit.has_work = has_work;
    Box::new(visit)
}

fn return_to_origin(lab: &mut Lab) {
    let Some(origin) = lab.compare.trials.origin.take() else { return };
    lab.work.edit = Edit::Open;
    let Some(playback) = Playback::from_visit(&origin) else {
        return lab.open_fragment(&origin.fragment);
    };

    lab.replace(playback);
    if let Some(run) = origin.run {
        lab.work.resume(Identity { run, has_work: origin.has_work });
    }
    lab.scenario.user_text = origin.text;
    lab.player.show_notes();
    lab.player.scroll_window_to_now();
}

fn csv(study: &Study, address: &str) -> String {
    // Without a byte-order mark, Excel does not read the names as UTF-8.
    let mut text = format!("\u{feff}{}", csv_header());
    for series in &study.series {
        for position in 0..series.trials.len() {
            text += &csv_row(series, position, address);
        }
    }
    text
}
