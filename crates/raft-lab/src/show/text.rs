//! The report of `raft-lab show` for people.

use crate::arguments::Show;
use crate::table::aligned;
use log_reader::{Status, Suspect, Trace};
use playback::OpenLog;
use playback::messages::{
    Claim, Diagnosis, LeaderRow, LogFile, Period, Quoted, checked, file_notes, guesses, location,
    warnings,
};
use scenario::typography::{comma, join};
use scenario::{Language, rows, text};

/// The most clusters, and the most skipped files that are listed without `--verbose`.
const MAX_CLUSTERS: usize = 12;
pub(super) const MAX_FILES: usize = 20;

pub(super) fn report(log: &OpenLog, args: &Show) -> String {
    let language = args.language.value;
    let clusters = &log.clusters;
    let mut lines = Vec::new();
    let is_guessed = clusters.iter().any(|trace| trace.is_guessed());
    if is_guessed {
        lines.push(text!(language, "log-guessed").to_owned());
    }
    if clusters.len() > 1 {
        lines.push(overview(log, language) + "\n");
    }

    let mut shown: Vec<usize> = (0..clusters.len()).collect();
    if !args.verbose {
        shown.sort_by_key(|position| priority(&clusters[*position]));
        shown.truncate(MAX_CLUSTERS);
        shown.sort_unstable();
    }

    for trace in shown.iter().map(|position| &clusters[*position]) {
        if clusters.len() > 1 {
            let name = trace.name().unwrap_or(text!(language, "log-cluster-unnamed"));
            lines.push(format!("== {}", text!(language, "log-cluster", name = name)));
        }
        lines.push(cluster(trace, args));
    }
    if shown.len() < clusters.len() {
        lines.push(text!(language, "log-clusters-omitted", count = clusters.len() - shown.len()));
    }

    if is_guessed {
        lines.push(guessed_patterns(&log.trace, language));
    }
    lines.extend(hint(&log.trace, args));
    lines.extend(footer(log, args));
    lines.join("\n") + "\n"
}

/// The counts of a log's clusters: all, those with a violation, and those without a leader.
fn overview(log: &OpenLog, language: Language) -> String {
    let clusters = &log.clusters;
    let count = clusters.len();
    let violation_count = clusters.iter().filter(|trace| !trace.violations().is_empty()).count();
    let without_leader = clusters.iter().filter(|trace| trace.status() == Status::NoLeader);
    let leaderless = without_leader.clone().count();
    let mut sentences = vec![text!(
        language,
        "log-summary",
        count = count,
        broken = violation_count,
        leaderless = leaderless
    )];

    let names: Vec<_> = without_leader.filter_map(|trace| trace.name()).collect();
    let names = names.join(comma(language));
    if !names.is_empty() && leaderless < count && leaderless <= MAX_CLUSTERS {
        sentences.push(text!(language, "log-summary-leaderless", names = names));
    }

    let unknown = clusters.iter().filter(|trace| trace.status() == Status::Unknown).count();
    if unknown > 0 {
        sentences.push(text!(language, "log-summary-unknown", count = unknown));
    }
    join(sentences)
}

/// The sort key that puts the clusters first that a reader must see.
fn priority(trace: &Trace) -> [bool; 4] {
    // The lines without a group are about all groups of their process.
    let is_named = trace.name().is_some();
    let is_routine = trace.status() != Status::NoLeader;
    [
        trace.violations().is_empty(),
        trace.violations_and_warnings().is_empty(),
        is_named,
        is_routine,
    ]
}

/// The patterns that were guessed, and the options that confirm or correct them.
fn guessed_patterns(trace: &Trace, language: Language) -> String {
    let mut lines: Vec<String> =
        trace.guessed_patterns().iter().map(|pattern| format!("  {pattern}")).collect();
    if !lines.is_empty() {
        lines.insert(0, text!(language, "log-guessed-patterns").to_owned());
    }
    lines.push(text!(language, "log-guessed-confirm").to_owned());
    lines.join("\n") + "\n"
}

/// The refusal of a log without Raft events, with a tested pattern if there is one.
pub(super) fn no_events_error(log: &OpenLog, args: &Show) -> String {
    let mut lines = vec![format!("{}: no Raft events found", args.log.join(" "))];
    if log.trace.has_only_headings() {
        lines.push(text!(args.language.value, "log-only-headings").to_owned());
    }
    lines.extend(hint(&log.trace, args));
    lines.extend(footer(log, args));
    lines.join("\n")
}

/// The closest line that was not understood, and the command that reads it.
fn hint(trace: &Trace, args: &Show) -> Vec<String> {
    let Some((line, pattern)) = trace.suggested_pattern() else { return Vec::new() };
    let language = args.language.value;
    let text: String = trace.line(line).trim().chars().take(260).collect();
    let mut lines =
        vec![text!(language, "log-nearest", place = location(trace, line, language), text = text)];

    if !pattern.is_empty() {
        let mut files = Vec::new();
        for file in &args.log {
            let is_plain = file
                .chars()
                .all(|character| character.is_alphanumeric() || "-_./".contains(character));
            files.push(if is_plain { file.clone() } else { shell_quoted(file) });
        }
        let command =
            format!("raft-lab show {} --pattern {}", files.join(" "), shell_quoted(&pattern));
        lines.push(text!(language, "log-try", command = command));
    }
    lines
}

