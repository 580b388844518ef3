//! The console's completions for the word that is being typed.

use scenario::{Completion, Names, complete};
use sim::sorted::SortedSet;
use view::ClusterView;

use super::Console;
use crate::model::overlays::Go;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Offers {
    pub(crate) completion: Completion,
    /// The index of the highlighted word.
    pub(crate) active: Option<usize>,
}

impl Console {
    /// Takes the new content of the input field, and lists its completions.
    pub(super) fn type_in(&mut self, line: String, names: &Names) {
        self.recalled = None;
        self.offers =
            (!line.is_empty()).then(|| Offers { completion: complete(&line, names), active: None });
        self.line = line;
    }

    /// Moves the highlight among the completions. Returns whether there are any.
    pub(super) fn point_at_offer(&mut self, movement: Go) -> bool {
        let Some(offers) = &mut self.offers else { return false };
        let length = offers.completion.words.len();
        if length == 0 {
            return false;
        }
        offers.active = Some(movement.apply(offers.active, length));
        true
    }

    /// Completes the current word with the candidate at this index, or else with the highlighted
    /// one, or the first.
    pub(super) fn take_offer(&mut self, candidate: Option<usize>, names: &Names) {
        let Some(offers) = &self.offers else { return };
        let index = candidate.or(offers.active).unwrap_or(0);
        if let Some(candidate) = offers.completion.words.get(index) {
            let before_word = &self.line[..offers.completion.from];
            let line = format!("{before_word}{} ", candidate.text);
            self.type_in(line, names);
        }
    }
}

/// The stores, Regions, tables and zones that a line can name.
pub(crate) fn names_in(view: &ClusterView) -> Names {
    let stores = &view.matrix.lanes;
    let zones = stores.iter().map(|store| store.zone.as_str()).filter(|zone| !zone.is_empty());
    let zones = SortedSet::from_iter(zones);
    Names {
        stores: stores.iter().map(|store| store.store).collect(),
        regions: view.matrix.rows.iter().map(|row| row.region).collect(),
        tables: view.tables.iter().map(|table| table.name.to_string()).collect(),
        zones: zones.into_iter().map(str::to_owned).collect(),
    }
}
