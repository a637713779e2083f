//! The clusters of a search as dots. Those with many elections fill a crown, the others its ground.

use std::fmt::Write;

/// One dot for each cluster that held.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dots {
    /// The dots as paths of SVG, from the fewest elections to the most. The first two are the ground.
    pub paths: [String; 5],
    /// The number of dots.
    pub count: usize,
    /// The place of each cluster, and its run as a scenario.
    runs: Vec<((usize, usize), String)>,
    /// The number of places that were looked at, for the ground and for the crown.
    passed: [usize; 2],
    /// The number of clusters with each number of elections.
    seen: [usize; 32],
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
        // Many is measured among the clusters so far, since the crown has about half of the places.
        let elections = usize::from(elections).min(self.seen.len() - 1);
        self.seen[elections] += 1;
        let fewer = self.seen[..elections].iter().sum::<usize>()
            + self.seen[elections] * (self.count % 8) / 8;
        let percent = 100 * fewer / (self.count + 1);
        let shade = [27, 54, 70, 85].into_iter().filter(|least| *least <= percent).count();
        let is_many = 2 <= shade;
        let Some((x, y)) = self.place(is_many).or_else(|| self.place(!is_many)) else { return };
        self.count += 1;
        self.runs.push(((x, y), run));
        // Writing into a text cannot fail.
        let _ = write!(self.paths[shade], "M{x} {y}h0");
    }

    /// The cluster whose dot is nearest to a place: its number from 1, and its run.
    pub(crate) fn nearest(&self, x: u8, y: u8) -> Option<(usize, String)> {
        let far =
            |at: (usize, usize)| at.0.abs_diff(x.into()).pow(2) + at.1.abs_diff(y.into()).pow(2);
        let (number, (_, run)) = (1..).zip(&self.runs).min_by_key(|(_, it)| far(it.0))?;
        Some((number, run.clone()))
    }

    /// The next free place, in an order that looks random.
    fn place(&mut self, is_in_crown: bool) -> Option<(usize, usize)> {
        let passed = &mut self.passed[usize::from(is_in_crown)];
        while *passed < Self::ALL {
            // A permutation: 10 has both prime factors of 10,000, and 3,571 has neither.
            let place = (*passed * *passed % Self::ALL * 1_370 + *passed * 3_571) % Self::ALL;
            *passed += 1;
            let (x, y) = (place % Self::WIDTH, place / Self::WIDTH);
            let aside = x.abs_diff(Self::WIDTH / 2);
            let top = if aside < 26 { 6 + aside * 13 / 10 } else { 63 - aside * 9 / 10 };
            if is_in_crown == ((top..72).contains(&y) && aside + y / 6 < 60) {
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
