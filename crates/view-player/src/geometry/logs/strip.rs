//! The free room in a line on which labels must not overlap.

use core::ops::Range;

/// A horizontal line, of which parts are taken.
#[derive(Debug)]
pub(crate) struct Strip {
    /// The free parts, from left to right.
    free: Vec<Range<f64>>,
}

impl Strip {
    /// The distance between two taken parts.
    const SPACE: f64 = 3.0;
    /// The tolerance for rounding errors.
    const SLACK: f64 = 0.01;

    pub(crate) fn new(width: f64) -> Self {
        Self { free: core::iter::once(0.0..width).collect() }
    }

    /// Takes the first free part of a range that has at least this width.
    pub(crate) fn take_part(&mut self, wanted: Range<f64>, min_width: f64) -> Option<Range<f64>> {
        for (position, free) in self.free.iter_mut().enumerate() {
            let part = free.start.max(wanted.start)..free.end.min(wanted.end);
            if part.end - part.start + Self::SLACK >= min_width {
                let rest = part.end + Self::SPACE..free.end;
                free.end = part.start - Self::SPACE;
                self.free.insert(position + 1, rest);
                return Some(part);
            }
        }
        None
    }

    /// Takes this width from `x` on. False if it is not free.
    pub(crate) fn take(&mut self, x: f64, width: f64) -> bool {
        self.take_part(x..x + width, width).is_some()
    }

    /// Takes this width as near to `x` as possible, and returns its start.
    pub(crate) fn take_near(&mut self, x: f64, width: f64) -> Option<f64> {
        let wide = self.free.iter().filter(|free| free.end - free.start >= width);
        let starts = wide.map(|free| x.min(free.end - width).max(free.start));
        let start = starts.min_by_key(|start| (start - x).max(x - start - width) as u32)?;
        self.take(start, width);
        Some(start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_takes_the_nearest_room_that_is_wide_enough() {
        let mut strip = Strip::new(200.0);
        assert!(strip.take(100.0, 50.0));
        assert!(!strip.take(140.0, 20.0));
        assert_eq!(strip.take_near(150.0, 60.0), Some(37.0));
        assert_eq!(strip.take_near(150.0, 30.0), Some(153.0));
        assert_eq!(strip.take_near(150.0, 40.0), None);
        assert_eq!(strip.take_part(0.0..100.0, 10.0), Some(0.0..34.0));
    }
}
