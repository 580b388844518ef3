//! The list of a TiFlash replica's five stages, for *Why?* and the Tables tab.

use diagnosis::findings::tiflash::stages::{ReplicaStage, ReplicaStages};
pub use diagnosis::findings::tiflash::stages::{StageList, StageRow, StageState};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{StoreId, TableId};
use text::short_list;

use super::{Mechanism, full_sentence};
use crate::judgement::{listed_causes, stage_causes};
use crate::why::Question;
use crate::words::names::listed_stores;
use crate::{ClusterView, Lang};

/// The most lists that a panel shows for one cluster.
const MAX_LISTS: usize = 3;

/// The most causes that a list names for one stage.
const MAX_CAUSES: usize = 3;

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

/// The diagnosis has the causes that files could show. Those of the explanation replace them.
fn worded(stages: &ReplicaStages, view: &ClusterView, lang: Lang) -> StageList {
    let tables: Vec<_> =
        view.tables.iter().filter(|table| stages.tables.contains(&table.id)).collect();
    let names: Vec<&str> = tables.iter().map(|table| &*table.name).collect();
    let store_names = |ids: &[StoreId]| listed_stores(view, ids, lang);
    let mut list = StageList::new(stages, &short_list(lang, &names), &store_names, lang);

    for (row, status) in list.rows.iter_mut().zip(&stages.statuses) {
        if let (Some(cause), Some(table)) = (&mut row.cause, tables.first()) {
            let listed = listed_causes(&stage_causes(view, table, status), MAX_CAUSES, view, lang);
            *cause = full_sentence(&listed, view, lang);
        }
    }
    list
}
