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
    pub const ALL: usize = Self::WIDTH * Self::HEIGHT;
    /// The number of clusters after which the next exercise is offered.
    pub const ENOUGH: usize = 1_000;

    pub(crate) fn add(&mut self, elections: u8, run: String) {
        // The shade is the cluster's percentile so far, so that about half of all dots go into the crown.
        let elections = usize::from(elections).min(self.histogram.len() - 1);
        self.histogram[elections] += 1;
        let fewer = self.histogram[..elections].iter().sum::<usize>()
            + self.histogram[elections] * (self.count % 8) / 8;
        let percent = 100 * fewer / (self.count + 1);
        let shade = [27, 54, 70, 85].into_iter().filter(|least| *least <= percent).count();

        let is_many = shade >= 2;
        let Some((x, y)) = self.place(is_many).or_else(|| self.place(!is_many)) else { return };
        self.count += 1;
        self.runs.push(((x, y), run));
        // Writing to a `String` cannot fail.
        let _ = write!(self.paths[shade], "M{x} {y}h0");
    }

    /// The cluster whose dot is nearest to a point: its number from 1, and its run.
    pub(crate) fn nearest(&self, x: u8, y: u8) -> Option<(usize, String)> {
        let (number, (_, run)) = (1..).zip(&self.runs).min_by_key(|(_, ((column, row), _))| {
            column.abs_diff(x.into()).pow(2) + row.abs_diff(y.into()).pow(2)
        })?;
        Some((number, run.clone()))
    }

    /// The next free grid position, in an order that looks random.
    fn place(&mut self, is_in_crown: bool) -> Option<(usize, usize)> {
        let cursor = &mut self.cursors[usize::from(is_in_crown)];
        while *cursor < Self::ALL {
            // A permutation: 10 has both prime factors of 10,000, and 3,571 has neither.
            let position = (*cursor * *cursor % Self::ALL * 1_370 + *cursor * 3_571) % Self::ALL;
            *cursor += 1;
            let x = position % Self::WIDTH;
            let y = position / Self::WIDTH;

            // The crown's outline has a peak in the centre and one at each side, and narrows towards its base.
            let from_centre = x.abs_diff(Self::WIDTH / 2);
            let top = if from_centre < 26 {
                6 + from_centre * 13 / 10
            } else {
                63 - from_centre * 9 / 10
            };
            if is_in_crown == ((top..72).contains(&y) && from_centre + y / 6 < 60) {
                return Some((x, y));
            }
        }
        None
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
