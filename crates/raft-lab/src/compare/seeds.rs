//! `compare --seeds`: outages over many seeds.

use super::medians::Replays;
use super::{json, limit};
use crate::arguments::Compare;
use crate::parallel::Workers;
use crate::table::aligned;
use crate::{NO_VERDICT, Result, print, processors, stream};
use playback::failover::{Check, Measure, Obstacle, Options, Outcome, Skip, Study};
use playback::messages::failover::{
    Report, Row, Validity, csv_header, csv_row, failure_headline, measure_name, obstacle_reason,
    step_columns,
};
use scenario::typography::join;
use scenario::{Language, Scenario};
use sim::Duration;
use std::io::{self, Write};
use std::process::ExitCode;
use view_player::choice::Theme;

/// Plays the failover trials, and prints them in the format that the options choose.
pub(super) fn report(args: &Compare, scenario: &Scenario, options: Options) -> Result<ExitCode> {
    let language = args.language.value;
    let home = args.host.playground_url()?;
    let mut study = match Study::new(scenario, options.clone()) {
        Ok(study) => study,
        Err(obstacle) => {
            without_trials(args, scenario, &options, obstacle)?;
            return Ok(ExitCode::SUCCESS);
        }
    };

    let seeds = options.seeds as usize;
    let (_, trial_count) = study.progress();
    let replay_count = if args.is_text() { seeds } else { 0 };
    let check = args.max_outage.map(|limit| Check::new(scenario, Duration(limit.0)));
    let check_count = if check.is_some() { study.variants().len() * seeds } else { 0 };
    let workers = Workers::new(jobs(args, scenario), trial_count + replay_count + check_count)?;
    let needs_links = args.json || args.csv;
    for series in &mut study.series {
        series.trials = workers.map(seeds, |position| series.plan.play(position, needs_links));
    }
    let replays =
        if args.is_text() { as_written(scenario, &study, &workers, language) } else { None };
    let checked = check.map(|check| (limit::failures(&study, &check, &workers), check.limit));
    drop(workers);

    for variant in &study.variants()[1..] {
        if variant.plan == study.series[0].plan {
            note!(
                "warning: the scenario has {} already, so that variant equals the original",
                variant.name
            );
        }
    }

    let trials = study.series.iter().flat_map(|series| &series.trials);
    let too_long = trials.filter(|trial| trial.outcome == Outcome::Skipped(Skip::TooLong)).count();

    let report = Report::of(&study, language);
    if args.is_text() {
        if let Some((failures, limit)) = &checked
            && too_long == 0
            && Validity::of(&study).has_verdict()
            && let Some(headline) = failure_headline(failures, *limit, language)
        {
            print(&format!("{headline}\n"))?;
        }
        print(&text(&study, &report, replays, home, language))?;
    } else if args.svg {
        print(&render_picture::plot_file(&report, Theme::Light, language))?;
    } else {
        for limit in &report.limits {
            note!("note: {limit}");
        }
        for note in report.violations.iter().chain(&report.notes) {
            note!("note: {}", note.text);
        }
        let write = if args.json { json::write } else { write_csv };
        stream(|out| write(out, &study, home))?;
    }

    if too_long > 0 {
        note!(
            "no verdict: {too_long} of {trial_count} runs stopped at a limit; shorten the run or its pauses"
        );
        return Ok(ExitCode::from(NO_VERDICT));
    }
    Ok(match checked {
        Some((failures, limit)) => limit::report(&study, &failures, limit, home),
        None => ExitCode::SUCCESS,
    })
}

/// The table of the scenario without the study's additions; none if it measured nothing.
fn as_written(
    scenario: &Scenario,
    study: &Study,
    workers: &Workers,
    language: Language,
) -> Option<String> {
    // All variants run equally long, and the slowest has time for an election after the last action.
    let timeout =
        study.variants().iter().map(|series| series.plan.timeout()).max().unwrap_or_default();
    let last_action = scenario.script.actions.last().map(|timed| timed.at).unwrap_or_default();
    let end =
        study.options.until.unwrap_or(scenario.end).max(last_action + Duration(2 * timeout.0));

    let replays = match Replays::play(scenario, &study.options, end, workers) {
        Ok(replays) => replays,
        Err(why) => return Some(scenario::text!(language, "trials-plain-too-long", reason = why)),
    };
    if replays.lack_leader() {
        return None;
    }
    let heading = scenario::text!(language, "trials-plain", time = end);
    Some(format!("{heading}\n{}", replays.table()))
}

