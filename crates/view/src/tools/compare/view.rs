//! Two runs side by side: the choice of a difference, and what came of it.

use super::state::CompareState;
use playback::messages::{change_names, run_names};
use playback::{Pair, Playback, clock};
use raft::{Fired, Rule};
use scenario::{Change, Profile, by_weight, explain_difference, print_value, rows, text};
use sim::{
    Bounds, Difference, Disruptions, Duration, RunStats, Script, Section, Setting, SettingValue,
    Time,
};
use view_player::Player;
use view_player::panel::{RunNames, renumbered, runs, skipped, skipped_action};
use view_player::words::Language;

/// The compare tool.
#[derive(Clone, Debug, PartialEq)]
pub struct CompareView {
    /// Both runs, if two are compared.
    pub pair: Option<PairView>,
    /// Differences to choose from, in groups with a name.
    pub choices: Vec<(&'static str, Vec<(Change, String)>)>,
    /// The difference that is being chosen.
    pub draft: Option<ChangeDraftView>,
}

/// The choice of a difference.
#[derive(Clone, Debug, PartialEq)]
pub struct ChangeDraftView {
    /// `The same with pre-vote on`.
    pub title: String,
    /// `The same seed and the same 5 acts.`
    pub summary: String,
    /// The name of the setting, its value in the other run, and the allowed values; none if there is
    /// only one other value.
    pub value: Option<(&'static str, String, String)>,
    /// True if the typed value is invalid.
    pub is_invalid: bool,
    /// `from 0:00.300`; none if a running cluster cannot change so.
    pub from: Option<String>,
    /// True if the runs differ from the beginning.
    pub is_from_start: bool,
    /// True if there is a difference.
    pub is_possible: bool,
}

/// Two runs and their difference.
#[derive(Clone, Debug, PartialEq)]
pub struct PairView {
    /// The subject and the names of the runs.
    pub names: RunNames,
    /// `since 0:00.300`.
    pub since: String,
    /// The first difference; none if there is none yet.
    pub first_difference: Option<DifferenceView>,
    /// Each figure with its value in both runs.
    pub stats: Vec<(&'static str, [String; 2])>,
    /// The actions that were impossible in one of the runs.
    pub skipped_actions: Vec<String>,
}

/// The first difference.
#[derive(Clone, Debug, PartialEq)]
pub struct DifferenceView {
    /// The time.
    pub at: String,
    /// The server's action in each run.
    pub actions: [String; 2],
    /// The rule that decided, with its section.
    pub rule: Option<Rule>,
}

/// The difference that is proposed for a setting: the value that it got only after the faults, or else its other
/// value, or one that is far from it.
pub(crate) fn other_value(setting: &'static Setting, script: &Script) -> Change {
    let settings = &script.settings_at_last_fault();
    let now = setting.get(settings);
    let remedy = setting.get(&script.settings_at(Time::NEVER));
    if remedy != now {
        return Change::Setting(setting, remedy);
    }

    let twice = |duration: Duration| Duration(duration.0.saturating_mul(2).max(1_000));
    let other = match now {
        SettingValue::Switch(on) => SettingValue::Switch(!on),
        SettingValue::Number(number) => SettingValue::Number(number.saturating_add(2)),
        SettingValue::Duration(duration) => SettingValue::Duration(twice(duration)),
        SettingValue::Range(range) => {
            SettingValue::Range(sim::DurationRange { min: twice(range.min), max: twice(range.max) })
        }
        SettingValue::Fraction(_) | SettingValue::Rules(_) => setting.default,
    };
    let operation = if matches!(now, SettingValue::Switch(_)) {
        [other, now]
    } else {
        [setting.default_value(settings), other]
    };
    let other = operation.into_iter().find(|value| *value != now && setting.check(*value).is_ok());
    Change::Setting(setting, other.unwrap_or(now))
}

/// The script from which a difference starts. An open trial may have that of a variant.
pub(crate) fn compared_script<'a>(state: &'a CompareState, playback: &'a Playback) -> &'a Script {
    match state.trials.study() {
        Some(study) => &study.series[0].plan.script,
        None => playback.timeline().branch().script(),
    }
}

impl ChangeDraftView {
    pub(crate) fn of(
        state: &CompareState,
        playback: &Playback,
        language: Language,
    ) -> Option<Self> {
        let open = state.draft.as_ref()?;
        let is_study = state.trials.study().is_some();
        let script = compared_script(state, playback);
        let comparison = open.comparison(playback.timeline());
        let changed = comparison.changed(script);
        let (subject, [_, other]) = run_names(&comparison, [script, &changed], language);
        let differs = changed != *script;
        let actions = script.actions.len();
        let value = match open.change {
            Change::Setting(setting, setting_value)
                if !matches!(setting_value, SettingValue::Switch(_) | SettingValue::Rules(_)) =>
            {
                let typed = open.invalid.clone().unwrap_or_else(|| print_value(setting_value));
                Some((
                    subject,
                    typed,
                    scenario::bounds(setting.bounds, open.invalid.is_some(), language),
                ))
            }
            Change::Setting(..) | Change::Profile(_) => None,
        };
        let with = format!("{subject} {other}");
        let clock = clock::clock(playback.timeline().now());
        Some(Self {
            title: text!(language, "compare-same", with = with.trim()),
            summary: match actions {
                _ if !differs => text!(language, "compare-no-difference").to_owned(),
                _ if is_study => text!(language, "trials-same-seeds").to_owned(),
                0 => text!(language, "compare-summary-alone").to_owned(),
                _ => text!(language, "compare-summary", count = actions),
            },
            value,
            is_invalid: open.invalid.is_some(),
            from: if open.change.is_live() && !is_study {
                Some(text!(language, "compare-from", clock = clock))
            } else {
                None
            },
            is_from_start: open.is_from_start,
            is_possible: open.invalid.is_none() && differs,
        })
    }
}

impl CompareView {
    pub(crate) fn of(state: &CompareState, player: &Player) -> Self {
        let Player { playback, language, .. } = player;
        let language = *language;
        let pair = playback.pair().and_then(|pair| PairView::of(player, pair));
        let has_choices = pair.is_none() || state.trials.study().is_some();
        Self {
            choices: if has_choices { choices(state, playback, language) } else { Vec::new() },
            pair,
            draft: ChangeDraftView::of(state, playback, language),
        }
    }
}

/// The differences that people ask for most: the mechanisms, the number of servers, real systems.
fn choices(
    state: &CompareState,
    playback: &Playback,
    language: Language,
) -> Vec<(&'static str, Vec<(Change, String)>)> {
    let script = compared_script(state, playback);
    let settings = &script.settings_at_last_fault();
    let describe = |change: Change| {
        let (subject, [_, other]) = change_names(change, settings, language);
        (change, format!("{subject} {other}").trim().to_owned())
    };
    let rows = |section: Section| Setting::ALL.iter().filter(move |row| row.section == section);
    let mechanisms = rows(Section::Mechanisms).filter(|row| row.bounds == Bounds::Switch);
    let servers =
        Setting::ALL.iter().filter(|row| row.name == "servers" && settings.sites.is_empty());
    let profiles = Profile::current()
        .filter(|profile| profile.resolve_for(settings) == *profile && !profile.is_of(settings));
    let other = |row| other_value(row, script);
    let mut choices: Vec<(_, Vec<_>)> = vec![
        (
            language.part(rows!("section"), Section::Mechanisms.id(), 0),
            mechanisms.map(other).map(describe).collect(),
        ),
        (
            language.part(rows!("section"), Section::Cluster.id(), 0),
            servers.map(other).map(describe).collect(),
        ),
        (
            text!(language, "profiles"),
            profiles.map(|profile| describe(Change::Profile(profile))).collect(),
        ),
    ];

    // The timers decide a failover.
    if state.trials.study().is_some() {
        let timers = rows(Section::Timing).filter(|row| row.bounds != Bounds::Switch);
        let name = language.part(rows!("section"), Section::Timing.id(), 0);
        choices.insert(0, (name, timers.map(other).map(describe).collect()));
    }
    choices.retain(|(_, changes)| !changes.is_empty());
    choices
}

impl PairView {
    fn of(player: &Player, pair: &Pair) -> Option<Self> {
        let playback = &player.playback;
        let language = player.language;
        let names = RunNames::of(playback, language)?;
        let runs = runs(playback)?;
        let left_out =
            skipped(runs).map(|(side, it)| skipped_action(&names.full(side), it, language));
        let since = match pair.comparison.from {
            Some(time) => text!(language, "compare-since", clock = clock::clock(time)),
            None => text!(language, "compare-start").to_owned(),
        };

        let disruptions =
            runs.map(|(branch, world)| Disruptions::of(branch, world, &pair.baseline));
        let costs = runs.map(|(branch, world)| RunStats::of(branch, world, &pair.baseline));
        let leaderless = [0, 1].map(|side| {
            // The first election stops counting when it ends, so its time would rise and then fall to 0.
            let (branch, world) = runs[side];
            let has_led =
                branch.history().leader_changes().first().is_some_and(|it| it.time <= world.now());
            if has_led {
                clock::duration_text(costs[side].leaderless)
            } else {
                text!(language, "figure-no-leader-yet").to_owned()
            }
        });
        let mut figures = leadership(disruptions, leaderless, language);
        figures.extend(cost_rows(costs, language));
        let violated = runs.map(|(_, world)| world.violations().first().map(|(_, it)| it.property));
        if violated != [None, None] {
            let name = |it: Option<sim::Property>| {
                it.map_or("–", |it| language.part(rows!("property"), it.id(), 0))
            };
            figures.insert(
                0,
                (text!(language, "figure-violated"), violated.map(|it| name(it).to_owned())),
            );
        }

        let mut profiles = runs.map(|(_, world)| Profile::scaled_in(world.settings())).to_vec();
        profiles.dedup();
        let scaled = profiles.into_iter().flatten().map(|profile| {
            let name = language.part(rows!("profile"), profile.real().id, 0);
            text!(language, "compare-scaled", profile = name, slower = profile.time_scale)
        });

        // While the runs play, the slower one may be about to make the same decision.
        let may_catch_up = player.is_moving() || pair.is_behind;
        let found = if may_catch_up {
            pair.divergence.found().cloned()
        } else {
            pair.divergence.found_at_end()
        };
        Some(Self {
            since,
            first_difference: found.map(|found| first_difference(&found, language)),
            stats: figures,
            skipped_actions: left_out.chain(renumbered(playback, language)).chain(scaled).collect(),
            names,
        })
    }
}

fn first_difference(found: &Difference, language: Language) -> DifferenceView {
    let [own, changed] = [0, 1].map(|side| found.decisions_only_in(side));
    let decision = by_weight(&changed).into_iter().chain(by_weight(&own)).next();
    let skipped = found.rule_skipped_in(0).or(found.rule_skipped_in(1));
    DifferenceView {
        at: clock::clock(found.at),
        actions: explain_difference(found, language),
        rule: skipped.or(decision.map(Fired::rule)),
    }
}

/// The rows about leaders.
fn leadership(
    runs: [Disruptions; 2],
    leaderless: [String; 2],
    language: Language,
) -> Vec<(&'static str, [String; 2])> {
    let mut rows = Vec::new();
    if runs.iter().any(|run| run.deposed > 0) {
        let texts = runs.map(|run| match run.deposed {
            0 => "0".to_owned(),
            count => text!(language, "figure-deposed-by", count = count, servers = run.candidates),
        });
        rows.push((text!(language, "figure-deposed"), texts));
    }

    rows.push((text!(language, "figure-leaderless"), leaderless));
    rows
}

fn cost_rows(runs: [RunStats; 2], language: Language) -> Vec<(&'static str, [String; 2])> {
    let row = |name, of: &dyn Fn(&RunStats) -> String| (name, runs.each_ref().map(of));
    let each = |sum: u64, commands: u64| match sum.checked_div(commands) {
        Some(each) => each.to_string(),
        None => "–".to_owned(),
    };
    let mut rows = vec![row(text!(language, "figure-elections"), &|it| it.elections.to_string())];
    if runs.iter().any(|run| 0 < run.commands) {
        rows.push(row(text!(language, "figure-messages-each"), &|it| {
            each(it.messages, it.commands)
        }));
        rows.push(row(text!(language, "figure-bytes-each"), &|it| each(it.bytes, it.commands)));
    } else {
        rows.push(row(text!(language, "figure-messages"), &|it| it.messages.to_string()));
        rows.push(row(text!(language, "figure-bytes"), &|it| it.bytes.to_string()));
    }
    if runs.iter().any(|run| 0 < run.requests) {
        let of =
            |it: &RunStats| text!(language, "figure-of", count = it.answered, all = it.requests);
        rows.push(row(text!(language, "figure-answered"), &of));
    }
    rows
}
