//! The entries that servers compare: a frame on the cell, a tag with the result below it, and the reason beside that.

use super::canvas::{Canvas, plate, text};
use crate::drawing::logs::cell::CellMark;
use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use core::cmp::Ordering;
use raft::{Index, LogPosition};
use scenario::{Language, text};
use sim::lanes::{Ballot, CheckResult, ConsistencyCheck, Denial};

/// The state of a comparison.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Open,
    Accepted,
    Rejected,
}

/// Draws the consistency check. The start of the log has no cell, and always matches.
pub(super) fn draw_check(
    canvas: &mut Canvas,
    ConsistencyCheck { previous, result }: ConsistencyCheck,
) {
    let language = canvas.language;
    let LogPosition { index, term } = previous;
    if index == Index::ZERO {
        return;
    }

    match result {
        CheckResult::Pending => {
            let word = text!(language, "lane-question", term = term);
            draw_tag(canvas, index, Outcome::Open, &word, None);
        }
        CheckResult::Matches => {
            draw_tag(canvas, index, Outcome::Accepted, text!(language, "lane-matches"), None);
        }
        CheckResult::Skipped => {
            draw_tag(canvas, index, Outcome::Accepted, text!(language, "lane-accepts"), None);
        }
        CheckResult::Rejects(ours) => {
            let reason = match ours {
                Some(ours) => text!(language, "lane-other-term", ours = ours, theirs = term),
                None => text!(language, "lane-no-entry", index = index),
            };
            draw_tag(
                canvas,
                index,
                Outcome::Rejected,
                text!(language, "lane-rejects"),
                Some(reason),
            );
        }
    }
}

/// Draws a candidate's last entry.
pub(super) fn draw_request(canvas: &mut Canvas, LogPosition { index, term }: LogPosition) {
    let language = canvas.language;
    let reason = if index == Index::ZERO {
        text!(language, "lane-empty-log").to_owned()
    } else {
        text!(language, "lane-log-ends", index = index, term = term)
    };
    draw_tag(canvas, index, Outcome::Open, text!(language, "lane-asks"), Some(reason));
}

/// Draws a voter's answer. A denial that is not about logs has no frame.
pub(super) fn draw_ballot(canvas: &mut Canvas, ballot: &Ballot) {
    let language = canvas.language;
    let Ballot { candidate, ours, .. } = *ballot;
    let short = text!(language, "lane-denies-server", server = candidate);
    let words = match ballot.denial {
        None => {
            let word = if ballot.is_pre_vote {
                text!(language, "lane-pre-votes")
            } else {
                text!(language, "lane-votes")
            };
            return draw_tag(
                canvas,
                ours.index,
                Outcome::Accepted,
                word,
                Some(comparison(ballot, language)),
            );
        }
        Some(Denial::NewerLog) => {
            let word = text!(language, "lane-denies");
            return draw_tag(
                canvas,
                ours.index,
                Outcome::Rejected,
                word,
                Some(comparison(ballot, language)),
            );
        }
        Some(Denial::VotedFor(other)) => {
            text!(language, "lane-has-voted", server = candidate, other = other)
        }
        Some(Denial::HigherTerm) => text!(language, "lane-higher-term", server = candidate),
        Some(Denial::HasLeader) => text!(language, "lane-has-leader", server = candidate),
        Some(Denial::Other) => short.clone(),
    };
    canvas.describe(&words);
    canvas.annotate(vec![words, short], 0.0, Colour::Muted);
}

/// The voter's log, compared with the candidate's as in §5.4.1.
fn comparison(&Ballot { candidate, ours, theirs, .. }: &Ballot, language: Language) -> String {
    match (ours.term.cmp(&theirs.term), ours.index.cmp(&theirs.index)) {
        (Ordering::Greater, _) => text!(language, "lane-later-term", server = candidate),
        (Ordering::Less, _) => text!(language, "lane-earlier-term", server = candidate),
        (Ordering::Equal, Ordering::Greater) => text!(language, "lane-longer-log").to_owned(),
        (Ordering::Equal, Ordering::Less) => text!(language, "lane-shorter-log").to_owned(),
        (Ordering::Equal, Ordering::Equal) => {
            text!(language, "lane-same-entry", server = candidate)
        }
    }
}

fn draw_tag(
    canvas: &mut Canvas,
    index: Index,
    outcome: Outcome,
    word: &str,
    reason: Option<String>,
) {
    canvas.describe_at(index, word);
    if let Some(reason) = &reason {
        canvas.describe(reason);
    }

    // A tag that is wider than its cell grows to the left, because the request's entries follow on the right.
    let cell = canvas.cell(index);
    let width = (cell.end - cell.start).max(Font::SMALL.width(word) + 3.0);
    let left = (cell.end.min(canvas.table.widths.lane()) - width).max(0.0);
    if !canvas.free_space.take(left, width) {
        return;
    }

    let is_rejected = outcome == Outcome::Rejected;
    let colour = if is_rejected { Colour::Danger } else { Colour::Ink };
    let (fill, ink) =
        if outcome == Outcome::Open { (Colour::Panel, colour) } else { (colour, Colour::Panel) };
    let tag = vec![
        plate(&(left + 0.7..left + width - 0.7)).fill(fill).stroke(colour, 1.4),
        text(word, left + width / 2.0, Font::SMALL, ink),
    ];
    canvas.draw(Shape::group(tag).marked(Mark::Comparison));
    canvas.frames.push((index, if is_rejected { CellMark::Rejected } else { CellMark::Compared }));
    canvas.annotate(reason.into_iter().collect(), left + width, colour);
}
