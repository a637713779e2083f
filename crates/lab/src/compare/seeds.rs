//! `compare --seeds`: failover times over many seeds.

use super::{json, medians};
use crate::arguments::Compare;
use crate::parallel::Workers;
use crate::table::aligned;
use crate::{Result, print, processors, stream};
use playback::internal::failover::{
    Measure, Obstacle, Options, Report, Row, Study, csv_header, csv_row, measure_name,
    obstacle_reason,
};
use scenario::internal::typography::join;
use scenario::{Language, Scenario};
use std::io::{self, Write};
use view::choice::Theme;

/// Plays the failover trials, and prints them in the format that the options choose.
pub(super) fn report(args: &Compare, scenario: &Scenario, options: Options) -> Result<()> {
    let language = args.language.value;
    let home = args.host.playground_url()?;
    let mut study = match Study::new(scenario, options.clone()) {
        Ok(study) => study,
        Err(obstacle) => return without_trials(args, scenario, &options, obstacle),
    };

    let seeds = options.seeds as usize;
    let (_, trial_count) = study.progress();
    let replay_count = if args.is_text() { seeds } else { 0 };
    let workers = Workers::new(jobs(args, scenario), trial_count + replay_count).logging();
    let needs_links = args.json || args.csv;
    for series in &mut study.series {
        series.trials = workers.map(seeds, |position| series.plan.play(position, needs_links));
    }
    let replays =
        if args.is_text() { medians::table(scenario, &options, &workers)? } else { String::new() };
    drop(workers);

    let report = Report::of(&study, language);
    if args.is_text() {
        return print(&text(&study, &report, &replays, home, language));
    }
    if args.svg {
        return print(&picture::internal::plot_file(&report, Theme::Light, language));
    }

    for note in report.violations.iter().chain(&report.notes) {
        note!("note: {}", note.text);
    }
    if args.json {
        stream(|out| json::write(out, &study, home))
    } else {
        stream(|out| write_csv(out, &study, home))
    }
}

fn jobs(args: &Compare, scenario: &Scenario) -> usize {
    // The interpreter of a user server belongs to the calling thread.
    if scenario.script.settings.own.is_some() {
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
    if !args.is_text() {
        return Err(format!("{}: {reason}", args.run));
    }

    let workers = Workers::new(jobs(args, scenario), options.seeds as usize).logging();
    let mut lines = vec![format!("{reason}\n"), medians::table(scenario, options, &workers)?];
    drop(workers);

    for change in &options.changes {
        lines.extend(change.scale_warnings(&scenario.script.settings, language));
    }
    lines.dedup();
    print(&(lines.join("\n") + "\n"))
}

fn text(study: &Study, report: &Report, replays: &str, home: &str, language: Language) -> String {
    let mut answer = vec![join([&report.answer, &report.counts])];
    answer.extend(report.violations.iter().map(|note| note.text.clone()));

    let mut rows = table(report.subject, &report.variants, report, language);
    if !report.sites.is_empty() {
        let heading = scenario::say!(language, "trials-column-site");
        rows.push(Vec::new());
        rows.extend(table(heading, &report.sites, report, language));
    }

    let mut notes: Vec<String> = report.notes.iter().map(|note| note.text.clone()).collect();
    notes.push(report.footer.clone());
    if let Some(fragment) = study.fragment() {
        notes.push(format!("{} {home}#{fragment}", scenario::say!(language, "trials-plot-link")));
    }

    let end = study.options.until.unwrap_or_default();
    let replays = format!("{}\n{replays}\n", scenario::say!(language, "trials-plain", time = end));
    [answer.join("\n"), aligned(&rows), notes.join("\n"), replays].join("\n\n")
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
