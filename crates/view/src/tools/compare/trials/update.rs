//! The messages about many runs.

use super::state::{TrialsMsg, Work};
use crate::state::choice::{FocusTarget, Tool};
use crate::state::effect::Effect;
use crate::state::notice::Notice;
use crate::state::selection::Selection;
use crate::state::store::Store;
use crate::state::work::{Edit, Identity};
use playback::failover::{Measure, Options, Outage, Study};
use playback::messages::failover::{Example, csv_header, csv_row};
use playback::{OpenRequest, Playback, Visit};
use scenario::link::LinkError;
use scenario::{Change, RunSource, UnrealProfile, link};
use sim::Time;

pub(in crate::tools::compare) fn handle(store: &mut Store, msg: TrialsMsg) -> Option<Effect> {
    match msg {
        TrialsMsg::Show(true) => show_many(store),
        TrialsMsg::Show(false) => {
            store.compare.draft = None;
            store.compare.trials.words.clear();
        }
        TrialsMsg::Resume => store.compare.trials.results.as_mut()?.work = Work::Waiting,
        TrialsMsg::Cancel => store.compare.trials.results.as_mut()?.work = Work::Cancelled,
        TrialsMsg::Failed => store.compare.trials.results.as_mut()?.work = Work::Failed,
        TrialsMsg::Played(batch) => store.compare.trials.receive(batch),
        TrialsMsg::Plot(measure) => change_options(store, |options| options.measure = measure),
        TrialsMsg::FailSite(site) => change_options(store, |options| options.site = site),
        TrialsMsg::FailSelectedSite => {
            let Some(Selection::Site(position)) = store.selected.selection else { return None };
            show_many(store);
            change_options(store, |options| options.site = Some(position));
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        TrialsMsg::ToggleChoices => {
            store.compare.draft = None;
            store.compare.trials.shows_choices ^= true;
        }
        TrialsMsg::Remove(position) => change_options(store, |options| {
            if position < options.changes.len() {
                options.changes.remove(position);
            }
        }),
        TrialsMsg::Open(example, measure) => open_trial(store, example, measure),
        TrialsMsg::Return => return_to_origin(store),
        TrialsMsg::UseRealProfile => use_real_profiles(store),
        TrialsMsg::CopyLink => match store.compare.trials.study()?.fragment() {
            Some(fragment) => return Some(Effect::Copy(format!("{}#{fragment}", store.address))),
            None => store.notices.show(Notice::NoLink(LinkError::TooLong)),
        },
        TrialsMsg::SaveCsv => {
            let text = csv(store.compare.trials.study()?, &store.address);
            return Some(Effect::Save("failover.csv".to_owned(), text));
        }
    }
    None
}

/// Opens the tool with many runs. They keep the last options, and take over the difference of two compared runs.
fn show_many(store: &mut Store) {
    store.player.pause();
    store.drawer.is_wide = true;
    store.drawer.tool = Some(Tool::Compare);
    store.compare.draft = None;

    let state = &mut store.compare.trials;
    if !state.words.is_empty() {
        return;
    }
    state.words = match &state.results {
        Some(results) if results.study.is_ok() => results.words.clone(),
        Some(_) | None => Options::default().words(),
    };

    if let Some(comparison) = store.playback.pair().map(|pair| pair.comparison) {
        change_options(store, |options| {
            options.changes = vec![comparison.change];
            options.from = comparison.from;
        });
    }
}

/// Adds a variant, in the place of the oldest if there are too many.
pub(in crate::tools::compare) fn add_difference(store: &mut Store, change: Change) {
    store.drawer.tool = Some(Tool::Compare);
    store.compare.trials.shows_choices = false;
    change_options(store, |options| {
        options.changes.retain(|other| *other != change);
        if options.changes.len() == Options::MAX_CHANGES {
            options.changes.remove(0);
        }
        options.changes.push(change);
        options.from = None;
    });
}

/// Corrects the user's text, and opens it in the place of the run.
fn use_real_profiles(store: &mut Store) {
    let Some(mut text) = store.scenario.user_text.clone() else { return };
    let Ok(written) = scenario::parse(&text) else { return };
    while let Some(unreal) = UnrealProfile::in_text(&text) {
        text = unreal.correct(&text);
    }
    let Ok(mut corrected) = scenario::parse(&text) else { return };

    // Actions and notes that were added by clicks are not in the text.
    let mut shown = store.playback.scenario();
    if shown.script != written.script || shown.notes != written.notes {
        shown.script.settings = corrected.script.settings;
        shown.lesson.comparison = corrected.lesson.comparison;
        corrected = shown;
    }

    store.open_version(OpenRequest::scenario(corrected));
    store.player.pause();
    store.scenario.user_text = Some(text);
    store.drawer.tool = Some(Tool::Compare);
    change_options(store, |options| {
        options.until = None;
        for change in &mut options.changes {
            if let Change::Profile(profile) = change {
                *profile = profile.real();
            }
        }
    });
}

fn change_options(store: &mut Store, change: impl FnOnce(&mut Options)) {
    let words = &mut store.compare.trials.words;
    let (mut options, _) = Options::from_words(words);
    change(&mut options);
    *words = options.words();
}

/// Replaces the run by a trial, through the same link that the CLI prints.
fn open_trial(store: &mut Store, example: Example, measure: Measure) {
    let series = store.compare.trials.study().and_then(|study| study.series.get(example.series));
    let Some(trial) = series.and_then(|it| it.trials.get(example.trial)).cloned() else { return };

    // The trials belong to the run without the difference.
    if store.playback.pair().is_some_and(|pair| pair.is_changed) {
        store.swap_pair();
    }
    let origin = store.compare.trials.origin.clone().unwrap_or_else(|| origin_of(store));
    let link = trial.link.as_ref().and_then(|text| link::decode(text).ok());
    let (Some(link), Some(_)) = (link, origin.scenario()) else {
        return store.notices.show(Notice::NoLink(LinkError::TooLong));
    };

    store.open_run(RunSource::Link(Box::new(link)));
    store.compare.trials.origin = Some(origin);

    let outage = example.outage.and_then(|position| trial.outages.get(position));
    let bracket = outage.map(Outage::bracket).or(trial.bracket(measure));
    let time = match measure {
        Measure::Failover => outage.map(|it| it.period.to),
        Measure::LatencyBefore | Measure::LatencyAfter => bracket.map(|it| it.period.to),
        Measure::NeedlessElections => trial.first_needless_election,
    };
    if let Some(time) = example.at.or(time.map(Time)) {
        store.seek(time);
    }
    if let Some(bracket) = bracket {
        store.show_bracket(bracket);
    }
}

/// The user's run with its text and its identity, to which a trial returns.
fn origin_of(store: &Store) -> Box<Visit> {
    let Identity { run, has_work } = store.work.of_shown_run();
    let mut visit = store.playback.visit();
    visit.text.clone_from(&store.scenario.user_text);
    visit.run = Some(run);
    visit.has_work = has_work;
    Box::new(visit)
}

fn return_to_origin(store: &mut Store) {
    let Some(origin) = store.compare.trials.origin.take() else { return };
    store.work.edit = Edit::Open;
    let Some(playback) = Playback::from_visit(&origin) else {
        return store.open_fragment(&origin.fragment);
    };

    store.replace(playback);
    if let Some(run) = origin.run {
        store.work.resume(Identity { run, has_work: origin.has_work });
    }
    store.scenario.user_text = origin.text;
    store.show_notes();
    store.scroll_window_to_now();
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
