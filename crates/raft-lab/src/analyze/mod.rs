//! `raft-lab analyze`: can these logs occur, who can be elected, and which entries can still be lost?

mod entry;
mod file;
mod recovery;

use crate::arguments::Analyze;
use crate::input::{Source, open_at_moment};
use crate::{Result, print};
use entry::{EntryReport, Search, vote_line};
use playback::messages::table;
use playback::{Destination, Playback};
use raft::{NodeId, NodeSet};
use scenario::typography::join;
use scenario::{Language, RunSource};
use serde::Serialize;
use sim::{Time, Timeline, World};
use sim_search::{Goal, LogQuestions, LossAnswer, Occurrence, Unsupported, refusal};
use std::process::ExitCode;

/// The answers. A missing one is not known.
#[derive(Debug, Default, Serialize)]
struct Analysis {
    possible: Option<bool>,
    electable: Option<Vec<String>>,
    safe_through: Option<usize>,
    /// The sentence about `possible`.
    reason: String,
    /// The answer for each follower beside the leader, if the whole table cannot occur.
    followers: Vec<String>,
    /// The facts that the answers take for granted.
    assumptions: String,
    /// The reason why other answers are missing.
    unsupported: Option<&'static str>,
    /// True if `--violation` would search from this moment.
    #[serde(skip)]
    can_search: bool,
    history: Vec<String>,
    servers: Vec<Server>,
    recovery: Vec<recovery::RecoveryRow>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entry: Option<EntryReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    violation: Option<Search>,
}

#[derive(Debug, Serialize)]
struct Server {
    id: String,
    /// Its name in the source of the table.
    #[serde(skip_serializing_if = "String::is_empty")]
    label: String,
    log: Vec<u64>,
    /// True if the server may have any log.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_unknown: bool,
    voters: Option<Vec<String>>,
    safe_through: Option<usize>,
    /// True if the first entry after those can be lost.
    can_lose_next: Option<bool>,
    sentences: Vec<String>,
}

pub(crate) fn analyze(args: &Analyze) -> Result<ExitCode> {
    let playback = open(args)?;
    let language = args.language.value;
    let mut analysis = match LogQuestions::of(playback.timeline()) {
        Ok(question) => Analysis::of(&question, language),
        Err(why) => {
            Analysis { unsupported: Some(table::unsupported(why, language)), ..Analysis::default() }
        }
    };

    analysis.can_search = refusal(playback.timeline(), Goal::Violation(None)).is_none();
    if let Some(entry) = args.entry {
        analysis.entry = Some(EntryReport::of(playback.timeline(), entry, language)?);
    }

    // The answers about an entry are printed even if a search is refused.
    let result = run_searches(args, playback.timeline(), &mut analysis).map(|()| ExitCode::SUCCESS);
    if result.is_err() && analysis.entry.is_none() {
        return result;
    }

    let world = playback.timeline().world();
    analysis.recovery = recovery::costs(world, language);

    let home = args.host.playground_url()?;
    let output = if args.json {
        serde_json::to_string_pretty(&analysis).map_err(|error| error.to_string())?
    } else {
        report(args, &analysis, world, home)
    };
    print(&(output + "\n"))?;
    result
}

/// Adds the results of the searches that the options ask for, up to the first that is refused.
fn run_searches(args: &Analyze, timeline: &Timeline, analysis: &mut Analysis) -> Result<()> {
    let language = args.language.value;
    if let Some(entry) = &mut analysis.entry {
        entry.search(timeline, args.seconds, language)?;
    }
    if args.violation {
        let search = Search::run(timeline, Goal::Violation(None), args.seconds, language)?;
        analysis.violation = Some(search);
    }
    Ok(())
}

/// The answers that the options ask for. Without options, the costs of a recovery appear only if one is needed.
fn report(args: &Analyze, analysis: &Analysis, world: &World, home: &str) -> String {
    let language = args.language.value;
    let is_about_logs = args.entry.is_some() || args.violation;

    let mut parts = Vec::new();
    if is_about_logs || !args.recovery {
        parts.push(analysis.text(home, language));
    }
    if args.recovery || (!is_about_logs && recovery::is_needed(world, &analysis.recovery)) {
        parts.push(recovery::text(world, &analysis.recovery, language));
    }
    parts.join("\n\n")
}

/// The run at the given time, or else at its link's moment or after its last action.
fn open(args: &Analyze) -> Result<Playback> {
    let source = Source::read_and_warn(&args.run)?;
    if source.open().is_err()
        && let Some(script) = file::read(&source, args.reading, args.language.value)?
    {
        return Ok(Playback::new(script));
    }

    let scenario = source.scenario()?;
    let run = source.open()?.run;
    if !scenario.program.is_empty() {
        return Err(format!(
            "{}: {}",
            source.name,
            table::unsupported(Unsupported::Program, args.language.value)
        ));
    }

    // Without `--at`, links and parameters open at their own moment, and other runs at their last action.
    let mut at = args.at;
    if at.is_none() && !matches!(run, RunSource::Link(_) | RunSource::Fresh(_)) {
        at = Some(scenario.script.actions.last().map_or(Time::ZERO, |timed| timed.at));
    }

    let mut playback = open_at_moment(run)?;
    if let Some(at) = at
        && let Some(notice) =
            playback.seek(Destination::Time(at)).or_else(|| playback.finish_seek())
    {
        return Err(notice.text(args.language.value));
    }
    Ok(playback)
}

