//! What is wrong with a cluster, a table, a Region or a store, why, and what repairs it? The
//! verdict, the narrator, *Why?*, the stages' causes, "What helps" and the filled button all word
//! this one answer, so they cannot disagree.
//!
//! An [`Explanation`] depends only on the cluster's state, and not on the last command. Start
//! reading at [`Explanation::all`]. `harm` finds what does not work, `causes` and `tiflash` find
//! the [`Cause`]s by a `search` of the `stores` and `links`, `repair` decides what ends them, and
//! `words` has the texts.

#![warn(clippy::wildcard_enum_match_arm, reason = "a new cause must not go without a repair")]

mod bug;
mod cause;
mod causes;
mod harm;
mod links;
mod repair;
mod search;
mod stores;
mod tiflash;
mod words;

use diagnosis::simulated::PlayableCure;
use sim::health::HealthScope;
use sim::sorted::StableSort;
use sim::{RegionId, StoreId, TableId};

use super::situation::{FailingRegions, Outage, OutageKind};
use crate::ClusterView;
use crate::state::cluster_view::RegionRow;
pub use bug::RecoveryBug;
pub use cause::{Cause, LinkTrouble, StoreTrouble};
pub(crate) use causes::{pd_causes, placement_cause, recovery_causes, setting_cause};
pub(super) use harm::most_important_finding;
pub use harm::{Harm, TiflashHarm};
pub use repair::{Priority, Repair};
pub(crate) use repair::{command_request, matching_stores, pd_recover_requests};
pub(crate) use tiflash::stage_causes;
pub(crate) use words::listed_causes;

/// The part of a cluster that an explanation is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Cluster,
    Table(TableId),
    Region(RegionId),
    /// The harm that this store has a part in, with only the causes that concern it.
    Store(StoreId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub harm: Harm,
    /// Those of stores, the gravest first, and then the others. Empty if the harm only has yet to
    /// pass, as an election after a restart.
    pub causes: Vec<Cause>,
    /// The repairs that follow from the causes. [`Explanation::all_repairs`] adds the diagnosis's
    /// cures, and ranks all.
    pub direct_repairs: Vec<Repair>,
}

/// A harm with its causes.
type Found = Option<(Harm, Vec<Cause>)>;

impl Explanation {
    /// The explanation of the subject's gravest harm. `None` if it has none.
    pub fn gravest(view: &ClusterView, subject: Subject) -> Option<Explanation> {
        Explanation::all(view, subject).next()
    }

    /// An explanation for each harm of the subject, the gravest first. Each search visits the
    /// subject's Regions, so it runs only when its result is asked for.
    pub fn all(view: &ClusterView, subject: Subject) -> impl Iterator<Item = Explanation> {
        let searches: [fn(&ClusterView, Subject) -> Found; 6] =
            [lost_data, pd_outage, running_recovery, failing_writes, tiflash_harm, degradation];
        searches.into_iter().filter_map(move |search| {
            let (harm, mut causes) = search(view, subject)?;
            // An outage of PD counts for every store.
            if let Subject::Store(store) = subject
                && harm != Harm::Outage(Outage::NoTimestamps)
            {
                causes.retain(|cause| cause.concerns(store, view));
                if causes.is_empty() {
                    return None;
                }
            }
            let direct_repairs = Repair::for_harm(&harm, &causes, view);
            Some(Explanation { harm, causes, direct_repairs })
        })
    }

    /// The causes up to the one that the filled button takes back first, or else all.
    pub(super) fn causes_up_to_repair(&self, view: &ClusterView) -> &[Cause] {
        let undoes = |repair: &Repair| repair.priority() == Priority::Undo;
        let is_taken_back = |cause| Repair::for_cause(cause, view).iter().any(undoes);
        let first = self.causes.iter().position(is_taken_back);
        first.map_or(&self.causes, |index| &self.causes[..=index])
    }

    /// The causes of all the subject's harms, each once.
    pub fn all_causes(view: &ClusterView, subject: Subject) -> Vec<Cause> {
        without_repeats(Explanation::all(view, subject).flat_map(|found| found.causes))
    }

    /// The causes that keep a store itself from working. A shortage of stores to replace it is none
    /// of them.
    pub(crate) fn store_faults(view: &ClusterView, store: StoreId) -> Vec<Cause> {
        let mut causes = Explanation::all_causes(view, Subject::Store(store));
        causes.retain(|cause| !cause.is_shortage());
        causes
    }

