//! `analyze --entry` and `--violation`: the page's answers, with both searches where the logs do not decide.

use crate::Result;
use crate::exhaustive::{DEFAULT_MEMORY_LIMIT_MB, Summary, advance_until_stopped};
use playback::{OpenRequest, Playback};
use raft::NodeId;
use scenario::Language;
use serde::Serialize;
use sim::Timeline;
use sim::table::row;
use sim_search::{CombinedSearch, Goal};
use view::tools::{Answers, SearchView};

/// The answers about one entry and its server.
#[derive(Debug, Serialize)]
pub(super) struct EntryReport {
    server: String,
    index: usize,
    /// The answers from the logs alone.
    sentences: Vec<String>,
    /// The questions that the logs leave open.
    #[serde(skip)]
    goals: Vec<Goal>,
    searches: Vec<Search>,
}

#[derive(Debug, Serialize)]
pub(super) struct Search {
    /// `loss`, `election` or `violation`.
    goal: &'static str,
    #[serde(flatten)]
    summary: Summary,
    sentences: Vec<String>,
    /// The run that was found, as the fragment of a link.
    link: Option<String>,
}

/// The line about the servers that grant or deny their vote for one reason.
pub(super) fn vote_line((is_granted, voters, reason): &(bool, String, &str)) -> String {
    format!("  {} {voters}: {reason}", if *is_granted { '✓' } else { '✗' })
}

impl EntryReport {
    /// Answers from the logs alone whether an entry can be lost, and whether its server can be elected.
    /// Without an index, the entry is the server's last.
    pub(super) fn of(
        timeline: &Timeline,
        (id, index): (NodeId, Option<usize>),
        language: Language,
    ) -> Result<Self> {
        let server_count = timeline.world().servers().len();
        let Some(server) = timeline.world().server(id) else {
            return Err(format!(
                "--entry: there is no {id} at this moment; choose from S1 to S{server_count}"
            ));
        };

        let last_index = server.node().log().last_index().0 as usize;
        let index = index.unwrap_or(last_index);
        if index > last_index {
            return Err(format!(
                "--entry: the last index of {id} is {last_index} at this moment; choose another entry, or another moment with --at"
            ));
        }

        let (answers, goals) = Answers::in_run(timeline, (id, index), language);
        let rows = timeline.world().settings().start.rows(server_count as u8);
        let mut sentences = Vec::new();
        if let Some(initial) = rows.get(row(id))
            && !initial.label.is_empty()
        {
            sentences.push(scenario::text!(
                language,
                "analyze-label",
                server = id,
                label = initial.label
            ));
        }

        sentences.extend(
            answers.loss_answer.into_iter().chain(answers.election).map(|(sentence, _)| sentence),
        );
        sentences.extend(answers.votes.iter().map(vote_line));
        sentences.extend(answers.caveat.map(str::to_owned));
        sentences.extend(answers.assumptions);

        Ok(Self { server: id.to_string(), index, sentences, goals, searches: Vec::new() })
    }

    /// Searches for up to `seconds` for each question that the logs leave open.
    pub(super) fn search(
        &mut self,
        timeline: &Timeline,
        seconds: u64,
        language: Language,
    ) -> Result<()> {
        for goal in &self.goals {
            self.searches.push(Search::run(timeline, *goal, seconds, language)?);
        }
        Ok(())
    }

    pub(super) fn text(&self, home: &str) -> String {
        let mut paragraphs = vec![self.sentences.join("\n")];
        paragraphs.extend(self.searches.iter().map(|search| search.text(home)));
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n\n")
    }
}

impl Search {
    /// Runs the exhaustive and the random search in turns from the timeline's moment. After `seconds` or Ctrl-C,
    /// the result is what they have found so far.
    pub(super) fn run(
        timeline: &Timeline,
        goal: Goal,
        seconds: u64,
        language: Language,
    ) -> Result<Self> {
        let max_bytes = usize::from(DEFAULT_MEMORY_LIMIT_MB) * 1024 * 1024;
        let mut search = CombinedSearch::new(timeline, goal, max_bytes).map_err(|obstacle| {
            let (reason, _) = playback::messages::search::obstacle(obstacle, language);
            reason
        })?;
        let took = advance_until_stopped(
            || {
                search.advance();
                search.is_final()
            },
            seconds,
        )?;

        let report = search.report();
        let (view, run) = SearchView::stopped(timeline, goal, report.clone(), language);
        let mut sentences = vec![view.question];
        if let Some((answer, explanation)) = view.verdict {
            sentences.push(format!("{answer} {explanation}").trim_end().to_owned());
        }
        sentences.extend(view.steps);
        sentences.extend(view.sentences);
        sentences.extend(view.details);

        // A run that does not fit in a link is still told by its steps.
        let playback = run.map(|run| Playback::open(OpenRequest::scenario(run)).playback);
        let link = playback.and_then(|playback| playback.link().ok());

        Ok(Self {
            goal: match goal {
                Goal::Violation(_) => "violation",
                Goal::Loss(_) => "loss",
                Goal::Election(_) => "election",
            },
            summary: Summary::of(report, took, timeline.world()),
            sentences,
            link,
        })
    }

    /// The sentences, and the link to the playground at `home`.
    pub(super) fn text(&self, home: &str) -> String {
        let mut lines = self.sentences.clone();
        if let Some(fragment) = &self.link {
            lines.push(format!("{home}#{fragment}"));
        }
        lines.join("\n  ")
    }
}
