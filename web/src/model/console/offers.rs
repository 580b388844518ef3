//! What the console offers while a line is typed.

use scenario::{Completion, Names, complete};
use sim::sorted::SortedSet;
use view::ClusterView;

use super::Console;
use crate::model::overlays::Go;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Offers {
    /// The words, the command and what stands next.
    pub(crate) completion: Completion,
    pub(crate) active: Option<usize>,
}

impl Console {
    pub(super) fn type_in(&mut self, line: String, names: &Names) {
        self.recalled = None;
        self.offers =
            (!line.is_empty()).then(|| Offers { completion: complete(&line, names), active: None });
        self.line = line;
    }

    /// Points at another of the words that are offered. Returns whether there are any.
    pub(super) fn point_at_offer(&mut self, go: Go) -> bool {
        let Some(offers) = &mut self.offers else { return false };
        let length = offers.completion.words.len();
        if length == 0 {
            return false;
        }
        offers.active = Some(match (offers.active, go) {
            (Some(at), go) => go.from(at, length),
            (None, Go::Next | Go::First) => 0,
            (None, Go::Before | Go::Last) => length - 1,
        });
        true
    }

    /// Ends the word being typed as this candidate has it, or as the one pointed at, or the first.
    pub(super) fn take_offer(&mut self, candidate: Option<usize>, names: &Names) {
        let Some(offers) = &self.offers else { return };
        let at = candidate.or(offers.active).unwrap_or(0);
        if let Some(candidate) = offers.completion.words.get(at) {
            let begun = &self.line[..offers.completion.from];
            let line = format!("{begun}{} ", candidate.text);
            self.type_in(line, names);
        }
    }
}

/// What a line can name.
pub(crate) fn names_in(view: &ClusterView) -> Names {
    let lanes = &view.matrix.lanes;
    let zones = lanes.iter().map(|lane| lane.zone.as_str()).filter(|zone| !zone.is_empty());
    let zones = SortedSet::from_iter(zones);
    Names {
        stores: lanes.iter().map(|lane| lane.store).collect(),
        regions: view.matrix.rows.iter().map(|row| row.region).collect(),
        tables: view.tables.iter().map(|table| table.name.to_string()).collect(),
        zones: zones.into_iter().map(str::to_owned).collect(),
    }
}
