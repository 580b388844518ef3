//! The list of a TiFlash replica's five stages, for *Why?* and the Tables tab.

use diagnosis::findings::tiflash::stages::{ReplicaStage, ReplicaStages};
pub use diagnosis::findings::tiflash::stages::{StageList, StageRow, StageState};
use sim::TableId;
use sim::sorted::StableSort;
use sim::store::Engine;
use text::short_list;

use super::Mechanism;
use crate::why::Question;
use crate::words::names::listed_stores;
use crate::{ClusterView, Lang};

/// The most lists that a panel shows for one cluster.
const MAX_LISTS: usize = 3;

/// The list for the answer to a `question`, if that is about a table which awaits a replica.
/// `mechanism` is the one that the narrator names for it.
pub fn stage_list_for(
    question: Question,
    mechanism: Option<Mechanism>,
    view: &ClusterView,
    lang: Lang,
) -> Option<StageList> {
    let is_on_tiflash =
        |id| view.matrix.store(id).is_some_and(|store| store.engine == Engine::TiFlash);
    let table = match question {
        Question::Table(table) | Question::Rule(table) => table,
        Question::Member(region, store) if is_on_tiflash(store) => {
            view.matrix.row(region)?.table_id?
        }
        // A headline on failing analytics asks about the fault, and not about a table.
        _ if mechanism == Some(Mechanism::TiflashLearners) => {
            view.replica_stages.first()?.tables[0]
        }
        _ => return None,
    };
    Some(worded(view.replica_stages_of(table)?, view, lang))
}

/// The lists of the tables that await a replica. Tables with the same answer share one. Those that
/// TiDB does not call ready come first, and among equals the `inspected` table.
pub fn stage_lists(view: &ClusterView, inspected: Option<TableId>, lang: Lang) -> Vec<StageList> {
    let mut groups = ReplicaStages::join_alike(view.replica_stages.iter());
    groups.stable_sort_by_key(|group| {
        let is_ready = group.status(ReplicaStage::Available).state == StageState::Done;
        let is_inspected = inspected.is_some_and(|id| group.tables.contains(&id));
        (is_ready, !is_inspected)
    });
    groups.iter().take(MAX_LISTS).map(|group| worded(group, view, lang)).collect()
}

fn worded(stages: &ReplicaStages, view: &ClusterView, lang: Lang) -> StageList {
    let tables = view.tables.iter().filter(|table| stages.tables.contains(&table.id));
    let names: Vec<&str> = tables.map(|table| &*table.name).collect();
    StageList::new(stages, &short_list(lang, &names), &|ids| listed_stores(view, ids, lang), lang)
}
