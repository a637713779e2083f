//! One instance of the standard sort, shared by all element types.
//!
//! `slice::sort_by_key` is compiled anew for each type and key, which adds about 20 KB to the embed.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorts a list by its keys, stably.
pub fn sort_by_key<T, K: Ord>(list: &mut [T], key: impl Fn(&T) -> K) {
    if list.is_sorted_by_key(&key) {
        return;
    }

    let compare = |left: usize, right: usize| key(&list[left]).cmp(&key(&list[right]));
    let sources = sorted_positions(list.len(), &compare);
    permute(sources, &mut |left, right| list.swap(left, right));
}

/// The positions `0..len`, in the order of their elements.
fn sorted_positions(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut positions: Vec<usize> = (0..len).collect();
    positions.sort_by(|&left, &right| compare(left, right));
    positions
}

/// Moves the element at `sources[position]` to each `position`, one cycle of the permutation at a time.
fn permute(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut position = start;
        while sources[position] != start {
            let source = core::mem::replace(&mut sources[position], position);
            swap(position, source);
            position = source;
        }
        sources[position] = position;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use core::cell::Cell;

    #[test]
    fn the_order_is_that_of_the_standard_stable_sort() {
        for len in 0..200_u32 {
            let mut list: Vec<_> =
                (0..len).map(|it| ((it + len).wrapping_mul(2_654_435_761) >> 27, it)).collect();
            let mut expected = list.clone();
            expected.sort_by_key(|(key, _)| *key);
            sort_by_key(&mut list, |(key, _)| *key);
            assert_eq!(list, expected);
        }
    }

    #[test]
    fn a_reversed_list_needs_few_comparisons() {
        let mut list: Vec<u32> = (0..5_000).rev().collect();
        let keys = Cell::new(0);
        sort_by_key(&mut list, |it| {
            keys.set(keys.get() + 1);
            *it
        });
        assert!(list.is_sorted() && keys.get() < 30 * list.len(), "{keys:?}");
    }
}
