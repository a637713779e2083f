//! The measures of the stage, which both of its renderers use.
//!
//! The SVG export reads them here, and the page in `web/styles/measures.css`, which `tests/suite/measures.rs` writes.
//! Heights are in percent of the lanes' scale: the stage's height when it has three rows of entries.

use super::lane::Lane;

/// The top of the logs.
pub const LOGS: f32 = 81.0;
/// The top of the lists of members during joint consensus.
pub const MEMBERS: f32 = 76.0;

/// The room for the lists of members, in em.
pub const MEMBERS_HEIGHT: f32 = 1.8;
/// The room for the brackets of separate clusters, in em.
pub const BRACKETS_HEIGHT: f32 = 2.3;
/// The room for the logs' legend where it stands below them, in em.
pub const LEGEND_HEIGHT: f32 = 1.3;

/// The width of a command in em above which it is set tighter, and smaller if it must be.
pub(crate) const LONG_COMMAND: f64 = 4.0;
/// The width of a command in em above which the entries take their whole columns.
pub(crate) const WIDE_COMMAND: f64 = 9.0;

/// The place of the crown on a leader. A server is drawn in a square of 100 around its centre.
pub const CROWN_TRANSFORM: &str = "translate(0 -24) scale(1.45)";
/// The baseline of a leader's term.
pub const TERM_BASELINE: &str = "24";
/// The font size of that term where the stage is small.
pub const SMALL_STAGE_TERM_SIZE: f32 = 18.5;

/// The baseline of a server's name.
#[must_use]
pub const fn name_baseline(lane: Lane) -> &'static str {
    match lane {
        Lane::Leader => "7",
        Lane::Candidate => "5",
        Lane::Follower | Lane::Down => "11",
    }
}

/// The left edge of one of a candidate's boxes for votes.
#[must_use]
pub const fn vote_box_left(position: usize, boxes: usize) -> i32 {
    position as i32 * 13 - boxes as i32 * 13 / 2 + 2
}

/// The diameter of a server, in radii.
#[must_use]
pub const fn diameter(lane: Lane) -> f32 {
    match lane {
        Lane::Leader => 2.1,
        Lane::Candidate => 1.55,
        Lane::Follower => 1.7,
        Lane::Down => 0.75,
    }
}

/// The variant of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    /// True if the lanes' names stand over the lanes, not in a column of their own.
    pub is_narrow: bool,
    /// True if the Candidate lane is left out, and the other two share its room.
    pub has_two_lanes: bool,
}

impl Layout {
    /// The top and the bottom of a lane.
    #[must_use]
    pub const fn band(self, lane: Lane) -> [f32; 2] {
        let top = if self.is_narrow { 4.0 } else { 0.0 };
        match (lane, self.has_two_lanes) {
            (Lane::Leader, false) => [top, 24.0],
            (Lane::Leader, true) => [top, 36.5],
            (Lane::Candidate, false) => [30.0, 48.5],
            (Lane::Candidate, true) => [39.25, 39.25],
            (Lane::Follower | Lane::Down, false) => [54.5, 75.5],
            (Lane::Follower | Lane::Down, true) => [42.0, 75.5],
        }
    }

    /// The height at which a server stands.
    #[must_use]
    pub const fn middle(self, lane: Lane) -> f32 {
        if !self.has_two_lanes {
            return lane.height();
        }
        match lane {
            Lane::Leader => 19.5,
            Lane::Candidate => 39.25,
            Lane::Follower => 56.5,
            Lane::Down => 76.0,
        }
    }

    /// The height of a point of a message or a link, which is given as on a stage with three lanes.
    #[must_use]
    pub const fn height_of_path(self, height: f32) -> f32 {
        let leader = self.middle(Lane::Leader);
        let scale = (self.middle(Lane::Follower) - leader)
            / (Lane::Follower.height() - Lane::Leader.height());
        leader + (height - Lane::Leader.height()) * scale
    }

    /// The largest radius, in percent of a column's width.
    #[must_use]
    pub const fn radius_across(self) -> f32 {
        if self.is_narrow { 43.0 } else { 33.0 }
    }

    /// The largest radius, as a height.
    #[must_use]
    pub const fn radius_down(self) -> f32 {
        match (self.has_two_lanes, self.is_narrow) {
            (false, false) => 9.2,
            (false, true) => 8.2,
            (true, false) => 12.0,
            (true, true) => 11.0,
        }
    }

    /// The lanes' scale in a figure, in em.
    #[must_use]
    pub const fn figure_scale(self) -> f32 {
        if self.has_two_lanes { 16.0 } else { 21.0 }
    }

    /// The width of the column of names in a figure, in percent.
    #[must_use]
    pub const fn figure_names(self, has_indexes: bool) -> f32 {
        match (self.is_narrow, has_indexes) {
            (false, _) => 14.0,
            (true, true) => 4.0,
            (true, false) => 0.0,
        }
    }

    /// The height of the sentence above a figure, in em.
    #[must_use]
    pub const fn caption_height(self) -> f32 {
        if self.is_narrow { 3.6 } else { 3.2 }
    }

    /// The font size of that sentence, in em.
    #[must_use]
    pub const fn caption_size(self, is_long: bool) -> f32 {
        match (self.is_narrow, is_long) {
            (false, false) => 1.2,
            (false, true) | (true, false) => 1.0,
            (true, true) => 0.86,
        }
    }
}

/// True if a heading is so long that it is set smaller.
#[must_use]
pub fn is_long(heading: &str) -> bool {
    // About 56 Latin letters.
    31.5 < crate::geometry::text_width(heading, 1.0)
}

/// The measures of a figure: a picture, or the embed that takes its place.
pub mod figure {
    /// The width of the wide layout in pixels. It is centred in a wider page, and shrinks in a narrower one.
    pub const WIDE: f32 = 640.0;
    /// The width of the narrow layout.
    pub const NARROW: f32 = 340.0;
    /// The widest page that gets the narrow layout.
    pub const BREAKPOINT: f32 = 560.0;
    /// The distance between the edges and the drawing, in pixels.
    pub const MARGIN: f32 = 14.0;
    /// The height of a title of one line, in pixels.
    pub const TITLE_HEIGHT: f32 = 38.0;
    /// The font size in pixels.
    pub const EM: f32 = 15.0;
    /// The height of a row of entries, in em.
    pub const ROW_HEIGHT: f32 = 1.45;
    /// The height of the row of clients, in em.
    pub const CLIENTS_HEIGHT: f32 = 3.2;
}
