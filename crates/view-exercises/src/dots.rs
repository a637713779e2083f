//! The clusters of a search as dots. Those with many elections form a crown, and the others its background.

use std::fmt::Write;

/// One dot for each cluster that passed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dots {
    /// The dots as SVG paths, from the fewest elections to the most. The first two are the background.
    pub paths: [String; 5],
    /// The number of dots.
    pub count: usize,
    /// The column and row of each cluster, and its run as a scenario.
    runs: Vec<((usize, usize), String)>,
    /// The number of grid positions that have been considered, for the background and for the crown.
    cursors: [usize; 2],
    /// The number of clusters with each number of elections.
    histogram: [usize; 32],
}

impl Dots {
    /// The number of dots in a row.
    pub const WIDTH: usize = 125;
    /// The number of rows.
    pub const HEIGHT: usize = 80;
    /// The number of clusters after which a search ends.
    pub(crate) const ALL: usize = Self::WIDTH * Self::HEIGHT;
    /// The number of clusters after which the next exercise is offered.
    pub(crate) const ENOUGH: usize = 1_000;

    /// Adds the dot of a cluster that has passed, unless the grid is full.
    pub(crate) fn add(&mut self, elections: u8, run: String) {
        let elections = usize::from(elections).min(self.histogram.len() - 1);
        self.histogram[elections] += 1;
        let shade = self.shade(elections);

        // Once the crown or the background is full, its dots go into the other.
        let is_in_crown = shade >= 2;
        let position = self.take_position(is_in_crown).or_else(|| self.take_position(!is_in_crown));
        let Some((x, y)) = position else { return };

        self.count += 1;
        self.runs.push(((x, y), run));
        // Writing to a `String` cannot fail.
        let _ = write!(self.paths[shade], "M{x} {y}h0");
    }

    /// The index into `paths` for a cluster with this many elections. It follows the cluster's percentile so far, so
    /// that about half of all dots go into the crown.
    fn shade(&self, elections: usize) -> usize {
        let fewer: usize = self.histogram[..elections].iter().sum();
        // Ties are spread evenly over their range of ranks.
        let share_of_ties = self.histogram[elections] * (self.count % 8) / 8;

        let percentile = 100 * (fewer + share_of_ties) / (self.count + 1);
        [27, 54, 70, 85].into_iter().filter(|threshold| percentile >= *threshold).count()
    }

    /// The cluster whose dot is nearest to a point: its number from 1, and its run.
    pub(crate) fn nearest(&self, x: u8, y: u8) -> Option<(usize, String)> {
        let (number, (_, run)) = (1..).zip(&self.runs).min_by_key(|(_, ((column, row), _))| {
            column.abs_diff(x.into()).pow(2) + row.abs_diff(y.into()).pow(2)
        })?;
        Some((number, run.clone()))
    }

    /// Takes the next free column and row of the crown or of the background, in an order that looks random.
    fn take_position(&mut self, is_in_crown: bool) -> Option<(usize, usize)> {
        let cursor = &mut self.cursors[usize::from(is_in_crown)];
        while *cursor < Self::ALL {
            // A permutation: 10 has both prime factors of 10,000, and 3,571 has neither.
            let position = (*cursor * *cursor % Self::ALL * 1_370 + *cursor * 3_571) % Self::ALL;
            *cursor += 1;

            let x = position % Self::WIDTH;
            let y = position / Self::WIDTH;
            if Self::crown_contains(x, y) == is_in_crown {
                return Some((x, y));
            }
        }
        None
    }

    /// True if a grid position is inside the crown. Its outline has a peak in the centre and one at each side, and
    /// narrows towards its base.
    fn crown_contains(x: usize, y: usize) -> bool {
        let from_centre = x.abs_diff(Self::WIDTH / 2);
        let top =
            if from_centre < 26 { 6 + from_centre * 13 / 10 } else { 63 - from_centre * 9 / 10 };
        (top..72).contains(&y) && from_centre + y / 6 < 60
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_cluster_gets_a_place_of_its_own() {
        let mut dots = Dots::default();
        (0..Dots::ALL + 9).for_each(|_| dots.add(3, String::new()));
        let places: std::collections::BTreeSet<&str> =
            dots.paths.iter().flat_map(|path| path.split_terminator("h0")).collect();
        assert_eq!((places.len(), dots.count), (Dots::ALL, Dots::ALL));
    }
}
