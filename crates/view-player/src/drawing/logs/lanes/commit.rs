//! The way to a commit: the copies that the leader counts, and the range that it has committed.

use super::canvas::{Canvas, FONT, MIDDLE, text};
use crate::drawing::mark::Mark;
use crate::drawing::paint::Colour;
use crate::drawing::shape::Shape;
use crate::geometry::{Anchor, Point, path};
use raft::{Index, QuorumCount};
use scenario::{Language, text};
use sim::lanes::Copies;

/// The distance between two ticks of a count.
const TICK_STEP: f64 = 12.0;
/// The largest majority that is drawn as ticks.
const MAX_TICKS: u32 = 5;
/// The distance between the two counts of a joint configuration.
const COUNT_GAP: f64 = 10.0;

/// The count among one group of voters.
struct Count {
    sum: QuorumCount,
    /// Its words: long, then short.
    forms: [String; 2],
}

impl Count {
    /// The counts of the old and the new voters, or the only one.
    fn all(copies: &Copies, language: Language) -> Vec<Self> {
        let counts = copies.configuration.counts(copies.confirmed);
        let mut new = Self::new(counts.new, language);
        if copies.waits_for_own_term {
            let has_majority =
                counts.new.is_enough() && counts.old.is_none_or(QuorumCount::is_enough);
            let long = if has_majority {
                text!(language, "lane-old-term")
            } else {
                text!(language, "lane-old-term-early")
            };
            new.forms = [long.into(), text!(language, "lane-old-term-short").into()];
            return vec![new];
        }
        let Some(old) = counts.old else { return vec![new] };

        let mut old = Self::new(old, language);
        old.forms = [
            text!(language, "lane-old-voters", count = old.forms[1]),
            text!(language, "lane-old-voters", count = old.fraction()),
        ];
        new.forms = [
            text!(language, "lane-new-voters", count = new.forms[1]),
            text!(language, "lane-new-voters", count = new.fraction()),
        ];
        vec![old, new]
    }

    fn new(count: QuorumCount, language: Language) -> Self {
        let QuorumCount { votes: agree, needed } = count;
        let forms = if count.is_enough() {
            [text!(language, "lane-majority").into(), text!(language, "lane-majority").into()]
        } else if agree == 1 {
            [
                text!(language, "lane-one-copy", needed = needed),
                text!(language, "lane-missing", count = needed - 1),
            ]
        } else {
            [
                text!(language, "lane-copies", count = agree, needed = needed),
                text!(language, "lane-missing", count = needed - agree),
            ]
        };
        Self { sum: count, forms }
    }

    fn fraction(&self) -> String {
        format!("{}/{}", self.sum.votes.min(self.sum.needed), self.sum.needed)
    }

    const fn ticks(&self) -> u32 {
        if self.sum.needed > MAX_TICKS { 0 } else { self.sum.needed }
    }
}

/// The sign of a copy that the leader counts, around the origin.
pub(super) fn tick(language: Language) -> Shape {
    let hook = Shape::path("M-2.4 0-.7 1.9 2.4-1.8").stroke(Colour::Panel, 1.4).round();
    let sign = Shape::group(vec![Shape::circle(5.0).fill(Colour::Ink), hook]);
    sign.marked(Mark::CountedCopy).titled(text!(language, "lane-counted"))
}

/// Draws the count from its index on. Without room for that, its short form moves to the left.
pub(super) fn draw_copies(canvas: &mut Canvas, copies: &Copies) {
    let counts = Count::all(copies, canvas.language);
    for count in &counts {
        canvas.describe_at(copies.index, &count.forms[0]);
    }

    let left = canvas.cell(copies.index).start;
    let (long, width) = count_line(&counts, 0, canvas.language);
    if canvas.free_space.take(left, width) {
        return canvas.draw(long.at(Point::new(left, 0.0)));
    }

    let (short, width) = count_line(&counts, 1, canvas.language);
    if let Some(left) = canvas.free_space.take_near(left, width) {
        canvas.draw(short.at(Point::new(left, 0.0)));
    }
}

/// The counts side by side in one of their forms, and their width.
fn count_line(counts: &[Count], form: usize, language: Language) -> (Shape, f64) {
    let mut shapes = Vec::new();
    let mut x = 0.0;
    for count in counts {
        for position in 0..count.ticks() {
            let is_confirmed = position < count.sum.votes;
            let sign = if is_confirmed {
                tick(language)
            } else {
                Shape::circle(4.5).stroke(Colour::Ink, 1.0)
            };
            shapes.push(sign.at(Point::new(x + 5.5, MIDDLE)));
            x += TICK_STEP;
        }
        shapes.push(text(&count.forms[form], x + 2.0, FONT, Colour::Ink));
        x += 2.0 + FONT.width(&count.forms[form]) + COUNT_GAP;
    }
    (Shape::group(shapes).marked(Mark::Copies), x - COUNT_GAP)
}

pub(super) fn draw_writing(canvas: &mut Canvas, index: Index) {
    draw_uncounted(canvas, index, text!(canvas.language, "lane-writing"));
}

pub(super) fn draw_replying(canvas: &mut Canvas, index: Index) {
    draw_uncounted(canvas, index, text!(canvas.language, "lane-replying"));
}

fn draw_uncounted(canvas: &mut Canvas, index: Index, reason: &str) {
    canvas.describe_at(index, reason);
    canvas.annotate(vec![reason.to_owned()], canvas.cell(index).start, Colour::Muted);
}

/// Draws the bracket below the committed columns. An end that is not the true one has no hook.
pub(super) fn draw_committed(canvas: &mut Canvas, commit_index: Index) {
    const HOOK_TOP: f64 = 2.5;
    if commit_index == Index::ZERO {
        return;
    }
    canvas.describe(&text!(canvas.language, "lane-committed", index = commit_index));

    let columns = &canvas.table.columns;
    let Some(last) = columns.iter().rposition(|column| column.last <= commit_index.0) else {
        return;
    };
    let end = canvas.slot(last).end;
    let Some(edges) = canvas.free_space.take_part(0.0..end, 12.0) else { return };

    let left = edges.start + 0.5;
    let right = edges.end - 0.5;
    let middle = f64::midpoint(left, right);
    let word = text!(canvas.language, "committed");
    let mut shapes = Vec::new();
    let mut gap = FONT.width(word) / 2.0 + 5.0;
    if gap < middle - left {
        shapes.push(text(word, middle, FONT.anchored(Anchor::Middle), Colour::Muted));
    } else {
        gap = 0.0;
    }

    let is_whole = edges.end > end - 1.0 && columns[last].last == commit_index.0;
    let mut data = String::new();
    for (x, inner, has_hook) in
        [(left, middle - gap, edges.start < 1.0), (right, middle + gap, is_whole)]
    {
        let top = if has_hook { HOOK_TOP } else { MIDDLE };
        data += &path(&[Point::new(x, top), Point::new(x, MIDDLE), Point::new(inner, MIDDLE)]);
    }
    shapes.push(Shape::path(data).stroke(Colour::Muted, 1.0));
    canvas.draw(Shape::group(shapes).marked(Mark::CommittedRange));

    // Words beside a short bracket could be taken for those of the uncommitted entry there.
    if gap == 0.0 && canvas.lane.shapes.len() == 1 && commit_index >= canvas.table.last {
        canvas.annotate(vec![word.to_owned()], edges.end, Colour::Muted);
    }
}
