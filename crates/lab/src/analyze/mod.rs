//! `raft-lab analyze`: can these logs occur, who can be elected, and which entries can still be lost?

mod entry;

use crate::arguments::Analyze;
use crate::input::{Source, played};
use crate::{Outcome, say};
use entry::{Entry, vote};
use explore::internal::{Fate, Occurrence, Question, Unsupported};
use playback::internal::table;
use playback::{Destination, Playback};
use raft::NodeSet;
use scenario::{Language, Run};
use serde::Serialize;
use sim::Time;
use std::process::ExitCode;

/// The answers. A missing one is not known.
#[derive(Debug, Default, Serialize)]
struct Analysis {
    possible: Option<bool>,
    electable: Option<Vec<String>>,
    safe_through: Option<usize>,
    /// The sentence about `possible`.
    reason: String,
    /// The reason why other answers are missing.
    unsupported: Option<&'static str>,
    history: Vec<String>,
    servers: Vec<Server>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entry: Option<Entry>,
}

#[derive(Debug, Serialize)]
struct Server {
    id: String,
    log: Vec<u64>,
    voters: Option<Vec<String>>,
    safe_through: Option<usize>,
    /// True if the first entry after those can be lost.
    can_lose_next: Option<bool>,
    sentences: Vec<String>,
}

pub(crate) fn analyze(asked: &Analyze) -> Outcome<ExitCode> {
    let (playback, language) = (open(asked)?, asked.language.of);
    let mut analysis = match Question::of(playback.timeline()) {
        Ok(question) => Analysis::of(&question, language),
        Err(why) => {
            Analysis { unsupported: Some(table::unsupported(why, language)), ..Analysis::default() }
        }
    };
    let about = |entry| Entry::of(playback.timeline(), entry, asked.seconds, language);
    analysis.entry = asked.entry.map(about).transpose()?;
    let json = || serde_json::to_string_pretty(&analysis).map_err(|why| why.to_string());
    say(&(if asked.json { json()? } else { analysis.text(language) } + "\n"))?;
    Ok(ExitCode::SUCCESS)
}

/// The run at the given time, or else at its link's moment or after its last action.
fn open(asked: &Analyze) -> Outcome<Playback> {
    let source = Source::of(&asked.run)?;
    let (scenario, run) = (source.scenario()?, source.open()?.run);
    if !scenario.program.is_empty() {
        return Err(format!(
            "{}: {}",
            source.name,
            table::unsupported(Unsupported::Program, asked.language.of)
        ));
    }
    let has_moment = matches!(run, Run::Link(_) | Run::Fresh(_));
    let last = scenario.script.acts.last().map_or(Time::ZERO, |it| it.at);
    let mut playback = played(run)?;
    if let Some(at) = asked.at.or((!has_moment).then_some(last))
        && let Some(remark) = playback.go(Destination::Time(at)).or_else(|| playback.arrive())
    {
        return Err(remark.say(asked.language.of));
    }
    Ok(playback)
}

impl Analysis {
    fn of(question: &Question<'_>, language: Language) -> Self {
        let (logs, occurrence, doubt) = (&question.logs, question.occurrence(), question.doubt());
        let (possible, history) = match &occurrence {
            Occurrence::Possible(it) => {
                (Some(true), it.reigns.iter().map(|(_, it)| table::reign(it, language)).collect())
            }
            Occurrence::Impossible(_) => (Some(false), Vec::new()),
            Occurrence::Unknown => (None, Vec::new()),
        };
        let verdict = table::occurrence(question, &occurrence, language);
        let failed = table::failed_election(logs, &occurrence, language);
        let names = |set: NodeSet| set.iter().map(|id| id.to_string()).collect();
        let (safe, knows_votes) = (question.safe_lengths(), question.knows_votes());
        let server = |(place, id)| {
            let safe_through = safe.as_ref().map(|all: &Vec<usize>| all[place]);
            let next = safe_through.map(|it| it + 1).filter(|it| *it <= logs.of(id).len());
            let last_safe = safe_through.filter(|it| 0 < *it);
            let fates: Vec<_> = last_safe
                .into_iter()
                .chain(next)
                .map(|index| (index, question.fate(id, index)))
                .collect();
            let mut sentences = Vec::new();
            if knows_votes {
                sentences.push(table::election(logs, id, language));
                sentences.extend(table::votes(logs, id, language).iter().map(vote));
                sentences.extend(
                    question
                        .is_disrupted()
                        .then(|| scenario::say!(language, "elect-assumes").to_owned()),
                );
            }
            sentences.extend(
                fates
                    .iter()
                    .map(|(index, fate)| table::fate(question, (id, *index), fate, language)),
            );
            Server {
                id: id.to_string(),
                log: logs.of(id).to_vec(),
                voters: knows_votes.then(|| names(logs.voters(id))),
                safe_through,
                can_lose_next: fates.iter().any(|it| matches!(it.1, Fate::Lost(_))).then_some(true),
                sentences,
            }
        };
        Self {
            possible,
            electable: knows_votes.then(|| names(logs.electable())),
            safe_through: safe.as_ref().and_then(|all| all.iter().copied().max()),
            reason: failed.into_iter().fold(verdict, |all, it| format!("{all} {}", it.sentence)),
            unsupported: doubt.map(|it| table::unsupported(it, language)),
            history,
            servers: logs.servers().iter().enumerate().map(server).collect(),
            entry: None,
        }
    }

    fn text(&self, language: Language) -> String {
        if let Some(entry) = &self.entry {
            return entry.text();
        }
        let history = self.history.iter().map(|it| format!("  {it}"));
        let first: Vec<String> = [self.reason.clone()]
            .into_iter()
            .chain(
                self.history.first().map(|_| scenario::say!(language, "table-history").to_owned()),
            )
            .chain(history)
            .chain(self.unsupported.map(str::to_owned))
            .filter(|it| !it.is_empty())
            .collect();
        let server = |it: &Server| {
            let terms = it.log.iter().enumerate().map(|(place, term)| {
                format!("{}{term}", if Some(place) == it.safe_through { " | " } else { " " })
            });
            it.sentences
                .iter()
                .fold(format!("{}:{}", it.id, terms.collect::<String>()), |text, line| {
                    text + "\n  " + line
                })
        };
        [first.join("\n")]
            .into_iter()
            .chain(self.servers.iter().map(server))
            .collect::<Vec<_>>()
            .join("\n\n")
    }
}
