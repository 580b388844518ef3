//! The warnings that an operator must read before the unsafe recovery of a plan: its *obstacles*,
//! which rule it out, and the circumstances that make it worse or uncertain.

use cluster_snapshot::Snapshot;
use sim::health::recovery::RecoveryObstacle;
use sim::store::StoreStatus;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, short_list, text};

use crate::cure::note::StepNote;
use crate::cure::start_remedies::remove_cause_note;
use crate::facts::{bugs, crash_loops, disk_space};
use crate::recovery::bring_back::NoSetReason;
use crate::recovery::plan::{FailurePlan, PARTITION_NAMES_QUERY, TABLE_NAMES_QUERY};
use crate::words::obstacle_text;

/// Something about the stores or the Regions that the operator has to know before a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanWarning {
    /// A reason why no recovery is advised.
    Obstacle(RecoveryObstacle),
    /// PD does not hear from these stores, and they were not named: a recovery would wait for their
    /// reports.
    NotNamed(Vec<StoreId>),
    /// PD has no record of these stores, so it refuses the command that names them.
    NoRecord(Vec<StoreId>),
    /// Regions have members on these Tombstones.
    Tombstones(Vec<StoreId>),
    /// These Offline stores are silent or marked as destroyed, and count as failed by default.
    SilentOffline(Vec<StoreId>),
    /// These stores may be able to register again. See [`FailurePlan::may_return`].
    MayReturn(Vec<StoreId>),
    /// The disks of these stores, which could be started instead of a recovery, were full.
    WereFull(Vec<StoreId>),
    /// A log shows that one of those stores may fail at every start. The note says what to change.
    CrashLoop(StepNote),
    /// The running stores take a store without a record for a Tombstone (tikv#19980).
    RestartAfterReturn,
    /// These Regions may be unavailable despite their majority. See
    /// [`FailurePlan::without_leader`].
    NoLeader(Vec<RegionId>),
    /// These affected tables have no name in the files.
    Unnamed(Vec<TableId>),
    /// These stores are being taken offline and are alive. After a recovery PD may take them for
    /// empty and mark them as Tombstone. See `docs/findings/live-store-tombstone.md`.
    Offline(Vec<StoreId>),
    /// PD may choose a witness as the leader of these Regions. See [`FailurePlan::with_witness`].
    WithWitness(Vec<RegionId>),
    /// These Regions may have lost their majority without a failed store. See
    /// [`FailurePlan::majority_in_doubt`].
    MajorityInDoubt(Vec<RegionId>),
    /// The surviving replicas of these Regions may lack data. See [`FailurePlan::data_in_doubt`].
    DataInDoubt(Vec<RegionId>),
    /// So many Regions outside tables have no replica left that can lead.
    OutsideEmptied(usize),
    /// So many Regions have no majority even if all failed stores come back.
    BeyondReturn(usize),
    /// There are too many combinations of failed stores to search.
    SearchStopped,
}

