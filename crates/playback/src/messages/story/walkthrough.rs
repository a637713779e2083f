//! The story in about a dozen steps, for a reader who was not there.

mod focus;
mod mistake;
mod priority;

use super::narrator::Narrator;
use crate::clock;
pub use focus::StepFocus;
use mistake::{is_skipped_rule, mistakes};
use priority::{Priority, Ranked, is_action, most_important, step_times, telling_violation};
use raft::Rule;
use scenario::limits::MAX_TEXT_BYTES;
use scenario::typography::join;
use scenario::{explain_violation_in, text};
use sim::story::{Event, EventKind, Step};
use sim::{History, RoleKind, Settings, Time, Timeline};

/// One step of a walkthrough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryStep {
    /// The moment that it shows.
    pub time: Time,
    /// The text, whose first sentence is the heading.
    pub text: String,
    /// The things that its picture marks.
    pub focus: StepFocus,
}

impl Narrator<'_> {
    /// The steps up to the timeline's moment. The first introduces the cluster, and the last has the outcome: its own
    /// violation, or else `state`.
    #[must_use]
    pub fn walkthrough(&self, timeline: &Timeline, state: &str) -> Vec<StoryStep> {
        let language = self.language;
        let branch = timeline.branch();
        let end = timeline.now();
        let rows = self.ranked_rows();
        let mistakes = mistakes(timeline, language);

        let mut steps = Vec::new();
        let mut explained = Vec::new();
        let mut rest = rows.as_slice();
        for time in step_times(&rows, &mistakes, end) {
            let earlier = &rows[..rows.len() - rest.len()];
            let (skipped, later) =
                rest.split_at(rest.partition_point(|it| it.row.event.time < time));
            let (here, later) =
                later.split_at(later.partition_point(|it| it.row.event.time == time));
            rest = later;

            let mut sentences = Vec::new();
            let mut focus = StepFocus::default();
            if time == Time::ZERO {
                sentences.push(self.introduction(&branch.script().settings));
            }
            let mistakes_here: Vec<_> = mistakes.iter().filter(|it| it.time == time).collect();
            for mistake in &mistakes_here {
                sentences.push(mistake.text.clone());
                focus.servers.insert(mistake.server);
            }

            let violation = telling_violation(here);
            let told = here.iter().filter(|it| match it.row.event.kind {
                EventKind::Violation(..) => {
                    violation.is_some_and(|chosen| chosen.row.position == it.row.position)
                }
                EventKind::Server(..) => mistakes_here.is_empty() || !is_skipped_rule(it.row.event),
                EventKind::Action(_) | EventKind::Refused(..) => true,
            });
            let (included, omitted) = most_important(told, Priority::Detail);
            for sentence in self.sentences(&included) {
                if !mistakes_here.iter().any(|it| it.text.contains(&sentence)) {
                    sentences.push(sentence);
                }
            }

            let mut repeated: &[Ranked<'_>] = &[];
            if time < end {
                sentences.extend(self.other_leaders(&included, branch.history()));
                sentences.extend(self.explanation(&included, &mut explained));
            } else if let Some(harm) = violation.and_then(|it| self.violation_text(it.row.event)) {
                sentences.push(text!(language, "watch-end", outcome = harm));
            } else {
                sentences.push(text!(language, "watch-end", outcome = state));
                sentences.extend(self.explanation(&included, &mut explained));
                // The state does not show the lost writes.
                repeated = earlier;
            }
            if time == end {
                sentences.extend(self.limit());
            }

            let repeated = repeated.iter().filter(|it| it.row.event.step().is_some());
            let without_step = skipped.iter().chain(omitted).collect();
            sentences.extend(self.look_back(&included, repeated, without_step, time));
            sentences.extend(mistakes_here.iter().map(|it| it.correction.clone()));

            for row in included {
                focus.add(row, self);
            }
            steps.push(StoryStep { time, text: within_limit(join(sentences)), focus });
        }
        steps
    }

    /// The sentences about the committed writes that were lost before this many of the newest rows. They have no
    /// time, which a reader would also give to the sentences after them.
    #[must_use]
    pub fn earlier_losses(&self, newest: usize) -> Vec<String> {
        let earlier = self.rows(usize::MAX).into_iter().skip(newest).rev();
        let mut rows: Vec<_> = earlier.map(|row| self.ranked(row)).collect();
        rows.retain(|it| it.row.event.step().is_some() && it.priority == Priority::Violation);

        let (included, omitted) = most_important(rows.iter(), Priority::Loss);
        let sentences = included.into_iter().map(|it| self.ranked_sentence(it));
        sentences.chain(self.more_losses(omitted.len())).collect()
    }

    fn introduction(&self, settings: &Settings) -> String {
        let start = text!(self.language, "watch-start", count = settings.servers);
        if settings.clients.sessions == 0 {
            return start;
        }
        join([&start, text!(self.language, "watch-sessions")])
    }

    /// The sentences of simultaneous rows. A lost write comes first, because a step's first sentence is its heading.
    fn sentences(&self, rows: &[&Ranked<'_>]) -> Vec<String> {
        let (losses, others): (Vec<_>, Vec<_>) = rows
            .iter()
            .copied()
            .partition(|it| it.row.event.step().is_some() && it.priority <= Priority::Loss);
        let sentences: Vec<String> =
            losses.into_iter().chain(others).map(|it| self.ranked_sentence(it)).collect();

        let runs = sentences.chunk_by(|one, next| one == next).map(|run| match run.len() {
            1 => run[0].clone(),
            count => text!(self.language, "story-many", sentence = run[0], count = count - 1),
        });
        runs.collect()
    }

    fn ranked_sentence(&self, ranked: &Ranked<'_>) -> String {
        match &ranked.split {
            Some(split) => self.split_vote(split),
            None => self.sentence(&ranked.row),
        }
    }

    /// A sentence for each server that goes on leading while one of these rows elects another.
    fn other_leaders(&self, rows: &[&Ranked<'_>], history: &History) -> Vec<String> {
        let mut sentences = Vec::new();
        let win =
            rows.iter().map(|it| it.row.event).find(|it| matches!(it.step(), Some(Step::Won(_))));
        let Some((win, world)) = win.zip(self.world) else { return sentences };

        for id in world.all_servers().iter().filter(|id| win.server() != Some(*id)) {
            if let Some(latest) = history.changes_by(id, win.time).checked_sub(1)
                && let Some(change) = history.change_of(id, latest)
                && change.to == RoleKind::Leader
            {
                sentences.push(text!(
                    self.language,
                    "watch-other-leader",
                    server = id,
                    term = change.term
                ));
            }
        }
        sentences
    }

    /// The reason for the most important of these rows. A usual rule is explained only once.
    fn explanation(
        &self,
        rows: &[&Ranked<'_>],
        explained: &mut Vec<Option<Rule>>,
    ) -> Option<String> {
        let language = self.language;
        let Ranked { row, priority, split } = rows.iter().min_by_key(|it| it.priority)?;
        let event = row.event;

        if let Some(text) = self.violation_text(event) {
            return Some(text);
        }

        let (text, rule) = match event.step() {
            _ if is_action(event) => return None,
            _ if split.is_some() => {
                (text!(language, "story-why-split").to_owned(), Some(Rule::SplitVote))
            }
            Some(Step::Decided(..)) => return None,
            Some(Step::Appended(..)) => return Some(text!(language, "watch-appended").to_owned()),
            Some(Step::Overwrote(entry, overwrite))
                if row.count > 1 || *priority == Priority::Cause =>
            {
                return Some(self.conflict(entry, overwrite));
            }
            // Raft's condition for a commit would suggest that it was met.
            Some(Step::Committed(..)) if !self.is_standard() => return None,
            Some(_) | None => self.paragraphs(event).into_iter().next()?,
        };
        if *priority > Priority::Loss && explained.contains(&rule) {
            return None;
        }
        explained.push(rule);
        Some(text)
    }

    /// The meaning of a violation, without its writes, which have rows of their own. None for another event.
    fn violation_text(&self, event: &Event) -> Option<String> {
        let EventKind::Violation(violation, _) = &event.kind else { return None };
        Some(explain_violation_in(self.world?, event.record, violation, self.language))
    }

    /// The sentences about rows that a step's picture does not show, the oldest first: the losses, the first
    /// attempt of its own retry, and the last step-down or split vote. Other notable rows without a step are only counted.
    fn look_back<'r>(
        &self,
        own: &[&Ranked<'_>],
        repeated: impl Iterator<Item = &'r Ranked<'r>>,
        mut without_step: Vec<&'r Ranked<'r>>,
        now: Time,
    ) -> Vec<String> {
        let (mut included, omitted) =
            most_important(repeated.chain(without_step.iter().copied()), Priority::Loss);
        let last_change = without_step
            .iter()
            .rposition(|it| matches!(it.priority, Priority::Leadership | Priority::Deposition));
        if let Some(position) = last_change {
            included.push(without_step.remove(position));
        }

        if let Some(first) = own.iter().find_map(|it| it.row.event.retry_of())
            && let Some(position) =
                without_step.iter().position(|it| it.row.event.request() == Some(first))
        {
            included.push(without_step.remove(position));
        }

        // A sentence without a time would take that of an earlier row before it.
        sim::sort_by_key(&mut included, |it| (it.row.event.time < now, it.row.position));

        let mut sentences = Vec::new();
        for ranked in included {
            let sentence = self.ranked_sentence(ranked);
            let time = ranked.row.event.time;
            sentences.push(if time < now {
                text!(
                    self.language,
                    "watch-earlier",
                    time = clock::brief(time),
                    sentence = sentence
                )
            } else {
                sentence
            });
        }
        sentences.extend(self.more_losses(omitted.len()));

        without_step.retain(|it| it.priority > Priority::Loss && it.priority < Priority::Detail);
        let count: usize = without_step.iter().map(|it| it.row.count).sum();
        if count > 0 {
            sentences.push(text!(self.language, "watch-omitted", count = count));
        }
        sentences
    }

    fn more_losses(&self, count: usize) -> Option<String> {
        if count == 0 {
            return None;
        }
        Some(text!(self.language, "watch-more-losses", count = count))
    }
}

/// The text, cut to the length of a note.
fn within_limit(mut text: String) -> String {
    if text.len() > MAX_TEXT_BYTES {
        text.truncate(text.floor_char_boundary(MAX_TEXT_BYTES - '…'.len_utf8()));
        text.push('…');
    }
    text
}
