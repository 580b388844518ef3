//! Puts the items of compared clusters into shared rows, so that equal ones stand side by side.

use super::row::{RowItem, SequenceRow};

/// How many arrows may be skipped on both sides together to find the next pair. Further apart,
/// two equal arrows are chance. If no pair is that near, the clusters have parted, and the rest of
/// the episode is paired by the weaker likenesses.
const MAX_SKIPPED: usize = 24;

/// The rows for the items of each cluster, in their order. Marks the arrows that differ.
pub(super) fn align(sides: Vec<Vec<RowItem>>) -> Vec<SequenceRow> {
    let mut rows: Vec<SequenceRow> = Vec::new();
    for (side, items) in sides.into_iter().enumerate() {
        let firsts: Vec<&RowItem> = rows.iter().map(|row| first_item(row)).collect();
        let pairing = pair_up(&firsts, &items.iter().collect::<Vec<_>>(), &LIKENESSES);

        let mut old_rows = rows.into_iter();
        let mut items = items.into_iter();
        rows = Vec::new();
        for (has_old, has_new) in pairing {
            let old_row = if has_old { old_rows.next() } else { None };
            let mut row = old_row.unwrap_or_else(|| vec![None; side]);
            row.push(if has_new { items.next() } else { None });
            rows.push(row);
        }
    }
    mark_differences(&mut rows);
    rows
}

fn first_item(row: &[Option<RowItem>]) -> &RowItem {
    row.iter().flatten().next().expect("a row has an item")
}

type Likeness = fn(&RowItem, &RowItem) -> bool;

/// Equal arrows, and the answers to one question, are paired first. Between those, arrows of one
/// kind are, such as two plans that name different stores. What is left shares rows as it comes.
const LIKENESSES: [Likeness; 3] = [is_alike, is_same_kind, |_, _| true];

fn is_alike(left: &RowItem, right: &RowItem) -> bool {
    match (left, right) {
        (RowItem::Arrow(left), RowItem::Arrow(right)) => left.is_alike(right),
        (RowItem::Decision { decision: left, .. }, RowItem::Decision { decision: right, .. }) => {
            left.answers_same_question(right)
        }
        _ => false,
    }
}

fn is_same_kind(left: &RowItem, right: &RowItem) -> bool {
    let arrows = left.arrow().zip(right.arrow());
    arrows.is_some_and(|(left, right)| left.gist.is_same_kind(&right.gist))
}

/// For each row, whether it takes the next item of `left`, and whether that of `right`.
fn pair_up(
    mut left: &[&RowItem],
    mut right: &[&RowItem],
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

/// The indices of the pair that is reached by skipping the fewest items.
fn nearest_pair(
    left: &[&RowItem],
    right: &[&RowItem],
    is_pair: Likeness,
) -> Option<(usize, usize)> {
    for skipped in 0..=MAX_SKIPPED {
        for (in_left, item) in left.iter().enumerate().take(skipped + 1) {
            let in_right = skipped - in_left;
            if right.get(in_right).is_some_and(|other| is_pair(item, other)) {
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
            let Some(RowItem::Arrow(arrow)) = &rows[index][side] else { continue };
            let has_it = |row: &SequenceRow, place: usize| {
                let other = row[place].as_ref().and_then(RowItem::arrow);
                other.is_some_and(|other| other.is_alike(arrow))
            };
            // An equal arrow in another row counts only if it has no partner there.
            let is_sent_in = |other_side: usize| {
                has_it(&rows[index], other_side)
                    || rows[nearby.clone()]
                        .iter()
                        .any(|row| has_it(row, other_side) && !has_it(row, side))
            };
            let differs = !(0..rows[index].len()).all(is_sent_in);
            if let Some(RowItem::Arrow(arrow)) = &mut rows[index][side] {
                arrow.differs = differs;
            }
        }
    }
}