fn jobs(args: &Compare, scenario: &Scenario) -> usize {
    // The interpreter of a user server belongs to the calling thread.
    if scenario.script.settings.user_servers.is_some() {
        return 1;
    }
    args.jobs.map_or_else(processors, usize::from)
}

/// Gives the reason why a run has no trials, and the medians of its plain replays.
fn without_trials(
    args: &Compare,
    scenario: &Scenario,
    options: &Options,
    obstacle: Obstacle,
) -> Result<()> {
    let language = args.language.value;
    let reason = obstacle_reason(obstacle, language);
    if !args.is_text() || args.max_outage.is_some() {
        return Err(format!("{}: {reason}", args.run));
    }

    let workers = Workers::new(jobs(args, scenario), options.seeds as usize)?;
    let end = options.until.unwrap_or(scenario.end);
    let replays = Replays::play(scenario, options, end, &workers)?;
    let mut lines = vec![format!("{reason}\n"), replays.table()];
    drop(workers);

    for change in &options.changes {
        lines.extend(change.scale_warnings(&scenario.script.settings, language));
    }
    lines.dedup();
    print(&(lines.join("\n") + "\n"))
}

fn text(
    study: &Study,
    report: &Report,
    replays: Option<String>,
    home: &str,
    language: Language,
) -> String {
    let mut answer = vec![join([&report.answer, &report.counts])];
    answer.extend(report.violations.iter().map(|note| note.text.clone()));

    let mut rows = table(report.subject, &report.variants, report, language);
    if !report.sites.is_empty() {
        let heading = scenario::text!(language, "trials-column-site");
        rows.push(Vec::new());
        rows.extend(table(heading, &report.sites, report, language));
    }

    let mut tables = aligned(&rows);
    if !report.sites.is_empty() {
        tables = format!("{tables}\n{}", report.site_caption);
    }
    if !report.steps.is_empty() {
        tables = format!("{tables}\n\n{}", step_table(report, language));
    }

    let mut notes: Vec<String> = report.notes.iter().map(|note| note.text.clone()).collect();
    notes.push(report.footer.clone());
    if let Some(fragment) = study.fragment() {
        notes.push(format!("{} {home}#{fragment}", scenario::text!(language, "trials-plot-link")));
    }

    let mut paragraphs = vec![answer.join("\n"), tables, notes.join("\n")];
    paragraphs.extend(replays);
    paragraphs.join("\n\n") + "\n"
}

fn step_table(report: &Report, language: Language) -> String {
    let mut lines = vec![step_columns(language).map(str::to_owned).to_vec()];
    for row in &report.steps {
        lines.push([&row.name].into_iter().chain(&row.cells).cloned().collect());
    }
    aligned(&lines)
}

fn table(heading: &str, rows: &[Row], report: &Report, language: Language) -> Vec<Vec<String>> {
    let mut heads = vec![heading.to_owned()];
    heads.extend(report.columns.map(str::to_owned));
    heads.push(measure_name(Measure::NeedlessElections, language).to_owned());

    let mut lines = vec![heads];
    for row in rows {
        let mut cells = vec![row.name.clone()];
        cells.extend(row.cells.iter().cloned());
        cells.push(row.needless.clone());
        lines.push(cells);
    }
    lines
}

fn write_csv(out: &mut dyn Write, study: &Study, home: &str) -> io::Result<()> {
    out.write_all(csv_header().as_bytes())?;
    for series in &study.series {
        for position in 0..series.trials.len() {
            out.write_all(csv_row(series, position, home).as_bytes())?;
        }
    }
    Ok(())
}