impl PlanWarning {
    /// All warnings about a plan, the obstacles first.
    pub fn all(snapshot: &Snapshot, plan: &FailurePlan) -> Vec<PlanWarning> {
        let mut warnings: Vec<PlanWarning> =
            plan.recovery.obstacles.iter().cloned().map(PlanWarning::Obstacle).collect();

        // Warnings about Regions. If TiDB's metadata is lost, an obstacle says so already, and the
        // count of emptied Regions outside tables would add nothing.
        if plan.outside_tables.emptied > 0 && !plan.loses_metadata {
            warnings.push(PlanWarning::OutsideEmptied(plan.outside_tables.emptied));
        }
        warn_if_any(&mut warnings, PlanWarning::WithWitness, &plan.with_witness);
        warn_if_any(&mut warnings, PlanWarning::MajorityInDoubt, &plan.majority_in_doubt);
        warn_if_any(&mut warnings, PlanWarning::DataInDoubt, &plan.data_in_doubt);
        warn_if_any(&mut warnings, PlanWarning::NoLeader, &plan.without_leader);

        add_store_warnings(&mut warnings, snapshot, plan);

        // Warnings about bringing failed stores back instead of recovering.
        let returnable = plan.bring_back.regained_by_store.iter().map(|(store, _)| *store);
        let to_start = returnable.chain(plan.assumed_to_return.iter().copied());
        if let Some(crashes) =
            to_start.clone().find_map(|id| crash_loops::loop_of_store(snapshot, id))
        {
            warnings.push(PlanWarning::CrashLoop(remove_cause_note(crashes)));
        }
        let full: Vec<StoreId> =
            to_start.filter(|id| disk_space::was_full(snapshot, *id)).collect();
        warn_if_any(&mut warnings, PlanWarning::WereFull, &full);
        match plan.bring_back.no_set_reason {
            Some(NoSetReason::StoresGoneForGood { regions }) => {
                warnings.push(PlanWarning::BeyondReturn(regions))
            }
            Some(NoSetReason::SearchTooLarge) => warnings.push(PlanWarning::SearchStopped),
            None => {}
        }
        // On some releases, the running stores blacklist a store that PD has no record of, and need
        // a restart when it returns. An unknown release may be one of them.
        let may_blacklist =
            snapshot.release().is_none() || bugs::BLACKLIST.if_affects(snapshot).is_some();
        if may_blacklist && !plan.may_return.is_empty() {
            warnings.push(PlanWarning::RestartAfterReturn);
        }

        // If no table has a name, the plan's next command asks for the names instead.
        if !snapshot.table_names.is_empty() {
            warn_if_any(&mut warnings, PlanWarning::Unnamed, &plan.unnamed_tables(snapshot));
        }
        warnings
    }

    /// The reasons why no recovery command is given although Regions have lost their majority.
    pub fn blocking_recovery(plan: &FailurePlan) -> Vec<PlanWarning> {
        if plan.regions.lost() == 0 || plan.can_repair_offline {
            return Vec::new();
        }
        plan.recovery.obstacles.iter().cloned().map(PlanWarning::Obstacle).collect()
    }

    /// Whether this warning suggests that a store or peer is dead although the plan does not count
    /// it as failed. A named store without a record does: its ID may have been mistyped.
    pub fn may_hide_failures(&self) -> bool {
        use PlanWarning::{MajorityInDoubt, NoLeader, NoRecord, SilentOffline};
        matches!(self, SilentOffline(_) | NoRecord(_) | MajorityInDoubt(_) | NoLeader(_))
            || matches!(self, PlanWarning::Obstacle(obstacle) if obstacle.is_doubt())
    }

    /// The sentence that the operator reads.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            PlanWarning::Obstacle(reason) => obstacle_text(reason, lang),
            PlanWarning::NotNamed(stores) => {
                text!(lang, "warn-not-named", stores = short_list(lang, stores))
            }
            PlanWarning::NoRecord(stores) => {
                text!(lang, "warn-no-record", stores = short_list(lang, stores))
            }
            PlanWarning::Tombstones(stores) => {
                text!(lang, "warn-tombstones", stores = short_list(lang, stores))
            }
            PlanWarning::SilentOffline(stores) => {
                text!(lang, "warn-silent-offline", stores = short_list(lang, stores))
            }
            PlanWarning::Offline(stores) => {
                text!(lang, "warn-offline", stores = short_list(lang, stores))
            }
            PlanWarning::MayReturn(stores) => {
                text!(lang, "warn-may-return", stores = short_list(lang, stores))
            }
            PlanWarning::WereFull(stores) => {
                text!(lang, "warn-were-full", stores = short_list(lang, stores))
            }
            PlanWarning::CrashLoop(note) => note.text(lang),
            PlanWarning::WithWitness(regions) => {
                text!(lang, "warn-with-witness", regions = short_list(lang, regions))
            }
            PlanWarning::MajorityInDoubt(regions) => {
                text!(lang, "warn-majority-in-doubt", regions = short_list(lang, regions))
            }
            PlanWarning::DataInDoubt(regions) => {
                text!(lang, "warn-data-in-doubt", regions = short_list(lang, regions))
            }
            PlanWarning::RestartAfterReturn => text!(lang, "warn-restart-after-return"),
            PlanWarning::NoLeader(regions) => {
                text!(
                    lang,
                    "warn-no-leader",
                    count = regions.len(),
                    regions = short_list(lang, regions)
                )
            }
            PlanWarning::Unnamed(ids) => {
                let ids = short_list(lang, ids);
                text!(
                    lang,
                    "warn-unnamed",
                    ids,
                    tables = TABLE_NAMES_QUERY,
                    partitions = PARTITION_NAMES_QUERY
                )
            }
            PlanWarning::OutsideEmptied(count) => text!(lang, "warn-outside-emptied", count),
            PlanWarning::BeyondReturn(regions) => text!(lang, "warn-beyond-return", regions),
            PlanWarning::SearchStopped => text!(lang, "warn-search-stopped"),
        }
    }
}

