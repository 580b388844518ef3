//! Stable sorts that share their code.
//!
//! The standard library's sorts add five kilobytes of code for each type of item and each closure,
//! and the page would have a hundred of them. These all go through one sort of indices.

use std::cmp::Ordering;

/// Takes the place of `sort`, `sort_by`, `sort_by_key` and `sort_by_cached_key`.
pub trait Order<T> {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    fn order_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let swaps = swaps(self.len(), &|a, b| compare(&self[a], &self[b]));
        apply(self, &swaps);
    }

    fn order_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys = Vec::from_iter(self.iter().map(key));
        apply(self, &swaps(keys.len(), &|a, b| keys[a].cmp(&keys[b])));
    }
}

fn apply<T>(items: &mut [T], swaps: &[usize]) {
    for (position, other) in swaps.iter().enumerate() {
        items.swap(position, *other);
    }
}

/// The swaps that sort `length` items: for each position in turn, the position to swap it with.
/// Empty if the items are already sorted.
#[inline(never)]
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }

    let mut source = Vec::from_iter(0..length);
    source.sort_by(|a, b| compare(*a, *b));
    // `source[position]` is now the original index of the item that belongs there. If that index is
    // lower, earlier swaps have moved the item, perhaps several times: follow them.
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
            let mut items = Vec::from_iter((0..length).map(|at| (prng.between(0, 20), at)));
            let (mut ours, mut cached) = (items.clone(), items.clone());
            items.sort_by_key(|(key, _)| *key);
            ours.order_by_key(|(key, _)| *key);
            cached.order_by_cached_key(|(key, _)| *key);
            assert_eq!((&ours, &cached), (&items, &items));
        }
    }
}
