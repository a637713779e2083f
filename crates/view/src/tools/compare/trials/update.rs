//! The messages about many runs.

use super::state::{TrialsMsg, Work};
use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::tools::compare::state::CompareState;
use playback::OpenRequest;
use playback::failover::{Measure, Options, Outage, Study};
use playback::messages::failover::{Example, csv_header, csv_row};
use scenario::link::LinkError;
use scenario::{Change, UnrealProfile, link};
use sim::Time;
use view_player::choice::{FocusTarget, Tool};
use view_player::{Notice, Player, Selection};

pub(crate) fn handle(
    state: &mut CompareState,
    player: &Player,
    user_text: Option<&str>,
    address: &str,
    requests: &mut Vec<Request>,
    msg: TrialsMsg,
) -> Option<Effect> {
    match msg {
        TrialsMsg::Show(true) => show_many(state, player, requests),
        TrialsMsg::Show(false) => {
            state.draft = None;
            state.trials.words.clear();
        }
        TrialsMsg::Resume => state.trials.results.as_mut()?.work = Work::Waiting,
        TrialsMsg::Cancel => state.trials.results.as_mut()?.work = Work::Cancelled,
        TrialsMsg::Failed => state.trials.results.as_mut()?.work = Work::Failed,
        TrialsMsg::Played(batch) => state.trials.receive(batch),
        TrialsMsg::Plot(measure) => change_options(state, |options| options.measure = measure),
        TrialsMsg::FailSite(site) => change_options(state, |options| options.site = site),
        TrialsMsg::FailSelectedSite => {
            let Some(Selection::Site(position)) = player.selected.selection else {
                return None;
            };
            show_many(state, player, requests);
            change_options(state, |options| options.site = Some(position));
            return Some(Effect::Focus(FocusTarget::Drawer));
        }
        TrialsMsg::ToggleChoices => {
            state.draft = None;
            state.trials.shows_choices ^= true;
        }
        TrialsMsg::Remove(position) => change_options(state, |options| {
            if position < options.changes.len() {
                options.changes.remove(position);
            }
        }),
        TrialsMsg::Open(example, measure) => open_trial(state, requests, example, measure),
        TrialsMsg::Return => requests.push(Request::LeaveTrial(state.trials.origin.take()?)),
        TrialsMsg::UseRealProfile => use_real_profiles(state, player, user_text, requests),
        TrialsMsg::CopyLink => match state.trials.study()?.fragment() {
            Some(fragment) => return Some(Effect::Copy(format!("{}#{fragment}", address))),
            None => requests.push(Request::Notify(Notice::NoLink(LinkError::TooLong))),
        },
        TrialsMsg::SaveCsv => {
            let text = csv(state.trials.study()?, address);
            return Some(Effect::Save("failover.csv".to_owned(), text));
        }
    }
    None
}

/// Opens the tool with many runs. They keep the last options, and take over the difference of two compared runs.
fn show_many(state: &mut CompareState, player: &Player, requests: &mut Vec<Request>) {
    requests.push(Request::Pause);
    requests.push(Request::WidenDrawer);
    requests.push(Request::ShowTool(Tool::Compare));
    state.draft = None;

    let trials = &mut state.trials;
    if !trials.words.is_empty() {
        return;
    }
    trials.words = match &trials.results {
        Some(results) if results.study.is_ok() => results.words.clone(),
        Some(_) | None => Options::default().words(),
    };

    if let Some(comparison) = player.playback.pair().map(|pair| pair.comparison) {
        change_options(state, |options| {
            options.changes = vec![comparison.change];
            options.from = comparison.from;
        });
    }
}

/// Adds a variant, in the place of the oldest if there are too many.
pub(in crate::tools::compare) fn add_difference(
    state: &mut CompareState,
    requests: &mut Vec<Request>,
    change: Change,
) {
    requests.push(Request::ShowTool(Tool::Compare));
    state.trials.shows_choices = false;
    change_options(state, |options| {
        options.changes.retain(|other| *other != change);
        if options.changes.len() == Options::MAX_CHANGES {
            options.changes.remove(0);
        }
        options.changes.push(change);
        options.from = None;
    });
}

/// Corrects the user's text, and opens it in the place of the run.
fn use_real_profiles(
    state: &mut CompareState,
    player: &Player,
    user_text: Option<&str>,
    requests: &mut Vec<Request>,
) {
    let Some(mut text) = user_text.map(str::to_owned) else { return };
    let Ok(written) = scenario::parse(&text) else { return };
    while let Some(unreal) = UnrealProfile::in_text(&text) {
        text = unreal.correct(&text);
    }
    let Ok(mut corrected) = scenario::parse(&text) else { return };

    // Actions and notes that were added by clicks are not in the text.
    let mut shown = player.playback.scenario();
    if shown.script != written.script || shown.notes != written.notes {
        shown.script.settings = corrected.script.settings;
        shown.lesson.comparison = corrected.lesson.comparison;
        corrected = shown;
    }

    requests.push(Request::OpenVersion(OpenRequest::scenario(corrected)));
    requests.push(Request::Pause);
    requests.push(Request::KeepText(text));
    requests.push(Request::ShowTool(Tool::Compare));
    change_options(state, |options| {
        options.until = None;
        for change in &mut options.changes {
            if let Change::Profile(profile) = change {
                *profile = profile.real();
            }
        }
    });
}

fn change_options(state: &mut CompareState, change: impl FnOnce(&mut Options)) {
    let words = &mut state.trials.words;
    let (mut options, _) = Options::from_words(words);
    change(&mut options);
    *words = options.words();
}

/// Replaces the run by a trial, through the same link that the CLI prints.
fn open_trial(
    state: &mut CompareState,
    requests: &mut Vec<Request>,
    example: Example,
    measure: Measure,
) {
    let series = state.trials.study().and_then(|study| study.series.get(example.series));
    let Some(trial) = series.and_then(|it| it.trials.get(example.trial)) else { return };

    let Some(link) = trial.link.as_ref().and_then(|text| link::decode(text).ok()) else {
        return requests.push(Request::Notify(Notice::NoLink(LinkError::TooLong)));
    };

    let outage = example.outage.and_then(|position| trial.outages.get(position));
    let bracket = outage.map(Outage::bracket).or(trial.bracket(measure));
    let time = match measure {
        Measure::Failover => outage.map(|it| it.period.to),
        Measure::LatencyBefore | Measure::LatencyAfter => bracket.map(|it| it.period.to),
        Measure::NeedlessElections => trial.first_needless_election,
    };
    let time = example.at.or(time.map(Time));
    requests.push(Request::OpenTrial { link: Box::new(link), time, bracket });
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
