//! The inspectors: the tabs of the side panel that show a Region, a store, PD and so on in detail.
//!
//! [`inspect`] builds the open tab's content for one cluster, as plain data: a list of blocks, each
//! a small table with a heading. One is shown, and the others are folded. Each tab has its own
//! submodule. [`Summary`] is the sentence above the blocks, and [`merged`] merges the content of
//! several compared clusters.

mod members;
mod clients;
mod invariants;
mod pd;
mod raft;
mod recovery;
mod region;
pub mod merged;
mod store;
mod summary;
mod tab;
mod tables;
#[cfg(test)]
mod tests;

use sim::{Cluster, RegionId, StoreId, TableId};

pub use merged::{MergedBlock, MergedRow, merge_blocks, merge_stage_lists, merge_summaries};
pub use summary::Summary;
pub use tab::Tab;
use text::text;

use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::{ClusterView, Lang};

/// The most rows that a long block shows. A note gives the number of the others.
const MAX_ROWS: usize = 60;

/// The Region, store and table that the inspectors show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InspectorFocus {
    pub region: Option<RegionId>,
    pub store: Option<StoreId>,
    pub table: Option<TableId>,
}

/// A section of an inspector: a small table with a heading.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorBlock {
    /// Unique within an inspector, because blocks of different clusters are matched by it.
    pub heading: String,
    /// The title of the fold that holds the block. `None` for the tab's main table.
    pub fold: Option<&'static str>,
    /// The titles of the columns after the label. Empty if each row has a single value.
    pub columns: Vec<String>,
    pub rows: Vec<InspectorRow>,
    /// A remark that accompanies the rows, or replaces them if there are none.
    pub note: Option<String>,
    /// Text as a tool prints it.
    pub tool_output: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorRow {
    /// Unique within a block, because rows of different clusters are matched by it.
    pub label: String,
    /// The part of the cluster that a click on the label selects.
    pub entity: Option<EntityRef>,
    pub cells: Vec<InspectorCell>,
    /// The question of the row's *Why?* button.
    pub why: Option<Question>,
}

/// The content of one cell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorCell {
    pub text: String,
    pub tone: Tone,
    /// The glossary's explanation of a term in the text.
    pub tooltip: Option<&'static str>,
}

/// Whether a value is good or bad. Each tone except `Plain` also has a symbol, so that color is
/// never the only signal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Neither good nor bad.
    #[default]
    Plain,
    /// As it should be.
    Good,
    /// Not as it should be.
    Bad,
    /// In progress.
    Busy,
}

impl Tone {
    pub fn symbol(self) -> &'static str {
        match self {
            Tone::Plain => "",
            Tone::Good => "✓",
            Tone::Bad => "✗",
            Tone::Busy => "…",
        }
    }
}

impl InspectorBlock {
    fn new(heading: impl Into<String>) -> InspectorBlock {
        InspectorBlock { heading: heading.into(), ..InspectorBlock::default() }
    }

    fn with_columns(heading: impl Into<String>, columns: &[&str]) -> InspectorBlock {
        let columns = columns.iter().map(|column| (*column).to_owned()).collect();
        InspectorBlock { columns, ..InspectorBlock::new(heading) }
    }

    /// Puts the block into a fold. Adjacent blocks with the same title share one.
    fn folded(self, title: &'static str) -> InspectorBlock {
        InspectorBlock { fold: Some(title), ..self }
    }

    /// Appends a row with a single value.
    fn add_fact(&mut self, label: impl Into<String>, value: InspectorCell) -> &mut InspectorRow {
        self.add_row(label, vec![value])
    }

    fn add_row(
        &mut self,
        label: impl Into<String>,
        cells: Vec<InspectorCell>,
    ) -> &mut InspectorRow {
        self.rows.push(InspectorRow { label: label.into(), cells, ..InspectorRow::default() });
        self.rows.last_mut().expect("it was just added")
    }

    /// Keeps the first `MAX_ROWS` rows, and adds a note with the number of omitted ones.
    fn truncated(mut self, lang: Lang) -> InspectorBlock {
        let more = self.rows.len().saturating_sub(MAX_ROWS);
        if more > 0 {
            self.rows.truncate(MAX_ROWS);
            self.note = Some(text!(lang, "inspect-more-rows", more));
        }
        self
    }
}

impl InspectorRow {
    /// Makes a click on the row's label select `entity`.
    fn link_to(&mut self, entity: EntityRef) -> &mut InspectorRow {
        self.entity = Some(entity);
        self
    }

    /// Gives the row a *Why?* button.
    fn add_question(&mut self, question: Question) -> &mut InspectorRow {
        self.why = Some(question);
        self
    }
}

fn plain_cell(text: impl ToString) -> InspectorCell {
    toned_cell(text, Tone::Plain)
}

fn toned_cell(text: impl ToString, tone: Tone) -> InspectorCell {
    InspectorCell { text: text.to_string(), tone, tooltip: None }
}

/// A plain cell with the value, or with a dash for `None`.
fn cell_or_dash(text: Option<impl ToString>) -> InspectorCell {
    plain_cell(text.map_or_else(|| "–".to_owned(), |text| text.to_string()))
}

/// The items separated by commas, or a dash if there are none.
fn comma_list<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if items.is_empty() { "–".to_owned() } else { items.join(", ") }
}

/// A store's name, such as `TiKV 5` or `kv-a1 (5)`. An ID that no machine has is only a `store`.
fn store_label(cluster: &Cluster, id: StoreId) -> String {
    let Some(meta) = cluster.store(id).map(|store| store.meta()) else {
        return format!("store {id}");
    };
    match cluster.places().store_name(&meta.address) {
        Some(name) => format!("{name} ({id})"),
        None => format!("{} {id}", meta.engine.name()),
    }
}

/// A store's name in a list, such as `5` or `kv-a1`.
fn short_store_label(cluster: &Cluster, id: StoreId) -> String {
    let address = cluster.store(id).map(|store| &store.meta().address);
    let name = address.and_then(|address| cluster.places().store_name(address));
    name.unwrap_or_else(|| id.to_string())
}

/// A duration in whole seconds, such as `12 s`.
fn format_seconds(ms: u64) -> String {
    format!("{} s", ms / sim::ids::SECOND)
}

/// The content of a tab for one cluster. Empty for the steps and the log, which the page draws from
/// the recorded events.
pub fn inspect(
    tab: Tab,
    cluster: &Cluster,
    view: &ClusterView,
    focus: InspectorFocus,
    lang: Lang,
) -> Vec<InspectorBlock> {
    match tab {
        Tab::Story => Vec::new(),
        Tab::Region => {
            focus.region.map_or_else(Vec::new, |id| region::blocks(cluster, view, id, lang))
        }
        Tab::Store => {
            focus.store.map_or_else(Vec::new, |id| store::blocks(cluster, view, id, lang))
        }
        Tab::Pd => pd::blocks(cluster, lang),
        Tab::Recovery => recovery::blocks(cluster, lang),
        Tab::Tables => tables::blocks(cluster, focus.table, lang),
        Tab::Metrics => clients::blocks(cluster, lang),
        Tab::Invariants => invariants::blocks(cluster, lang),
    }
}
