//! Decides which parts of a comparison *recede*, because both releases have them alike.
//!
//! Each panel is taken apart into [`Part`]s, each with the facts that a reader can see of it. A
//! part is equal if the other panel has it with the same facts. `facts.rs` lists those facts. They
//! leave out a part's position, and what is decided by chance, such as which voter leads.

mod facts;

use sim::StoreId;

use super::{Column, Panel, PdActivity, PdEntryStatus, PictureFocus, Row};
use crate::scene::Scene;
use facts::{SeenPart, list_parts};

/// A part of a panel that can recede. Rows, columns and blocks are named by their indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// A store's card or lane, with its name, switch and badges.
    Card(usize),
    /// The replicas that one of [`Panel::rows`] has on a card.
    Replica {
        row: usize,
        column: usize,
    },
    /// The label of a row.
    Row(usize),
    /// The name and status of a block's tables.
    Table(usize),
    /// An entry in PD's list of a Region's members.
    Member(StoreId, PdEntryStatus),
    /// PD's record of a card's stores.
    Record(usize),
    /// PD's word on a Region of which it has no record.
    MissingRecord,
    /// The bar that begins at this part of the key ranges. PD's lane has no column.
    Bar {
        column: Option<usize>,
        start: usize,
    },
    CacheEntry {
        column: usize,
        target: StoreId,
    },
    Lookup,
    LogLine,
    Remark,
    /// The footer's verdict, or its word on the writes.
    Verdict,
    /// The footer's counts of what the panel hides.
    Hidden,
}

impl Part {
    /// The column of the card that the part is, or is drawn on.
    pub fn card(self) -> Option<usize> {
        match self {
            Part::Card(column) | Part::Replica { column, .. } | Part::CacheEntry { column, .. } => {
                Some(column)
            }
            Part::Bar { column, .. } => column,
            _ => None,
        }
    }
}

/// How much a part stands out, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Prominence {
    /// It is equal and healthy: pale, and without the label of its role and its lines.
    Equal,
    /// Both sides have this fault: pale, but with its label.
    EqualFault,
    /// It is equal, but the reader needs it to understand a difference.
    Context,
    Differs,
}

impl Panel {
    /// Whether equal parts recede in this picture.
    pub fn shows_differences(&self) -> bool {
        !self.parts.is_empty()
    }

    /// A part that was not compared is drawn in full.
    pub fn prominence(&self, part: Part) -> Prominence {
        let found = self.parts.iter().find(|(other, _)| *other == part);
        found.map_or(Prominence::Context, |(_, prominence)| *prominence)
    }

    /// The part that has the replicas of `row` on a card. The row has to be one of this panel's.
    pub fn replica_part(&self, row: &Row, column: usize) -> Part {
        Part::Replica { row: self.row_index(row), column }
    }

    /// The index of one of this panel's own rows.
    pub fn row_index(&self, row: &Row) -> usize {
        self.rows().position(|own| std::ptr::eq(own, row)).expect("the row is the panel's")
    }
}

/// Compares two releases at the end of a step, and gives each panel the prominence of its parts.
/// Does nothing to any other picture, or if no part differs.
pub(super) fn compare(panels: &mut [Panel], scene: &Scene, focus: &PictureFocus) {
    let is_at_rest = !scene.awaits_result && !focus.is_in_motion && focus.action_at.is_none();
    let [left, right] = &*panels else { return };
    if !scene.is_of_step() || !scene.compares_releases || !is_at_rest {
        return;
    }
    let sides = [list_parts(left, scene), list_parts(right, scene)];
    let differs = |seen: &SeenPart| sides.iter().any(|side| !side.contains(seen));
    if !sides.iter().flatten().any(differs) {
        return;
    }

    // In tikv-18197, both sides have the dead learner that only one forced leader waits for.
    let decided_columns: Vec<usize> = panels.iter().flat_map(columns_of_decisions).collect();
    let is_decided = |seen: &SeenPart| {
        seen.is_fault && seen.column.is_some_and(|column| decided_columns.contains(&column))
    };
    let stands_out = |seen: &&SeenPart| differs(seen) || is_decided(seen);
    let standing_out: Vec<&SeenPart> = sides.iter().flatten().filter(stands_out).collect();

    for (panel, side) in panels.iter_mut().zip(&sides) {
        for seen in side {
            let prominence = if differs(seen) {
                Prominence::Differs
            } else if is_decided(seen) || stays_with(&standing_out, seen, &panel.columns) {
                Prominence::Context
            } else if seen.is_fault {
                Prominence::EqualFault
            } else {
                Prominence::Equal
            };
            panel.parts.push((seen.part, prominence));
        }
    }
}

/// The cards of the stores that a panel's decisions, or PD's health check, are about.
fn columns_of_decisions(panel: &Panel) -> Vec<usize> {
    let mut stores: Vec<StoreId> = panel.decisions.iter().filter_map(|line| line.store()).collect();
    if let Some(PdActivity::ChangeHeld { unknown, dead }) = panel.pd_activity {
        stores.extend(unknown);
        stores.extend(dead);
    }
    let column_of = |store| panel.columns.iter().position(|card| card.stores.contains(&store));
    stores.into_iter().filter_map(column_of).collect()
}

/// Whether an equal part is drawn in full because of other parts that are `standing_out`:
///
/// - A running store's card is, if anything on it stands out. A stopped store's card is not,
///   because its dark ground would outweigh what is on it.
/// - Anything on a stopped store's card is, if that card stands out. The card is then dark, and
///   pale parts could not be read on it.
fn stays_with(standing_out: &[&SeenPart], seen: &SeenPart, columns: &[Column]) -> bool {
    let Some(column) = seen.part.card() else { return false };
    let card = Part::Card(column);
    if columns[column].is_dark() {
        standing_out.iter().any(|other| other.part == card)
    } else {
        seen.part == card && standing_out.iter().any(|other| other.part.card() == Some(column))
    }
}