fn shell_quoted(word: &str) -> String {
    format!("'{}'", word.replace('\'', "'\\''"))
}

/// The skipped files, the guesses about the whole log, and the parser's statistics.
fn footer(log: &OpenLog, args: &Show) -> Vec<String> {
    let language = args.language.value;
    let counts = log.trace.counts();
    let mut lines =
        file_notes(&log.trace, if args.verbose { usize::MAX } else { MAX_FILES }, language);
    if !args.verbose {
        lines.push(text!(language, "log-statistics", count = counts.read, of = counts.lines));
        return lines;
    }

    let file = LogFile::of(log, language);
    lines.push(file.read);
    lines.extend(file.counts.iter().map(|(name, count)| format!("{count:>8}  {name}")));
    for group in &file.skipped_lines {
        lines.push(format!(
            "{:>8}  – {}, {}: {}",
            group.count, group.reason, group.from, group.example
        ));
    }
    lines
}

fn cluster(trace: &Trace, args: &Show) -> String {
    let language = args.language.value;
    let diagnosis = if args.verbose {
        Diagnosis::complete(trace, language)
    } else {
        Diagnosis::of(trace, language)
    };

    let mut summary = vec![diagnosis.status];
    summary.extend(diagnosis.missing);
    summary.push(verdict(trace, language));
    summary.extend(guesses(trace, language));
    let mut blocks = vec![summary.join("\n"), aligned(&diagnosis.servers)];

    let mut claims: Vec<&Suspect> = trace.violations_and_warnings().iter().collect();
    if !args.verbose {
        claims.retain(|suspect| {
            suspect.assumptions.is_empty() && trace.violations().contains(&suspect.violation)
        });
        claims.extend(warnings(trace));
    }
    blocks.extend(claims.into_iter().map(|suspect| claim(trace, suspect, language)));

    blocks.extend(diagnosis.periods.iter().map(|span| period(span, language)));
    blocks.extend(diagnosis.omitted);
    blocks.extend(diagnosis.symptoms.iter().map(|span| period(span, language)));
    if !trace.leaders().is_empty() {
        blocks.push(leaders(trace, args));
    }
    blocks.join("\n\n") + "\n"
}

fn verdict(trace: &Trace, language: Language) -> String {
    let names = trace
        .violations()
        .iter()
        .map(|violation| language.part(rows!("property"), violation.violation.property.id(), 0));
    let mut lines = Vec::new();
    if !trace.violations().is_empty() {
        lines.push(text!(
            language,
            "log-verdict-violated",
            properties = names.collect::<Vec<_>>().join(comma(language))
        ));
    } else if !trace.checked_properties().is_empty() && trace.violations_and_warnings().is_empty() {
        lines.push(text!(language, "log-verdict-clean").to_owned());
    }

    let count = warnings(trace).count();
    if count > 0 {
        lines.push(text!(language, "log-warnings", count = count));
    }
    lines.push(checked(trace, language));
    join(lines)
}

fn quoted(quote: &Quoted) -> String {
    format!("  {}\n      {}: {}", quote.sentence, quote.location, quote.text)
}

/// A violation or a warning, with its lines.
pub(super) fn claim(trace: &Trace, suspect: &Suspect, language: Language) -> String {
    let claim = Claim::of(trace, suspect, language);
    let character = if claim.assumptions.is_empty() { '✗' } else { '?' };
    let mut lines = vec![format!("{character} {}", claim.title), claim.sentence];
    lines.extend(claim.lines.iter().map(quoted));

    if claim.assumptions.is_empty()
        && let Some(cause) = suspect.violation.cause
    {
        let label = text!(language, "log-cause");
        let text = language.part(rows!("cause"), cause.id(), 0);
        lines.push(format!("→ {label} {text} ({})", cause.section()));
    }
    for assumption in &claim.assumptions {
        lines.push(format!("→ {assumption}"));
    }
    lines.join("\n")
}

pub(super) fn period(period: &Period, language: Language) -> String {
    let mut lines = vec![period.title.clone()];
    lines.extend(period.findings.iter().map(quoted));
    lines.extend(period.notes.iter().map(|note| format!("  {note}")));
    if let Some((name, title)) = &period.lesson {
        lines
            .push(format!("  {} (lesson/{name})", text!(language, "outage-lesson", title = title)));
    }
    lines.join("\n")
}

fn leaders(trace: &Trace, args: &Show) -> String {
    let language = args.language.value;
    let rows = if args.verbose {
        LeaderRow::all(trace, language)
    } else {
        LeaderRow::short_list(trace, language)
    };

    let mut lines = vec![text!(language, "log-leaders").to_owned()];
    lines.extend(rows.iter().map(LeaderRow::text));
    lines.join("\n  ")
}
