//! The boxes of the role diagram: Down above Follower, and the others in a row beside that.

use super::parts::{RolePair, Stand};
use crate::geometry::{Rect, Size};
use sim::RoleKind::{self, Candidate, Down, Follower, Leader, PreCandidate};

/// The width below which the wide diagram's labels would be too small.
const NARROW: f64 = 440.0;
const NARROW_SIZE: Size = Size { width: 346.0, height: 171.0 };
const WIDTH: f64 = 568.0;
const MIN_HEIGHT: f64 = 140.0;
const MAX_HEIGHT: f64 = 290.0;
/// The largest scale of the diagram, so that its text does not become too large.
const MAX_SCALE: f64 = 1.2;

/// The diagram, in units of its own. No arrow moves a box.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RoleLayout {
    pub(crate) size: Size,
    pub(crate) boxes: Vec<Stand>,
    /// The font size of the arrows' labels.
    pub(crate) label_size: f64,
    /// The font size of the roles' names.
    pub(crate) name_size: f64,
    /// True on a phone, where the boxes stand close together and labels have no counts.
    pub(crate) is_narrow: bool,
    pub(super) has_pre_vote: bool,
}

impl RoleLayout {
    /// The diagram for an area of this size.
    pub(crate) fn new(room: Size, has_pre_vote: bool) -> Self {
        if room.width < NARROW {
            Self::narrow(has_pre_vote)
        } else {
            Self::wide(room, has_pre_vote)
        }
    }

    fn narrow(has_pre_vote: bool) -> Self {
        let row: &[_] = if has_pre_vote {
            &[
                (Follower, 1.0, 80.0),
                (PreCandidate, 98.0, 92.0),
                (Candidate, 207.0, 70.0),
                (Leader, 294.0, 51.0),
            ]
        } else {
            &[(Follower, 1.0, 112.0), (Candidate, 141.0, 96.0), (Leader, 265.0, 80.0)]
        };
        Self {
            size: NARROW_SIZE,
            boxes: boxes(row, 67.0, 57.0, Size { width: 140.0, height: 24.0 }),
            label_size: 11.0,
            name_size: if has_pre_vote { 11.0 } else { 13.0 },
            is_narrow: true,
            has_pre_vote,
        }
    }

    /// The diagram that fills the height of an area as far as it can.
    fn wide(room: Size, has_pre_vote: bool) -> Self {
        // An area can take its height from the diagram. With steps of ten, rounding errors do not add up.
        let height = room.height / (room.width / WIDTH).min(MAX_SCALE);
        let height = (10.0 * (height / 10.0 + 0.2).floor()).clamp(MIN_HEIGHT, MAX_HEIGHT);
        let growth = (height - MIN_HEIGHT) / (MAX_HEIGHT - MIN_HEIGHT);
        let between = |low: f64, high: f64| (low + (high - low) * growth).round();

        let row: &[_] = if has_pre_vote {
            &[
                (Follower, 1.0, 120.0),
                (PreCandidate, 189.0, 110.0),
                (Candidate, 367.0, 84.0),
                (Leader, 503.0, 64.0),
            ]
        } else {
            &[(Follower, 1.0, 128.0), (Candidate, 232.0, 120.0), (Leader, 451.0, 116.0)]
        };
        let down = Size { width: 140.0, height: between(22.0, 38.0) };

        // Four boxes in a row leave no room for larger type.
        let type_growth = if has_pre_vote { 0.0 } else { growth };
        Self {
            size: Size { width: WIDTH, height },
            boxes: boxes(row, between(50.0, 108.0), between(44.0, 78.0), down),
            label_size: 11.5 + type_growth,
            name_size: 13.0 + 2.0 * type_growth,
            is_narrow: false,
            has_pre_vote,
        }
    }

    /// The box of a role, or else the follower's.
    pub(super) fn rect(&self, role: RoleKind) -> Rect {
        self.boxes.iter().find(|stand| stand.standing == role).unwrap_or(&self.boxes[0]).rect
    }

    /// The arrows that are drawn even before a server takes them.
    pub(crate) fn usual_arrows(&self) -> Vec<RolePair> {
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

/// The boxes in a row, each with its left edge and its width, and that of Down.
fn boxes(row: &[(RoleKind, f64, f64)], top: f64, height: f64, down: Size) -> Vec<Stand> {
    let row = row.iter().map(|&(role, x, width)| Stand::new(role, x, top, width, height));
    row.chain([Stand::new(Down, 1.0, 1.0, down.width, down.height)]).collect()
}

/// The visible part of the plane in an area: a diagram of this size in the middle, not too large.
pub(crate) fn view_box(size: Size, room: Size) -> Rect {
    let width = size.width.max(room.width / MAX_SCALE);
    let height = size.height.max(room.height / MAX_SCALE);
    Rect { x: (size.width - width) / 2.0, y: (size.height - height) / 2.0, width, height }
}
