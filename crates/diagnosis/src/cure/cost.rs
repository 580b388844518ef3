//! The cost of a cure or of one step, as the report and a script's questions state it.

use sim::{RegionId, Release, StoreId, TableId};
use text::{Lang, short_list, text};

use super::commands::PlannedCommand;
use super::note::{NoteValue, StepNote, note};
use super::traits::PermanentLoss;
use crate::words::join_sentences;

/// The data that a recovery replaces by empty Regions, as its plan has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EmptiedData {
    pub(crate) regions: Vec<RegionId>,
    pub(crate) tables: Vec<EmptiedTable>,
}

/// A table or a partition with an emptied Region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EmptiedTable {
    pub(crate) id: TableId,
    pub(crate) name: Option<String>,
    pub(crate) loses_everything: bool,
}

impl EmptiedData {
    /// The `opening` sentences, followed by those that name the Regions and the tables, if any.
    pub(super) fn text_after(&self, opening: &str, lang: Lang) -> String {
        let mut sentences = vec![opening.to_owned()];
        if let count @ 1.. = self.regions.len() {
            let regions = short_list(lang, &self.regions);
            sentences.push(text!(lang, "loses-regions", count, regions));
        }

        let (whole, partial): (Vec<_>, Vec<_>) =
            self.tables.iter().partition(|table| table.loses_everything);
        if !whole.is_empty() {
            sentences.push(text!(lang, "loses-tables", tables = table_list(&whole, lang)));
        }
        if !partial.is_empty() {
            sentences.push(text!(
                lang,
                "loses-part-of-tables",
                tables = table_list(&partial, lang)
            ));
        }
        let text = sentences.into_iter().reduce(|first, next| join_sentences(&first, &next, lang));
        text.unwrap_or_default()
    }
}

/// Says what the gravest of the `steps` loses for good, and which working TiFlash replicas they
/// remove. `None` if all steps can be undone.
pub fn describe_cost(steps: &[PlannedCommand], lang: Lang) -> Option<String> {
    let losses = || steps.iter().filter_map(PlannedCommand::loss);
    let gravest = losses().min()?;
    let loss = gravest.text(lang);
    let mut cost = match steps.iter().find_map(emptied_data) {
        Some(emptied) => emptied.text_after(loss, lang),
        None => loss.to_owned(),
    };
    // The graver losses include the nodes' data.
    if gravest == PermanentLoss::Tombstones && losses().any(|loss| loss == PermanentLoss::NodeData)
    {
        cost = join_sentences(&cost, lang.text("loses-other-nodes"), lang);
    }

    let tables: Vec<&str> =
        steps.iter().filter_map(PlannedCommand::dropped_tiflash_table).collect();
    if tables.is_empty() {
        return Some(cost);
    }
    let tiflash = text!(lang, "loses-tiflash", tables = short_list(lang, &tables));
    Some(join_sentences(&cost, &tiflash, lang))
}

pub(super) fn emptied_data(step: &PlannedCommand) -> Option<&EmptiedData> {
    use PlannedCommand::{AutoDetect, RemoveFailedStores};
    let (RemoveFailedStores(_, _, emptied) | AutoDetect(_, emptied)) = step else { return None };
    Some(emptied)
}

fn table_list(tables: &[&EmptiedTable], lang: Lang) -> String {
    let label = |table: &&EmptiedTable| {
        table.name.clone().unwrap_or_else(|| text!(lang, "report-table", id = table.id))
    };
    short_list(lang, &tables.iter().map(label).collect::<Vec<_>>())
}

/// The risk that a recovery fails, depending on Raft logs that the files do not show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureRisk {
    /// The name of the release that was simulated.
    pub(crate) release: String,
    /// The TiFlash stores whose logs decide it; none if other logs do.
    pub(crate) stores: Vec<StoreId>,
    /// The release to upgrade to, on which those logs do not matter.
    pub(crate) fixed_in: Release,
}

impl FailureRisk {
    pub(crate) fn note(&self) -> StepNote {
        let FailureRisk { release, stores, fixed_in: fixed } = self;
        if stores.is_empty() {
            return note!("report-may-fail", release);
        }
        let (stores, fixed) = (NoteValue::short_list(stores), fixed.last_patch());
        note!("report-may-fail-by-tiflash", release, stores, fixed)
    }
}
