//! The height of the log table's rows.

/// The height of the table's headings, and that of the lane that all rows share.
const HEAD: f64 = 18.0;
const SHARED_LANE: f64 = 16.0;

/// The size of the log table's rows, from the largest to the smallest. `web/styles/logs.css` has the same heights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowSize {
    /// The highest cells, and a wide lane below each row.
    ExtraLarge,
    /// Cells with a larger term, and a lane below each row.
    Large,
    /// Cells with some room around their two lines, and a lane below each row.
    Medium,
    /// The lowest cells with two lines, and a lane below each row.
    Small,
    /// The same cells, with one lane for all rows.
    SharedLane,
    /// Cells with one line, and one lane for all rows.
    OneLine,
}

impl RowSize {
    /// The largest size at which the rows of so many servers fit into this height, or else the smallest.
    #[must_use]
    pub fn fitting(servers: usize, height: f64) -> Self {
        let sizes = [Self::ExtraLarge, Self::Large, Self::Medium, Self::Small, Self::SharedLane];
        sizes.into_iter().find(|size| size.table_height(servers) <= height).unwrap_or(Self::OneLine)
    }

    /// The size in a table that takes its height from its rows, as in an embed, a puzzle or a picture.
    #[must_use]
    pub(crate) const fn natural(servers: usize) -> Self {
        if servers <= 9 { Self::Small } else { Self::SharedLane }
    }

    /// True if each row has a lane below it.
    #[must_use]
    pub const fn has_lane_per_row(self) -> bool {
        matches!(self, Self::ExtraLarge | Self::Large | Self::Medium | Self::Small)
    }

    fn table_height(self, servers: usize) -> f64 {
        let row = match self {
            Self::ExtraLarge => 76.0,
            Self::Large => 63.0,
            Self::Medium => 51.0,
            Self::Small => 39.0,
            Self::SharedLane => 27.0,
            Self::OneLine => 18.0,
        };
        let foot = if self.has_lane_per_row() { 0.0 } else { SHARED_LANE };
        HEAD + row * servers as f64 + foot
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_servers_give_up_first_their_lanes_and_then_their_second_line() {
        let size = |servers| RowSize::fitting(servers, 280.0);
        assert_eq!([3, 4, 5].map(size), [RowSize::ExtraLarge, RowSize::Large, RowSize::Medium]);
        assert_eq!([6, 9, 10].map(size), [RowSize::Small, RowSize::SharedLane, RowSize::OneLine]);
    }
}
