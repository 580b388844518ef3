//! The causes of harm to TiFlash replicas. The diagnosis has decided at which stage they are.

use diagnosis::findings::tiflash::stages::{ReplicaStage, StageCause, StageState, StageStatus};
use sim::store::Engine;

use super::Subject;
use super::cause::{Cause, StoreTrouble as T};
use super::causes::pd_causes;
use super::search::{Need, Search};
use super::stores::space_trouble;
use crate::ClusterView;
use crate::state::cluster_view::TableView;

/// Why the TiFlash replicas of some `tables` are incomplete, or do not answer.
pub(super) fn tiflash_causes(
    view: &ClusterView,
    tables: &[&TableView],
    subject: Subject,
) -> Vec<Cause> {
    // The learners that exist come first: while one is dead, more stores would not help.
    let mut rows = subject.rows(view);
    rows.retain(|row| tables.iter().any(|table| Some(table.id) == row.table_id));
    let mut search = Search::new(view);
    search.add_members(&rows, Need::Learners);

    for table in tables {
        let statuses = view.replica_stages_of(table.id).map_or(&[][..], |stages| &stages.statuses);
        for status in statuses.iter().filter(|status| !is_about_learners(status)) {
            add_stage(&mut search, view, table, status);
        }
    }
    let mut causes = search.finish();
    // Ten minutes without progress are only a symptom of any other cause.
    if !causes.iter().all(is_stall) {
        causes.retain(|cause| !is_stall(cause));
    }
    causes
}

/// Why one stage of a table's TiFlash replicas does not go on.
pub(crate) fn stage_causes(
    view: &ClusterView,
    table: &TableView,
    status: &StageStatus,
) -> Vec<Cause> {
    let mut search = Search::new(view);
    let is_stalled = status.cause == Some(StageCause::NoProgress);
    if is_about_learners(status) || (is_stalled && status.state == StageState::Stuck) {
        search.add_members(&Subject::Table(table.id).rows(view), Need::Learners);
        // PD does not count a learner on a removed store, so this stage does not wait for it.
        search.troubles.remove(&T::Removed);
    } else {
        add_stage(&mut search, view, table, status);
    }

    let causes = search.finish();
    if causes.is_empty() && status.cause.is_some() {
        return vec![Cause::Stage(status.clone())];
    }
    causes
}

/// Whether a stage is held up by the learners that its Regions list.
fn is_about_learners(status: &StageStatus) -> bool {
    status.stage == ReplicaStage::Data
        && !matches!(status.cause, None | Some(StageCause::NoMajority | StageCause::NoProgress))
}

fn is_stall(cause: &Cause) -> bool {
    matches!(cause, Cause::Stage(status) if status.cause == Some(StageCause::NoProgress))
}

/// Adds the truth behind the cause that the diagnosis gives for a stage. The diagnosis knows only
/// what files show: it calls a store stopped, and does not know that its disk is lost.
fn add_stage(search: &mut Search<'_>, view: &ClusterView, table: &TableView, status: &StageStatus) {
    match &status.cause {
        None => {}
        Some(StageCause::PdSilent) if !view.pd.are_all_members_running() => {
            search.others.extend(pd_causes(view));
        }
        Some(StageCause::Setting(setting)) => search.others.push(Cause::Setting(*setting)),
        Some(StageCause::StoresAbsent(_, stores)) => {
            stores.iter().for_each(|store| search.add_store(*store, Need::Reports));
        }
        Some(StageCause::TooFewStores(_)) => {
            search.add_store_shortage(Engine::TiFlash, table.wanted_replica_count());
        }
        Some(StageCause::LowSpace(stores)) => {
            for &store in stores {
                search.add_trouble(space_trouble(store, view), store);
            }
        }
        Some(_) => {
            let status = StageStatus { count: None, ..status.clone() };
            search.others.push(Cause::Stage(status));
        }
    }
}