impl Analysis {
    fn of(question: &LogQuestions<'_>, language: Language) -> Self {
        let logs = &question.logs;
        let occurrence = question.occurrence();
        let doubt = question.unsupported();
        let (possible, history) = match &occurrence {
            Occurrence::Possible(history) => {
                let leaderships = history
                    .leaderships
                    .iter()
                    .map(|(_, leadership)| table::leadership_text(leadership, language));
                (Some(true), leaderships.collect())
            }
            Occurrence::Impossible(_) => (Some(false), Vec::new()),
            Occurrence::Unknown => (None, Vec::new()),
        };

        let mut reason = table::occurrence(question, &occurrence, language);
        if let Some(failed) = table::failed_election(question, &occurrence, language) {
            reason = join([reason, failed.sentence]);
        }

        let safe = question.safe_lengths();
        let rows = question.world().settings().start.rows(logs.0.len() as u8);
        let mut servers = Vec::new();
        for (position, id) in logs.servers().iter().enumerate() {
            let label = rows.get(position).map(|row| row.label.clone()).unwrap_or_default();
            let safe_through = safe.as_ref().map(|lengths| lengths[position]);
            servers.push(Server::of(question, id, label, safe_through, language));
        }

        let knows_elections = question.knows_votes()
            && logs.servers().iter().all(|id| question.can_be_elected(id).is_some());
        Self {
            possible,
            electable: if knows_elections {
                Some(names(logs.electable(question.up)))
            } else {
                None
            },
            safe_through: safe.as_ref().and_then(|lengths| lengths.iter().copied().max()),
            reason,
            unsupported: doubt.map(|doubt| table::unsupported(doubt, language)),
            followers: table::followers(question, &occurrence, language),
            assumptions: table::assumptions(question, &occurrence, language),
            history,
            servers,
            ..Self::default()
        }
    }

    /// The answers to `--entry` and `--violation`, or without those the analysis of the whole table.
    fn text(&self, home: &str, language: Language) -> String {
        let mut answers = Vec::new();
        if let Some(entry) = &self.entry {
            answers.push(entry.text(home));
        }
        if let Some(search) = &self.violation {
            answers.push(search.text(home));
        }
        if !answers.is_empty() {
            return answers.join("\n\n");
        }

        let mut summary = vec![self.reason.clone()];
        if !self.history.is_empty() {
            summary.push(scenario::text!(language, "table-history").to_owned());
        }
        summary.extend(self.history.iter().chain(&self.followers).map(|line| format!("  {line}")));
        summary.push(self.assumptions.clone());
        if let Some(reason) = self.unsupported {
            summary.push(reason.to_owned());
            if self.can_search {
                summary.push(scenario::text!(language, "analyze-ask").to_owned());
            }
        }
        summary.retain(|line| !line.is_empty());

        let mut paragraphs = vec![summary.join("\n")];
        paragraphs.extend(self.servers.iter().map(Server::text));
        paragraphs.join("\n\n")
    }
}

impl Server {
    /// The log, with a bar after its safe entries, and the sentences below it.
    fn text(&self) -> String {
        let mut text = self.id.clone();
        if !self.label.is_empty() {
            text += &format!(" “{}”", self.label);
        }
        text.push(':');

        if self.is_unknown && self.log.is_empty() {
            text += " ?";
        }
        for (position, term) in self.log.iter().enumerate() {
            if Some(position) == self.safe_through {
                text += " |";
            }
            text += &format!(" {term}");
        }

        for sentence in &self.sentences {
            text += &format!("\n  {sentence}");
        }
        text
    }

    fn of(
        question: &LogQuestions<'_>,
        id: NodeId,
        label: String,
        safe_through: Option<usize>,
        language: Language,
    ) -> Self {
        let logs = &question.logs;
        let mut sentences = Vec::new();
        let mut voters = None;
        if question.knows_votes() {
            sentences.push(table::election(question, id, language));
            sentences.extend(table::votes(question, id, language).iter().map(vote_line));
            if question.is_disrupted() {
                sentences.push(scenario::text!(language, "elect-assumes").to_owned());
            }
            let is_up = question.up.contains(id);
            voters = Some(if is_up { names(logs.voters(id, question.up)) } else { Vec::new() });
        }

        // Only the last safe entry and the one after it are explained.
        let last_safe = safe_through.filter(|index| *index > 0);
        let next = safe_through.map(|index| index + 1).filter(|index| *index <= logs.of(id).len());
        let mut can_lose_next = None;
        for index in last_safe.into_iter().chain(next) {
            let fate = question.can_be_lost(id, index);
            sentences.push(table::fate(question, (id, index), &fate, language));
            if matches!(fate, LossAnswer::Lost(_)) {
                can_lose_next = Some(true);
            }
        }

        Self {
            id: id.to_string(),
            label,
            log: logs.of(id).to_vec(),
            is_unknown: question.unknown_logs().contains(id),
            voters,
            safe_through,
            can_lose_next,
            sentences,
        }
    }
}

fn names(servers: NodeSet) -> Vec<String> {
    servers.iter().map(|id| id.to_string()).collect()
}
