//! The way of the arrow between any two roles. Those into Follower pass below the boxes, and all that skip a box
//! pass above them.

use super::boxes::RoleLayout;
use super::parts::{Arrow, LabelArea, RolePair};
use crate::geometry::Anchor::{End, Middle, Start};
use crate::geometry::curve::Curve;
use crate::geometry::{Point, Rect};
use sim::RoleKind::{self, Candidate, Down, Follower, Leader, PreCandidate};

/// The distance between the end of an arrow's line and its box.
const TIP: f64 = 4.0;
/// The distance from a line to the baseline of a label on it.
const ON_LINE: f64 = 4.0;
/// The room above or below the boxes from which three arrows can pass with their labels.
const THREE_LEVELS: f64 = 42.0;

impl RoleLayout {
    pub(crate) fn arrow(&self, RolePair { from, to }: RolePair) -> Arrow {
        let Some(from) = from else { return self.crash() };
        match (from, to) {
            (Down, Follower) => self.start(),
            (_, Follower) => self.back(from),
            _ if from == to => self.self_loop(from),
            (Follower, Candidate) if self.has_pre_vote => self.skip(from, to),
            (Follower, PreCandidate)
            | (Follower | PreCandidate, Candidate)
            | (Candidate, Leader) => self.forward(self.rect(from), self.rect(to)),
            (Candidate, PreCandidate) => self.back_to_pre_vote(),
            _ => self.skip(from, to),
        }
    }

    /// The height between Down and the other boxes.
    fn headroom(&self) -> f64 {
        self.rect(Follower).y - bottom(self.rect(Down))
    }

    /// The height of a loop.
    fn rise(&self) -> f64 {
        if self.is_narrow { 19.0 } else { (self.headroom() - 25.0).clamp(12.0, 26.0) }
    }

    fn crash(&self) -> Arrow {
        let down = self.rect(Down);
        let x = across(down, 1.0);
        let y = down.y + down.height / 2.0;
        Arrow {
            curve: Curve::through(&[(x + 40.0, y), (x + TIP, y)]),
            label: LabelArea::line(x + 46.0, y + ON_LINE, Start, self.size.width - x - 50.0),
            badge: Point::new(x + 26.0, y),
        }
    }

    fn start(&self) -> Arrow {
        let top = bottom(self.rect(Down));
        let y = top + self.headroom() / 2.0 - 3.0;
        let width = if self.is_narrow { 74.0 } else { 92.0 };
        Arrow {
            curve: Curve::through(&[(16.0, top), (16.0, top + self.headroom() - TIP)]),
            label: LabelArea::line(32.0, y + ON_LINE, Start, width),
            badge: Point::new(16.0, y),
        }
    }

    /// The arrow from one box to the next.
    fn forward(&self, from: Rect, to: Rect) -> Arrow {
        let start = across(from, 1.0);
        let x = f64::midpoint(start, to.x);
        if self.is_narrow {
            let y = from.y + 25.0;
            return Arrow {
                curve: Curve::through(&[(start, y), (to.x - TIP, y)]),
                label: LabelArea::line(x, from.y - 4.0, Middle, 62.0),
                badge: Point::new(x, y + 13.0),
            };
        }

        let y = from.y + (from.height / 2.0).max(36.0);
        let label = LabelArea::line(x, y - 12.0, Middle, to.x - start - 3.0);
        Arrow {
            curve: Curve::through(&[(start, y), (to.x - TIP, y)]),
            label: LabelArea { lines: 2, ..label },
            badge: Point::new(x - 3.0, y),
        }
    }