/// Adds the warnings about stores that the plan may count wrongly, or that the recovery endangers.
fn add_store_warnings(warnings: &mut Vec<PlanWarning>, snapshot: &Snapshot, plan: &FailurePlan) {
    let has_record = |store: &StoreId| snapshot.stores.contains_key(store);
    warn_if_any(warnings, PlanWarning::NotNamed, &plan.assumed_to_return);
    // Without a list of stores, every store would seem to lack a record.
    if !snapshot.stores.is_empty() {
        let unrecorded: Vec<StoreId> =
            plan.failed.iter().copied().filter(|id| !has_record(id)).collect();
        warn_if_any(warnings, PlanWarning::NoRecord, &unrecorded);
    }
    warn_if_any(warnings, PlanWarning::MayReturn, &plan.may_return);

    let (dead_offline, live_offline) = offline_stores_to_mention(snapshot, plan);
    let tombstones: Vec<StoreId> = plan.gone_stores.iter().copied().filter(has_record).collect();
    warn_if_any(warnings, PlanWarning::SilentOffline, &dead_offline);
    warn_if_any(warnings, PlanWarning::Tombstones, &tombstones);
    warn_if_any(warnings, PlanWarning::Offline, &live_offline);
}

/// Returns the dead Offline stores that the plan counts as failed without being told to, and the
/// live ones that it does not count as failed. PD shows both kinds as Offline, so their heartbeats
/// have to tell them apart.
fn offline_stores_to_mention(
    snapshot: &Snapshot,
    plan: &FailurePlan,
) -> (Vec<StoreId>, Vec<StoreId>) {
    let mut dead_offline = Vec::new();
    let mut live_offline = Vec::new();
    for (&id, store) in &snapshot.stores {
        if store.status != Some(StoreStatus::Offline) {
            continue;
        }
        let has_failed = plan.failed.contains(&id);
        let (is_dead, is_alive) = match snapshot.has_recent_heartbeat(store) {
            Some(true) => (false, !store.is_destroyed),
            Some(false) => (true, false),
            // Without heartbeat times, only the mark as destroyed tells anything.
            None => (store.is_destroyed, false),
        };
        // The operator needs no warning about stores that they named as failed themselves.
        let is_failed_by_default = has_failed && !plan.is_explicit;
        if is_failed_by_default && is_dead {
            dead_offline.push(id);
        }
        if !has_failed && is_alive {
            live_offline.push(id);
        }
    }
    (dead_offline, live_offline)
}

/// Adds a `warning` about the `ids`, unless there are none.
fn warn_if_any<T: Copy>(
    warnings: &mut Vec<PlanWarning>,
    warning: fn(Vec<T>) -> PlanWarning,
    ids: &[T],
) {
    if !ids.is_empty() {
        warnings.push(warning(ids.to_vec()));
    }
}
