//! Puts the arrows of compared clusters into shared rows, so that equal ones stand side by side.

use super::fold::Arrow;

/// A row has one place for each cluster. At least one of them is taken.
pub type SequenceRow = Vec<Option<Arrow>>;

/// How many arrows may be skipped on both sides together to find the next pair. Further apart,
/// two equal arrows are chance. If no pair is that near, the clusters have parted, and the rest of
/// the episode is paired by the weaker likenesses.
const MAX_SKIPPED: usize = 24;

/// The rows for the arrows of each cluster, in their order. Marks the arrows that differ.
pub(super) fn align(sides: Vec<Vec<Arrow>>) -> Vec<SequenceRow> {
    let mut rows: Vec<SequenceRow> = Vec::new();
    for (side, arrows) in sides.into_iter().enumerate() {
        let firsts: Vec<&Arrow> = rows.iter().map(|row| first_arrow(row)).collect();
        let pairing = pair_up(&firsts, &arrows.iter().collect::<Vec<_>>(), &LIKENESSES);

        let mut old_rows = rows.into_iter();
        let mut arrows = arrows.into_iter();
        rows = Vec::new();
        for (has_old, has_new) in pairing {
            let old_row = if has_old { old_rows.next() } else { None };
            let mut row = old_row.unwrap_or_else(|| vec![None; side]);
            row.push(if has_new { arrows.next() } else { None });
            rows.push(row);
        }
    }
    mark_differences(&mut rows);
    rows
}

fn first_arrow(row: &[Option<Arrow>]) -> &Arrow {
    row.iter().flatten().next().expect("a row has an arrow")
}

type Likeness = fn(&Arrow, &Arrow) -> bool;

/// Equal arrows are paired first. Between those, arrows of one kind are, such as two plans that
/// name different stores. What is left shares rows as it comes.
const LIKENESSES: [Likeness; 3] =
    [Arrow::is_alike, |left, right| left.gist.is_same_kind(&right.gist), |_, _| true];

/// For each row, whether it takes the next arrow of `left`, and whether that of `right`.
fn pair_up(
    mut left: &[&Arrow],
    mut right: &[&Arrow],
    likenesses: &[Likeness],
) -> Vec<(bool, bool)> {
    let Some((is_pair, weaker)) = likenesses.split_first() else {
        return [vec![(true, false); left.len()], vec![(false, true); right.len()]].concat();
    };
    let mut pairing = Vec::new();
    while let Some((in_left, in_right)) = nearest_pair(left, right, *is_pair) {
        pairing.extend(pair_up(&left[..in_left], &right[..in_right], weaker));
        pairing.push((true, true));
        left = &left[in_left + 1..];
        right = &right[in_right + 1..];
    }
    pairing.extend(pair_up(left, right, weaker));
    pairing
}

/// The indices of the pair that is reached by skipping the fewest arrows.
fn nearest_pair(left: &[&Arrow], right: &[&Arrow], is_pair: Likeness) -> Option<(usize, usize)> {
    for skipped in 0..=MAX_SKIPPED {
        for (in_left, arrow) in left.iter().enumerate().take(skipped + 1) {
            let in_right = skipped - in_left;
            if right.get(in_right).is_some_and(|other| is_pair(arrow, other)) {
                return Some((in_left, in_right));
            }
        }
    }
    None
}

/// An arrow differs if some cluster has no equal one in a row nearby. Two messages that are only
/// sent in another order cannot both be paired, and are still no difference.
fn mark_differences(rows: &mut [SequenceRow]) {
    const NEARBY_ROWS: usize = 3;
    for index in 0..rows.len() {
        let nearby = index.saturating_sub(NEARBY_ROWS)..rows.len().min(index + NEARBY_ROWS + 1);
        for side in 0..rows[index].len() {
            let Some(arrow) = &rows[index][side] else { continue };
            let has_it = |row: &SequenceRow, place: usize| {
                row[place].as_ref().is_some_and(|other| other.is_alike(arrow))
            };
            // An equal arrow in another row counts only if it has no partner there.
            let is_sent_in = |other_side: usize| {
                has_it(&rows[index], other_side)
                    || rows[nearby.clone()]
                        .iter()
                        .any(|row| has_it(row, other_side) && !has_it(row, side))
            };
            let differs = !(0..rows[index].len()).all(is_sent_in);
            if let Some(arrow) = &mut rows[index][side] {
                arrow.differs = differs;
            }
        }
    }
}