    /// The repairs of all the subject's harms and the diagnosis's `cures`, each once, in the order
    /// in which to try them. The filled button, "What helps" and `precheck` all follow this list.
    pub fn all_repairs(
        view: &ClusterView,
        cures: &[PlayableCure],
        subject: Subject,
    ) -> Vec<Repair> {
        // Without PD, or during a recovery, only that can be repaired. A recovery that hangs may
        // have to be run anew.
        let is_held_up = view.is_recovering() || !view.pd.is_serving;
        let explanations =
            Explanation::all(view, subject).take(if is_held_up { 1 } else { usize::MAX });
        let cures = cures.iter().filter_map(|cure| Repair::from_cure(cure, view));
        let mut repairs =
            without_repeats(explanations.flat_map(|found| found.direct_repairs).chain(cures));
        repairs.retain(|repair| !is_held_up || repair.priority() <= Priority::Recovery);
        repairs.stable_sort_by_key(|repair| (repair.priority(), repair.yields_to_equals()));
        repairs
    }
}

impl Subject {
    /// The Region that is shown enlarged, or else the whole cluster.
    pub fn from_open_region(region: Option<RegionId>) -> Subject {
        region.map_or(Subject::Cluster, Subject::Region)
    }

    fn rows(self, view: &ClusterView) -> Vec<&RegionRow> {
        let rows = view.matrix.rows.iter().map(|row| &**row);
        match self {
            Subject::Cluster | Subject::Store(_) => rows.collect(),
            Subject::Table(table) => rows.filter(|row| row.table_id == Some(table)).collect(),
            Subject::Region(region) => rows.filter(|row| row.region == region).collect(),
        }
    }

    fn has_all_rows(self) -> bool {
        matches!(self, Subject::Cluster | Subject::Store(_))
    }
}

impl From<HealthScope> for Subject {
    fn from(scope: HealthScope) -> Subject {
        match scope {
            HealthScope::Table(table) => Subject::Table(table),
            HealthScope::Region(region) => Subject::Region(region),
            HealthScope::Store(store) => Subject::Store(store),
        }
    }
}

fn lost_data(view: &ClusterView, _: Subject) -> Found {
    harm::is_data_lost(view).then(|| (Harm::DataLost, causes::absent_tikv_causes(view)))
}

fn pd_outage(view: &ClusterView, _: Subject) -> Found {
    (!view.pd.gives_timestamps)
        .then(|| (Harm::Outage(Outage::NoTimestamps), causes::pd_causes(view)))
}

fn running_recovery(view: &ClusterView, _: Subject) -> Found {
    // PD drives a recovery, so none goes on while PD does not answer.
    (view.is_recovering() && view.pd.is_serving).then(|| (Harm::Recovering, recovery_causes(view)))
}

fn failing_writes(view: &ClusterView, subject: Subject) -> Found {
    let mut rows = subject.rows(view);
    if let Some(failing) = FailingRegions::among(&rows, view) {
        rows.retain(|row| OutageKind::from_row(row, view) == Some(failing.kind));
        return Some((Harm::Outage(Outage::Regions(failing)), causes::write_causes(view, &rows)));
    }

    // Writes also fail in a key range that no Region covers.
    if !subject.has_all_rows() || !view.pd.gives_timestamps {
        return None;
    }
    let outage = Outage::without_region(view)?;
    Some((Harm::Outage(outage), causes::absent_tikv_causes(view)))
}

fn tiflash_harm(view: &ClusterView, subject: Subject) -> Found {
    let rows = subject.rows(view);
    let (harm, tables) = harm::find_tiflash_harm(view, &rows)?;
    let causes = tiflash::tiflash_causes(view, &tables, subject);
    let tables = tables.iter().map(|table| table.name.clone()).collect();
    Some((Harm::Tiflash(harm, tables), causes))
}

fn degradation(view: &ClusterView, subject: Subject) -> Found {
    let harm = harm::find_degradation(view)?;
    let causes = causes::degradation_causes(view, subject);
    // The findings are about the whole cluster. A part counts only if it has a fault itself.
    (subject.has_all_rows() || !causes.is_empty()).then_some((harm, causes))
}

fn without_repeats<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}
