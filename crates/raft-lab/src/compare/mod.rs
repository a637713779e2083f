//! `raft-lab compare`: a run beside the same run with a difference, with one seed or with many.

mod json;
mod limit;
mod medians;
mod pair;
mod seeds;

use crate::arguments::Compare;
use crate::input::Source;
use crate::{Result, print, user_server};
use playback::failover::Options;
use scenario::{
    Change, Comparison, Language, OpenedRun, Profile, RunSource, Scenario, UnrealProfile,
};
use sim::Settings;
use std::process::ExitCode;

pub(crate) fn compare(args: &Compare) -> Result<ExitCode> {
    let source = Source::read_and_warn(&args.run)?;
    let mut scenario = source.scenario()?;
    let options = options(args, &source, &scenario)?;

    // A profile that is named now has its present values, which a stored run's revision would take back.
    let stored = scenario.script.settings;
    let is_corrected =
        |change: &Change| matches!(change, Change::Profile(it) if it.resolve_for(&stored) != *it);
    if !args.with.is_empty() && options.changes.iter().any(is_corrected) {
        note!("note: both runs use the corrected simulator, which this profile needs");
        scenario.script.settings.revision = Settings::REVISION;
    }
    let settings = scenario.script.settings;

    let server = user_server::Server::for_scenario(&source, &scenario, None)?;
    for change in &options.changes {
        check_servers(*change, &settings)?;
        if server.is_some() {
            check_for_user_server(*change, &settings)?;
        }
    }

    if let Some(seeds) = args.seeds {
        require_real_profiles(args, &source, &scenario, &options)?;
        let options = Options { seeds, ..options };
        return user_server::with_server(server.as_ref(), &scenario, |scenario| {
            seeds::report(args, scenario, options)
        })?;
    }

    let comparison = only_comparison(args, &options)?;
    user_server::with_server(server.as_ref(), &scenario, |scenario| {
        pair::report(args, scenario, &comparison)
    })??;
    for warning in comparison.change.scale_warnings(&settings, args.language.value) {
        if args.json {
            note!("warning: {warning}");
        } else {
            print(&format!("{warning}\n"))?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// The options of a plot's link or the scenario's `compare` line. `--with` replaces their differences.
fn options(args: &Compare, source: &Source, scenario: &Scenario) -> Result<Options> {
    let (mut options, _) = Options::from_words(&source.open()?.view_options);
    if args.with.len() > Options::MAX_CHANGES {
        let max = Options::MAX_CHANGES;
        return Err(format!("--with: expected at most {max}, found {}", args.with.len()));
    }

    if !args.with.is_empty() {
        options.changes = args.with.iter().map(|text| read_change(text)).collect::<Result<_>>()?;
        options.from = args.from;
    } else if let Some(comparison) = scenario.lesson.comparison
        && options.changes.is_empty()
    {
        options.changes = vec![comparison.change];
        options.from = comparison.from;
    }

    if options.from.is_some()
        && let Some(change) = options.changes.iter().find(|change| !change.is_live())
    {
        return Err(format!("--from: {change} needs a new run; omit --from"));
    }
    Ok(options)
}

/// Refuses to measure outages under the name of a scaled or superseded profile. A link has only its settings, so
/// its plot opens, but it cannot pass `--max-outage`.
fn require_real_profiles(
    args: &Compare,
    source: &Source,
    scenario: &Scenario,
    options: &Options,
) -> Result<()> {
    let language = args.language.value;
    let OpenedRun { run, text, .. } = source.open()?;
    if let Some(unreal) = text.as_deref().and_then(UnrealProfile::in_text) {
        return Err(format!("{}: line {}: {}", source.name, unreal.line, unreal.refusal(language)));
    }

    let is_check = args.max_outage.is_some();
    for change in &options.changes {
        if let Change::Profile(profile) = change
            && (is_check || !args.with.is_empty())
            && let Some(objection) =
                profile.resolve_for(&scenario.script.settings).unreal_reason(language)
        {
            return Err(format!("--with: {objection}"));
        }
    }

    // A text that switches off one mechanism of a current profile can have the settings of a superseded one.
    let settings = &scenario.script.settings;
    let is_new_text = text.is_some() && settings.revision == Settings::REVISION;
    let exact = if is_new_text { None } else { Profile::of(settings) };
    if (is_check || matches!(run, RunSource::Fresh(_)))
        && let Some(real) = Profile::scaled_in(settings).or(exact).and_then(|it| it.successor)
    {
        return Err(format!(
            "{}: expected the settings of a real system, found scaled or superseded ones; in its scenario, \
             replace them and any revision line, and write profile {real}",
            source.name
        ));
    }
    Ok(())
}

fn read_change(text: &str) -> Result<Change> {
    Change::read(text).map_err(|error| {
        format!("--with: column {}: {}", error.column, error.text_with_hint(Language::ENGLISH))
    })
}

fn only_comparison(args: &Compare, options: &Options) -> Result<Comparison> {
    match options.changes[..] {
        [change] => Ok(Comparison { from: options.from, change }),
        [] => Err(format!(
            "{}: expected --with, or a line such as compare raft pre-vote on; --seeds 1000 measures the \
             failover without one",
            args.run
        )),
        _ => Err("--with: expected one difference; add --seeds 1000 to compare several".to_owned()),
    }
}

/// Refuses another number of servers among sites, and warns if it leaves out an initial log.
fn check_servers(change: Change, before: &Settings) -> Result<()> {
    if !change.is_possible(before) {
        return Err(
            "--with: the sites decide the number of servers; change the site lines instead".into(),
        );
    }

    let mut after = *before;
    for (setting, value) in change.values(before) {
        setting.set(&mut after, value);
    }

    for id in before.all_servers().without(after.all_servers()).iter() {
        if !before.start.log(id).is_empty() {
            note!("warning: with {change}, {id} and its initial log are left out");
        }
    }
    Ok(())
}

/// Refuses a difference that a user server would not notice, and warns if it would notice only a part.
fn check_for_user_server(change: Change, settings: &Settings) -> Result<()> {
    let changed = change.values(settings);
    let mut ignored = Vec::new();
    for (setting, _) in &changed {
        let needs_built_in_raft = view_player::user_code::is_reference_only(setting);
        if needs_built_in_raft {
            ignored.push(setting.name);
        }
    }
    if ignored.is_empty() {
        return Ok(());
    }

    let warning = format!("a user server ignores {}", ignored.join(", "));
    if ignored.len() == changed.len() {
        return Err(format!("{warning}; compare another setting, or remove the program"));
    }
    note!("warning: {warning}");

    Ok(())
}
