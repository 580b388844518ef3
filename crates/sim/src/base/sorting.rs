//! Stable sorts that share their code.
//!
//! The standard library's sorts add five kilobytes of code for each type of item and each closure,
//! and the page would have a hundred of them. These all go through one sort of indices.

use std::cmp::Ordering;

/// Takes the place of `sort`, `sort_by`, `sort_by_key` and `sort_by_cached_key`.
pub trait StableSort<T> {
    fn stable_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn stable_sort(&mut self)
    where
        T: Ord,
    {
        self.stable_sort_by(T::cmp);
    }

    fn stable_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.stable_sort_by(|a, b| key(a).cmp(&key(b)));
    }

    fn stable_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> StableSort<T> for [T] {
    fn stable_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &|a, b| compare(&self[a], &self[b]));
        apply_swaps(self, &swaps);
    }

    fn stable_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys: Vec<_> = self.iter().map(key).collect();
        apply_swaps(self, &sorting_swaps(keys.len(), &|a, b| keys[a].cmp(&keys[b])));
    }
}

fn apply_swaps<T>(items: &mut [T], swaps: &[usize]) {
    for (position, other) in swaps.iter().enumerate() {
        items.swap(position, *other);
    }
}

/// The swaps that sort `length` items: for each position in turn, the position to swap it with.
/// Empty if the items are already sorted.
#[inline(never)]
fn sorting_swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }

    let mut source: Vec<_> = (0..length).collect();
    source.sort_by(|a, b| compare(*a, *b));

    // `source[position]` is now the original index of the item that belongs at `position`. Replace
    // it by the index at which that item will be when its turn comes. An item from a lower index
    // has been swapped away by then, to the place that `source` now records for that index.
    for position in 0..length {
        let mut other = source[position];
        while other < position {
            other = source[other];
        }
        source[position] = other;
    }
    source
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::prng::Prng;

    #[test]
    fn the_order_is_that_of_the_standard_stable_sort() {
        let mut prng = Prng::new(1);
        for length in 0..200 {
            let mut items: Vec<_> = (0..length).map(|at| (prng.between(0, 20), at)).collect();
            let (mut ours, mut cached) = (items.clone(), items.clone());
            items.sort_by_key(|(key, _)| *key);
            ours.stable_sort_by_key(|(key, _)| *key);
            cached.stable_sort_by_cached_key(|(key, _)| *key);
            assert_eq!((&ours, &cached), (&items, &items));
        }
    }
}
