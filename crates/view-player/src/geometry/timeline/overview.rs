//! The overview: where a moment of the whole run lies, and on which line a branch.

use crate::geometry::Size;
use sim::{Duration, Time};

/// The positions of the branches' lines.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OverviewLayout {
    count: usize,
    to: Time,
    size: Size,
}

impl OverviewLayout {
    /// From this height on there is a name beside each line.
    const TALL: f64 = 44.0;
    /// From one line to the next, at most.
    const WIDEST: f64 = 17.0;

    /// The lines of `count` branches, of a run up to `to`, in an area of this size.
    #[must_use]
    pub fn of(count: usize, to: Time, size: Size) -> Self {
        Self { count: count.max(1), to, size }
    }

    /// The length of the run in microseconds.
    #[must_use]
    pub fn length(&self) -> f64 {
        (self.to.0 as f64).max(1.0)
    }

    /// The position of a moment.
    #[must_use]
    pub fn x(&self, time: Time) -> f64 {
        (time.0 as f64 / self.length()).min(1.0) * self.size.width
    }

    /// The moment at this share of the width.
    #[must_use]
    pub fn time(&self, fraction: f64) -> Time {
        Time::ZERO + Duration((fraction.clamp(0.0, 1.0) * self.length()) as u64)
    }

    /// True if there is room for names, or for an axis.
    #[must_use]
    pub(crate) fn has_axis(&self) -> bool {
        Self::TALL <= self.size.height
    }

    /// The lower edge of the lines.
    #[must_use]
    pub const fn bottom(&self) -> f64 {
        self.size.height
    }

    fn pitch(&self) -> f64 {
        (self.bottom() / self.count as f64).min(Self::WIDEST)
    }

    /// The position of the line with this number.
    #[must_use]
    pub fn y(&self, position: usize) -> f64 {
        let pitch = self.pitch();
        let used = pitch * self.count as f64;
        let top = (self.bottom() - used) / 2.0;
        top + pitch * (position as f64 + 0.5)
    }

    /// True if there is room for a name beside each line.
    #[must_use]
    pub fn has_names(&self) -> bool {
        self.has_axis() && 11.0 <= self.pitch()
    }

    /// The thickness of a line while there is a leader.
    #[must_use]
    pub fn thick(&self, is_current: bool) -> f64 {
        let max: f64 = if is_current { 5.0 } else { 3.0 };
        max.min(self.pitch() * 0.5)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_lies_inside_and_none_on_another() {
        for height in [20.0, 74.0] {
            for count in [1, 2, 3, 20, 256] {
                let lanes =
                    OverviewLayout::of(count, Time::ms(5_000), Size { width: 800.0, height });
                for position in 0..count {
                    assert!(0.0 < lanes.y(position) && lanes.y(position) < lanes.bottom());
                    assert!(
                        position == 0
                            || lanes.y(position - 1) + lanes.thick(true) <= lanes.y(position)
                    );
                }
            }
        }
    }

    #[test]
    fn a_moment_lies_where_it_is_found_again() {
        let lanes = OverviewLayout::of(1, Time::ms(4_000), Size { width: 800.0, height: 20.0 });
        assert_eq!(lanes.x(Time::ms(1_000)), 200.0);
        assert_eq!(lanes.time(0.25), Time::ms(1_000));
        assert_eq!(lanes.time(9.0), Time::ms(4_000));
    }
}
