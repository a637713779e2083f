//! The boxes of the role diagram: Down above Follower, and the others in a row beside that.

use super::parts::{RoleArea, RolePair};
use crate::geometry::{Rect, Size};
use sim::RoleKind::{self, Candidate, Down, Follower, Leader, PreCandidate};

/// The widths below which the labels have no room between three boxes, or between four.
const NARROW: f64 = 440.0;
const NARROW_WITH_PRE_VOTE: f64 = 540.0;
/// The widths for which the places of the boxes are given. Other widths stretch them, but no text.
const NARROW_WIDTH: f64 = 346.0;
const WIDTH: f64 = 568.0;
const MIN_WIDTH: f64 = 280.0;
const MAX_WIDTH: f64 = 680.0;
const MIN_HEIGHT: f64 = 150.0;
const MAX_NARROW_HEIGHT: f64 = 180.0;
const MAX_HEIGHT: f64 = 290.0;

/// The diagram, in pixels. No arrow moves a box.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RoleLayout {
    pub(crate) size: Size,
    pub(crate) boxes: Vec<RoleArea>,
    /// True on a phone, where the boxes stand close together and labels have no counts.
    pub(crate) is_narrow: bool,
    pub(super) has_pre_vote: bool,
}

impl RoleLayout {
    /// The diagram for an area of this size.
    pub(crate) fn new(space: Size, has_pre_vote: bool) -> Self {
        let min_width = if has_pre_vote { NARROW_WITH_PRE_VOTE } else { NARROW };
        let is_narrow = space.width < min_width;
        let max_height = if is_narrow { MAX_NARROW_HEIGHT } else { MAX_HEIGHT };
        let size = Size {
            width: space.width.floor().clamp(MIN_WIDTH, MAX_WIDTH),
            height: space.height.floor().clamp(MIN_HEIGHT, max_height),
        };

        let growth = (size.height - MIN_HEIGHT) / (max_height - MIN_HEIGHT);
        let between = |low: f64, high: f64| (low + (high - low) * growth).round();
        let (top, height, down_height) = if is_narrow {
            (between(66.0, 68.0), between(40.0, 58.0), 22.0)
        } else {
            (between(52.0, 108.0), between(48.0, 78.0), between(24.0, 38.0))
        };

        let scale_x = size.width / if is_narrow { NARROW_WIDTH } else { WIDTH };
        let mut boxes = Vec::new();
        for &(role, x, width) in row(is_narrow, has_pre_vote) {
            boxes.push(RoleArea::new(
                role,
                (x * scale_x).round(),
                top,
                (width * scale_x).floor(),
                height,
            ));
        }
        boxes.push(RoleArea::new(Down, 1.0, 1.0, 150.0, down_height));
        Self { size, boxes, is_narrow, has_pre_vote }
    }

    /// The box of a role, or else the follower's.
    pub(super) fn rect(&self, role: RoleKind) -> Rect {
        self.boxes.iter().find(|area| area.role == role).unwrap_or(&self.boxes[0]).rect
    }

    /// The arrows that are drawn even before a server takes them.
    pub(crate) fn standard_arrows(&self) -> Vec<RolePair> {
        let mut pairs = vec![(Down, Follower)];
        if self.has_pre_vote {
            pairs.extend([(Follower, PreCandidate), (PreCandidate, PreCandidate)]);
            pairs.extend([(PreCandidate, Candidate), (Candidate, PreCandidate)]);
        } else {
            pairs.extend([(Follower, Candidate), (Candidate, Candidate)]);
        }

        pairs.extend([(Candidate, Leader), (Leader, Follower), (Candidate, Follower)]);
        if self.has_pre_vote {
            pairs.push((PreCandidate, Follower));
        }
        pairs.push((Follower, Down));
        pairs.into_iter().map(|(from, to)| RolePair::new(from, to)).collect()
    }
}

/// The boxes in a row, each with its left edge and its width.
const fn row(is_narrow: bool, has_pre_vote: bool) -> &'static [(RoleKind, f64, f64)] {
    match (is_narrow, has_pre_vote) {
        (true, false) => &[(Follower, 1.0, 112.0), (Candidate, 141.0, 96.0), (Leader, 265.0, 80.0)],
        (true, true) => &[
            (Follower, 1.0, 80.0),
            (PreCandidate, 95.0, 96.0),
            (Candidate, 205.0, 72.0),
            (Leader, 291.0, 54.0),
        ],
        (false, false) => {
            &[(Follower, 1.0, 144.0), (Candidate, 248.0, 112.0), (Leader, 463.0, 104.0)]
        }
        (false, true) => &[
            (Follower, 1.0, 120.0),
            (PreCandidate, 189.0, 110.0),
            (Candidate, 367.0, 84.0),
            (Leader, 503.0, 64.0),
        ],
    }
}

/// The visible part of the plane in an area, with a diagram of this size in the middle. Only an area that is too
/// small scales it.
pub(crate) fn view_box(size: Size, space: Size) -> Rect {
    let width = size.width.max(space.width);
    let height = size.height.max(space.height);
    Rect { x: (size.width - width) / 2.0, y: (size.height - height) / 2.0, width, height }
}
