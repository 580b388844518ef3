//! The console's completions for the word that is being typed.

use scenario::{Completion, CompletionNames, complete};
use sim::sorted::SortedSet;
use view::ClusterView;

use super::Console;
use crate::choices::overlays::HighlightMove;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct CompletionList {
    pub completion: Completion,
    /// The index of the highlighted word.
    pub highlighted: Option<usize>,
}

impl Console {
    /// Takes the new content of the input field, and lists its completions.
    pub(super) fn set_line(&mut self, line: String, names: &CompletionNames) {
        self.history_position = None;
        self.completions = (!line.is_empty())
            .then(|| CompletionList { completion: complete(&line, names), highlighted: None });
        self.line = line;
    }

    /// Moves the highlight among the completions. Returns whether there are any.
    pub(super) fn move_highlight(&mut self, movement: HighlightMove) -> bool {
        let Some(list) = &mut self.completions else { return false };
        let length = list.completion.words.len();
        if length == 0 {
            return false;
        }
        list.highlighted = Some(movement.apply(list.highlighted, length));
        true
    }

    /// Completes the current word with the candidate at this index, or else with the highlighted
    /// one, or the first.
    pub(super) fn accept_completion(&mut self, candidate: Option<usize>, names: &CompletionNames) {
        let Some(list) = &self.completions else { return };
        let index = candidate.or(list.highlighted).unwrap_or(0);
        if let Some(candidate) = list.completion.words.get(index) {
            let before_word = &self.line[..list.completion.from];
            let line = format!("{before_word}{} ", candidate.text);
            self.set_line(line, names);
        }
    }
}

/// The stores, Regions, tables and zones that a line can name.
pub(crate) fn completion_names(view: &ClusterView) -> CompletionNames {
    let stores = &view.matrix.stores;
    let zones = stores.iter().map(|store| store.zone.as_str()).filter(|zone| !zone.is_empty());
    let zones: SortedSet<_> = zones.collect();
    CompletionNames {
        stores: stores.iter().map(|store| store.id).collect(),
        regions: view.matrix.rows.iter().map(|row| row.region).collect(),
        tables: view.tables.iter().map(|table| table.name.to_string()).collect(),
        zones: zones.into_iter().map(str::to_owned).collect(),
        store_names: stores
            .iter()
            .filter_map(|store| store.host_name.as_deref())
            .map(str::to_owned)
            .collect(),
        member_names: view.pd_names.names(),
    }
}