    /// The loop above a box.
    fn self_loop(&self, role: RoleKind) -> Arrow {
        let rect = self.rect(role);
        let top = rect.y;
        let peak = top - self.rise();
        let is_crowded = role == Candidate && self.has_pre_vote;
        let left = across(rect, if is_crowded { 0.66 } else { 0.3 });
        let right = left + 22.0;

        let label = if role == Candidate && self.is_narrow && !is_crowded {
            // Beside the loop, the words would run on into those of the next arrow.
            LabelArea::line(left + 6.0, peak - 5.0, Middle, 46.0)
        } else if role == Candidate {
            let y = if self.is_narrow { top - 18.0 } else { peak + 8.0 };
            LabelArea::line(right + 8.0, y, Start, self.size.width - right - 10.0)
        } else if self.headroom() < THREE_LEVELS {
            LabelArea::line(left - 8.0, top - 6.0, End, 84.0)
        } else {
            let width = if self.is_narrow { 46.0 } else { 124.0 };
            LabelArea::line(left + 8.0, peak - 6.0, Middle, width)
        };

        let high = top - 1.3 * self.rise();
        Arrow {
            curve: Curve::bezier([(left, top), (left, high), (right, high), (right, top - TIP)]),
            label,
            badge: Point::new(left + 7.0, peak + 4.0),
        }
    }

    fn back_to_pre_vote(&self) -> Arrow {
        let start = across(self.rect(Candidate), 0.38);
        let end = across(self.rect(PreCandidate), 0.7);
        let top = self.rect(Candidate).y;
        let y = top - self.rise() - 1.0;
        Arrow {
            curve: Curve::through(&[(start, top), (start, y), (end, y), (end, top - TIP)]),
            label: LabelArea::line(
                f64::midpoint(start, end),
                y + ON_LINE,
                Middle,
                start - end - 10.0,
            ),
            badge: Point::new(start + 7.0, top - 9.0),
        }
    }

    /// An arrow above all others: that of a leadership transfer, or one that Raft lacks.
    fn skip(&self, from: RoleKind, to: RoleKind) -> Arrow {
        let top = self.rect(to).y;
        let y = top - (self.headroom() - 4.0).min(54.0);
        let fraction = match from {
            Down => 0.05,
            Follower => 0.55,
            RoleKind::Learner | PreCandidate | Candidate | Leader => 0.95,
        };
        let end = across(self.rect(to), fraction);
        let start = across(self.rect(from), if self.is_narrow { 0.6 } else { 0.9 });
        let start_y = if from == Down { bottom(self.rect(Down)) } else { top };

        let label = if to == Leader {
            LabelArea::line(end - 8.0, y + ON_LINE, End, 26.0)
        } else {
            LabelArea::line(end + 6.0, y + ON_LINE, Start, self.size.width - end - 8.0)
        };
        Arrow {
            curve: Curve::through(&[(start, start_y), (start, y), (end, y), (end, top - TIP)]),
            label,
            badge: Point::new(if to == Leader { end - 48.0 } else { end - 16.0 }, y),
        }
    }

    /// An arrow into Follower. In a low diagram, that of Candidate joins that of Pre-candidate.
    fn back(&self, from: RoleKind) -> Arrow {
        let top = bottom(self.rect(from));
        let space = 0.86 * (self.size.height - top) - 14.0;
        let has_three = self.has_pre_vote && space >= THREE_LEVELS;
        let levels = if has_three { 3.0 } else { 2.0 };
        let level = match from {
            Leader => levels,
            Candidate => levels - 1.0,
            Down | RoleKind::Learner | Follower | PreCandidate => 1.0,
        };

        let y = top + space - ((space + 2.0) / levels * (levels - level)).round();
        let start = across(self.rect(from), if self.is_narrow { 0.8 } else { 0.6 });
        let end = 16.0 + 16.0 * (levels - level);

        let is_joined = from == Candidate && self.has_pre_vote && !has_three;
        let left = if is_joined { across(self.rect(PreCandidate), 0.9) } else { end + 6.0 };
        let right = start - 8.0;
        Arrow {
            curve: Curve::through(&[(start, top), (start, y), (end, y), (end, top + TIP)]),
            label: LabelArea::line(
                f64::midpoint(left, right),
                y + ON_LINE,
                Middle,
                right - left - 8.0,
            ),
            badge: Point::new(start, f64::midpoint(top, y).max(top + 8.0)),
        }
    }
}

/// The horizontal position at this share of a box's width.
fn across(rect: Rect, fraction: f64) -> f64 {
    (rect.x + fraction * rect.width).round()
}

fn bottom(rect: Rect) -> f64 {
    rect.y + rect.height
}
