//! The story of the run.

use crate::state::player::AnyPlayer;
use crate::tools::story::state::PAGE_ROWS;
use playback::clock;
use playback::messages::{Narrator, RowReason};
use raft::Term;
use scenario::text;
use sim::story::{EventKind, Row, Step};

/// The story up to the current moment, or up to the one from which the user went back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoryView {
    /// The rows, the newest first.
    pub rows: Vec<StoryRow>,
    /// True if there are earlier rows.
    pub has_earlier: bool,
    /// The sentence about the story's limit, if the run has reached it.
    pub limit: Option<String>,
}

/// One row.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryRow {
    /// The identity, which stays while more events fold into the row.
    pub key: usize,
    /// The position of its last event.
    pub position: usize,
    /// The time: `1.409`.
    pub time: String,
    /// The sentence.
    pub sentence: String,
    /// The length in bytes of the leader's name with which that starts, or 0.
    pub name_length: usize,
    /// The term, which decides that name's colour.
    pub term: Term,
    /// True for a fault or a violation.
    pub is_harmful: bool,
    /// True if it lies after the current moment.
    pub is_later: bool,
    /// `Votes` or `Steps`, if the open row lists some.
    pub contents: Option<&'static str>,
    /// The record whose handler the open row offers: that of the shown step, or its own. None unless a server
    /// decided it.
    pub handler: Option<u64>,
    /// The reason, while the row is open.
    pub reason: Option<RowReason>,
}

impl StoryView {
    /// The story; none while Why lists the records.
    #[must_use]
    pub fn of(player: &AnyPlayer) -> Option<Self> {
        if player.shows_records() {
            return None;
        }
        let narrator = player.narrator();
        let story = narrator.story;

        let count = PAGE_ROWS + player.story.earlier_rows;
        let mut rows = narrator.rows(count + 1);
        let has_earlier = rows.len() > count;
        rows.truncate(count);

        // On another branch, the same position is another event.
        let open = player.story.open.filter(|(position, record)| {
            story.event(*position).is_some_and(|event| event.record == *record)
        });
        let open_row = open.and_then(|(position, _)| story.row_of(position));

        let mut views = Vec::new();
        for row in &rows {
            let mut view = StoryRow::of(row, &narrator, player);
            if let Some((position, _)) = open
                && open_row.as_ref().is_some_and(|it| it.position == row.position)
            {
                let mut reason = narrator.reason(row, position);

                // The cause of a violation is read from the current moment, which may not have it yet.
                if view.is_later && matches!(row.event.kind, EventKind::Violation(..)) {
                    reason.paragraphs.clear();
                }
                if player.has_handlers() && row.event.step().is_some_and(is_decision) {
                    let shown = player.playback.record();
                    let is_at_step = reason.steps.iter().any(|step| step.record == shown);
                    view.handler = Some(if is_at_step { shown } else { reason.record });
                }
                view.reason = Some(reason);
            }
            views.push(view);
        }
        Some(Self { rows: views, has_earlier, limit: narrator.limit() })
    }

    /// The sentences about the committed writes that were lost before this many of the newest rows.
    #[must_use]
    pub fn earlier_losses(player: &AnyPlayer, newest: usize) -> Vec<String> {
        Narrator::of(&player.playback, player.language).earlier_losses(newest)
    }
}

impl StoryRow {
    fn of(row: &Row<'_>, narrator: &Narrator<'_>, player: &AnyPlayer) -> Self {
        let event = row.event;
        let sentence = narrator.sentence(row);

        let mut name_length = 0;
        if let EventKind::Server(id, _, Step::Won(_) | Step::Appended(..) | Step::Committed(..)) =
            event.kind
            && row.servers.len() == 1
        {
            let name = narrator.server(id);
            name_length = if sentence.starts_with(&name) { name.len() } else { 0 };
        }

        let contents = if event.election().is_some() && player.playback.log().is_none() {
            Some(text!(player.language, "story-votes"))
        } else if event.entry().is_some() || event.election().is_some() || row.count > 1 {
            Some(text!(player.language, "story-steps"))
        } else {
            None
        };
        let is_harmful = match &event.kind {
            EventKind::Action(action) => playback::is_harmful(&action.action),
            EventKind::Server(_, _, step) => matches!(step, Step::Stopped(_)),
            EventKind::Violation(..) => true,
            EventKind::Refused(..) => false,
        };
        Self {
            key: row.first,
            position: row.position,
            time: clock::brief(event.time),
            sentence,
            name_length,
            term: event.term(),
            is_harmful,
            is_later: event.record > player.playback.record(),
            contents,
            handler: None,
            reason: None,
        }
    }
}

/// False for the steps that a crash, a recovery or the state machine causes.
const fn is_decision(step: &Step) -> bool {
    !matches!(
        step,
        Step::LostEntry(..)
            | Step::LostInRecovery(..)
            | Step::CommittedByRecovery(_)
            | Step::SavedSnapshot(_)
    )
}
